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
  const { paper } = record
  const opening = ticketsView(record)
  const stated = statedTotals(record, time)
  if (!usesPaper(record, time) || (paper === undefined && stated.length === 0)) return opening

  const totals = agreedTotals(record)
  const registrars = namesOf(genesis, 'registrar', registrarsOf(record))
  const hidden = stated.flatMap(({ registrar, totals }) => (totals ? [] : [registrars[registrar]]))
  return {
    named: paper?.named ?? 0,
    struck: paper?.struck ?? 0,
    withdrawn: withdrawnOnPaper(record),
    leftOut: (paper?.leftOut ?? 0) - (record.changes?.leftOut ?? 0),
    ...opening,
    ...(totals && totalsView(record, totals)),
    stated: stated.flatMap(({ registrar, number, totals }) => {
      const fate = totalsOutcome(record, { registrar, totals })
      return totals ? { registrar: registrars[registrar], number, ...totalsView(record, totals), fate } : []
    }),
    ...(hidden.length > 0 && { hidden }),
  }
}

/** Whether registrars have dealt with votes on paper. A revoked code's ballot alone also sets `paper`. */
function usesPaper(record: ElectionRecord, time: number): boolean {
  const { paper, tickets } = record
  const voters = (paper?.named ?? 0) + undecidedStrikes(record)
  return tickets !== undefined || voters + statedTotals(record, time).length > 0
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
  const { paper, draft } = record
  if (!usesPaper(record, time) && !provisionsOf(record).paper) return undefined

  const { struck = 0 } = paper ?? {}
  const undecided = undecidedStrikes(record)
  const struckOff =
    `${FOR_PERSON.count(struck, 'voter is', 'voters are')} struck off, because they voted on paper. ` +
    `${withdrawnOnPaper(record)} of them had also cast an electronic ballot, which does not count.`
  const subject = undecided === 1 ? 'voter is' : 'voters are'
  const waiting =
    undecided > 0
      ? ` ${undecided} more ${subject} not struck off, ` +
        `because fewer than ${draft.registrarThreshold} registrars have named them.`
      : ''
  const strikes = struckOff + ticketsText(record) + waiting

  const takesTotals =
    isDecryptingOrTallied(record) ||
    isCancelledAfterCount(record) ||
    (applies('requests', record) && awaitsCount(record))
  return takesTotals ? `${strikes} ${countText(record, wording, time)}` : strikes
}

/**
 * Describes the voters who are not struck off even though the registrars have asked for their tickets to be
 * opened. Either the trustees have yet to open the ticket, or the voter never got a credential.
 */
function ticketsText(record: ElectionRecord): string {
  const { waiting = 0, absent = 0 } = record.tickets ?? {}
  const when = statusOf(record) === 'sorting' ? ', and the count waits for that' : ''
  return [
    waiting === 0 ? '' : ` ${waiting} more will be once the trustees have opened their tickets${when}.`,
    absent === 0 ? '' : ` ${absent} more had no credential with which to vote electronically.`,
  ].join('')
}

function countText(record: ElectionRecord, wording: Wording, time: number): string {
  const totals = agreedTotals(record)
  const fates = statedTotals(record, time).map((stated) => totalsOutcome(record, stated))
  const count = (wanted: TotalsOutcome): number => countWhere(fates, (fate) => fate === wanted)
  const { registrarThreshold } = record.draft
  if (fates.length === 0) return 'The paper ballots are not counted yet.'

  if (totals === undefined) {
    const alone = applies('standingTotals', record) ? '' : ', and no other totals have as many'
    const excess =
      count('over-roll') === 0
        ? ''
        : ` The totals of ${count('over-roll')} exceed the roll, and cannot count.`
    return (
      `${wording.count(fates.length, 'registrar has', 'registrars have')} stated totals of the paper ballots. ` +
      `Totals are valid once ${registrarThreshold} registrars state the same ones${alone}.${excess}`
    )
  }

  const sealed = totals.sealed?.ballots ?? 0
  const difference = totals.ballots + sealed - votersOnPaper(record)
  const causes =
    (record.tickets?.opened ?? 0) === 0
      ? 'Ask the registrars why.'
      : 'The cause can be a mistake of the registrars, or a voter who handed in a false credential at the exchange.'
  const gap = `${Math.abs(difference)} ${difference > 0 ? 'more' : 'fewer'}`
  const comparison =
    difference === 0 ? 'as many as voters struck off.' : `${gap} than voters struck off. ${causes}`
  const rest = sealed > 0 ? `, and ${wording.count(sealed, 'stays', 'stay')} sealed` : ''
  const counted = `${wording.count(totals.ballots, 'paper ballot was', 'paper ballots were')} counted${rest}: ${comparison}`
  return count('challenging') === 0
    ? counted
    : `${counted} ${wording.count(count('challenging'), 'registrar states', 'registrars state')} other totals, ` +
        `which count only if ${registrarThreshold} agree on them.`
}

/** Returns the field `tickets` of the JSON; undefined if no ticket was named. */
export function ticketsView({ tickets }: ElectionRecord): object | undefined {
  if (!tickets) return undefined
  const { named, waiting, absent, opened } = tickets
  return { tickets: { named, waiting, absent, opened } }
}
