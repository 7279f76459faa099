/** Adds the appearance of a published election to the draft file of its copy. */

import { join } from 'node:path'
import type { Client } from '../../../../../client/index.ts'
import { hasFields, objectFrom, present } from '../../../../../core/base/index.ts'
import type { Translations } from '../../../../../core/election/rules/index.ts'
import { companionOf, type ElectionRecord } from '../../../../../core/ledger/index.ts'
import { documentName, fetchPublished, logoName, pictureName, savePublished } from './published.ts'

type Fields = Readonly<Record<string, unknown>>

/** A question as `copyOf` writes it. */
interface CopiedQuestion {
  readonly answers?: readonly string[]
  readonly lists?: readonly { readonly name: string; readonly candidates: readonly string[] }[]
}

/** Returns `copy` with the appearance of `record`, for a file in `directory`. Saves the files in `folder` there. */
export async function copyWithFiles(
  client: Client,
  record: ElectionRecord,
  copy: Fields,
  directory: string,
  folder: string,
): Promise<Fields> {
  const { appearance, translations } = companionOf(record)
  if (appearance === undefined) return copy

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
  const languages = Object.keys({ ...texts, ...statements })
  if (languages.length === 0) return undefined
  return objectFrom(languages, (tag) => ({ ...statements[tag], ...texts[tag] }))
}
