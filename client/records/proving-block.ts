/** Finds the certified blocks that prove an act, or prove that a time was reached. */
import { equalBytes, ok } from '../../core/base/index.ts'
import { validatorsRoot } from '../../core/ledger/index.ts'
import { encodeSignedHead } from '../light/light-block.ts'
import { createLightBlockQuery, decodeLightTrace } from '../light/verify-skipping.ts'
import { type ChainReader, credibleResponses } from '../queries/certified-reads.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import type { CertifiedGenesis, SignedHead } from '../types.ts'
import type { ProvingBlock } from './types.ts'

/**
 * Converts a verified block header to a `ProvingBlock`. Each signer is shown with the name that it had at
 * that height, or with its number if the validators of that height are unknown.
 */
export function provingBlock(head: SignedHead, genesis: CertifiedGenesis): ProvingBlock {
  const { height, time, validatorsRoot: root } = head.header
  const { validators } = genesis.at(height)
  const areThose = equalBytes(root, validatorsRoot(validators.map(({ publicKey }) => publicKey)))
  const signers = head.certificate.signatures.map(({ validator }) => {
    return (areThose && validators[validator]?.name) || `validator ${validator + 1}`
  })
  return { height, time, blockId: head.id, signers, head: encodeSignedHead(head) }
}

/**
 * Finds the first block at or after `time`, by binary search. The block at `above` must be earlier than
 * `time`, and the block at `upTo` must not be.
 */
export async function firstBlockAt(
  reader: ChainReader,
  time: number,
  { above, upTo }: { readonly above: number; readonly upTo: number },
  genesis: CertifiedGenesis,
): Promise<ProvingBlock> {
  let low = above
  let high = await readHeader(reader, upTo, genesis)
  while (high.height - low > 1) {
    const middle = await readHeader(reader, low + Math.floor((high.height - low) / 2), genesis)
    if (middle.time >= time) high = middle
    else low = middle.height
  }
  return high
}

/** Reads the certified header of an existing block. */
async function readHeader(
  reader: ChainReader,
  height: number,
  genesis: CertifiedGenesis,
): Promise<ProvingBlock> {
  const request = { from: height - 1, to: height }
  const query: PeerQuery<ProvingBlock> = {
    ...createLightBlockQuery(request),
    check: async (chunks, peer) => {
      const shown = decodeLightTrace(chunks, request)
      if (!shown.ok) return shown
      const head = await reader.light.verifyReceivedPastHead(encodeSignedHead(shown.value.at(-1)!), peer)
      return head.ok ? ok(provingBlock(head.value, genesis)) : head
    },
  }
  return credibleResponses(reader, await reader.peers.query(query, 1))[0]!
}
