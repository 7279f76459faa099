/** Checks and applies a request that strikes off voters, by their credentials or their tickets. */
import { refuse } from '../../base/result.ts'
import { MAX_STRIKE_RETRACTIONS, MAX_STRIKES } from '../limits.ts'
import { applyCredentialStrikes, checkCredentialStrikes, sortAndChunkCredentials } from '../paper/paper.ts'
import type { StrikeSigner } from '../paper/waiting-strikes.ts'
import { applies } from '../protocol-version.ts'
import { countFullySignedStrikes } from '../record/course.ts'
import { registrarSeatOf } from '../record/registrars.ts'
import type { ElectionState } from '../state/election-state.ts'
import { findVacantRegistrarSeats } from '../state/offices.ts'
import { bumpRevision, registrarRequestsOrEmpty, withRegistrarRequests } from '../state/update.ts'
import { applyTicketStrikes, checkTicketStrikes } from '../tickets/tickets.ts'
import type { ApplyContext, CheckContext } from '../transactions/kind.ts'
import { checkTransactionStepNumber } from '../transactions/steps.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { ElectionRecord, Strike } from '../types.ts'

type Signature = TransactionOf<'request'>

function buildStrikeSignerInfo(
  { record }: ElectionState,
  { registrar, isRetraction }: Signature,
  at: CheckContext,
): StrikeSigner {
  return {
    seat: registrarSeatOf(record, registrar),
    isRetraction,
    vacant: findVacantRegistrarSeats(at.state, record),
    time: at.time,
  }
}

export function checkStrikes(
  election: ElectionState,
  act: Strike,
  signature: Signature,
  at: CheckContext,
): Checked {
  const signer = buildStrikeSignerInfo(election, signature, at)
  const stepped = checkTransactionStepNumber(
    act,
    registrarRequestsOrEmpty(election.record).strikeSteps[signer.seat]!,
  )
  if (!stepped.ok) return stepped

  const retractions = act.step - (election.record.unstrikes?.length ?? 0)
  if (signer.isRetraction && retractions >= MAX_STRIKE_RETRACTIONS)
    return refuse('strike-invalid', `this registrar has retracted ${MAX_STRIKE_RETRACTIONS} lists`)

  const checked =
    act.kind === 'strike'
      ? checkCredentialStrikes(election, act.voters, signer)
      : checkTicketStrikes(election, act.voters, signer, at.find)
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
  const signer = buildStrikeSignerInfo(election, signature, block)
  const next =
    act.kind === 'strike'
      ? applyCredentialStrikes(election, act.voters, signer, block)
      : applyTicketStrikes(election, act.voters, signer, id, block)
  if (signer.isRetraction)
    return withRegistrarRequests(next, ({ strikeSteps }) => ({
      strikeSteps: strikeSteps.with(signer.seat, act.step + 1),
    }))

  // In protocol version 5, even a list that lacks signatures voids a release.
  const isMade = countFullySignedStrikes(next.record) > countFullySignedStrikes(election.record)
  return isMade || !applies('reconciliation', next.record) ? bumpRevision(next) : next
}

/**
 * Splits voters, in any order, into the acts of a registrar's next requests. A retraction advances the step,
 * so retract one list at a time, each with the newest record.
 */
export function buildStrikeActs(
  record: ElectionRecord,
  registrar: Uint8Array,
  kind: Strike['kind'],
  voters: readonly Uint8Array[],
): readonly Strike[] {
  const step = registrarRequestsOrEmpty(record).strikeSteps[registrarSeatOf(record, registrar)] ?? 0
  return sortAndChunkCredentials(voters, MAX_STRIKES).map((list) => ({ kind, voters: list, step }))
}
