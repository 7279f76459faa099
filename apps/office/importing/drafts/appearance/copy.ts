/** Adds the appearance of a published election to the draft file of its copy. */

import { join } from 'node:path'
import type { Client } from '../../../../../client/connection/client.ts'
import type { Member } from '../../../../../client/group/member.ts'
import { toHex } from '../../../../../core/base/bytes.ts'
import { hasFields, mapValues } from '../../../../../core/base/collections.ts'
import { present } from '../../../../../core/base/present.ts'
import { isSameValue } from '../../../../../core/base/same-value.ts'
import type { Booklet } from '../../../../../core/election/files/types.ts'
import type { Translations } from '../../../../../core/election/rules/companion.ts'
import {
  type AccompaniedDraft,
  companionOf,
  type WithCompanion,
} from '../../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import {
  documentName,
  fetchPublished,
  logoName,
  type PublishedFiles,
  pictureName,
  savePublished,
} from './published.ts'
import { bookletIn } from './text.ts'

type Fields = Readonly<Record<string, unknown>>

/** A question as `copyOf` writes it. */
interface CopiedQuestion {
  readonly answers?: readonly string[]
  readonly lists?: readonly { readonly name: string; readonly candidates: readonly string[] }[]
}

/** Returns `copy` with the appearance of an election, for a file in `directory`. Saves the files in `folder` there. */
export async function copyWithFiles(
  client: Client,
  { record }: Member,
  copy: Fields,
  directory: string,
  folder: string,
): Promise<Fields> {
  const { appearance, translations } = companionOf(record)
  if (!appearance) return copy

  const published = await fetchPublished(client, record)
  await savePublished(join(directory, folder), published)

  const { logo, booklet } = published
  const { organiser } = appearance
  const questions = (copy.questions as readonly CopiedQuestion[]).map((question, i) => {
    const { randomOrder, document } = appearance.questions?.[i] ?? {}
    const profiles = (booklet?.profiles[i] ?? []).map(({ statement, picture }, answer) =>
      present({ statement, picture: picture && `${folder}/${pictureName(picture, i, answer)}` }),
    )
    const file = `${folder}/${documentName(i)}`
    return present({
      ...addProfiles(question, profiles),
      randomOrder,
      document: document && published.documents[i] && { ...document, file },
    })
  })

  return present({
    ...copy,
    organiser: organiser && present({ ...organiser, logo: logo && `${folder}/${logoName(logo)}` }),
    questions,
    translations: mergeTranslations(translations, booklet?.translations),
  })
}

/** Whether a copy has exactly the statements, pictures and documents that remain of its original's. */
export function hasRemainingFiles(
  copy: AccompaniedDraft,
  original: ElectionRecord,
  published: PublishedFiles,
): boolean {
  const describe = (
    election: WithCompanion,
    booklet: Booklet | undefined,
    isKept: (i: number) => boolean,
  ) => {
    const { questions = [] } = companionOf(election).appearance ?? {}
    return election.draft.questions.map((_, i) => [
      questions[i]?.randomOrder ?? false,
      (isKept(i) && questions[i]?.document) || false,
      (booklet?.profiles[i] ?? []).flatMap(({ statement, picture }, answer) =>
        statement || picture ? [[answer, statement ?? '', picture ? toHex(picture.bytes) : '']] : [],
      ),
      booklet?.translations ?? {},
    ])
  }

  return isSameValue(
    describe({ ...copy, draft: copy }, bookletIn(copy), () => true),
    describe(original, published.booklet, (i) => published.documents[i] !== undefined),
  )
}

function addProfiles(question: CopiedQuestion, profiles: readonly Fields[]): Fields {
  let next = 0
  const answerOf = (name: string): unknown => {
    const profile = profiles[next++] ?? {}
    return hasFields(profile) ? { name, ...profile } : name
  }
  return {
    ...question,
    answers: question.answers?.map(answerOf),
    lists: question.lists?.map(({ name, candidates }) => ({
      name,
      ...profiles[next++],
      candidates: candidates.map(answerOf),
    })),
  }
}

function mergeTranslations(
  texts: Translations = {},
  statements: Translations = {},
): Translations | undefined {
  const merged = mapValues({ ...texts, ...statements }, (_, tag) => ({ ...statements[tag], ...texts[tag] }))
  return hasFields(merged) ? merged : undefined
}
