/**
 * Gives many pictures to the answers whose names their files have. A photograph takes seconds to prepare, so
 * this is background work.
 */

import { parse } from 'node:path'
import { flatMapAsync } from '../../../../core/base/lists.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import {
  answersOf,
  type DraftAnswer,
  type DraftContent,
  namesOf,
  profileOf,
  profilesOf,
  withAnswers,
} from '../../store/draft.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { listNames } from '../../store/lists.ts'
import { numbersIn } from '../draft/order.ts'
import type { SubmittedForm, UploadedFile } from '../forms.ts'
import { type DeskPageRequest, type FieldErrors, linkTo } from '../page.ts'
import { frameIn, storeUpload } from './fields.ts'

/** A file for one of the answers of a question, which counts from 0. */
export type LoosePicture = UploadedFile & {
  readonly question: number
  /** The answer's name, if a list of projects states it. */
  readonly answer?: string
}

/** The refusals of each draft's last pictures, by the draft's path. They stay until the next button. */
export const refusedPictures: Map<string, FieldErrors> = new Map()

export async function collectPictures(form: SubmittedForm): Promise<readonly LoosePicture[]> {
  return flatMapAsync(numbersIn(form, 'pictures'), async (number) =>
    (await form.files(`pictures-${number}`)).map((file) => ({ ...file, question: number - 1 })),
  )
}

/** Returns the answer for each file name; undefined unless one file and one answer have the same letters. */
export function matchPictures(
  files: readonly string[],
  answers: readonly string[],
): readonly (string | undefined)[] {
  const keyOf = (text: string): string => nameKey(text).replace(/\p{P}/gu, '')
  const keys = files.map((file) => keyOf(parse(file).name))
  return keys.map((key) => {
    const [answer, other] = answers.filter((one) => keyOf(one) === key)
    return other === undefined && keys.indexOf(key) === keys.lastIndexOf(key) ? answer : undefined
  })
}

/** Starts the work. Each picture is saved in the draft as soon as it is ready. `notes` show with the refusals. */
export function addPictures(
  { texts, work }: DeskPageRequest,
  folder: ElectionFolder,
  pictures: readonly LoosePicture[],
  notes: FieldErrors = {},
): Promise<void> {
  return work.begin(linkTo('draft', folder.uuid), async (reporter) => {
    const errors: Record<string, string> = { ...notes }
    refusedPictures.set(folder.path, errors)

    const before = await folder.draft.read()
    for (const [i, question] of before.questions.entries()) {
      const answers = namesOf(profilesOf(question))
      // The positions that the form gives to these answers.
      const rows = answersOf(question).flatMap((answer, k) => [
        k + 1,
        ...namesOf(profileOf(answer).candidates).map((_, n) => `${k + 1}-${n + 1}`),
      ])
      const ofQuestion = pictures.filter((picture) => picture.question === i)
      const names = listNames(ofQuestion)
      const owners = matchPictures(names, answers).map(
        (owner, n) =>
          answers.find((name) => name && nameKey(name) === nameKey(ofQuestion[n]!.answer ?? '')) ?? owner,
      )
      const files = names.filter((_, n) => owners[n] === undefined).join(', ')
      if (files) errors[`pictures-${i + 1}`] = texts.look.unmatched({ files })

      for (const [n, picture] of ofQuestion.entries()) {
        const answer = owners[n]
        if (answer === undefined || reporter.signal().aborted) continue
        reporter.progress(picture.name, pictures.indexOf(picture) / pictures.length)
        const path = await storeUpload(texts, folder.path, 'picture', picture, frameIn(before, i))
        if (path.ok) await folder.draft.change((draft) => withPicture(draft, i, answer, path.value))
        else errors[`picture-${i + 1}-${rows[answers.indexOf(answer)]}-file`] = path.error.detail
      }
    }
  })
}

function withPicture(draft: DraftContent, i: number, name: string, picture: string): DraftContent {
  const addPicture = (answer: DraftAnswer): DraftAnswer => {
    const profile = profileOf(answer)
    if (profile.name === name) return { ...profile, picture }
    return profile.candidates ? { ...profile, candidates: profile.candidates.map(addPicture) } : answer
  }
  const questions = draft.questions.map((one, k) =>
    k === i ? withAnswers(one, answersOf(one).map(addPicture)) : one,
  )
  return { ...draft, questions }
}
