/** Reads the figures of an election from its record, and adds up the figures of a poll's electorates. */

import { sumBigInts, sumOf } from '../../core/base/collections.ts'
import { collect, countDistinct, countWhere } from '../../core/base/lists.ts'
import { memoize } from '../../core/base/memoize.ts'
import { present } from '../../core/base/present.ts'
import { isNumbers } from '../../core/election/question-types.ts'
import { addCounts } from '../../core/election/tally/result.ts'
import { agreedTotals, areSameTotals } from '../../core/ledger/paper/paper-totals.ts'
import { countUncertainBallots, hasUncertainBallots } from '../../core/ledger/paper/uncertain.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import {
  eligibleOf,
  hasFinalTally,
  madeChanges,
  provisionsOf,
  votersOnPaper,
  withdrawalsOf,
} from '../../core/ledger/record/course.ts'
import { hasElectorateIdentity } from '../../core/ledger/record/electorate.ts'
import { pollIdIn } from '../../core/ledger/record/poll-id.ts'
import { resultOf } from '../../core/ledger/record/result.ts'
import { canOpenSealedBallots, countKnownPaper } from '../../core/ledger/record/secrecy.ts'
import { hasResult, isBeforeCount, isCancelledAfterCount, statusOf } from '../../core/ledger/record/status.ts'
import { undecidedStrikes } from '../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord, PaperDetails, PaperTotals, Withdrawal } from '../../core/ledger/types.ts'
import type { VerdictGap } from '../api/verdict-gap.ts'
import { splitVotes, statedRules } from '../result/archive-figures.ts'
import {
  type ElectionFigures,
  lacksPaperDetails,
  lacksPaperTotals,
  type PaperFigures,
  type ResultFinality,
} from '../result/figures.ts'
import { formerPaperGap } from '../result/former-rule.ts'
import { offRollOf, turnoutOf } from '../result/model.ts'
import type { GroupResult } from './group-result.ts'
import type { RecordWithRevoked } from './revoked-codes.ts'
import { haveSameQuestions } from './same-questions.ts'
import { readDescription } from './translations.ts'

/** Returns the figures that the validators certified. A record has one such object, so that it is decided once. */
export const recordFigures: (record: RecordWithRevoked) => ElectionFigures =
  /* @__PURE__ */ memoize(readFigures)

function readFigures(record: RecordWithRevoked): ElectionFigures {
  const { draft, ballots, voted, votedWeight } = record
  const withdrawn = [...withdrawalsOf(record)].sort(byPlaceOnBallot)
  const { uuid, name, description, questions } = draft
  const companion = companionOf(record)

  return present({
    uuid,
    name,
    description: readDescription(description).text,
    organiser: companion.appearance?.organiser,
    questions,
    ...splitVotes(questions, resultOf(record)),
    roll: eligibleOf(record),
    ballots,
    voted,
    votedWeight,
    paper: paperFigures(record),
    ...(withdrawn.length > 0 && { withdrawn }),
    ...statedRules(draft, record.companion === undefined ? undefined : companion, isElectorate(record)),
    ...declaredFigures(record),
    ...uncertainFigures(record),
  })
}

/** Returns the figures that a turnout needs. The record may lack the votes of a large count. */
export function turnoutFigures(record: ElectionRecord): ElectionFigures {
  const { result: _, ...withoutVotes } = record
  return { ...recordFigures(withoutVotes), ...uncertainFigures(record) }
}

/** The numbers of a short statement of the turnout, such as `12 of 20 voters`. */
export interface TurnoutSummary {
  /** The voters who voted electronically, also by a sealed ballot. */
  readonly electronic: number
  /** Those of `voters` who voted on paper. */
  readonly paper: number
  /** The voters on the roll, or the eligible voters if a result counts its paper ballots for a quorum. */
  readonly voters: number
}

/** Summarises the turnout at any phase. It counts the same voters as the election's result. */
export function summariseTurnout(record: ElectionRecord): TurnoutSummary {
  const figures = turnoutFigures(record)
  const turnout = turnoutOf(figures)
  const { roll = 0, eligible = 0, isByBallots } = turnout
  const { electronic, paper = 0n } = turnout.voters
  const voters = isByBallots ? eligible : roll
  const offRoll = voters === roll ? offRollOf(figures, turnout) : 0n
  return { electronic: Number(electronic), paper: Number(paper - offRoll), voters }
}

/**
 * From protocol version 5 on, the ledger marks the electorates of a complete poll. It does not mark a copy that
 * got its roll before that, so `corrects` counts, too. Rules never decide in an incomplete poll.
 */
function isElectorate(record: ElectionRecord): boolean {
  const { draft, ending } = record
  if (ending === undefined) return hasElectorateIdentity(draft)
  const { corrects = '', rules } = companionOf(record)
  if ((ending.electorates ?? pollIdIn(corrects)) !== undefined) return true
  return rules !== undefined && hasElectorateIdentity(draft)
}

