/**
 * Derives an election's status from its record. The phase is part of the state's bytes, and three of its
 * values have several meanings: `open`, `tallied` and `abandoned`. So code outside the ledger asks the
 * questions of this file, and compares a status only if it means exactly that one.
 */
import type { ElectionRecord } from '../types.ts'

/** Where an election stands. Later releases may add values, but each value keeps its meaning. */
export type ElectionStatus =
  /** The election waits for its key or its roll. */
  | 'draft'
  /** It has both, and waits for its opening. */
  | 'frozen'
  /** Voters can vote. */
  | 'open'
  /** Like `closed`, in an election of protocol version 4. */
  | 'on-hold'
  /** Ballots are refused, and the count waits. */
  | 'closed'
  /** The ledger takes the ballots of struck-off voters and revoked codes off the board. */
  | 'sorting'
  /** The trustees shuffle and decrypt. */
  | 'decrypting'
  /** The electronic ballots are counted. From protocol version 5 on, the result is provisional. */
  | 'tallied'
  /** The registrars have made the result final. */
  | 'declared'
  /** Registrars cancelled the election or voided its result, or its draft was withdrawn. No ballot counts. */
  | 'cancelled'
  /** The election was not ready or never opened. Before protocol version 5, a failed count also ends so. */
  | 'abandoned'
  /** The count has failed, and there is no result. */
  | 'failed'

/** An election's record or summary, or an answer of the client that states the status. */
export type WithStatus =
  Pick<ElectionRecord, 'phase' | 'course' | 'ending'> | { readonly status: ElectionStatus }

type Fact =
  /** The election waits for its key or its roll. */
  | 'draft'
  | 'upcoming'
  | 'beforeClosing'
  | 'beforeCount'
  | 'underWay'
  | 'ballots'
  | 'strikes'
  | 'held'
  | 'countBegun'
  | 'sorted'
  | 'result'
  | 'void'
  | 'ended'

/** The facts that are true in each status. */
const FACTS: Readonly<Record<ElectionStatus, readonly Fact[]>> = {
  draft: ['beforeCount', 'beforeClosing', 'upcoming', 'draft'],
  frozen: ['beforeCount', 'beforeClosing', 'upcoming', 'strikes'],
  open: ['beforeCount', 'beforeClosing', 'underWay', 'ballots', 'strikes'],
  'on-hold': ['beforeCount', 'underWay', 'strikes', 'held'],
  closed: ['beforeCount', 'underWay', 'strikes', 'held'],
  sorting: ['countBegun'],
  decrypting: ['countBegun', 'sorted'],
  tallied: ['countBegun', 'sorted', 'result', 'ended'],
  declared: ['countBegun', 'sorted', 'result', 'ended'],
  cancelled: ['void', 'ended'],
  abandoned: ['void', 'ended'],
  failed: ['void', 'ended'],
}

/** Returns the status of an election at the block from which it was read. */
export function statusOf(election: WithStatus): ElectionStatus {
  if ('status' in election) return election.status
  const { phase, course, ending } = election
  if (course?.cancelledAt !== undefined) return 'cancelled'
  if (ending?.failedIn !== undefined) return 'failed'
  if (ending?.declaration !== undefined) return 'declared'
  if (phase !== 'open' || course?.heldUntil === undefined) return phase
  return ending === undefined ? 'on-hold' : 'closed'
}

type StatusTest = (election: WithStatus | undefined) => boolean

/** No fact is true of a missing election. */
/* @__NO_SIDE_EFFECTS__ */
function testForFact(fact: Fact): StatusTest {
  return (election) => election !== undefined && FACTS[statusOf(election)].includes(fact)
}

/** Whether the election still waits for its key or its roll. */
export const isDraft: StatusTest = testForFact('draft')

/** Whether the voting is still to begin. */
export const isUpcoming: StatusTest = testForFact('upcoming')

/** Whether the voting is running or still to begin. */
export const isBeforeClosing: StatusTest = testForFact('beforeClosing')

/** Whether the count is still to begin. Until then the election may get ballots, if only by a reopening. */
export const isBeforeCount: StatusTest = testForFact('beforeCount')

/** Whether the voting has begun, and the count has not. */
export const isOpenOrAwaitingCount: StatusTest = testForFact('underWay')

/** Whether voters can vote now. */
export const takesBallots: StatusTest = testForFact('ballots')

/** Whether registrars can strike voters off the roll now. */
export const canStrikeVotersOff: StatusTest = testForFact('strikes')

/** Whether the voting has ended, and the count waits. */
export const awaitsCount: StatusTest = testForFact('held')

/** Whether the count is running or has given a result. */
export const hasCountBegun: StatusTest = testForFact('countBegun')

/** Whether the count has begun, and has left out the ballots of the voters who were struck off. */
export const isDecryptingOrTallied: StatusTest = testForFact('sorted')

/** Whether the electronic ballots are counted. */
export const hasResult: StatusTest = testForFact('result')

/** Whether the election has ended without a result, so that none of its ballots counts. */
export const hasEndedWithoutResult: StatusTest = testForFact('void')

/** Whether the registrars cancelled the election after its count. Its record still has the figures. */
export function isCancelledAfterCount({
  course,
  ending,
}: Pick<ElectionRecord, 'course' | 'ending'>): boolean {
  return course?.cancelledAt !== undefined && ending?.count !== undefined
}

/** Whether the election has a result or will never have one. */
export const hasEnded: StatusTest = testForFact('ended')

/**
 * Returns a text that changes with an election's status, times and successor, and when its roll is accepted.
 * It leaves out the number of voters, because a whole hall would read again for each late arrival.
 */
export function formatStatusKey(
  election: Pick<ElectionRecord, 'phase' | 'course' | 'ending' | 'roll'>,
): string {
  const { awaitsOpening, openedAt, closesAt, heldUntil, successor } = election.course ?? {}
  const times = [awaitsOpening, openedAt, closesAt, heldUntil]
  return [
    statusOf(election),
    election.roll !== undefined,
    ...times,
    successor,
    election.ending?.awaits,
  ].join()
}
