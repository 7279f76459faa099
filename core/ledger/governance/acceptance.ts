/**
 * Turns decided measures into amendments, and records when new validators accept their seats.
 *
 * A newly elected validator must accept its seat before the block whose header has to announce the new
 * validator set. Otherwise, the whole amendment lapses. Without this rule, a network could elect a validator
 * whose node is not running, and would be one vote short from then on. The new validator's node accepts
 * automatically as soon as it has caught up with the chain.
 *
 * An accepted amendment with `isLatest` moves forward to the end of the notice (rule G7 of governance.ts).
 * The notice counts from the acceptance, so that a new validator keeps all its time to catch up.
 *
 * Waiting out the unused time for approvals would protect no party. The replacement of a validator keeps its
 * exact height, because the old key signs nothing from then on.
 */

import { toHex } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { PASSED } from '../checks.ts'
import {
  type Amendment,
  awaitedSeat,
  encodeAmendments,
  listAddedValidatorKeys,
  SETTLED_AHEAD,
} from '../state/amendments.ts'
import { type ChangeLog, encodeAmendmentsDbKey } from '../state/image.ts'
import type { Amending, Office } from '../state/measure.ts'
import { nextGenesisOf, nextHeightOf, type State, withStateInternals } from '../state/state.ts'
import type { ApplyContext, KindRules } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import { noticeBlocks } from './measure-rules.ts'

export const ACCEPTANCE: KindRules<'acceptance'> = {
  since: 1,
  phases: 'none',
  check: checkSeatAcceptance,
  proofs: 'none',
  apply: applySeatAcceptance,
  cost: 'none',
}

function checkSeatAcceptance(state: State, { validator, decided }: TransactionOf<'acceptance'>): Checked {
  const awaited = awaitedSeat(state, validator)
  if (awaited?.decided !== decided || isAcceptanceLate(awaited, state))
    return refuse('unknown-validator', `no seat decided at height ${decided} waits for ${toHex(validator)}`)
  return PASSED
}

function isAcceptanceLate({ measure }: Amendment, state: State): boolean {
  return measure.from < nextHeightOf(state) + SETTLED_AHEAD
}

function applySeatAcceptance(
  state: State,
  { validator }: TransactionOf<'acceptance'>,
  { log }: ApplyContext,
): State {
  const awaited = awaitedSeat(state, validator)
  const amendments = state.inside.amendments.map((amendment) =>
    amendment === awaited ? { ...amendment, isAccepted: true } : amendment,
  )
  return storeAmendments(state, bringAcceptedAmendmentsForward(state, amendments), log)
}

/** Adds a measure that the next block decides. It takes the place of the amendments `replaced`. */
export function addAmendment(
  state: State,
  measure: Amending,
  log: ChangeLog,
  replaced: readonly Amendment[],
): State {
  const amendment = {
    measure,
    decided: nextHeightOf(state),
    isAccepted: listAddedValidatorKeys(measure).length === 0,
  }
  const others = state.inside.amendments.filter((other) => !replaced.includes(other))
  return storeAmendments(
    state,
    bringAcceptedAmendmentsForward(state, sortAmendmentsByHeight([...others, amendment])),
    log,
  )
}

/** The sort is stable, so amendments for the same height stay in their order. */
function sortAmendmentsByHeight(amendments: readonly Amendment[]): readonly Amendment[] {
  return amendments.toSorted((a, b) => a.measure.from - b.measure.from)
}

/** Gives an accepted amendment with `isLatest` its final height, and removes the flag [G7]. */
function bringAcceptedAmendmentsForward(
  state: State,
  amendments: readonly Amendment[],
): readonly Amendment[] {
  const endOfNotice = nextHeightOf(state) + noticeBlocks(nextGenesisOf(state))

  const moved = amendments.map((amendment, index) => {
    const { measure, isAccepted } = amendment
    if (!isAccepted || measure.kind !== 'offices' || measure.isLatest !== true) return amendment
    const from = Math.min(
      measure.from,
      Math.max(endOfNotice, findBlockingAmendmentHeight(amendments.slice(0, index), measure)),
    )
    return { ...amendment, measure: { kind: measure.kind, changes: measure.changes, from } }
  })
  return sortAmendmentsByHeight(moved)
}

/**
 * Returns the height of the last amendment that a measure must not overtake, or 0 if there is none. These are
 * the accepted changes of the same offices, because the measure was checked on top of them [G5].
 */
export function findBlockingAmendmentHeight(amendments: readonly Amendment[], measure: Amending): number {
  const officesOf = (amending: Amending): readonly Office[] =>
    amending.kind === 'offices' ? amending.changes.map(({ office }) => office) : []
  const offices = officesOf(measure)
  const isAhead = ({ measure: other, isAccepted }: Amendment): boolean =>
    isAccepted && other.from <= measure.from && officesOf(other).some((office) => offices.includes(office))
  return amendments.findLast(isAhead)?.measure.from ?? 0
}

/** Drops the amendments whose new validator has not accepted its seat and can no longer do so. */
export function dropLapsedAmendments(state: State, log: ChangeLog): State {
  const { amendments } = state.inside
  const remaining = amendments.filter(
    (amendment) => amendment.isAccepted || !isAcceptanceLate(amendment, state),
  )
  return remaining.length === amendments.length ? state : storeAmendments(state, remaining, log)
}

function storeAmendments(state: State, amendments: readonly Amendment[], log: ChangeLog): State {
  log.put(encodeAmendmentsDbKey(), encodeAmendments(amendments))
  return withStateInternals(state, { amendments })
}
