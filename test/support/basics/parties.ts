/** Seeded bytes and named parties. All keys in tests are derived from names. */
import { strict as assert } from 'node:assert'
import { concat, fromHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { createSigner, publicKeyOf, type Signer } from '../../../core/crypto/signatures.ts'
import { transactionAuthorKeyOf } from '../../../core/ledger/transactions/sign.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import {
  encodeTransactionForSigning,
  type Unsigned,
} from '../../../core/ledger/transactions/transaction-ssz.ts'

/** Returns bytes that are derived from a seed: the SHA-256 of seed and counter. */
export function seededRandom(seed: string): Random {
  let counter = 0
  return (length) => {
    const blocks: Uint8Array[] = []
    for (let have = 0; have < length; have += 32) blocks.push(sha256(`${seed}/${counter++}`))
    return concat(...blocks).slice(0, length)
  }
}

/** Returns the private key of a named party. The name `key HEX` stands for the key of a stored network. */
export function privateKeyOf(name: string): Uint8Array {
  return /^key [0-9a-f]{64}$/.test(name) ? fromHex(name.slice(4))! : sha256(`private key of ${name}`)
}

const publicKeys = new Map<string, Uint8Array>()

/** Returns the public key of a named party. Cached, because tests use it often. */
export function keyOf(name: string): Uint8Array {
  const key = publicKeys.get(name) ?? publicKeyOf(privateKeyOf(name))
  publicKeys.set(name, key)
  return key.slice()
}

const signers = new Map<string, Signer>()

/** Signs with the key of a named party. */
export function signAs(name: string, message: Uint8Array): Uint8Array {
  const signer = signers.get(name) ?? createSigner(privateKeyOf(name))
  signers.set(name, signer)
  return signer.sign(message)
}

/**
 * Signs a transaction with the key of a named party. Unlike `signTransaction`, it imports each key only once,
 * because importing takes longer than signing.
 */
export function signed(networkId: Uint8Array, body: Unsigned<Transaction>, name: string): Transaction {
  assert.deepEqual(transactionAuthorKeyOf(body), keyOf(name), "a transaction is signed with its author's key")
  return { ...body, signature: signAs(name, encodeTransactionForSigning(networkId, body)) }
}
