/** Draws an election's card for a terminal: its ballot, its times, its trustees and its registrars. */

import type { Custody } from '../../../../client/api/custody.ts'
import { custodyLines, holderText } from '../../../../client/custody/lines.ts'
import { ENGLISH_CUSTODY } from '../../../../client/custody/texts.ts'
import { durationText } from '../../../../core/base/text.ts'
import type { AccompaniedDraft } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { briefTime } from '../../base/format/local-time.ts'
import { pairs } from '../../base/format/text.ts'
import { englishLines } from '../view-lines.ts'
import { viewBallots } from './ballot.ts'
import { asElection, provisionsPreview } from './preview.ts'

export interface CardOptions {
  readonly timeZone: string
  /** Rows that replace the card's row of the same name, or follow its rows. */
  readonly rows?: readonly (readonly [name: string, value: string])[]
}

/** Returns the card's lines. Times and trust come after the texts, so that no long text pushes them away. */
export function electionCard(
  draft: AccompaniedDraft & Pick<ElectionRecord, 'reconciliation'>,
  custody: Custody,
  { timeZone, rows = [] }: CardOptions,
): readonly string[] {
  const { opensAt, closesAt } = draft
  const { mandatory, members, threshold, registrars, registrarThreshold } = custody
  const anyOf = (count: number, names: readonly string[]): string =>
    (count < names.length ? `any ${count} of ` : '') + names.join(', ')
  const [always = [], others = []] = [mandatory, members].map((holders) =>
    holders.map((holder) => holderText(holder)),
  )
  const readers = [always.join(', '), anyOf(threshold, others)].filter(Boolean).join(' and ')
  const decide = registrarThreshold === 1 ? 'alone decides' : 'decide'

  const named = new Map([
    ['opens', briefTime(opensAt, timeZone)],
    ['closes', `${briefTime(closesAt, timeZone)}, ${durationText(closesAt - opensAt)} later`],
    ['trustees', `${readers} could read ballots${mandatory.length + threshold > 1 ? ' together' : ''}`],
    ['registrars', `${anyOf(registrarThreshold, registrars)} ${decide} who may vote, and the paper totals`],
    ...rows,
  ])
  return [
    ...englishLines(viewBallots([{ election: asElection(draft) }])),
    '',
    ...pairs([...named]).split('\n'),
    ...provisionsPreview(asElection(draft), timeZone),
    ...unusualFacts(custody),
    ...custodyLines(custody).dangers.map((danger) => `warning: ${danger}`),
  ]
}

/** Returns the sentences on trust that go beyond who could read ballots and who decides on the roll. */
export function unusualFacts(custody: Custody): readonly string[] {
  const { mandatory, members, threshold, alone, outsideSuffice, registrars, registrarThreshold } = custody
  const usual = custodyLines({
    mandatory,
    members,
    threshold,
    alone,
    outsideSuffice,
    registrars,
    registrarThreshold,
  })
  return custodyLines(custody).facts.filter(
    (fact) => fact === ENGLISH_CUSTODY.texts.someOutside || !usual.facts.includes(fact),
  )
}
