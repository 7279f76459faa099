/** Builds the registrars' transactions that publish and sign a roll, for the chain's current step. */
import { sha256 } from '../../../core/crypto/hash.ts'
import { withStep } from '../../../core/ledger/transactions/steps.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { keyOf, signed } from '../basics/parties.ts'
import { aRoll, recordOf, type TestChain } from './ledger-builders.ts'
import { splitRoll } from './plain-transactions.ts'

/** Creates the chunks with which a registrar publishes a roll of the given size. */
export function rollChunksBy(
  chain: TestChain,
  uuid: string,
  name: string,
  voters: number,
): readonly Transaction[] {
  const record = recordOf(chain, uuid)
  const chunks = splitRoll(uuid, keyOf(name), aRoll(voters), false)
  return chunks.map((chunk) => signed(chain.networkId, withStep(record, chunk), name))
}

/** Creates a registrar's signature on a roll of the given size. */
export function rollSignatureBy(
  chain: TestChain,
  uuid: string,
  name: string,
  voters: number,
  more: Pick<TransactionOf<'rollSignature'>, 'spares' | 'fingerprint'> = {},
): Transaction {
  const registrar = keyOf(name)
  const { rollHash } = splitRoll(uuid, registrar, aRoll(voters), false)[0]!
  const body = withStep(recordOf(chain, uuid), { kind: 'rollSignature', uuid, registrar, rollHash, ...more })
  return signed(chain.networkId, body, name)
}

/**
 * Returns the chunks of a large roll cheaply. Its credentials are no points, so it must count as verified.
 */
export function unverifiableChunks(
  networkId: Uint8Array,
  uuid: string,
  voters: number,
): readonly Transaction[] {
  const entries = Array.from({ length: voters }, (_, i) => ({ credential: sha256(`${i}`), weight: 1n }))
  return splitRoll(uuid, keyOf('registrar 1'), entries, false).map((chunk) =>
    signed(networkId, chunk, 'registrar 1'),
  )
}
