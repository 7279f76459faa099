import type { CustodyLocale } from '../../../client/custody/texts.ts'
import { createFormat, type LocaleFormat } from '../../../client/format/format.ts'
import { writeLink } from '../../../client/links.ts'
import type { ActLocale } from '../../../client/records/phrases.ts'
import type { Texts } from '../../locales/compiled/results.ts'
import { type Language, localeOf } from '../../locales/languages.ts'
import { custodyLocale } from '../parts/custody-locale.ts'
import { type ElementChild, element, h2, inOrder, li, link, present, styled, ul } from '../parts/element.ts'
import { tableBody } from '../parts/table.ts'

/** The texts and formats of one language. */
export interface ObserverLocale {
  readonly language: Language
  readonly texts: Texts
  readonly format: LocaleFormat
  /** The texts and formatters for explaining who can decrypt the ballots. */
  readonly custody: CustodyLocale
  /** The texts and formatters for changes of plans, acts and causes. */
  readonly plans: ActLocale
}

/** The texts of one language, by part. */
export interface ObserverTexts extends Pick<ActLocale, 'acts' | 'causes' | 'changes'> {
  readonly results: Texts
  readonly custody: CustodyLocale['texts']
}

/** Joins the texts of a language with its formats. */
export function createObserverLocale(language: Language, all: ObserverTexts): ObserverLocale {
  const format = createFormat(localeOf(language))
  const custody = custodyLocale(language, all.custody)
  const plans = { ...all, format, name: (name: string) => custody.name(inOrder(name)) }
  return { language, texts: all.results, format, custody, plans }
}

/** Returns the address of another screen. `main.ts` lists the ids and places. */
export function screenAddress(id: string, place?: string): string {
  return writeLink({ page: 'results', id, place })
}

/** Draws a link to another screen. */
export function linkTo(id: string, text: ElementChild, place?: string): HTMLElement {
  return link(screenAddress(id, place), text)
}

/** Draws a list. Returns undefined if there are no lines. */
export function bullets(lines: readonly string[]): HTMLElement | undefined {
  return lines.length === 0 ? undefined : ul(lines.map((line) => li(line)))
}

/** Draws a section with a heading. Returns undefined if there is no content. */
export function section(heading: ElementChild, ...content: readonly ElementChild[]): HTMLElement | undefined {
  return present(content).length === 0 ? undefined : element('section', {}, h2(heading), content)
}

/** The ids of the folds that the visitor has opened, so that they stay open when the page refreshes. */
const unfolded = new Set<string>()

/** Draws a folded section. */
export function fold(id: string, summary: ElementChild, ...content: readonly ElementChild[]): HTMLElement {
  const ontoggle = ({ target }: Event): void => {
    if ((target as HTMLDetailsElement).open) unfolded.add(id)
    else unfolded.delete(id)
  }
  const attributes = { class: 'fold', open: unfolded.has(id), ontoggle }
  return element('details', attributes, element('summary', { id: `fold-${id}` }, summary), content)
}

/** Draws a table of names and values. Rows without a value are left out. */
export function pairs(
  rows: readonly (readonly [name: string, value: ElementChild])[],
): HTMLElement | undefined {
  const known = rows.filter(([, value]) => value !== undefined && value !== false)
  return known.length === 0 ? undefined : styled('table', 'pairs', tableBody(known))
}

/**
 * Returns the URL of the voters' page in the current language. If `election` is given, the URL opens that
 * election's start screen.
 */
export function votingAddress(election?: string): string {
  return writeLink({ page: 'vote', id: election }, './', location.search)
}

/** Draws the links at the end of each screen. `election` is the id of the election that the screen shows. */
export function ways({ texts }: ObserverLocale, election?: string, hasVotingButton = false): HTMLElement {
  return element(
    'nav',
    { class: 'actions', 'aria-label': texts.ways },
    linkTo('', texts.toAll),
    !hasVotingButton && link(votingAddress(election), texts.toVoting),
  )
}
