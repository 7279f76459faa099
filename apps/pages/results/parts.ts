import type { CustodyLocale } from '../../../client/custody/index.ts'
import type { LocaleFormat } from '../../../client/format/index.ts'
import type { ActLocale } from '../../../client/index.ts'
import type { Texts } from '../../locales/compiled/results.ts'
import type { Language } from '../../locales/index.ts'
import { type ElementChild, element } from '../parts/element.ts'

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

/** Draws a link to another screen. `place` is the part of its URL after `#`. */
export function linkTo(place: string, text: ElementChild): HTMLElement {
  return element('a', { href: `#${place}` }, text)
}

/** Draws a list. Returns undefined if there are no lines. */
export function bullets(lines: readonly string[]): HTMLElement | undefined {
  return lines.length === 0 ? undefined : element('ul', {}, ...lines.map((line) => element('li', {}, line)))
}

/** Draws a section with a heading. Returns undefined if there is no content. */
export function section(heading: ElementChild, ...content: readonly ElementChild[]): HTMLElement | undefined {
  const present = content.filter((child) => child !== undefined && child !== false)
  return present.length === 0 ? undefined : element('section', {}, element('h2', {}, heading), ...present)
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
  return element('details', attributes, element('summary', { id: `fold-${id}` }, summary), ...content)
}

/** Draws a table of names and values. Rows without a value are left out. */
export function pairs(
  rows: readonly (readonly [name: string, value: ElementChild])[],
): HTMLElement | undefined {
  const known = rows.filter(([, value]) => value !== undefined && value !== false)
  if (known.length === 0) return undefined
  const cells = known.map(([name, value]) =>
    element('tr', {}, element('th', { scope: 'row' }, name), element('td', {}, value)),
  )
  return element('table', { class: 'pairs' }, element('tbody', {}, ...cells))
}

/** Draws a table with a heading for each column. The first cell of each row is that row's heading. */
export function table(heads: readonly string[], rows: readonly (readonly ElementChild[])[]): HTMLElement {
  return element(
    'table',
    {},
    element('thead', {}, element('tr', {}, ...heads.map((head) => element('th', { scope: 'col' }, head)))),
    element(
      'tbody',
      {},
      ...rows.map(([first, ...others]) =>
        element(
          'tr',
          {},
          element('th', { scope: 'row' }, first),
          ...others.map((cell) => element('td', {}, cell)),
        ),
      ),
    ),
  )
}

/**
 * Returns the URL of the voters' page in the current language. If `election` is given, the URL opens that
 * election's start screen.
 */
export function votingAddress(election?: string): string {
  return election === undefined ? `./${location.search}` : `./${location.search}#${election}`
}

/** Draws the links at the end of each screen. `election` is the id of the election that the screen shows. */
export function ways({ texts }: ObserverLocale, election?: string, hasVotingButton = false): HTMLElement {
  const link = (href: string, text: string): HTMLElement => element('a', { href }, text)
  return element(
    'nav',
    { class: 'actions', 'aria-label': texts.ways },
    link('#', texts.toAll),
    !hasVotingButton && link(votingAddress(election), texts.toVoting),
  )
}
