/**
 * Handles evidence of equivocation [R18]. Evidence is a pair of different statements that one validator
 * signed with the same kind, height and round. An honest validator never signs such a pair, so the evidence
 * can be verified without any other message.
 */
import { type CodedError, type Result, refuse } from '../core/base/result.ts'
import * as ssz from '../core/base/ssz/index.ts'
import { verifySigned } from './authenticate.ts'
import { SIGNED, SIGNED_BYTES } from './message.ts'
import { findStatementFormError, isSameStatement } from './statement.ts'
import type { Evidence, Signed, ValidatorSet } from './types.ts'

export const EVIDENCE_BYTES: number = 2 * SIGNED_BYTES

const evidence: ssz.SszCodec<Evidence> = ssz.codecOf(
  ssz.container({ first: SIGNED, second: SIGNED }),
  EVIDENCE_BYTES,
)

export const encodeEvidence: ssz.SszEncode<Evidence> = evidence.encode
export const decodeEvidence: ssz.SszDecode<Evidence> = evidence.decode

function isEquivocation(first: Signed, second: Signed): boolean {
  const a = first.statement
  const b = second.statement
  const isSameSlot = a.kind === b.kind && a.height === b.height && a.round === b.round
  return first.validator === second.validator && isSameSlot && !isSameStatement(a, b)
}

export function verifyEvidence(
  evidence: Evidence,
  validators: ValidatorSet,
  networkId: Uint8Array,
): Result<void, CodedError<'not-equivocation' | 'unknown-validator' | 'bad-signature'>> {
  for (const { statement } of [evidence.first, evidence.second]) {
    const error = findStatementFormError(statement)
    if (error !== undefined) return refuse('not-equivocation', error)
  }
  if (!isEquivocation(evidence.first, evidence.second)) {
    return refuse('not-equivocation', 'not two different statements of one validator for one slot')
  }

  const first = verifySigned(evidence.first, validators, networkId)
  return first.ok ? verifySigned(evidence.second, validators, networkId) : first
}
