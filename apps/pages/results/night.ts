/** Draws the top of a page with results: how far the count has come, and the table of the vote. */
import { stateText } from '../../../client/changes/index.ts'
import { closingOf, type ElectionRecord, isVoid, takesBallots } from '../../../core/ledger/index.ts'
import { type ElementChild, element } from '../parts/element.ts'
import type { PageScreen } from '../parts/frame.ts'
import type { ObserverLocale } from './parts.ts'
import type { ObservedPaper } from './verdict/drawer.ts'
import { drawnLater } from './verdict/lazy-drawer.ts'

export interface NightScreen extends PageScreen {
  /** The table of a vote, if `body` begins with one. A warning above it then gets only one line. */
  readonly overview?: readonly ElementChild[] | undefined
}

/** Draws the states of these elections, each state once, and the table of their `papers`. */
export function nightParts(
  locale: ObserverLocale,
  records: readonly ElectionRecord[],
  papers: readonly ObservedPaper[],
): readonly ElementChild[] {
  const { texts, format, plans } = locale
  const live = records.filter((one) => !isVoid(one))
  const states = new Set((live.length > 0 ? live : records).map((one) => stateText(one, plans)))
  const closings = new Set(records.filter(takesBallots).map(closingOf))
  const [closing] = closings.size === 1 ? closings : []
  return [
    element('p', { class: 'strap' }, [...states].join(' · ')),
    closing !== undefined && element('p', {}, texts.votingUntil({ time: format.timeWithZone(closing) })),
    drawnLater(locale, (drawer) => drawer.overview(papers)),
  ]
}
