/**
 * Convicts validators that signed two different statements for one slot (equivocation). The validator's two
 * signatures are proof enough, so evidence has no author and anyone may submit it. The state keeps the first
 * conviction of each validator and refuses further evidence against that validator, so that repeated evidence
 * cannot fill blocks.
 *
 * A convicted validator loses its vote in governance and can never get a seat again. The other validators
 * decide whether to remove it from the validator set.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { verifySignature } from '../../crypto/signatures.ts'
import { PASSED } from '../checks.ts'
import { MAX_VALIDATORS } from '../limits.ts'
import { hasBeenValidator } from '../state/amendments.ts'
import {
  type Conviction,
  type Equivocation,
  encodeConviction,
  encodeEquivocationStatements,
} from '../state/evidence-ssz.ts'
import { encodeConvictionDbKey } from '../state/image.ts'
import { nextHeightOf, type State, withConviction } from '../state/state.ts'
import type { Decoded } from '../transactions/decoded.ts'
import type { ApplyContext, KindRules } from '../transactions/kind.ts'
import type { Checked } from '../transactions/transaction.ts'

export const EVIDENCE: KindRules<'evidence'> = {
  since: 1,
  phases: 'none',
  check: checkEquivocationEvidence,
  proofs: {
    verify: (evidence, { state }) => verifyEquivocationSignatures(state.networkId, evidence),
    isLasting: true,
  },
  apply: convictEquivocator,
  cost: 'none',
}

export function convictions(state: State): readonly Conviction[] {
  return state.inside.convictions
}

export function convictionOf(state: State, validator: Uint8Array): Conviction | undefined {
  return convictions(state).find((conviction) => equalBytes(conviction.validator, validator))
}

function checkEquivocationEvidence(state: State, { validator }: Equivocation): Checked {
  if (!hasBeenValidator(state, validator))
    return refuse('unknown-validator', `no validator has the key ${toHex(validator)}`)
  if (convictions(state).length >= MAX_VALIDATORS)
    return refuse('already-convicted', `the state has no room for more than ${MAX_VALIDATORS} convictions`)

  const earlier = convictionOf(state, validator)
  return earlier === undefined
    ? PASSED
    : refuse('already-convicted', `the validator was convicted at height ${earlier.height}`)
}

/** Verifies that the accused has signed both statements. */
export function verifyEquivocationSignatures(networkId: Uint8Array, equivocation: Equivocation): Checked {
  const { validator, first, second } = equivocation
  const [firstBytes, secondBytes] = encodeEquivocationStatements(networkId, equivocation)
  return verifySignature(firstBytes, first.signature, validator) &&
    verifySignature(secondBytes, second.signature, validator)
    ? PASSED
    : refuse('bad-signature', 'the accused did not sign both statements in this network')
}

function convictEquivocator(
  state: State,
  { validator, slot }: Equivocation,
  { log }: ApplyContext,
  decoded: Decoded,
): State {
  const conviction: Conviction = { validator, slot, height: nextHeightOf(state), evidence: decoded.hash }
  log.put(encodeConvictionDbKey(convictions(state).length), encodeConviction(conviction))
  return withConviction(state, conviction)
}
