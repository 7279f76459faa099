/** Builds elections whose draft names the first registrar as the maker of the codes. */
import { sha256 } from '../../../core/crypto/hash.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { aDraftWith } from './companions.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  closeElection,
  extend,
  type TestChain,
} from './ledger-builders.ts'
import { rollChunksBy, rollSignatureBy } from './roll-builders.ts'

/** Creates a registrar's signature on a roll of the given size, and on the register with this name. */
export function sealedSignatureBy(
  chain: TestChain,
  uuid: string,
  registrar: number,
  voters: number,
  register = 'register',
): Transaction {
  return rollSignatureBy(chain, uuid, `registrar ${registrar}`, voters, { fingerprint: sha256(register) })
}

/** Holds an election whose maker replaces its signed roll, and signs the new one with two registers. */
export function aMakersElection(): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain()
  const draft = aDraftWith({ provisions: { maker: true } }, { registrarThreshold: 3 })
  const { uuid } = draft
  const first = aPreparation(chain.networkId, draft, aRoll(2))
  extend(chain, [first.draft])
  extend(chain, [...first.keys, ...first.chunks])
  const sign = (registrars: readonly number[], voters: number, register: string): void => {
    for (const one of registrars) extend(chain, [sealedSignatureBy(chain, uuid, one, voters, register)])
  }
  sign([1, 2], 2, 'outdated')
  extend(chain, rollChunksBy(chain, uuid, 'registrar 1', 3))
  sign([1, 3], 3, 'first')
  sign([1, 2, 3], 3, 'second')
  extend(chain, [], draft.opensAt)
  extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0, [[1, 0]]))])
  closeElection(chain, uuid)
  extend(
    chain,
    ['validator 1', 'validator 2'].map((name) => aDecryption(chain, uuid, name)),
  )
  return { chain, uuid }
}