function declaredFigures(record: ElectionRecord): Pick<ElectionFigures, 'finality' | 'lots'> {
  if (record.ending === undefined || !hasResult(record)) return {}
  const { declaration } = record.ending
  if (declaration === undefined) return { finality: { status: 'provisional' } }
  const { time, reason, lots } = declaration
  return { finality: { status: 'declared', time, remark: reason }, ...(lots.length > 0 && { lots }) }
}

function uncertainFigures(record: RecordWithRevoked): Partial<ElectionFigures> {
  if (record.result === undefined || !applies('endings', record)) return {}
  const isReconciled = applies('reconciliation', record)
  if (!isReconciled && statusOf(record) === 'declared') return {}

  const { revoked } = record
  const isAccepted = (record.secrecy?.acceptedPaper ?? -1) >= countKnownPaper(record)
  const canOpen = (canOpenSealedBallots(record, 0) && !isAccepted) || undefined
  const isUncertain = revoked !== undefined || hasUncertainBallots(record)
  return {
    ...(isReconciled && { isReconciled }),
    ...(isUncertain && {
      uncertain: { ...countUncertainBallots(record), ...present({ revoked, canOpen }) },
    }),
    ...(record.reconciliation?.isAccepted && { isAccepted: true }),
    ...(isCancelledAfterCount(record) && { gap: 'voided' }),
  }
}

function byPlaceOnBallot(a: Withdrawal, b: Withdrawal): number {
  return a.question - b.question || a.answer - b.answer || (a.candidate ?? -1) - (b.candidate ?? -1)
}

function paperFigures(record: ElectionRecord): PaperFigures | undefined {
  const { paper, tickets, changes, ending } = record
  const struck = votersOnPaper(record)
  // A record also has the field `paper` if it only counts the ballots of revoked credentials.
  const isUsed = paper !== undefined && (paper.named > 0 || paper.totals.length > 0 || tickets !== undefined)
  const totals = agreedTotals(record)
  const isExpected = provisionsOf(record).paper === true
  // Half-signed strikes lapse, so from the count on only the ledger's note about them holds.
  const undecided =
    ending === undefined || isBeforeCount(record) ? undecidedStrikes(record) : (ending.unfinishedStrikes ?? 0)
  if (!isUsed && !isExpected && totals === undefined && struck + undecided === 0) return undefined

  const revoked = countWhere(madeChanges(record), ({ hadBallot }) => hadBallot)
  const leftOut = hasFinalTally(record)
    ? (paper?.leftOut ?? 0) - (changes?.leftOut ?? 0)
    : (paper?.withdrawn ?? 0) - revoked
  const offRoll = tickets?.absent ?? 0
  const isRestated =
    totals && paper?.totals.some((stated) => stated.number > 1 || !areSameTotals(stated.totals, totals))

  return {
    struck,
    ...(offRoll > 0 && { offRoll }),
    undecided,
    leftOut,
    ...(totals && { totals }),
    ...(isRestated && { isRestated }),
    ...(isExpected && { isExpected }),
    ...(ending?.unfinishedStrikes !== undefined && { isCutOff: true }),
  }
}

/**
 * Whether a result lacks the votes on paper, because the registrars have not agreed on the totals yet or
 * because the totals lack the rankings and grades.
 */
export function lacksPaperVotes(figures: Pick<ElectionFigures, 'paper' | 'questions'>): boolean {
  return lacksPaperTotals(figures) || (lacksPaperDetails(figures) && figures.questions.some(isNumbers))
}

/**
 * Adds up the figures of a poll's electorates that have a result. Undefined if none has, or if the
 * electorates differ in their questions or rules. Voided results are never added to others.
 */
export function addFigures(electorates: readonly ElectionFigures[]): ElectionFigures | undefined {
  const counted = electorates.filter(({ result }) => result !== undefined)
  const remaining = counted.filter(({ gap }) => gap !== 'voided')
  const summed = remaining.length > 0 ? remaining : counted
  const [first, ...others] = summed
  if (first === undefined || !haveSameQuestions(electorates)) return undefined

  const { gap: _, isPart, finality: __, lots, uncertain: ___, isReconciled, ...shared } = first
  const uncertainParts = summed.filter(({ uncertain }) => uncertain !== undefined)
  const finality = pollFinality(summed)
  const gap = summed.length < counted.length ? 'electorates' : pollGap(electorates)

  return present({
    ...shared,
    gap,
    finality,
    ...(uncertainParts.length > 0 && { uncertainParts }),
    ...(isReconciled && areAlike(summed, (figures) => figures.isReconciled) && { isReconciled }),
    ...(lots && areAlike(summed, (figures) => figures.lots) && { lots }),
    ...(isPart && summed.length < electorates.length && { isPart }),
    result: others.reduce((sum, figures) => addCounts(sum, figures.result ?? []), first.result ?? []),
    // Pool the rankings and grades. Most counting methods need all ballots together, because partial results
    // cannot be added up.
    numbers: first.numbers?.map((_, question) => collect(summed, ({ numbers }) => numbers?.[question])),
    roll: {
      voters: sumOf(summed, ({ roll }) => roll?.voters ?? 0),
      totalWeight: sumBigInts(summed, ({ roll }) => roll?.totalWeight ?? 0n),
      isWeighted: summed.some(({ roll }) => roll?.isWeighted === true),
    },
    ballots: sumOf(summed, ({ ballots }) => ballots),
    voted: sumOf(summed, ({ voted }) => voted),
    votedWeight: sumBigInts(summed, ({ votedWeight }) => votedWeight ?? 0n),
    ...(summed.some(({ paper }) => paper !== undefined) && { paper: addPaper(summed) }),
  })
}

