/**
 * The model of one election: what screens may know of it, derived once from its certified record. A member has
 * a `status`, so the questions of `core/ledger/record/status.ts` apply to it.
 */

import { equalBytes } from '../../core/base/bytes.ts'
import { memoize } from '../../core/base/memoize.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { type Companion, splitDescription } from '../../core/election/rules/companion.ts'
import type { ElectionSeries, Provisions } from '../../core/election/rules/provisions.ts'
import { agreedTotals, lacksRequiredPaperTotals } from '../../core/ledger/paper/paper-totals.ts'
import type { ElectionSummary } from '../../core/ledger/proofs/outline.ts'
import { draftedAt } from '../../core/ledger/protocol-version.ts'
import { companionOf, publishesBallots, shownDraft } from '../../core/ledger/record/companion.ts'
import {
  closingOf,
  eligibleOf,
  latestCountStartOf,
  madeChanges,
  openingOf,
  provisionsOf,
  votersOnPaper,
} from '../../core/ledger/record/course.ts'
import { isDisposed } from '../../core/ledger/record/disposal.ts'
import { isCorrectedElectionCopy } from '../../core/ledger/record/group.ts'
import { lacksReturnKey, missingPieces } from '../../core/ledger/record/preconditions.ts'
import { administratorOf, anyRegistrarSeatOf, registrarsOf } from '../../core/ledger/record/registrars.ts'
import { countsEveryBallot } from '../../core/ledger/record/secrecy.ts'
import { isRoster, type Membership, membershipOf, memberUuid } from '../../core/ledger/record/series.ts'
import { type ElectionStatus, isCancelledAfterCount, statusOf } from '../../core/ledger/record/status.ts'
import { allTrustees } from '../../core/ledger/record/trustees.ts'
import { undecidedStrikes } from '../../core/ledger/tickets/tickets.ts'
import type { MadeChange } from '../../core/ledger/types/changes.ts'
import type { CountAwaits } from '../../core/ledger/types/ending.ts'
import type { ElectionDraft, ElectionRecord, ElectionWithCeremony } from '../../core/ledger/types.ts'
import { type BallotShortage, shortageOf } from '../queries/short-members.ts'
import type { CertifiedElection } from '../types.ts'

/** What an election waits for: its preparation, a time, the causes that hold up a count, or an act of registrars. */
export type Wait =
  'key' | 'roll' | 'return-key' | 'opening' | CountAwaits | 'count' | 'totals' | 'declaration'

