/** Signs transactions, and determines and verifies their authors. */
import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { publicKeyOf, type Signer, sign, verifySignature } from '../../crypto/signatures.ts'
import { PASSED } from '../checks.ts'
import type { Checked, Transaction } from './transaction.ts'
import {
  type AuthoredTransaction,
  encodeTransactionForSigning,
  type Unsigned,
  type UnsignedTransaction,
} from './transaction-ssz.ts'

/**
 * Signs a transaction's canonical form: domain tag, network id, kind, body (T15). `privateKey` must belong to
 * the author.
 */
export function signTransaction(
  networkId: Uint8Array,
  body: Unsigned<Transaction>,
  privateKey: Uint8Array,
): Transaction {
  const signer: Signer = { publicKey: publicKeyOf(privateKey), sign: (bytes) => sign(bytes, privateKey) }
  return signTransactionBy(networkId, body, signer)
}

/** Like {@link signTransaction}, but faster for many transactions, because a signer imports its key once. */
export function signTransactionBy(
  networkId: Uint8Array,
  body: Unsigned<Transaction>,
  signer: Signer,
): Transaction {
  assert(
    equalBytes(signer.publicKey, transactionAuthorKeyOf(body)),
    "a transaction is signed with its author's key",
  )
  return { ...body, signature: signer.sign(encodeTransactionForSigning(networkId, body)) }
}

export function transactionAuthorKeyOf(body: UnsignedTransaction): Uint8Array {
  if ('registrar' in body) return body.registrar
  if ('trustee' in body) return body.trustee
  if ('holder' in body) return body.holder
  return 'validator' in body ? body.validator : body.administrator
}

export function verifyAuthor(networkId: Uint8Array, transaction: AuthoredTransaction): Checked {
  const bytes = encodeTransactionForSigning(networkId, transaction)
  return verifySignature(bytes, transaction.signature, transactionAuthorKeyOf(transaction))
    ? PASSED
    : refuse('bad-signature', 'not the signature of its author for this network and these contents')
}
