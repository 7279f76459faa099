/** Builds the registrars' transactions that publish and sign a roll, for the chain's current step. */
import { splitRoll, type Transaction, withStep } from '../../../core/ledger/index.ts'
import { aRoll, keyOf, recordOf, signed, type TestChain } from './ledger-builders.ts'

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
export function rollSignatureBy(chain: TestChain, uuid: string, name: string, voters: number): Transaction {
  const registrar = keyOf(name)
  const { rollHash } = splitRoll(uuid, registrar, aRoll(voters), false)[0]!
  const body = withStep(recordOf(chain, uuid), { kind: 'rollSignature', uuid, registrar, rollHash })
  return signed(chain.networkId, body, name)
}