function areAlike(
  electorates: readonly ElectionFigures[],
  part: (figures: ElectionFigures) => unknown,
): boolean {
  return countDistinct(electorates, (figures) => JSON.stringify(part(figures))) === 1
}

/** A poll's result is declared once that of each electorate is. */
function pollFinality(electorates: readonly ElectionFigures[]): ResultFinality | undefined {
  const finalities = electorates.map(({ finality }) => finality)
  if (finalities.includes(undefined) && !finalities.some((finality) => finality?.status === 'provisional'))
    return undefined
  const declared = finalities.filter((finality) => finality?.status === 'declared')
  if (declared.length < finalities.length) return { status: 'provisional' }
  return declared.reduce((last, finality) => (finality.time > last.time ? finality : last))
}

function pollGap(electorates: readonly ElectionFigures[]): VerdictGap | undefined {
  const faulty = electorates.find(({ gap }) => gap !== undefined && gap !== 'part-of-poll')
  if (faulty !== undefined) return faulty.gap
  if (electorates.some(({ result }) => result === undefined)) return 'electorates'
  if (!areAlike(electorates, ({ withdrawn }) => withdrawn)) return 'other-candidates'
  return electorates.some(lacksPaperTotals) ? 'paper' : formerPaperGap(electorates)
}

/** Adds up the figures of a certified poll, as {@link addFigures} does. */
export function pollFigures({ members, otherQuestions }: GroupResult): ElectionFigures | undefined {
  if (otherQuestions !== undefined) return undefined
  return addFigures(members.map(({ read }) => recordFigures(read.record)))
}

/**
 * Adds up a poll's figures like {@link pollFigures}, but also includes the paper totals of electorates that
 * have no result yet. The CSV and JSON outputs use these sums.
 */
export function publishedPollFigures(poll: GroupResult): ElectionFigures | undefined {
  const figures = pollFigures(poll)
  if (figures === undefined || poll.paper === undefined) return figures
  const totals = { ...figures.paper?.totals, ...poll.paper }
  return { ...figures, paper: { struck: 0, undecided: 0, leftOut: 0, ...figures.paper, totals } }
}

/**
 * Adds up the paper ballots of all elections. If an election has no paper totals yet, the sum shows fewer
 * paper ballots than struck-off voters.
 */
function addPaper(electorates: readonly ElectionFigures[]): PaperFigures {
  const papers = collect(electorates, ({ paper }) => paper)
  const totals = collect(papers, (paper) => paper.totals)
  const [first] = totals
  const offRoll = sumOf(papers, (paper) => paper.offRoll ?? 0)
  const isUnfinished = electorates.some(lacksPaperTotals)
  const details = isUnfinished ? undefined : addDetails(totals)

  return {
    struck: sumOf(papers, ({ struck }) => struck),
    ...(offRoll > 0 && { offRoll }),
    undecided: sumOf(papers, ({ undecided }) => undecided),
    leftOut: sumOf(papers, ({ leftOut }) => leftOut),
    ...(papers.some(({ isRestated }) => isRestated) && { isRestated: true }),
    ...(papers.some(({ isExpected }) => isExpected) && { isExpected: true }),
    ...(first && {
      ...(isUnfinished && { isUnfinished }),
      totals: {
        ballots: sumOf(totals, ({ ballots }) => ballots),
        counts: totals.slice(1).reduce((sum, { counts }) => addCounts(sum, counts), first.counts),
        ...(details && { details }),
      },
    }),
  }
}

/** Adds up the details of paper totals. Undefined if the totals of any paper ballots have no details. */
function addDetails(totals: readonly PaperTotals[]): PaperDetails | undefined {
  if (totals.some(({ ballots, details }) => ballots > 0 && details === undefined)) return undefined
  const allDetails = collect(totals, ({ details }) => details)
  if (allDetails.length === 0) return undefined
  return allDetails.reduce((sum, { weight, invalid, numbers }) => ({
    weight: sum.weight + weight,
    invalid: sum.invalid.map((before, question) => before + invalid[question]!),
    numbers: sum.numbers.map((before, question) => [...before, ...numbers[question]!]),
  }))
}
