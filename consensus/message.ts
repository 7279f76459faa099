/**
 * Encodes and decodes consensus messages for the wire, in strict SSZ (Simple Serialize). A message consists
 * of one signed statement, which determines the message's kind, and two lists of votes that justify it: round
 * changes and prepares. A list must be empty if that kind of message does not use it, so that each message
 * has only one encoding.
 *
 * The decoders do not verify signatures; `authenticate` does.
 */
import * as ssz from '../core/base/ssz/index.ts'
import { SIGNATURE_BYTES } from '../core/crypto/signatures.ts'
import { MAX_VALIDATORS } from './limits.ts'
import { STATEMENT, STATEMENT_BYTES } from './statement.ts'
import type { Message, Signed, StatementKind } from './types.ts'

/** Size of a signed statement: the statement, its author (uint16) and the signature. */
export const SIGNED_BYTES: number = STATEMENT_BYTES + 2 + SIGNATURE_BYTES

/**
 * Maximum size of a message: a signed statement, two SSZ offsets, and one round change and one prepare from
 * each validator.
 */
export const MAX_MESSAGE_BYTES: number = SIGNED_BYTES + 2 * 4 + 2 * MAX_VALIDATORS * SIGNED_BYTES

export const SIGNED: ssz.SszSchema<Signed> = ssz.container({
  statement: STATEMENT,
  validator: ssz.converted(
    ssz.UINT16,
    (validator: number) => validator,
    (validator) => {
      if (validator >= MAX_VALIDATORS) throw new ssz.SszDecodeError(`no set has a validator ${validator}`)
      return validator
    },
  ),
  signature: ssz.fixedBytes(SIGNATURE_BYTES),
})
const signedStatements: ssz.SszCodec<Signed> = ssz.codecOf(SIGNED, SIGNED_BYTES)

export const encodeSigned: ssz.SszEncode<Signed> = signedStatements.encode
export const decodeSigned: ssz.SszDecode<Signed> = signedStatements.decode

interface Parts {
  readonly signed: Signed
  readonly roundChanges: readonly Signed[]
  readonly prepares: readonly Signed[]
}
const PARTS: ssz.SszSchema<Parts> = ssz.container({
  signed: SIGNED,
  roundChanges: ssz.listOf(SIGNED, MAX_VALIDATORS),
  prepares: ssz.listOf(SIGNED, MAX_VALIDATORS),
})
const messages: ssz.SszCodec<Message> = ssz.codecOf(
  ssz.converted(PARTS, (message) => ({ roundChanges: [], prepares: [], ...message }), assembleMessage),
  MAX_MESSAGE_BYTES,
)

export const encodeMessage: ssz.SszEncode<Message> = messages.encode
export const decodeMessage: ssz.SszDecode<Message> = messages.decode

export function isStatementOfKind<K extends StatementKind>(kind: K, signed: Signed): signed is Signed<K> {
  return signed.statement.kind === kind
}

function assembleMessage({ signed, ...lists }: Parts): Message {
  const roundChanges = requireStatementsOfKind('roundChange', lists.roundChanges)
  const prepares = requireStatementsOfKind('prepare', lists.prepares)
  if (isStatementOfKind('proposal', signed)) return { kind: 'proposal', signed, roundChanges, prepares }
  if (roundChanges.length > 0) throw new ssz.SszDecodeError('only a proposal carries round changes')
  if (isStatementOfKind('roundChange', signed)) return { kind: 'roundChange', signed, prepares }
  if (prepares.length > 0) throw new ssz.SszDecodeError('only proposals and round changes carry prepares')
  return isStatementOfKind('prepare', signed)
    ? { kind: 'prepare', signed }
    : { kind: 'commit', signed: signed as Signed<'commit'> }
}

function requireStatementsOfKind<K extends StatementKind>(
  kind: K,
  list: readonly Signed[],
): readonly Signed<K>[] {
  return list.map((signed) => {
    if (!isStatementOfKind(kind, signed)) throw new ssz.SszDecodeError(`not a ${kind} in the list of them`)
    return signed
  })
}