/** The facts of one election. Times are in milliseconds since 1970. */
export interface Member {
  /** The source of the facts, for plans and audits. Desk and commands do not read it. */
  readonly record: ElectionRecord
  readonly uuid: string
  /** The whole name. That of an electorate begins with its poll's. */
  readonly title: string
  /** Without the line that names the companion. */
  readonly description: string
  /** The questions as voters see them, with a budget's projects. */
  readonly questions: ElectionDraft['questions']
  readonly rules: Companion['rules']
  readonly appearance: Companion['appearance']
  /** The number of pictures and documents that the administrator has yet to publish. */
  readonly missingFiles: number
  readonly status: ElectionStatus
  /** Only for `--json`, which has always had it. All else asks `status`. */
  readonly phase: ElectionRecord['phase']
  /** Undefined once nothing more must happen. */
  readonly waitsFor: Wait | undefined
  /** False if the election only holds the roll of a meeting, and never opens. */
  readonly isVotedOn: boolean
  /** The description of the ballot papers or of the meeting. */
  readonly series: ElectionSeries | undefined
  readonly membership: Membership | undefined
  /** Whether the election only exchanges credentials for another. */
  readonly isExchange: boolean
  /** The id under which voting codes are made: that of all ballot papers, of a meeting's roster, or else `uuid`. */
  readonly codesId: string
  /** The draft's provisions. */
  readonly terms: Provisions
  /** Whether the ballots are counted however few they are, and whether they are published one by one. */
  readonly countsEveryBallot: boolean
  readonly hasPublicBallots: boolean
  readonly timeZone: string | undefined
  /** 0 if an older record does not have it. */
  readonly draftedAt: number
  /** It means nothing while `awaitsOpening` is set. */
  readonly opensAt: number
  readonly awaitsOpening: boolean
  readonly closesAt: number
  /** The times of the draft, before any change. */
  readonly planned: Pick<ElectionDraft, 'opensAt' | 'closesAt'>
  /** When a waiting count begins at the latest; undefined if it does not wait, or needs its release. */
  readonly countBeginsBy: number | undefined
  /** The administrator who published the draft, and the name that the draft gives. */
  readonly draftedBy: Uint8Array
  readonly administratorName: string | undefined
  /** The present holders of the offices, and how many registrars must sign. */
  readonly administrator: Uint8Array
  readonly registrars: readonly Uint8Array[]
  readonly registrarThreshold: number
  readonly draftedRegistrars: readonly Uint8Array[]
  readonly trustees: ElectionDraft['trustees']
  /** The accepted roll. */
  readonly roll: ElectionRecord['roll']
  /** The rolls that wait for signatures. */
  readonly pendingRolls: ElectionRecord['rolls']
  readonly hasReturnKey: boolean
  /** Whether some spare letters are not given out. */
  readonly hasLettersLeft: boolean
  /** The number of people who may vote; 0 until the roll is accepted. */
  readonly voters: number
  /** The number of ballots on the board, and of voters who have one that counts. */
  readonly ballots: number
  readonly voted: number
  /** Set from the opening until the count, if the ballots are too few for a secret count. */
  readonly shortage: BallotShortage | undefined
  /** Whether a registrar has begun to strike a voter off. */
  readonly hasStrikes: boolean
  /** The number of voters who are struck off, because they vote on paper. */
  readonly votersOnPaper: number
  /** The number of strikes that lack signatures. */
  readonly undecidedStrikes: number
  /** Whether the registrars have agreed on paper totals, and whether the result needs some that it lacks. */
  readonly hasPaperTotals: boolean
  readonly lacksPaperTotals: boolean
  /** The changes of plans that are made, oldest first. */
  readonly changes: readonly MadeChange[]
  /** The uuids of the election that this one corrects, and of the copy that has taken its place. */
  readonly corrects: string | undefined
  readonly successor: string | undefined
  /** The ledger's sentence on why the election has ended without a result. */
  readonly reason: string | undefined
  readonly cancelledAt: number | undefined
  /** Whether the cancellation came after the count. */
  readonly isVoided: boolean
  readonly hasBoard: boolean
  /** Whether the electronic ballots are counted, even if the result is voided. */
  readonly isCounted: boolean
  /** Whether the electronic ballots stay sealed, because they are too few. */
  readonly isSealed: boolean
  readonly releasedAt: number | undefined
  readonly declaredAt: number | undefined
  readonly isDisposalScheduled: boolean
  readonly isDisposed: boolean
  readonly disposedAt: number | undefined
}

export type MemberWithCeremony = Member & ElectionWithCeremony

/** The status of an election with its times. */
export type Schedule = Pick<Member, 'status' | 'opensAt' | 'awaitsOpening' | 'closesAt'>

/** A member with its ceremony, and the block at which it was read. */
export type CertifiedMember = CertifiedElection & Member

const members = new WeakMap<object, Member>()

/** Adds the facts of its election to a read, or to anything else that holds a record. */
export function memberOf<T extends Pick<Member, 'record'>>(holder: T): T & Member {
  const member = members.get(holder) ?? { ...holder, ...memberFor(holder.record) }
  members.set(holder, member).set(member, member)
  return member as T & Member
}

