/**
 * Takes back strikes that are made, from protocol version 6 on. Each voter's last online ballot counts again.
 *
 *   U1  A ticket in a batch stays struck off, and so does a credential that a batch revealed. Taking one back
 *       would show which credential belongs to which person.
 *   U2  The act advances the strike steps of all seats, so that no earlier list can be sent again.
 *   U3  No signature can undo a later strike. A new request names the number of such acts so far, and a
 *       waiting one is dropped when another act takes back one of its voters.
 */
import { toHex } from '../../base/index.ts'
import { compareCredentials } from '../../election/index.ts'
import { MAX_STRIKES, MAX_UNSTRIKES } from '../limits.ts'
import { unstruckVoterError, withVoterUnstruck } from '../paper/paper.ts'
import { applies } from '../protocol-version.ts'
import { firstCredential } from '../record/course.ts'
import { isSameAct } from '../record/requests-ssz.ts'
import { type ElectionState, withRecord } from '../state/election-state.ts'
import { requestsOf, withNewRevision, withRequests, withRequestsSpent } from '../state/update.ts'
import { unstruckTicketError, withTicketsUnstruck } from '../tickets/tickets.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { ElectionRecord, MadeUnstrike, Unstrike } from '../types.ts'

/** Returns the act for these credentials and tickets, in any order: an equal one that waits, or a new one. */
export function unstrikeAct(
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
  return waitingActs(record).find((act) => isSameAct(act, { ...fresh, step: act.step })) ?? fresh
}

function waitingActs(record: ElectionRecord): readonly Unstrike[] {
  return requestsOf(record).waiting.flatMap(({ act }) => (act.kind === 'unstrike' ? [act] : []))
}

/** Identifies the voters of an act, whichever of their credentials it names. */
function namesIn(record: ElectionRecord, { voters, tickets }: Unstrike): readonly string[] {
  return [...voters.map((credential) => firstCredential(record, credential)), ...tickets].map(toHex)
}

/** Describes why an election's record does not allow the act; undefined if it does. */
export function unstrikeError(record: ElectionRecord, act: Unstrike): string | undefined {
  if (!applies('reconciliation', record))
    return 'the election was drafted before protocol version 6, so its strikes are final'
  const names = namesIn(record, act)
  if (names.length < 1 || names.length > MAX_STRIKES)
    return `${names.length} voters in a list, allowed are 1 to ${MAX_STRIKES}`
  if (new Set(names).size < names.length) return 'the list names a voter twice'
  const made = record.unstrikes?.length ?? 0
  if (made >= MAX_UNSTRIKES) return `strikes were taken back ${MAX_UNSTRIKES} times`
  return act.step === made || waitingActs(record).some((other) => isSameAct(other, act)) // [U3]
    ? undefined
    : 'other strikes were taken back since this request; make a new one'
}

/** Describes why one of the act's strikes cannot be taken back [U1]; undefined if all can. */
export function unstruckError(election: ElectionState, { voters, tickets }: Unstrike): string | undefined {
  return [
    ...voters.map((credential) => unstruckVoterError(election, credential)),
    ...tickets.map((ticket) => unstruckTicketError(election, ticket)),
  ].find((error) => error !== undefined)
}

export function withUnstruck(
  election: ElectionState,
  act: Unstrike,
  made: MadeUnstrike,
  block: ApplyContext,
): ElectionState {
  const { record } = election
  let next = withTicketsUnstruck(election, act.tickets, block)
  for (const credential of act.voters) next = withVoterUnstruck(next, credential, block)
  next = withRequests(next, ({ strikeSteps }) => ({ strikeSteps: strikeSteps.map((n) => n + 1) })) // [U2]
  const names = new Set(namesIn(record, act))
  next = withRequestsSpent(
    next,
    (other) => other.kind === 'unstrike' && namesIn(record, other).some((name) => names.has(name)), // [U3]
  )
  return withNewRevision(withRecord(next, { unstrikes: [...(record.unstrikes ?? []), made] }))
}
