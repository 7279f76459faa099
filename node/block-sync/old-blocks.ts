/**
 * Fetches final blocks below this node's head, for a gap or in place of damaged ones. The id of the highest block
 * is known, and each block names its parent, so a peer cannot send other blocks. Certificates are verified too,
 * because the node serves them.
 *
 * A peer can send a block with any transactions cut out, and a stub does not show whose it was. So a cut block
 * counts only if the state has disposed of something. The node then joins the copies of f + 1 validators, of which
 * one is honest. If it has not reached that many for `CUT_PATIENCE_MS`, it joins the copies of all its peers.
 */

import { toHex } from '../../core/base/bytes.ts'
import { maxFaulty } from '../../core/base/quorum.ts'
import { unwrap } from '../../core/base/result.ts'
import { decodeBlock } from '../../core/ledger/blocks/block.ts'
import { isCutBlock, mergeCutBlocks } from '../../core/ledger/blocks/cut-block.ts'
import { countDisposals } from '../../core/ledger/disposal/subjects.ts'
import { genesisAt } from '../../core/ledger/state/amendments.ts'
import type { Block } from '../../core/ledger/types.ts'
import { decodeCertifiedBlock, encodeBlocksRequest } from '../../network/messages/blocks.ts'
import type { PeerName } from '../../network/types.ts'
import { type BlockImportOptions, verifyOldBlock } from '../chain/block-import.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { OldBlock } from '../chain/old-block.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import { collectResponse } from './collect-response.ts'
import { BLOCKS_TIMEOUT_MS, CUT_PATIENCE_MS, PENALTY_BAD_BLOCK } from './limits.ts'

/** The heights `from` to `to`, both included. `id` is that of the block at `to`, in hexadecimal. */
export interface OldRange {
  readonly from: number
  readonly to: number
  readonly id: string
}

/** Why a peer should not be asked first again. A `slow` one has sent all blocks. */
export type PeerFailure = 'lacking' | 'silent' | 'wrong' | 'slow'

type Dependencies = Pick<CommonDependencies, 'chain' | 'clock' | 'transport' | 'logger'>

export class OldBlockFetcher {
  readonly #options: BlockImportOptions
  readonly #dependencies: Dependencies
  /** Since when too few validators have sent their copies of cut blocks, by the monotonic clock. */
  #shortSince: number | undefined

  constructor(options: BlockImportOptions, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** Asks the peers in turn. Returns the blocks from the highest down, or undefined if they have not sent all. */
  async fetch(
    range: OldRange,
    peers: readonly PeerName[],
    onFailure: (peer: PeerName, failure: PeerFailure) => void,
    signal: AbortSignal,
  ): Promise<readonly OldBlock[] | undefined> {
    const { chain, clock } = this.#dependencies
    const { validators } = genesisAt(chain.state(), chain.height() + 1)
    const senders: PeerName[] = []
    let joined: readonly OldBlock[] | undefined

    for (const peer of peers) {
      const askedAt = clock.monotonic()
      const copies = await this.#fetchCopies(peer, range, signal)
      if (signal.aborted) return undefined
      if (typeof copies === 'string') {
        onFailure(peer, copies)
        continue
      }
      if (clock.monotonic() - askedAt > BLOCKS_TIMEOUT_MS) onFailure(peer, 'slow')

      joined = joined?.map((one, i) => joinCopies(one, copies[i]!.block)) ?? copies
      if (!joined.some(({ block }) => isCutBlock(block))) return joined

      senders.push(peer)
      // One node may be named by several validators' addresses, so count the peers.
      const seated = senders.filter((one) =>
        validators.some((validator) => isPeerOfValidator(validator, one)),
      )
      if (seated.length > maxFaulty(validators.length) && countDisposals(chain.state()) > 0) {
        this.#shortSince = undefined
        return joined
      }
    }

    if (joined === undefined || countDisposals(chain.state()) === 0) return undefined
    this.#shortSince ??= clock.monotonic()
    return clock.monotonic() - this.#shortSince >= CUT_PATIENCE_MS ? joined : undefined
  }

  /** Penalises a wrong block, because an honest node checks its own blocks before it sends them. */
  async #fetchCopies(
    peer: PeerName,
    { from, to, id }: OldRange,
    signal: AbortSignal,
  ): Promise<readonly OldBlock[] | Exclude<PeerFailure, 'slow'>> {
    const { clock, logger, transport } = this.#dependencies
    const chunks: Uint8Array[] = []
    // A response ends at a limit of bytes.
    while (from + chunks.length <= to) {
      const [next, count] = [from + chunks.length, to - from + 1 - chunks.length]
      const query = { protocol: 'blocks', request: encodeBlocksRequest({ from: next, count }) } as const
      const limits = { chunks: count, idleMs: BLOCKS_TIMEOUT_MS }
      const response = await collectResponse(peer, query, limits, this.#dependencies, signal)
      if (response.error !== undefined) logger.debug('a peer sent no blocks', { peer, code: response.error })
      if (response.error !== undefined && response.error !== 'refused') return 'silent'
      if (response.chunks.length === 0) return 'lacking'
      chunks.push(...response.chunks)
    }

    const blocks: OldBlock[] = []
    let expected = id
    for (const chunk of chunks.toReversed()) {
      const certified = decodeCertifiedBlock(chunk)
      const proven = certified.ok ? verifyOldBlock(certified.value, this.#options) : certified
      if (!certified.ok || !proven.ok || proven.value.id !== expected) {
        transport.penalise(peer, PENALTY_BAD_BLOCK, 'a wrong old block')
        return 'wrong'
      }

      const block = unwrap(decodeBlock(certified.value.block))
      blocks.push({ block, certificate: certified.value.certificate })
      expected = toHex(block.header.parent)
      await clock.pause()
    }
    return blocks
  }
}

function joinCopies(one: OldBlock, other: Block): OldBlock {
  return isCutBlock(one.block) ? { ...one, block: mergeCutBlocks(one.block, other) } : one
}
