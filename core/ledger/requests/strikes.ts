/** Checks and applies a request that strikes off voters, by their credentials or their tickets. */
import { refuse } from '../../base/index.ts'
import { MAX_STRIKE_RETRACTIONS, MAX_STRIKES } from '../limits.ts'
import { applyStrike, checkStrike, splitIntoSortedLists } from '../paper/paper.ts'
import type { StrikeSigner } from '../paper/waiting-strikes.ts'
import { applies } from '../protocol-version.ts'
import { countMadeStrikes } from '../record/course.ts'
import { seatOf } from '../record/registrars.ts'
import type { ElectionState } from '../state/election-state.ts'
import { findVacantSeats } from '../state/offices.ts'
import { requestsOf, withNewRevision, withRequests } from '../state/update.ts'
import { applyTickets, checkTickets } from '../tickets/tickets.ts'
import type { ApplyContext, CheckContext } from '../transactions/kind.ts'
import { checkStep } from '../transactions/steps.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { ElectionRecord, Strike } from '../types.ts'

type Signature = TransactionOf<'request'>

function strikeSignerOf(
  { record }: ElectionState,
  { registrar, isRetraction }: Signature,
  at: CheckContext,
): StrikeSigner {
  return {
    seat: seatOf(record, registrar),
    isRetraction,
    vacant: findVacantSeats(at.state, record),
    time: at.time,
  }
}

export function checkStrikes(
  election: ElectionState,
  act: Strike,
  signature: Signature,
  at: CheckContext,
): Checked {
  const signer = strikeSignerOf(election, signature, at)
  const stepped = checkStep(act, requestsOf(election.record).strikeSteps[signer.seat]!)
  if (!stepped.ok) return stepped

  const retractions = act.step - (election.record.unstrikes?.length ?? 0)
  if (signer.isRetraction && retractions >= MAX_STRIKE_RETRACTIONS)
    return refuse('strike-invalid', `this registrar has retracted ${MAX_STRIKE_RETRACTIONS} lists`)

  const checked =
    act.kind === 'strike'
      ? checkStrike(election, act.voters, signer)
      : checkTickets(election, act.voters, signer, at.find)
  const hasNothingToRetract = !checked.ok && checked.error.code === 'already-struck' && signer.isRetraction
  return hasNothingToRetract
    ? refuse(
        'already-struck',
        'no voter of the list has a strike of this registrar that still lacks signatures',
      )
    : checked
}

/** Applies a checked request. `id` is that of its transaction. */
export function applyStrikes(
  election: ElectionState,
  act: Strike,
  signature: Signature,
  id: Uint8Array,
  block: ApplyContext,
): ElectionState {
  const signer = strikeSignerOf(election, signature, block)
  const next =
    act.kind === 'strike'
      ? applyStrike(election, act.voters, signer, block)
      : applyTickets(election, act.voters, signer, id, block)
  if (signer.isRetraction)
    return withRequests(next, ({ strikeSteps }) => ({
      strikeSteps: strikeSteps.with(signer.seat, act.step + 1),
    }))

  // In protocol version 5, even a list that lacks signatures voids a release.
  const isMade = countMadeStrikes(next.record) > countMadeStrikes(election.record)
  return isMade || !applies('reconciliation', next.record) ? withNewRevision(next) : next
}

/**
 * Splits voters, in any order, into the acts of a registrar's next requests. A retraction advances the step,
 * so retract one list at a time, each with the newest record.
 */
export function splitIntoStrikeActs(
  record: ElectionRecord,
  registrar: Uint8Array,
  kind: Strike['kind'],
  voters: readonly Uint8Array[],
): readonly Strike[] {
  const step = requestsOf(record).strikeSteps[seatOf(record, registrar)] ?? 0
  return splitIntoSortedLists(voters, MAX_STRIKES).map((list) => ({ kind, voters: list, step }))
}
