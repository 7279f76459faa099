/** Fills the questions of a draft file with the projects of the files that they name. */

import { dirname, isAbsolute, join, resolve } from 'node:path'
import { mapAsync } from '../../../../core/base/lists.ts'
import { describeIssue } from '../../base/diagnostics/issue.ts'
import { textOf } from '../../base/diagnostics/message.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../base/error.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { oneLine } from '../../base/format/text.ts'
import { PROJECTS_BYTES_MAX } from '../../importing/drafts/budgets/limits.ts'
import { toAnswer } from '../../importing/drafts/budgets/projects.ts'
import { isYes } from '../../importing/drafts/provisions.ts'
import { isFields } from '../../importing/drafts/rules.ts'
import { PROJECT_FILE } from '../../importing/drafts/schema.ts'
import { amountIn, listAmounts } from '../../importing/tables/amounts.ts'
import { nameKey } from '../../importing/voters/names.ts'
import { joinCategories, OF_BALLOT, readProjects } from './projects.ts'

type Fields = Readonly<Record<string, unknown>>

/** Replaces `projects` in each question of a draft file by what that file lists. Paths count from `directory`. */
export async function importProjects(
  json: unknown,
  directory: string,
  reporter: Pick<Reporter, 'warn'>,
): Promise<unknown> {
  if (!isFields(json)) return json
  const { papers, questions } = json
  if (Array.isArray(papers))
    return { ...json, papers: await mapAsync(papers, (paper) => importProjects(paper, directory, reporter)) }
  if (!Array.isArray(questions)) return json

  const imported = await mapAsync(questions, async (question) =>
    isFields(question) && 'projects' in question ? importQuestion(question, directory, reporter) : question,
  )
  return { ...json, questions: imported }
}

async function importQuestion(
  { projects: source, ...stated }: Fields,
  directory: string,
  { warn }: Pick<Reporter, 'warn'>,
): Promise<Fields> {
  const parsed = PROJECT_FILE.safeParse(isFields(source) ? source : { file: source })
  if (!parsed.success) throw new OfficeError('draft-invalid', `"projects": ${describeIssue(parsed.error)}`)
  const { file, thousands, ...options } = parsed.data
  const ofFile = (text: string): string => oneLine(`${file}: ${text}`)
  const wrong = (detail: string): OfficeError => new OfficeError('draft-invalid', ofFile(detail))
  if ('answers' in stated || 'costs' in stated)
    throw wrong('the question takes its projects from this file; leave out "answers" and "costs"')

  const budget = amountIn(`${stated.budget}`)
  const { projects, proposed, doubts, account } = await readBytesAs(
    resolve(directory, file),
    PROJECTS_BYTES_MAX,
    (bytes) => readProjects(bytes, { ...options, budget }),
  )
  for (const line of [...doubts.map(textOf), ...account]) warn(ofFile(line))

  const costs = projects.map(({ name, cost }) => {
    const [large, small] = listAmounts(cost)
    if (small !== undefined && !isYes(thousands))
      throw wrong(
        `${cost} can mean ${large} or ${small}; for ${large}, write projects: {file: ${file}, thousands: true}`,
      )
    if (Number(large) > (budget ?? Infinity))
      throw wrong(
        `"${name}" costs ${large}, which is more than the budget; correct one of them, or remove the project`,
      )
    return small === undefined ? cost : large
  })
  const locate = (picture: string): string =>
    picture === '' || isAbsolute(picture) ? picture : join(dirname(file), picture)
  const answers = projects.map((project) => toAnswer({ ...project, picture: locate(project.picture) }))

  const isOwn = (category: unknown): boolean => !isFields(category) || 'projects' in category
  const written = [stated.categories ?? []].flat()
  const own = written.filter(isOwn)
  const listed = joinCategories(projects, proposed.categories, written)
  const has = (categories: readonly unknown[], other: unknown): boolean =>
    categories.some((one) => nameKey(`${Object(one).name}`) === nameKey(`${Object(other).name}`))
  const unknown = written.find((category) => !isOwn(category) && !has(listed, category))
  if (unknown)
    throw wrong(`no project has the category "${Object(unknown).name}"; correct it, or list its "projects"`)
  const categories = [...listed.filter((one) => !has(own, one)), ...own]

  const replaced = [
    ...('ballot' in stated && stated.ballot !== proposed.ballot ? OF_BALLOT : []),
    ...('ties' in stated || 'tieOrder' in stated ? ['ties', 'tieOrder'] : []),
  ]
  const fields = {
    ...Object.fromEntries(Object.entries(proposed).filter(([key]) => !replaced.includes(key))),
    ...stated,
    answers,
    costs,
    categories: stated.categories === null || categories.length === 0 ? null : categories,
  }
  // An empty field removes a proposal.
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null))
}
