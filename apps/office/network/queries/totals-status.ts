/** Tracks the registrars' agreement on the totals of the paper ballots, and checks totals for mistakes. */

import { sumBigInts } from '../../../../core/base/collections.ts'
import { countWhere, sortNumbers } from '../../../../core/base/lists.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/question-types.ts'
import { choiceCount } from '../../../../core/election/setup/questions.ts'
import type { Question } from '../../../../core/election/types.ts'
import { faultOfTotals } from '../../../../core/ledger/paper/budget-totals.ts'
import {
  agreedTotals,
  areSameTotals,
  excessOverRoll,
  unspentStatements,
} from '../../../../core/ledger/paper/paper-totals.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { madeChanges, votersOnPaper } from '../../../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine } from '../../base/format/text.ts'
import { waitingActs } from './request-status.ts'

/** The latest totals of a registrar. */
export interface StatedTotals {
  /** The registrar's seat. */
  readonly registrar: number
  /** Grows with each statement of this registrar. From protocol version 5 on, its other requests count, too. */
  readonly number: number
  /** Undefined if they are hidden, and the record's reader has not opened them. */
  readonly totals: PaperTotals | undefined
}

/**
 * Returns the totals that each registrar stands for at `time`, in the order of the seats. From protocol version
 * 5 on, these are the totals of a waiting request that it supports, or else the agreed ones if it signed them.
 */
export function statedTotals(record: ElectionRecord, time: number): readonly StatedTotals[] {
  if (!applies('requests', record)) return record.paper?.totals ?? []

  const bySeat = new Map((record.ending?.totals?.signers ?? []).map((seat) => [seat, agreedTotals(record)]))
  for (const { request, signers } of waitingActs([record], time))
    if (request.change.kind === 'totals') for (const seat of signers) bySeat.set(seat, request.change.totals)

  return sortNumbers(bySeat.keys()).map((registrar) => ({
    registrar,
    number: record.changes?.acts[registrar] ?? 0,
    totals: bySeat.get(registrar),
  }))
}

/** Returns the totals that the registrar with this public key stands for at `time`. */
export function lastTotals(
  record: ElectionRecord,
  registrar: Uint8Array,
  time: number,
): StatedTotals | undefined {
  const seat = registrarSeatOf(record, registrar)
  return statedTotals(record, time).find((stated) => stated.registrar === seat)
}

/**
 * The status of a registrar's latest totals:
 * - `agreed`: the registrars have agreed on these totals as the result of the paper ballots.
 * - `waiting`: the registrars have not agreed on any totals yet.
 * - `challenging`: the registrars have agreed on different totals. The new totals will replace the agreed
 *   ones if enough registrars state them.
 * - `overruled`: the registrars agreed on different totals after these were stated. The registrar must state
 *   these totals again for them to count. Only protocol version 4 has this rule.
 * - `over-roll`: the totals have more ballots or votes than the roll allows, so they never count. Such totals
 *   exist only on older networks.
 */
export type TotalsOutcome = 'agreed' | 'waiting' | 'challenging' | 'overruled' | 'over-roll'

/** Returns the status of a registrar's latest totals. */
export function totalsOutcome(
  record: ElectionRecord,
  { registrar, totals }: Omit<StatedTotals, 'number'>,
): TotalsOutcome {
  const agreed = agreedTotals(record)
  if (agreed && totals && areSameTotals(agreed, totals)) return 'agreed'
  if (totals && excessOverRoll(record, totals) !== undefined) return 'over-roll'
  if (agreed === undefined) return 'waiting'
  if (applies('requests', record)) return 'challenging'
  return unspentStatements(record).some((open) => open.registrar === registrar) ? 'challenging' : 'overruled'
}

type TotalsFault = 'impossible' | 'too-many' | 'too-few' | 'wrong-weight' | 'too-large' | 'over-roll'

/** Whether the network refuses totals with this problem. Empty or invalid ballots can explain the others. */
export function isRefused({ code }: Problem): boolean {
  return !['too-many', 'too-few', 'other-number'].includes(code)
}

/**
 * Returns the minimum and maximum number of votes on one ballot. If the question offers lists of candidates,
 * a ballot has one vote for a list and at least one for a candidate.
 */
function boundsOf(question: AnyQuestion): Pick<Question, 'blank' | 'min' | 'max'> {
  if (isNumbers(question)) return { blank: false, min: 0, max: 0 }
  return isLists(question) ? { blank: false, min: 2, max: choiceCount(question) } : question
}

/**
 * Checks totals against the rules of each question and against the number of voters who were struck off.
 * Totals without details are checked against the rules only if each ballot counts once. Details must add up.
 */
export function totalsWarnings(record: ElectionRecord, totals: PaperTotals): readonly Problem[] {
  const { draft, roll } = record
  const { ballots, counts } = totals
  const fault = (code: TotalsFault, question?: number): readonly Problem[] => {
    if (question === undefined) return [{ code, message: say.totals[code] }]
    const asked = oneLine(draft.questions[question]!.question)
    return [{ code, field: ['counts', question], message: (t) => `${asked} ${t.totals[code]}` }]
  }

  if (excessOverRoll(record, totals) !== undefined) return fault('over-roll')
  const struck = votersOnPaper(record)
  const waiting = undecidedStrikes(record)
  const message =
    waiting > 0
      ? say.totals.strikesWait({ ballots, struck, waiting, isEnough: ballots === struck + waiting })
      : say.totals.otherNumber({ ballots, struck })
  const number: readonly Problem[] = ballots === struck ? [] : [{ code: 'other-number', message }]

  if (totals.details !== undefined) {
    if (faultOfTotals(record, totals) === undefined) return number
    // An election has weights or piles, but never both.
    return fault(roll?.isWeighted ? 'wrong-weight' : 'too-large')
  }

  if (roll?.isWeighted) return number
  const doubts = draft.questions.flatMap((asked, question): readonly Problem[] => {
    const { blank, min, max } = boundsOf(asked)
    const row = counts[question] ?? []
    const sum = sumBigInts(row)
    if (row.some((count) => count > ballots) || sum > BigInt(ballots) * BigInt(Math.max(1, max)))
      return fault('impossible', question)
    const blanks = blank ? (row[0] ?? 0n) : 0n
    const filled = BigInt(ballots) - blanks
    if (sum - blanks > filled * BigInt(max)) return fault('too-many', question)
    return sum - blanks < filled * BigInt(min) ? fault('too-few', question) : []
  })
  return [...doubts, ...number]
}

/** Counts the voters on paper who had also cast an electronic ballot with their current code. */
export function withdrawnOnPaper(record: ElectionRecord): number {
  return (record.paper?.withdrawn ?? 0) - countWhere(madeChanges(record), ({ hadBallot }) => hadBallot)
}
