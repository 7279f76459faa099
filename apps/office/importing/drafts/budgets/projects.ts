/** Tidies the projects that a clerk imports, and writes them as the fields of a question. */

import { groupBy } from '../../../../../core/base/collections.ts'
import { countWhere, unique } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import { MAX_STATEMENT_LENGTH } from '../../../../../core/election/rules/limits.ts'
import { cleanName, nameKey } from '../../voters/names.ts'
import { IMPORTED_NAME_LENGTH_MAX } from './limits.ts'

/** A project as a file lists it. Missing texts are empty. */
export interface ListedProject {
  /** Its number in the file, or else its row. */
  readonly id: string
  readonly name: string
  readonly cost: string
  readonly categories: readonly string[]
  readonly statement: string
  readonly picture: string
}

/** Gives each project a name of one short line. Projects with the same name get their ids after it. */
export function tidyProjects(projects: readonly ListedProject[]): readonly ListedProject[] {
  const wholes = projects.map(({ name }) => toLine(name))
  const names = wholes.map((name) => shorten(name, IMPORTED_NAME_LENGTH_MAX))
  const keys = names.map(nameKey)

  return projects.map((project, i) => {
    const text = project.statement.replace(/\r\n?/g, '\n').replace(/[^\P{Cc}\n]/gu, ' ')
    const statement = (names[i] === wholes[i] ? text : `${wholes[i]}\n\n${text}`).trim()
    return {
      ...project,
      name: countWhere(keys, (key) => key === keys[i]) > 1 ? `${names[i]} (${project.id})` : names[i]!,
      categories: project.categories.map(toLine).filter(Boolean),
      // Tables from Windows have its paths.
      picture: project.picture.replaceAll('\\', '/'),
      statement: shorten(statement, MAX_STATEMENT_LENGTH),
    }
  })
}

function toLine(text: string): string {
  return cleanName(text.replace(/\p{Cc}/gu, ' '))
}

function shorten(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1).replace(/ \S{0,20}$|\p{Cs}$/u, '')}…`
}

/** Returns a project as an answer of a draft file. */
export function toAnswer({ name, statement, picture }: ListedProject): string | { readonly name: string } {
  return statement || picture
    ? present({ name, statement: statement || undefined, picture: picture || undefined })
    : name
}

/** Lists the labels that projects carry, each with its projects. A label keeps its first spelling. */
export function groupByLabel<T>(
  projects: readonly (readonly [project: T, labels: readonly string[]])[],
): readonly { readonly name: string; readonly projects: readonly T[] }[] {
  const pairs = projects.flatMap(([project, labels]) => labels.map((label) => ({ project, label })))
  return [...groupBy(pairs, ({ label }) => nameKey(label)).values()].map((same) => ({
    name: same[0]!.label,
    projects: unique(same.map(({ project }) => project)),
  }))
}
