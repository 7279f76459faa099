/** Elements and translations that the screens of a series share. */

import type { Election } from '../../../../client/pages.ts'
import type { Translations } from '../../../../client/queries/translations.ts'
import type { Companion } from '../../../../core/election/rules/companion.ts'
import { type ElementChild, element, h3, PLAIN, present, userText } from '../../parts/element.ts'
import { setTranslations } from '../../parts/original.ts'

/** Makes the page use the translations of these papers. Pass a single paper before drawing its answers. */
export function translateAs(elections: readonly (Election & Companion)[]): void {
  const merged = new Map<string, Translations[string]>()
  for (const { translations = {} } of elections)
    for (const [language, texts] of Object.entries(translations))
      merged.set(language, { ...texts, ...merged.get(language) })
  setTranslations(Object.fromEntries(merged))
}

/** Draws a section under the name of a ballot paper or motion. */
export function drawPaperSection({ uuid, name }: Election, ...content: readonly ElementChild[]): HTMLElement {
  const heading = element('h2', { id: `name-${uuid}` }, userText(name))
  return element('section', { id: `paper-${uuid}`, class: 'paper' }, heading, content)
}

/** Returns the attributes of a button that several papers have, so that screen readers tell them apart. */
export function ofPaper(id: string, { uuid }: Election): Readonly<Record<string, string>> {
  return { id: `${id}-${uuid}`, 'aria-describedby': `name-${uuid}`, ...PLAIN }
}

/** Separates the lines that all papers have from each paper's own lines. */
export function splitShared(papers: readonly (readonly ElementChild[])[]): {
  readonly shared: readonly ElementChild[]
  readonly own: readonly (readonly ElementChild[])[]
} {
  const linesByPaper = papers.map(present)
  const textOf = (line: Node | string): string | null => (typeof line === 'string' ? line : line.textContent)
  const isShared = (line: Node | string): boolean =>
    linesByPaper.every((lines) => lines.some((other) => textOf(other) === textOf(line)))
  return {
    shared: linesByPaper[0]?.filter(isShared) ?? [],
    own: linesByPaper.map((lines) => lines.filter((line) => !isShared(line))),
  }
}

/** Draws the shared lines once, and the others under the names of their papers. */
export function drawSharedFirst(
  elections: readonly Election[],
  lines: readonly (readonly ElementChild[])[],
): readonly ElementChild[] {
  const { shared, own } = splitShared(lines)
  const named = own.flatMap((paperLines, index) =>
    paperLines.length === 0 ? [] : [h3(userText(elections[index]!.name)), ...paperLines],
  )
  return [...shared, ...named]
}