/** Returns the facts of a record. */
export const memberFor: (record: ElectionRecord) => Member = memoize((record: ElectionRecord) => {
  const { uuid, name, description, questions, registrarThreshold, administratorName } = shownDraft(record)
  const { timeZone, corrects, series, rules, appearance } = companionOf(record)
  const { draft, roll, ballots, voted, course, ending } = record
  return {
    record,
    uuid,
    title: name,
    description: splitDescription(description).text,
    questions,
    rules,
    appearance,
    missingFiles: missingPieces(record),
    ...scheduleOf(record),
    phase: record.phase,
    waitsFor: findAwaited(record),
    isVotedOn: !isRoster(record),
    series,
    membership: membershipOf(record),
    isExchange: exchangeIn(questions) !== undefined,
    codesId: codesIdOf(record),
    terms: provisionsOf(record),
    countsEveryBallot: countsEveryBallot(record),
    hasPublicBallots: publishesBallots(record),
    timeZone,
    draftedAt: draftedAt(record),
    planned: { opensAt: draft.opensAt, closesAt: draft.closesAt },
    countBeginsBy: latestCountStartOf(record),
    draftedBy: record.administrator,
    administratorName,
    administrator: administratorOf(record),
    registrars: registrarsOf(record),
    registrarThreshold,
    draftedRegistrars: draft.registrars,
    trustees: allTrustees(draft),
    roll,
    pendingRolls: record.rolls,
    hasReturnKey: record.returnKey !== undefined,
    hasLettersLeft: Boolean(record.changes?.unusedSpares.length),
    voters: eligibleOf(record)?.voters ?? 0,
    ballots,
    voted,
    shortage: shortageOf(record),
    hasStrikes: record.paper !== undefined,
    votersOnPaper: votersOnPaper(record),
    undecidedStrikes: undecidedStrikes(record),
    hasPaperTotals: agreedTotals(record) !== undefined,
    lacksPaperTotals: lacksRequiredPaperTotals(record),
    changes: madeChanges(record),
    corrects,
    successor: course?.successor,
    reason: record.reason,
    cancelledAt: course?.cancelledAt,
    isVoided: isCancelledAfterCount(record),
    hasBoard: record.board !== undefined,
    isCounted: record.result !== undefined,
    isSealed: Boolean(record.reconciliation?.sealed),
    releasedAt: ending?.release?.time,
    declaredAt: ending?.declaration?.time,
    isDisposalScheduled: record.disposal?.scheduled !== undefined,
    isDisposed: isDisposed(record),
    disposedAt: record.disposal?.doneAt,
  }
})

/** Returns the schedule in a record, or in the summary that a list of elections has. */
export function scheduleOf(election: ElectionRecord | ElectionSummary): Schedule {
  return {
    status: statusOf(election),
    opensAt: openingOf(election),
    awaitsOpening: election.course?.awaitsOpening === true,
    closesAt: closingOf(election),
  }
}

function codesIdOf(record: ElectionRecord): string {
  const membership = membershipOf(record)
  if (membership === undefined || isCorrectedElectionCopy(record)) return record.draft.uuid
  return membership.series.kind === 'papers' ? membership.id : memberUuid(membership.id, 0)
}

function findAwaited(record: ElectionRecord): Wait | undefined {
  switch (statusOf(record)) {
    case 'draft':
      if (record.roll === undefined) return 'roll'
      return lacksReturnKey(record) ? 'return-key' : 'key'
    case 'frozen':
      return isRoster(record) ? 'voting' : 'opening'
    case 'open':
      return 'voting'
    case 'on-hold':
    case 'closed':
      return record.ending?.awaits ?? 'count'
    case 'sorting':
    case 'decrypting':
      return 'count'
    case 'tallied':
      if (lacksRequiredPaperTotals(record)) return 'totals'
      // Before protocol version 5, the count is final.
      return record.ending && 'declaration'
    default:
      return undefined
  }
}

/** Whether a key is known, and is that of one of an election's present registrars. */
export function isRegistrarOf({ registrars }: Member, key: Uint8Array | undefined): boolean {
  return key !== undefined && registrars.some((registrar) => equalBytes(registrar, key))
}

/** Whether a key holds a registrar's seat, or has held one. */
export function wasRegistrarOf({ record }: Member, key: Uint8Array): boolean {
  return anyRegistrarSeatOf(record, key) >= 0
}

/** Returns the election that a copy corrects, then the one which that corrects, and so on. */
export function originalsOf<M extends Member>({ corrects }: Member, known: readonly M[]): readonly M[] {
  const original = known.find(({ uuid }) => uuid === corrects)
  return original === undefined ? [] : [original, ...originalsOf(original, known)]
}
