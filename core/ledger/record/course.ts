/**
 * Reads an election's times, voters and candidates as they are after all changes. Use these functions instead
 * of the times of the draft and the size of the roll.
 */

import { toHex } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import type { Provisions } from '../../election/rules/provisions.ts'
import { DEFAULT_COUNT_MS, DEFAULT_RELEASE_MS } from '../limits.ts'
import type { MadeChange, PendingChange, Withdrawal } from '../types/changes.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import { companionOf, type WithCompanion } from './companion.ts'
import { isCancelledAfterCount } from './status.ts'

type Times = Pick<ElectionDraft, 'opensAt' | 'closesAt'>
/** An election's record or summary. */
export type Timed = Pick<ElectionRecord, 'course'> & (Times | { readonly draft: Times })
type WithChanges = Pick<ElectionRecord, 'changes'>

const NO_PROVISIONS: Provisions = {}
const NONE: readonly never[] = []

export function provisionsOf(election: WithCompanion): Provisions {
  if (election.companion === undefined) return NO_PROVISIONS
  return companionOf(election).provisions ?? NO_PROVISIONS
}

/** Returns the time of the opening. It means nothing while `course.awaitsOpening` is set. */
export function openingOf(election: Timed): number {
  return election.course?.openedAt ?? plannedTimesOf(election).opensAt
}

/** Returns the time from which ballots are refused. */
export function closingOf(election: Timed): number {
  return election.course?.closesAt ?? plannedTimesOf(election).closesAt
}

function plannedTimesOf(election: Timed): Times {
  return 'draft' in election ? election.draft : election
}

/** Returns the number and weight of the people who may vote; undefined until the roll is accepted. */
export function eligibleOf({
  roll,
  course,
}: Pick<ElectionRecord, 'roll' | 'course'>): ElectionRecord['roll'] {
  return roll && course?.eligible ? { ...roll, ...course.eligible } : roll
}

/** Whether the election's tally is on its board. An election that ended before its count has none. */
export function hasFinalTally(
  election: Pick<ElectionRecord, 'phase' | 'board' | 'course' | 'ending'>,
): boolean {
  if (isCancelledAfterCount(election)) return true

  const { phase, board, course, ending } = election
  if (board === undefined || course?.cancelledAt !== undefined) return false
  const lastPhase = ending?.failedIn ?? phase
  return lastPhase !== 'open' && lastPhase !== 'sorting'
}

export function madeChanges({ changes }: WithChanges): readonly MadeChange[] {
  return changes?.made ?? NONE
}

/**
 * Returns the change that cancelled the election or withdrew its draft. A count that is given up has failed.
 */
export function cancellationOf(election: Pick<ElectionRecord, 'changes' | 'ending'>): MadeChange | undefined {
  if (election.ending?.failedIn !== undefined) return undefined
  return madeChanges(election).findLast(({ request }) => request.change.kind === 'cancel')
}

export function withdrawalsOf(election: Pick<ElectionRecord, 'changes' | 'ending'>): readonly Withdrawal[] {
  const inherited = election.ending?.withdrawals ?? []
  const changes = madeChanges(election).map(({ request }) => request.change)
  return [...inherited, ...changes.filter((change) => change.kind === 'withdraw')]
}

/** Returns how long the count may wait after the closing. The default never cuts short the time to reopen. */
export function maxCountWaitMs(election: WithCompanion): number {
  const { releaseMs, closing } = provisionsOf(election)
  return releaseMs ?? Math.max(DEFAULT_RELEASE_MS, closing?.reopenMs ?? 0)
}

/** Returns when a waiting count begins at the latest; undefined if it does not wait, or needs its release. */
export function latestCountStartOf(
  election: Pick<ElectionRecord, 'course' | 'reconciliation'>,
): number | undefined {
  return election.reconciliation?.hasNoDeadline ? undefined : election.course?.heldUntil
}

/**
 * Counts the voters who are recorded as voting on paper: struck-off voters, and voters whose ticket was never
 * exchanged for a credential. The number of paper ballots must equal this count.
 */
export function votersOnPaper({ paper, tickets }: Pick<ElectionRecord, 'paper' | 'tickets'>): number {
  return (paper?.struck ?? 0) + (tickets?.absent ?? 0)
}

/** Counts the strikes that enough registrars have signed, including tickets that are not opened yet. */
export function countFullySignedStrikes(record: Pick<ElectionRecord, 'paper' | 'tickets'>): number {
  return votersOnPaper(record) + (record.tickets?.waiting ?? 0)
}

/** Counts the ballots that are on the chain, but not in the archive: struck off, revoked or sealed. */
export function countLeftOutBallots(
  election: Pick<ElectionRecord, 'ballots' | 'paper' | 'reconciliation'>,
): number {
  return election.reconciliation?.sealed ? election.ballots : (election.paper?.leftOut ?? 0)
}

/** Returns how long the count may take, while the network runs. */
export function maxCountDurationMs(election: WithCompanion): number {
  return provisionsOf(election).countMs ?? DEFAULT_COUNT_MS
}

/** Returns the registrars whose signatures under a request still hold. */
export function supportersOf({ signers, retracted }: Omit<PendingChange, 'request'>): readonly number[] {
  return signers.filter((signer) => !retracted.includes(signer))
}

const indexChangesByCredential = memoize((changes: readonly MadeChange[]) => {
  const revoked = new Map<string, MadeChange>()
  const issued = new Map<string, MadeChange>()
  for (const made of changes) {
    const { change } = made.request
    if ('credential' in change) revoked.set(toHex(change.credential), made)
    if ('spare' in change) issued.set(toHex(change.spare), made)
  }
  return { revoked, issued }
})

/** Returns the change that replaced this credential or removed its voter. */
export function revocationOf(election: WithChanges, credential: Uint8Array): MadeChange | undefined {
  return indexChangesByCredential(madeChanges(election)).revoked.get(toHex(credential))
}

/** Returns the change that gave out this spare. */
export function issueOf(election: WithChanges, spare: Uint8Array): MadeChange | undefined {
  return indexChangesByCredential(madeChanges(election)).issued.get(toHex(spare))
}

const toCachedSet = memoize((rollIndexes: readonly number[]) => new Set(rollIndexes))

export function isUnusedSpare({ changes }: WithChanges, rollIndex: number): boolean {
  return changes !== undefined && toCachedSet(changes.unusedSpares).has(rollIndex)
}

/** For each credential of a changed voter, that voter's first credential and the one that is valid now. */
const indexVotersByCredential = memoize((changes: readonly MadeChange[]) => {
  const voters = new Map<string, { readonly first: Uint8Array; current: Uint8Array | undefined }>()
  for (const { change } of changes.map(({ request }) => request)) {
    if (!('credential' in change)) continue

    const voter = voters.get(toHex(change.credential)) ?? { first: change.credential, current: undefined }
    voter.current = 'spare' in change ? change.spare : undefined
    voters.set(toHex(change.credential), voter)
    if (voter.current !== undefined) voters.set(toHex(voter.current), voter)
  }
  return voters
})

/** Returns the first credential of the voter who has or had this one. It identifies the voter in strikes. */
export function firstCredential(election: WithChanges, credential: Uint8Array): Uint8Array {
  return indexVotersByCredential(madeChanges(election)).get(toHex(credential))?.first ?? credential
}

/** Returns the valid credential of the voter who has or had this one; undefined if the voter was removed. */
export function currentCredential(election: WithChanges, credential: Uint8Array): Uint8Array | undefined {
  const voter = indexVotersByCredential(madeChanges(election)).get(toHex(credential))
  return voter === undefined ? credential : voter.current
}
