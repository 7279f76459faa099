/** Consensus messages that a test signs in the name of a validator of a node network. */
import { encodeMessage } from '../../../consensus/message.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import type { Message, Signed, Statement } from '../../../consensus/types.ts'
import { signAs } from '../ledger/ledger-builders.ts'
import { nameOf } from './node-network.ts'

/** Signs a statement with the key of the validator at this index. */
export function signedBy(networkId: Uint8Array, validator: number, statement: Statement): Signed {
  return { statement, validator, signature: signAs(nameOf(validator), statementBytes(networkId, statement)) }
}

/** Encodes the message of a signed statement, without a justification. */
export function messageOf(signed: Signed): Uint8Array {
  return encodeMessage({ kind: signed.statement.kind, signed, roundChanges: [], prepares: [] } as Message)
}
