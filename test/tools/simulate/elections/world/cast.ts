/**
 * The parties of every run, and their keys. All runs have the same ones, so that they can share computations
 * (`memoized.ts`).
 */
import { sign } from '../../../../../core/crypto/signatures.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import {
  encodeTransactionForSigning,
  type Unsigned,
} from '../../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Genesis } from '../../../../../core/ledger/types.ts'
import { deriveTrusteeSigningKey } from '../../../../../node/keys/trustee-secrets.ts'
import { aGenesis, privateKeyOf } from '../../../../support/ledger/ledger-builders.ts'
import { seedOf, trusteeNamed } from '../../../../support/trustees/material.ts'
import type { TrusteeSet } from '../types.ts'

const numbered = (noun: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, i) => `${noun} ${i + 1}`)

export const ADMINISTRATOR = 'administrator 1'
export const VALIDATORS: readonly string[] = numbered('validator', 5)
export const REGISTRARS: readonly string[] = numbered('registrar', 3)
/** The registrar that prints letters with return codes. Voters must trust it. */
export const PRINTER: string = REGISTRARS[0]!
export const DESKS: readonly string[] = numbered('desk', 3)
export const TRUSTEES: readonly string[] = numbered('trustee', 4)
export const VOTERS: readonly string[] = numbered('voter', 4)
export const SPARES: readonly string[] = numbered('spare', 3)
/** A person on the list of voters who never enrols, if voters must. */
export const ABSTAINER = 'abstainer'

export const TRUSTEE_SETS: Readonly<
  Record<
    TrusteeSet,
    { readonly mandatory: readonly string[]; readonly members: readonly string[]; readonly threshold: number }
  >
> = {
  'two of three': { mandatory: [], members: TRUSTEES.slice(0, 3), threshold: 2 },
  'three of four': { mandatory: [], members: TRUSTEES, threshold: 3 },
  'two mandatory': { mandatory: TRUSTEES.slice(0, 2), members: [], threshold: 0 },
  'mandatory and two of three': { mandatory: TRUSTEES.slice(3), members: TRUSTEES.slice(0, 3), threshold: 2 },
}

/** The first protocol version that withstands faulty parties. */
export const SAFE_VERSION = 4
/**
 * The first protocol version in which registrars act by requests, release the count and declare the result.
 */
export const ENDINGS_VERSION = 5
/** The first protocol version in which strikes are taken back, ballots stay sealed and results are voided. */
export const RECONCILING_VERSION = 6
/** The first protocol version in which paper totals are hidden, and small subtotals stay sealed. */
export const SECRECY_VERSION = 7

/** How long a ceremony may take. A member can use up four fifths of it, and a second attempt still fits. */
export const CEREMONY_MS = 300_000
/** How long a count may take. */
export const COUNT_MS = 90_000
/** How long after its beginning a count fails, if its draft sets a limit. */
export const FAILURE_MS = 120_000

/** A long heartbeat lets a deadline pass in few blocks. */
const TIMING = { heartbeatMs: 10_000, roundTimeoutMs: 1000 }
/** How long a block takes while an election waits for a trustee: the most that counts for deadlines. */
export const WAITING_MS: number = TIMING.heartbeatMs + TIMING.roundTimeoutMs

export function genesisOf(protocolVersion: number): Genesis {
  const trustees = TRUSTEES.map(trusteeNamed)
  const genesis = aGenesis({ validators: VALIDATORS.length, noticeBlocks: 2, trustees, protocolVersion })
  return { ...genesis, parameters: { ...genesis.parameters, ...TIMING } }
}

/**
 * Signs any body with the key of a party, also if it names another author. Throws if the body has no
 * encoding.
 */
export function signedBy(networkId: Uint8Array, name: string, body: Unsigned<Transaction>): Transaction {
  const key = TRUSTEES.includes(name) ? deriveTrusteeSigningKey(seedOf(name)) : privateKeyOf(name)
  return { ...body, signature: sign(encodeTransactionForSigning(networkId, body), key) }
}
