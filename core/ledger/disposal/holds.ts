/**
 * Places and lifts holds [D7]. A hold names one election, and stands in each record of its group. One party is
 * enough, because the registrars may want to hide a fraud. Each holder has one standing hold at most.
 *
 * A transaction or measure names the number of its holder's holds so far, so it never works twice.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { present } from '../../base/present.ts'
import { ok, refuse } from '../../base/result.ts'
import { findReasonError, includesKey, PASSED } from '../checks.ts'
import { convictionOf } from '../governance/evidence.ts'
import { MAX_BLOCK_POINTS, MAX_HOLDS, MAX_HOLDS_PER_HOLDER } from '../limits.ts'
import {
  countHoldsOf,
  disposalDueAt,
  findLiftingError,
  findStandingHold,
  isDisposed,
} from '../record/disposal.ts'
import { listDisposalGroup } from '../record/disposal-group.ts'
import { administratorOf, registrarSeatOf } from '../record/registrars.ts'
import { createRecordFinder, type ElectionEntry } from '../state/election-state.ts'
import type { HoldLifting } from '../state/measure.ts'
import { isRemovedFromOffice } from '../state/offices.ts'
import { nextValidatorsOf, type State } from '../state/state.ts'
import { withDisposal } from '../state/update.ts'
import type { ApplyContext, CheckContext, KindRules } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { DisposalHold, ElectionRecord, HolderOffice } from '../types.ts'
import { requireEntry } from './disposal.ts'

type Hold = TransactionOf<'hold'>

export const HOLD: KindRules<'hold'> = {
  since: 7,
  phases: ['draft', 'frozen', 'open', 'sorting', 'decrypting', 'tallied', 'abandoned'],
  isRecordOnly: true,
  usesRecordedPhase: true,
  check: checkHold,
  proofs: 'none',
  apply: (election, hold, block) => ok(applyHold(election, hold, block)),
  // It changes all records of a group, which can be hundreds.
  cost: () => MAX_BLOCK_POINTS / 8,
}

/** Returns the office by which a key may hold this election; undefined if it has none. */
function findHolderOffice(state: State, record: ElectionRecord, key: Uint8Array): HolderOffice | undefined {
  if (registrarSeatOf(record, key) >= 0 && !isRemovedFromOffice(state, 'registrar', key)) return 'registrar'
  if (equalBytes(administratorOf(record), key) && !isRemovedFromOffice(state, 'administrator', key))
    return 'administrator'
  const isValidator = includesKey(nextValidatorsOf(state), key) && convictionOf(state, key) === undefined
  return isValidator ? 'validator' : undefined
}

function checkHold({ record }: ElectionEntry, hold: Hold, { state }: CheckContext): Checked {
  const { holder, number, reason, isLifting } = hold
  if (findHolderOffice(state, record, holder) === undefined)
    return refuse(
      'hold-invalid',
      `the key ${toHex(holder)} is no validator, and no registrar or administrator of this election`,
    )
  if (isDisposed(record)) return refuse('too-late', 'the election was disposed of')

  const error = findReasonError(reason) ?? (isLifting ? findLiftingError(record, hold) : undefined)
  if (error !== undefined) return refuse('hold-invalid', error)
  if (isLifting) return PASSED

  if (findStandingHold(record, holder)) return refuse('hold-invalid', 'this key holds the election already')
  const count = countHoldsOf(record, holder)
  if (number !== count) return refuse('hold-invalid', `this key has placed ${count} holds, not ${number}`)
  return hasRoomForHold(record, holder)
    ? PASSED
    : refuse('hold-invalid', `this key has placed ${count} holds; another officer or validator must hold`)
}

function hasRoomForHold(record: ElectionRecord, holder: Uint8Array): boolean {
  return (
    countHoldsOf(record, holder) < MAX_HOLDS_PER_HOLDER && (record.disposal?.holds.length ?? 0) < MAX_HOLDS
  )
}

function applyHold(election: ElectionEntry, hold: Hold, block: ApplyContext): ElectionEntry {
  const { holder, reason } = hold
  const { time, state } = block
  block.touch(election)
  if (hold.isLifting) liftHold(election.record, holder, { time, by: 'holder', reason }, block)
  else
    placeHold(
      election.record,
      { holder, office: findHolderOffice(state, election.record, holder)!, reason, time },
      block,
    )
  return requireEntry(election.record, block)
}

function placeHold(named: ElectionRecord, hold: DisposalHold, block: ApplyContext): void {
  for (const record of listDisposalGroup(named, createRecordFinder(block.find))) {
    if (isDisposed(record)) continue
    // Only a later member lacks an older hold of this key, and then no disposal is scheduled.
    const isListed =
      findStandingHold(record, hold.holder) === undefined && hasRoomForHold(record, hold.holder)
    if (!isListed && disposalDueAt(record) === undefined) continue

    block.touch(
      withDisposal(requireEntry(record, block), ({ holds, scheduled }) => ({
        holds: isListed ? [...holds, { ...hold, ...present({ stopped: scheduled }) }] : holds,
        scheduled: undefined,
      })),
    )
  }
}

/** Lifts the hold of a measure that takes effect, unless its holder has lifted it since the motion. */
export function applyHoldLifting(measure: HoldLifting, block: ApplyContext): void {
  const record = block.find(measure.uuid)?.record
  if (record === undefined || findLiftingError(record, measure) !== undefined) return
  liftHold(record, measure.holder, { time: block.time, by: 'validators', reason: measure.reason }, block)
}

function liftHold(
  named: ElectionRecord,
  holder: Uint8Array,
  lifted: NonNullable<DisposalHold['lifted']>,
  block: ApplyContext,
): void {
  for (const record of listDisposalGroup(named, createRecordFinder(block.find))) {
    const standing = findStandingHold(record, holder)
    if (standing === undefined) continue
    block.touch(
      withDisposal(requireEntry(record, block), ({ holds }) => ({
        holds: holds.with(holds.indexOf(standing), { ...standing, lifted }),
      })),
    )
  }
}
