/**
 * Tells a revoked voting code from that of a voter on paper, an unused spare from a voter's code, and an
 * election's status from its phase. The proof about a credential shows none of these, so these functions also
 * need the election's record.
 */

import { clamp } from '../../core/base/collections.ts'
import { maxVoterRemovals } from '../../core/ledger/changes/allowed.ts'
import { CLOSING_NOTICE_MS } from '../../core/ledger/limits.ts'
import { closingOf, isUnusedSpare, provisionsOf, revocationOf } from '../../core/ledger/record/course.ts'
import {
  type ElectionStatus,
  hasEnded,
  hasEndedWithoutResult,
  hasResult,
  isOpenOrAwaitingCount,
  statusOf,
} from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { VoterStatus, WhyInvalid } from '../api.ts'
import type { CertifiedElection } from '../types.ts'
import { type ChainReader, electionWithoutVotes } from './certified-reads.ts'

/** A credential on an election's roll, as proved at one height. */
export interface ProvedCredential {
  readonly election: string
  readonly credential: Uint8Array
  readonly place: number
  readonly isStruckOff: boolean
  readonly height: number
}

/** Returns `known` if it is this election, and otherwise reads the election. */
export async function knownOrRead(
  reader: ChainReader,
  uuid: string,
  known?: CertifiedElection,
): Promise<CertifiedElection> {
  return known?.record.draft.uuid === uuid ? known : electionWithoutVotes(reader, uuid)
}

/** Returns why a credential on the roll cannot vote. Pass the election as `known` to save a read. */
export async function whyInvalidOf(
  reader: ChainReader,
  { election, credential, place, isStruckOff, height }: ProvedCredential,
  known?: CertifiedElection,
): Promise<WhyInvalid | undefined> {
  let read = await knownOrRead(reader, election, known)
  const mayBeRemoved = isStruckOff && maxVoterRemovals(read.record) > 0
  if (provisionsOf(read.record).spares === undefined && !mayBeRemoved) return undefined

  const isInDoubt = isStruckOff || read.record.roll === undefined || isUnusedSpare(read.record, place)
  if (isInDoubt && read.height < height) read = await electionWithoutVotes(reader, election)
  const change = revocationOf(read.record, credential)?.request.change
  if (change !== undefined && 'credential' in change) return change.kind
  return isUnusedSpare(read.record, place) ? 'spare' : undefined
}

/** Returns an election's status at the block of a proof, if the proof or `known` shows it. Reads nothing. */
function electionStatusAt(
  proved: Pick<VoterStatus, 'election' | 'phase' | 'height' | 'time'>,
  known?: CertifiedElection,
): { readonly status?: ElectionStatus } {
  if (!isOpenOrAwaitingCount(proved) && !hasEnded(proved)) return { status: statusOf(proved) }

  const { election, height, time } = proved
  if (known?.record.draft.uuid !== election) return {}
  if (hasEndedWithoutResult(proved))
    return hasEndedWithoutResult(known.record) ? { status: statusOf(known.record) } : {}
  if (hasResult(proved)) {
    const { ending } = known.record
    if (ending?.declaration) return { status: ending.declaration.time <= time ? 'declared' : 'tallied' }
    return ending === undefined || known.height >= height ? { status: 'tallied' } : {}
  }

  if (known.height < height && time >= earliestClosing(known)) return {}
  // The record may be of another block than the proof, but past the closing the count can only be waiting.
  if (time < closingOf(known.record)) return { status: 'open' }
  return { status: known.record.ending === undefined ? 'on-hold' : 'closed' }
}

/** Like {@link electionStatusAt}, but reads the election if only that shows whether a result is declared. */
export async function readElectionStatus(
  reader: ChainReader,
  proved: Parameters<typeof electionStatusAt>[0],
  known?: CertifiedElection,
): Promise<ReturnType<typeof electionStatusAt>> {
  const shown = electionStatusAt(proved, known)
  if (shown.status !== undefined || !hasResult(proved)) return shown
  return electionStatusAt(proved, await electionWithoutVotes(reader, proved.election))
}

/**
 * Whether an election has ended, but can still be declared or get a copy. Never before protocol version 5.
 */
export function isUnsettled(record: ElectionRecord): boolean {
  return record.ending !== undefined && hasEnded(record) && statusOf(record) !== 'declared'
}

/** Whether an election's record can still change. */
export function canChange(record: ElectionRecord): boolean {
  return !hasEnded(record) || isUnsettled(record)
}

/** Returns the earliest closing that changes after this read can give an election. */
function earliestClosing({ record, time }: CertifiedElection): number {
  const { earliest = Number.POSITIVE_INFINITY } = provisionsOf(record).closing ?? {}
  return clamp(time + CLOSING_NOTICE_MS, earliest, closingOf(record))
}

const REVOCATIONS = {
  replace: 'replaced this voting code with a new one',
  proxy: 'gave your vote to a proxy',
  remove: 'removed you from the list of voters',
} as const

/** Tells a voter why a voting code cannot vote, and what to do. */
export function invalidText(why: WhyInvalid): string {
  if (why === 'spare')
    return 'this is a spare voting code that the registrars have not given out; ask them to make it valid'
  return (
    `the registrars ${REVOCATIONS[why]}, so no ballot of this code counts. ` +
    'If you did not expect that, tell the registrars at once'
  )
}
