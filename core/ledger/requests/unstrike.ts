/**
 * Takes back strikes that are made, from protocol version 6 on. Each voter's last online ballot counts again.
 *
 *   U1  A ticket in a batch stays struck off, and so does a credential that a batch revealed. Taking one back
 *       would show which credential belongs to which person.
 *   U2  The act advances the strike steps of all seats, so that no earlier list can be sent again.
 *   U3  No signature can undo a later strike. A new request names the number of such acts so far, and a
 *       waiting one is dropped when another act takes back one of its voters.
 */
import { toHex } from '../../base/bytes.ts'
import { compareCredentials } from '../../election/voters/credential-order.ts'
import { type ActFault, actFault } from '../changes/fault.ts'
import { MAX_STRIKES, MAX_UNSTRIKES } from '../limits.ts'
import { findVoterUnstrikeError, unstrikeVoter } from '../paper/paper.ts'
import { applies } from '../protocol-version.ts'
import { firstCredential } from '../record/course.ts'
import { isSameRegistrarAct } from '../record/requests-ssz.ts'
import { type ElectionState, withElectionRecordFields } from '../state/election-state.ts'
import {
  bumpRevision,
  dropMatchingRequests,
  registrarRequestsOrEmpty,
  withRegistrarRequests,
} from '../state/update.ts'
import { findTicketUnstrikeError, unstrikeTickets } from '../tickets/tickets.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { ElectionRecord, MadeUnstrike, Unstrike } from '../types.ts'

/** Returns the act for these credentials and tickets, in any order: an equal one that waits, or a new one. */
export function resolveUnstrikeAct(
  record: ElectionRecord,
  voters: readonly Uint8Array[],
  tickets: readonly Uint8Array[] = [],
): Unstrike {
  const fresh: Unstrike = {
    kind: 'unstrike',
    voters: voters.toSorted(compareCredentials),
    tickets: tickets.toSorted(compareCredentials),
    step: record.unstrikes?.length ?? 0,
  }
  return (
    listWaitingUnstrikes(record).find((act) => isSameRegistrarAct(act, { ...fresh, step: act.step })) ?? fresh
  )
}

function listWaitingUnstrikes(record: ElectionRecord): readonly Unstrike[] {
  return registrarRequestsOrEmpty(record).waiting.flatMap(({ act }) => (act.kind === 'unstrike' ? [act] : []))
}

/** Identifies the voters of an act, whichever of their credentials it names. */
function listUnstruckVoters(record: ElectionRecord, { voters, tickets }: Unstrike): readonly string[] {
  return [...voters.map((credential) => firstCredential(record, credential)), ...tickets].map(toHex)
}

/** Describes why an election's record does not allow the act; undefined if it does. */
export function findUnstrikeError(record: ElectionRecord, act: Unstrike): ActFault | undefined {
  if (!applies('reconciliation', record))
    return actFault(
      'tooOld',
      'the election was drafted before protocol version 6, so its strikes are final',
      { version: 6 },
    )

  const voterIds = listUnstruckVoters(record, act)
  if (voterIds.length < 1 || voterIds.length > MAX_STRIKES)
    return actFault('listLength', `${voterIds.length} voters in a list, allowed are 1 to ${MAX_STRIKES}`, {
      count: voterIds.length,
      max: MAX_STRIKES,
    })
  if (new Set(voterIds).size < voterIds.length) return actFault('listedTwice', 'the list names a voter twice')

  const unstrikeCount = record.unstrikes?.length ?? 0
  if (unstrikeCount >= MAX_UNSTRIKES)
    return actFault('tooManyUnstrikes', `strikes were taken back ${MAX_UNSTRIKES} times`, {
      count: MAX_UNSTRIKES,
    })
  return act.step === unstrikeCount ||
    listWaitingUnstrikes(record).some((other) => isSameRegistrarAct(other, act)) // [U3]
    ? undefined
    : actFault('unstrikeOutdated', 'other strikes were taken back since this request; make a new one')
}

/** Describes why one of the act's strikes cannot be taken back [U1]; undefined if all can. */
export function findIrreversibleStrikeError(
  election: ElectionState,
  { voters, tickets }: Unstrike,
): string | undefined {
  return [
    ...voters.map((credential) => findVoterUnstrikeError(election, credential)),
    ...tickets.map((ticket) => findTicketUnstrikeError(election, ticket)),
  ].find((error) => error !== undefined)
}

export function applyUnstrike(
  election: ElectionState,
  act: Unstrike,
  made: MadeUnstrike,
  block: ApplyContext,
): ElectionState {
  const { record } = election
  let next = unstrikeTickets(election, act.tickets, block)
  for (const credential of act.voters) next = unstrikeVoter(next, credential, block)

  next = withRegistrarRequests(next, ({ strikeSteps }) => ({ strikeSteps: strikeSteps.map((n) => n + 1) })) // [U2]
  const voterIds = new Set(listUnstruckVoters(record, act))
  next = dropMatchingRequests(
    next,
    (other) => other.kind === 'unstrike' && listUnstruckVoters(record, other).some((id) => voterIds.has(id)), // [U3]
  )

  return bumpRevision(withElectionRecordFields(next, { unstrikes: [...(record.unstrikes ?? []), made] }))
}
