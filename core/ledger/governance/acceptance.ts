/**
 * Turns decided measures into amendments, and records when new validators accept their seats.
 *
 * A newly elected validator must accept its seat before the block whose header has to announce the new
 * validator set. Otherwise, the whole amendment lapses. Without this rule, a network could elect a validator
 * whose node is not running, and would be one vote short from then on. The new validator's node accepts
 * automatically as soon as it has caught up with the chain.
 */
import { ok, refuse, toHex } from '../../base/index.ts'
import {
  type Amendment,
  awaitedSeat,
  encodeAmendments,
  newcomers,
  SETTLED_AHEAD,
} from '../state/amendments.ts'
import { amendmentsKey, type ChangeLog } from '../state/image.ts'
import type { Amending } from '../state/measure.ts'
import type { State } from '../state/state.ts'
import type { Applying, Kind } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'

export const ACCEPTANCE: Kind<'acceptance'> = {
  since: 1,
  phases: 'none',
  check: checkAcceptance,
  proofs: 'none',
  apply: applyAcceptance,
  cost: 'none',
}

function checkAcceptance(state: State, { validator, decided }: TransactionOf<'acceptance'>): Checked {
  const awaited = awaitedSeat(state, validator)
  if (awaited?.decided !== decided || isTooLate(awaited, state.head.height + 1))
    return refuse('unknown-validator', `no seat decided at height ${decided} waits for ${toHex(validator)}`)
  return ok(undefined)
}

function isTooLate({ measure }: Amendment, height: number): boolean {
  return measure.from < height + SETTLED_AHEAD
}

function applyAcceptance(state: State, { validator }: TransactionOf<'acceptance'>, { log }: Applying): State {
  const awaited = awaitedSeat(state, validator)
  const list = state.inside.amendments.map((one) => (one === awaited ? { ...one, isAccepted: true } : one))
  return withAmendments(state, list, log)
}

export function withDecided(state: State, measure: Amending, log: ChangeLog): State {
  const amendment = { measure, decided: state.head.height + 1, isAccepted: newcomers(measure).length === 0 }
  const list = [...state.inside.amendments, amendment]
  // The sort is stable, so amendments for the same height stay in the order in which they were decided.
  return withAmendments(
    state,
    list.sort((one, other) => one.measure.from - other.measure.from),
    log,
  )
}

/** Drops the amendments whose new validator has not accepted its seat and can no longer do so. */
export function withoutLapsed(state: State, log: ChangeLog): State {
  const list = state.inside.amendments
  const height = state.head.height + 1
  const left = list.filter((one) => one.isAccepted || !isTooLate(one, height))
  return left.length === list.length ? state : withAmendments(state, left, log)
}

function withAmendments(state: State, list: readonly Amendment[], log: ChangeLog): State {
  log.put(amendmentsKey(), encodeAmendments(list))
  return { ...state, inside: { ...state.inside, amendments: list } }
}
