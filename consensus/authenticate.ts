/**
 * Authenticates messages before they reach `step`. Every author must be a validator, and every signature must
 * be valid, including those of nested votes. Cheap checks come first.
 *
 * Nothing here depends on the consensus state. `step` checks later whether the nested votes justify the
 * message [R6] [R14].
 */
import { type CodedError, ok, type Result, refuse } from '../core/base/result.ts'
import { SIGNATURE_BYTES, verifySignature } from '../core/crypto/signatures.ts'
import { findStatementFormError, statementBytes } from './statement.ts'
import type { AuthenticMessage, Message, Signed, StatementKind, ValidatorSet } from './types.ts'

/**
 * Verifies all signatures of a message. Refuses it as `inconsistent` if its parts have the wrong kind or
 * height, or if it nests more votes than there are validators. Skips each statement for which `isVerified`
 * says that the caller has verified it before, with the same signature, validators and network.
 */
export function authenticate(
  message: Message,
  validators: ValidatorSet,
  networkId: Uint8Array,
  isVerified: (signed: Signed) => boolean = () => false,
): Result<AuthenticMessage, CodedError<'unknown-validator' | 'bad-signature' | 'inconsistent'>> {
  const error = findMessageFormError(message, validators.keys.length)
  if (error !== undefined) return refuse('inconsistent', error)

  for (const signed of signaturesOf(message)) {
    if (isVerified(signed)) continue
    const checked = verifySigned(signed, validators, networkId)
    if (!checked.ok) return checked
  }
  return ok(message as AuthenticMessage)
}

/**
 * Verifies that the statement's author is in the validator set and that the signature is valid. The caller
 * must pass a well-formed statement.
 */
export function verifySigned(
  signed: Signed,
  validators: ValidatorSet,
  networkId: Uint8Array,
): Result<void, CodedError<'unknown-validator' | 'bad-signature'>> {
  const { statement, validator, signature } = signed
  const key = validators.keys[validator]
  if (key === undefined)
    return refuse('unknown-validator', `no validator ${validator} in a set of ${validators.keys.length}`)
  if (signature.length !== SIGNATURE_BYTES)
    return refuse('bad-signature', `a signature has ${SIGNATURE_BYTES} bytes`)
  if (!verifySignature(statementBytes(networkId, statement), signature, key)) {
    return refuse('bad-signature', `not validator ${validator}'s signature under this ${statement.kind}`)
  }
  return ok(undefined)
}

/** Lists all signed statements of a message: the author's statement first, then the votes that justify it. */
export function signaturesOf(message: Message): readonly Signed[] {
  if (message.kind === 'proposal') return [message.signed, ...message.roundChanges, ...message.prepares]
  return message.kind === 'roundChange' ? [message.signed, ...message.prepares] : [message.signed]
}

function findMessageFormError(message: Message, n: number): string | undefined {
  const { height } = message.signed.statement
  if (message.signed.statement.kind !== message.kind) return 'the message and its statement differ in kind'
  const error = findStatementFormError(message.signed.statement)
  if (error !== undefined) return error

  if (message.kind === 'proposal') {
    const nested = findNestedVoteFormError('roundChange', message.roundChanges, height, n)
    if (nested !== undefined) return nested
  }
  if (message.kind === 'proposal' || message.kind === 'roundChange') {
    return findNestedVoteFormError('prepare', message.prepares, height, n)
  }
  return undefined
}

function findNestedVoteFormError(
  kind: StatementKind,
  list: readonly Signed[],
  height: number,
  n: number,
): string | undefined {
  // Check the list's length before verifying any signature, so that one list cannot make us verify more
  // signatures than there are validators.
  if (list.length > n) return `more nested ${kind}s than validators`
  for (const { statement } of list) {
    if (statement.kind !== kind) return `not a ${kind} in the list of them`
    if (statement.height !== height) return `a nested ${kind} of another height`
    const error = findStatementFormError(statement)
    if (error !== undefined) return error
  }
  return undefined
}
