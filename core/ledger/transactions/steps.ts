/**
 * Step numbers protect against replays: the ledger accepts a signed transaction only once, and only in the
 * situation for which it was signed.
 *
 * Most transactions cannot be replayed, because the state keeps their effect. But the ledger drops some data:
 * a replaced roll with its signatures, the parts of a shuffle that came too late, and the motions of an
 * earlier validator set. So from protocol version 4 on, a transaction with such data carries a *step*, which
 * is a sequence number. By the time the ledger drops the data, it has advanced the step. A replayed
 * transaction then carries an outdated step.
 *
 *   S1  A roll, a shuffle or a decryption uses its author's next step. All of its pieces carry that step.
 *   S2  A trustee's step also advances when its turn ends, so that a late shuffle is never mistaken for an
 *       invalid one.
 *   S3  A registrar's signature on a roll carries a separate counter, the registrar's signature step. This
 *       step advances whenever the registrar signs a roll or replaces its own roll. A new signature
 *       withdraws the registrar's previous one.
 *   S4  A motion's step is the number of amendments in force, without published addresses. An approval
 *       carries the motion's id, which depends on that number.
 *
 * Each party has its own steps in an election, so no party can make another party's transactions stale at
 * will. Step 0 is omitted, so a transaction at step 0 has the same bytes as in older protocol versions.
 *
 * A list of all executed transactions could not replace the steps, because an attacker could withhold a
 * transaction and send it much later.
 */
import { equalBytes } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { PASSED } from '../checks.ts'
import { applies } from '../protocol-version.ts'
import { registrarSeatOf } from '../record/registrars.ts'
import { trusteePlace } from '../record/trustees.ts'
import type { ElectionEntry, ElectionState } from '../state/election-state.ts'
import { withSafeguards } from '../state/update.ts'
import type { ElectionRecord, RollProgress } from '../types.ts'
import type { Checked, TransactionOf } from './transaction.ts'
import type { Unsigned } from './transaction-ssz.ts'

/** A transaction that belongs to an election and names a step (a sequence number against replays). */
export type SteppedTransaction = Unsigned<TransactionOf<'rollChunk' | 'rollSignature' | 'mixingPart'>>

/** The fields of an election's record that determine the expected steps. */
interface StepState extends Pick<ElectionRecord, 'draft' | 'safeguards'> {
  readonly rolls: readonly Pick<RollProgress, 'registrar' | 'hash'>[]
}

/** Returns the step (sequence number) that a transaction must name now; 0 before protocol version 4. */
export function computeExpectedStepNumber(record: StepState, body: SteppedTransaction): number {
  if (!applies('steps', record)) return 0
  const { draft, rolls } = record
  const safeguards = record.safeguards!

  // The first piece of a roll, shuffle or decryption has advanced the step that its later pieces carry [S1].
  if (body.kind === 'mixingPart') {
    const nextStep = safeguards.mixingSteps[trusteePlace(draft, body.trustee) ?? -1] ?? 0
    return body.index > 0 ? Math.max(0, nextStep - 1) : nextStep
  }

  const seat = registrarSeatOf(record, body.registrar)
  if (body.kind === 'rollSignature') return safeguards.signatureSteps[seat] ?? 0

  const nextStep = safeguards.rollSteps[seat] ?? 0
  const hasRollBegun = rolls.some(
    ({ registrar, hash }) => equalBytes(registrar, body.registrar) && equalBytes(hash, body.rollHash),
  )
  return hasRollBegun ? nextStep - 1 : nextStep
}

/**
 * Sets a transaction's step to the step that the ledger expects. Call it before signing, with the election's
 * newest record.
 */
export function withStep<T extends SteppedTransaction>(record: ElectionRecord, body: T): T {
  return atStep(body, computeExpectedStepNumber(record, body))
}

/** Sets a transaction's step (sequence number). For step 0, removes the property instead. */
export function atStep<T extends SteppedTransaction | Unsigned<TransactionOf<'motion'>>>(
  body: T,
  step: number,
): T {
  const { step: _, ...rest } = body
  return (step === 0 ? rest : { ...rest, step }) as T
}

/** Checks that a transaction names the step that the ledger expects. */
export function checkTransactionStepNumber(
  { step = 0 }: { readonly step?: number },
  expected: number,
): Checked {
  return step === expected
    ? PASSED
    : refuse('wrong-step', `signed for step ${step}, but its author is at step ${expected}; sign it again`)
}

/**
 * Advances a registrar's roll step when it begins a roll [S1]. If the roll replaces the registrar's earlier
 * roll, also advances its signature step [S3].
 */
export function incrementRollStepNumber(
  election: ElectionState,
  registrar: Uint8Array,
  isReplacing: boolean,
): ElectionState {
  const seat = registrarSeatOf(election.record, registrar)
  const advanced = withSafeguards(election, ({ rollSteps }) => ({ rollSteps: incrementAt(rollSteps, seat) }))
  return isReplacing ? incrementSignatureStepNumber(advanced, registrar) : advanced
}

/** Advances a registrar's signature step, so that its earlier signatures are refused from now on [S3]. */
export function incrementSignatureStepNumber<E extends ElectionEntry>(election: E, registrar: Uint8Array): E {
  const seat = registrarSeatOf(election.record, registrar)
  return withSafeguards(election, ({ signatureSteps }) => ({
    signatureSteps: incrementAt(signatureSteps, seat),
  }))
}

/**
 * Advances a trustee's step when the trustee begins a shuffle or decryption [S1], or misses its turn [S2].
 */
export function incrementMixingStepNumber(election: ElectionState, place: number): ElectionState {
  return withSafeguards(election, ({ mixingSteps }) => ({ mixingSteps: incrementAt(mixingSteps, place) }))
}

/** Returns a copy of the counts with one more at `index`. */
export function incrementAt(steps: readonly number[], index: number): readonly number[] {
  return steps.map((step, i) => (i === index ? step + 1 : step))
}
