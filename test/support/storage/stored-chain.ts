/**
 * Stores the chain of a whole election in a database on disk. Executes and commits it block by block, as a
 * node does.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { blockId, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { decodeWholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import type { Block, Genesis } from '../../../core/ledger/types.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../node/chain/chain.ts'
import type { ChainStore } from '../../../storage/types.ts'
import { createManualClock } from '../basics/manual-clock.ts'
import { aCertificate } from '../ledger/forged-blocks.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  anOpenElection,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { createInlineVerifier } from '../node/inline-verifier.ts'

/**
 * Creates an election from its draft to its result. It has three voters, one of whom votes twice. Also
 * returns its uuid.
 */
export function aTalliedElection(genesis: Genesis): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain(genesis)
  const uuid = anOpenElection(chain)
  const election = beleniosOf(chain, uuid)
  extend(chain, [cast(aBallot(election, 0, [[1, 0]])), cast(aBallot(election, 1, [[1, 0]]))])
  extend(chain, [cast(aBallot(election, 2, [[0, 1]])), cast(aBallot(election, 1, [[0, 1]], 'again'))])
  closeElection(chain, uuid)
  for (const { name } of recordOf(chain, uuid).draft.mandatoryTrustees)
    extend(chain, [aDecryption(chain, uuid, name)])
  return { chain, uuid }
}

/** Executes these blocks and commits them to a store, each with a certificate of all validators. */
export async function storeBlocks(
  store: ChainStore,
  genesis: Genesis,
  networkId: Uint8Array,
  blocks: readonly Block[],
): Promise<void> {
  const clock = createManualClock(genesis.time)
  const verifier = createInlineVerifier({ clock })
  const ballots = createBallotArchive(store)
  const chain = await Chain.open({ genesis, networkId }, { store, verifier, ballots, clock })
  const all = genesis.validators.map((_, index) => index)
  for (const block of blocks) {
    const executed = unwrap(await chain.executeBlock(unwrap(decodeWholeBlock(encodeBlock(block)))))
    if (executed.id !== toHex(blockId(block.header))) throw new Error('another block came out')
    await chain.commit(executed, aCertificate(networkId, block, all))
  }
}
