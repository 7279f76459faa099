/**
 * Builds a certified chain without a network: the ledger builds each block, and a quorum of the validators'
 * keys signs it. Also starts peers that serve the chain, honestly or not.
 */

import { quorum } from '../../../consensus/quorum.ts'
import { unwrap } from '../../../core/base/result.ts'
import { blockId } from '../../../core/ledger/blocks/block.ts'
import { executeBlock } from '../../../core/ledger/blocks/execute.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { Block, Genesis } from '../../../core/ledger/types.ts'
import { decodeBlocksRequest, encodeStatus } from '../../../network/messages/blocks.ts'
import type { RequestHandler, Transport } from '../../../network/types.ts'
import type { MemoryHub } from '../network/memory-hub.ts'
import { aCertificate, aForgedBlock, certified } from './forged-blocks.ts'
import {
  aChain,
  anOpenElection,
  type ChainElectionOptions,
  commit,
  type TestChain,
} from './ledger-builders.ts'

export interface MadeChain {
  readonly chain: TestChain
  readonly networkId: Uint8Array
  /** The encoded blocks with certificates. The first one has height 1. */
  readonly payloads: Uint8Array[]
  /** Adds one block. The proofs of its ballots are not verified. */
  extend(transactions: readonly Transaction[], byMs?: number): Block
}

/** Creates an empty chain of a network, whose blocks a quorum signs. */
export function aMadeChain(genesis: Genesis): MadeChain {
  const chain = aChain(genesis)
  const signers = genesis.validators.map((_, index) => index).slice(0, quorum(genesis.validators.length))
  const payloads: Uint8Array[] = []
  const certify = (block: Block): void => {
    payloads.push(certified(block, aCertificate(chain.networkId, block, signers)))
  }
  return {
    chain,
    networkId: chain.networkId,
    payloads,
    extend: (transactions, byMs = 100) => {
      for (const block of chain.blocks.slice(payloads.length)) certify(block)
      const { state } = chain
      const block = aForgedBlock(state, transactions, state.head.time + byMs)
      const inputs = { isVerified: () => true, ballots: new Map() }
      commit(chain, block, unwrap(executeBlock(state, block, inputs)), transactions)
      certify(block)
      return block
    },
  }
}

/** Creates a chain with this many empty blocks. */
export function aLongChain(genesis: Genesis, length: number): MadeChain {
  const made = aMadeChain(genesis)
  for (let height = 1; height <= length; height++) made.extend([])
  return made
}

/** Creates a chain with an open election, and returns its uuid, too. */
export function aChainWithElection(
  genesis: Genesis,
  options: ChainElectionOptions,
): MadeChain & { readonly uuid: string } {
  const made = aMadeChain(genesis)
  const uuid = anOpenElection(made.chain, options)
  made.extend([])
  return { ...made, uuid }
}

/**
 * Starts a peer on a hub. It claims to have a certain height, and uses `blocks` to answer requests for
 * blocks.
 */
export async function aPeer(
  hub: MemoryHub,
  name: string,
  made: MadeChain,
  blocks: RequestHandler = honestly(made),
  claimed?: number,
): Promise<Transport> {
  const transport = hub.transport(name)
  transport.handle('status', async function* () {
    const height = claimed ?? made.payloads.length
    const block = made.chain.blocks[height - 1]
    const id = block === undefined ? made.networkId : blockId(block.header)
    yield encodeStatus({ networkId: made.networkId, height, blockId: id, time: 0 })
  })
  transport.handle('blocks', blocks)
  await transport.start()
  return transport
}

/** Returns a handler that serves the requested blocks. */
export function honestly(made: Pick<MadeChain, 'payloads'>): RequestHandler {
  return async function* (_from, request) {
    const { from, to } = rangeOf(request)
    yield* made.payloads.slice(from - 1, to - 1)
  }
}

/** Returns the heights of a request: `from`, and `to`, which is excluded. */
export function rangeOf(request: Uint8Array): { readonly from: number; readonly to: number } {
  const { from, count } = unwrap(decodeBlocksRequest(request))
  return { from, to: from + count }
}

/** Returns the same network with another name: the network id differs, the keys are the same. */
export function otherNetwork(genesis: Genesis): Genesis {
  return { ...genesis, network: 'another network' }
}
