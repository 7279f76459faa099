/**
 * Describes an election's voting on paper, as text and as JSON: the voters struck off, and the totals of the
 * paper ballots.
 */

import type { CertifiedGenesis } from '../../../../client/types.ts'
import { countWhere } from '../../../../core/base/lists.ts'
import { budgetsOf } from '../../../../core/ledger/paper/budget-totals.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { provisionsOf, votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import {
  awaitsCount,
  isCancelledAfterCount,
  isDecryptingOrTallied,
  statusOf,
} from '../../../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { toIntegers } from '../../base/format/text.ts'
import { FOR_PERSON, type Wording } from '../../base/format/wording.ts'
import { shownPaperCounts } from '../../counting/paper/paper-figures.ts'
import { projectsInPile } from '../../counting/paper/paper-projects.ts'
import { namesOf } from '../../network/party-names.ts'
import {
  statedTotals,
  type TotalsOutcome,
  totalsOutcome,
  withdrawnOnPaper,
} from '../../network/queries/totals-status.ts'

/** Returns the JSON about paper ballots, with the registrars' names; undefined if nobody voted on paper. */
export function paperView(record: ElectionRecord, genesis: CertifiedGenesis, time = 0): object | undefined {
  const opening = ticketsView(record)
  const stated = statedTotals(record, time)
  if (stated.length === 0 && !(record.paper && hasNamedVoters(record))) return opening

  const { named = 0, struck = 0, leftOut = 0 } = record.paper ?? {}

  const totals = agreedTotals(record)
  const registrars = namesOf(genesis, 'registrar', registrarsOf(record))
  const hidden = stated.flatMap(({ registrar, totals }) => (totals ? [] : [registrars[registrar]]))
  return {
    named,
    struck,
    withdrawn: withdrawnOnPaper(record),
    leftOut: leftOut - (record.changes?.leftOut ?? 0),
    ...opening,
    ...(totals && totalsView(record, totals)),
    stated: stated.flatMap(({ registrar, number, totals }) => {
      const fate = totalsOutcome(record, { registrar, totals })
      return totals ? { registrar: registrars[registrar], number, ...totalsView(record, totals), fate } : []
    }),
    ...(hidden.length > 0 && { hidden }),
  }
}

/** Whether registrars have named paper voters. A revoked code's ballot alone also sets `paper`. */
function hasNamedVoters(record: ElectionRecord): boolean {
  return record.tickets !== undefined || (record.paper?.named ?? 0) + undecidedStrikes(record) > 0
}

function totalsView(record: ElectionRecord, totals: PaperTotals): object {
  const { ballots, details } = totals
  const budgets = budgetsOf(record)
  const more = details && {
    weight: Number(details.weight),
    invalid: details.invalid.map(Number),
    piles: details.numbers.map((piles, i) => {
      const budget = budgets[i]
      return budget
        ? piles.map(({ numbers, count }) => ({ projects: projectsInPile(budget, numbers), count }))
        : piles
    }),
  }
  return { ballots, result: toIntegers(shownPaperCounts(record, totals)), ...more }
}

/** Describes the votes on paper, if there are any. Requests that have expired by `time` are left out. */
export function paperText(record: ElectionRecord, wording: Wording, time = 0): string | undefined {
  const fates = statedTotals(record, time).map((stated) => totalsOutcome(record, stated))
  if (fates.length === 0 && !hasNamedVoters(record) && !provisionsOf(record).paper) return undefined

  const undecided = undecidedStrikes(record)
  const { waiting, absent } = record.tickets ?? {}
  let strikes =
    `${FOR_PERSON.count(record.paper?.struck ?? 0, 'voter is', 'voters are')} struck off, because they voted on paper. ` +
    `${withdrawnOnPaper(record)} of them had also cast an electronic ballot, which does not count.`
  const when = statusOf(record) === 'sorting' ? ', and the count waits for that' : ''
  if (waiting) strikes += ` ${waiting} more will be once the trustees have opened their tickets${when}.`
  if (absent) strikes += ` ${absent} more had no credential with which to vote electronically.`
  if (undecided > 0)
    strikes +=
      ` ${undecided} more ${undecided === 1 ? 'voter is' : 'voters are'} not struck off, ` +
      `because fewer than ${record.draft.registrarThreshold} registrars have named them.`

  const takesTotals =
    isDecryptingOrTallied(record) ||
    isCancelledAfterCount(record) ||
    (applies('requests', record) && awaitsCount(record))
  return takesTotals ? `${strikes} ${countText(record, wording, fates)}` : strikes
}

function countText(record: ElectionRecord, wording: Wording, fates: readonly TotalsOutcome[]): string {
  const totals = agreedTotals(record)
  const excessive = countWhere(fates, (fate) => fate === 'over-roll')
  const challenging = countWhere(fates, (fate) => fate === 'challenging')
  const { registrarThreshold } = record.draft
  if (fates.length === 0) return 'The paper ballots are not counted yet.'

  if (totals === undefined) {
    const alone = applies('standingTotals', record) ? '' : ', and no other totals have as many'
    const excess = excessive === 0 ? '' : ` The totals of ${excessive} exceed the roll, and cannot count.`
    return (
      `${wording.count(fates.length, 'registrar has', 'registrars have')} stated totals of the paper ballots. ` +
      `Totals are valid once ${registrarThreshold} registrars state the same ones${alone}.${excess}`
    )
  }

  const sealed = totals.sealed?.ballots ?? 0
  const difference = totals.ballots + sealed - votersOnPaper(record)
  const causes = record.tickets?.opened
    ? 'The cause can be a mistake of the registrars, or a voter who handed in a false credential at the exchange.'
    : 'Ask the registrars why.'
  const gap = `${Math.abs(difference)} ${difference > 0 ? 'more' : 'fewer'}`
  const comparison =
    difference === 0 ? 'as many as voters struck off.' : `${gap} than voters struck off. ${causes}`
  const rest = sealed > 0 ? `, and ${wording.count(sealed, 'stays', 'stay')} sealed` : ''
  const counted = `${wording.count(totals.ballots, 'paper ballot was', 'paper ballots were')} counted${rest}: ${comparison}`
  return challenging === 0
    ? counted
    : `${counted} ${wording.count(challenging, 'registrar states', 'registrars state')} other totals, ` +
        `which count only if ${registrarThreshold} agree on them.`
}

/** Returns the field `tickets` of the JSON; undefined if no ticket was named. */
export function ticketsView({ tickets }: ElectionRecord): object | undefined {
  if (!tickets) return undefined
  const { named, waiting, absent, opened } = tickets
  return { tickets: { named, waiting, absent, opened } }
}
