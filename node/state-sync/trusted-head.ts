/**
 * Finds the block whose state the node will fetch, and verifies it as a light client does
 * (`client/light/verify-header.ts`): from the genesis or the node's own last block, through the checkpoint, with a
 * quorum of each trusted set, and compared with other peers' chains.
 *
 * Signatures show that a quorum vouches for a head, but not that it descends from this node's chain. So the peer
 * must also show the node's own last block. The backfill later checks the parents' hashes.
 */

import { type TrustedHead, toTrustedHead } from '../../client/light/light-block.ts'
import { decodeLightTrace, headOfTrace, verifySkipping } from '../../client/light/verify-skipping.ts'
import type { LightBlock } from '../../client/types.ts'
import { encodeCertificate } from '../../consensus/certificate.ts'
import { toHex } from '../../core/base/bytes.ts'
import { compact } from '../../core/base/lists.ts'
import { blockId, decodeBlock } from '../../core/ledger/blocks/block.ts'
import { rulesOf } from '../../core/ledger/protocol-version.ts'
import { hasSnapshot } from '../../core/ledger/snapshot/plan.ts'
import { validatorsAt } from '../../core/ledger/state/amendments.ts'
import type { State } from '../../core/ledger/state/state.ts'
import {
  decodeCertifiedBlock,
  encodeBlocksRequest,
  encodeLightRequest,
  type LightRequest,
} from '../../network/messages/blocks.ts'
import { decodeHeights } from '../../network/messages/queries.ts'
import type { PeerName, Protocol } from '../../network/types.ts'
import { fetchResponse } from '../block-sync/fetch-piece.ts'
import { verifyCertifiedHeader } from '../chain/block-import.ts'
import { type CommonDependencies, matchesTransactionsRoot } from '../chain/chain.ts'
import { createCheckpointConflictError, createForkError } from '../chain/divergence.ts'
import type { ConsensusOptions } from '../chain/validators/validator-sets.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { HEAD_TIMEOUT_MS, OFFER_TIMEOUT_MS } from './limits.ts'

/** A peer, and the height that it claims. */
export interface PeerAhead {
  readonly peer: PeerName
  readonly height: number
}

/** A verified block whose state a peer keeps. */
export interface SyncTarget extends LightBlock {
  readonly bytes: Uint8Array
  readonly peer: PeerName
}

type Dependencies = Pick<CommonDependencies, 'chain' | 'clock' | 'transport'>

/** One search, from the chain as it is now. */
export class HeadFinder {
  readonly #options: ConsensusOptions
  readonly #dependencies: Dependencies
  readonly #own: State

  constructor(options: ConsensusOptions, dependencies: Dependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#own = dependencies.chain.state()
  }

  /**
   * Returns the first head of at least this height that a peer proves. Rejects with `fork` if two certified blocks
   * have the same height.
   */
  async find(
    peers: readonly PeerAhead[],
    minHeight: number,
    signal: AbortSignal,
  ): Promise<SyncTarget | undefined> {
    for (const { peer } of peers) {
      const others = peers.filter((other) => other.peer !== peer)
      const target = await this.#withTimeout(HEAD_TIMEOUT_MS, signal, (limited) =>
        this.#fetchTarget(peer, others, minHeight, limited),
      )
      if (target !== undefined || signal.aborted) return target
    }
    return undefined
  }

  async #fetchTarget(
    peer: PeerName,
    others: readonly PeerAhead[],
    minHeight: number,
    signal: AbortSignal,
  ): Promise<SyncTarget | undefined> {
    const height = await this.#askToKeep(peer, 0, signal)
    if (height === undefined || height < Math.max(minHeight, this.#options.pin?.height ?? 0)) return undefined

    // The others are asked at once, because they remember only their newest states.
    const [head, isOnOwnChain, ...witnessed] = await Promise.all([
      this.#fetchVerified(peer, height, signal),
      this.#showsOwnHead(peer, signal),
      ...others.map((other) =>
        this.#withTimeout(OFFER_TIMEOUT_MS, signal, async (limited) => {
          const isKept = (await this.#askToKeep(other.peer, height, limited)) !== undefined
          return this.#fetchVerified(other.peer, isKept ? height : Math.min(height, other.height), limited)
        }),
      ),
    ])
    if (head === undefined || !isOnOwnChain) return undefined
    if (!hasSnapshot(head.header) || rulesOf(this.#own.release, head.header.version ?? 0) === undefined)
      return undefined

    for (const { header, id } of compact(witnessed)) {
      const shown = header.height === height ? head : await this.#fetchVerified(peer, header.height, signal)
      if (shown === undefined) return undefined
      if (shown.id !== id) throw createForkError(header.height)
    }

    const bytes = await this.#fetchWholeBlock(peer, head, signal)
    return bytes && { ...head, bytes, peer }
  }

  /** Returns the height whose state the peer keeps now. */
  async #askToKeep(peer: PeerName, to: number, signal: AbortSignal): Promise<number | undefined> {
    const request = encodeLightRequest({ from: this.#own.head.height, to })
    const [chunk] = await this.#withTimeout(OFFER_TIMEOUT_MS, signal, (limited) =>
      this.#fetch(peer, 'keep-state', request, limited),
    )
    const heights = chunk && decodeHeights(chunk)
    return heights?.ok ? heights.value[0] : undefined
  }

  /** Fetches a peer's block of a height, if it is above the node's own and the checkpoint, and verifies. */
  async #fetchVerified(peer: PeerName, height: number, signal: AbortSignal): Promise<LightBlock | undefined> {
    const { networkId, pin } = this.#options
    const { head } = this.#own
    const floor = pin?.height ?? 0
    if (height <= head.height || height < floor) return undefined

    const validators = validatorsAt(this.#own, head.height + 1)
    let trusted: TrustedHead = { networkId, ...head, blockId: toHex(head.id), validators }
    let verified: LightBlock | undefined
    const provider = (request: LightRequest) =>
      this.#fetch(peer, 'light', encodeLightRequest(request), signal)

    // The path must pass the checkpoint's last block, or former validators could sign the head.
    for (const to of new Set([floor, height].filter((goal) => goal > head.height))) {
      const request = { from: trusted.height, to }
      const trace = decodeLightTrace(await provider(request), request)
      const path = trace.ok
        ? await verifySkipping(trusted, trace.value, provider, undefined, 'quorum')
        : trace
      if (!path.ok || path.value.some((block) => pin?.fits(block) === false)) return undefined
      verified = headOfTrace(path.value)
      trusted = toTrustedHead(verified)
    }
    return verified
  }

  async #showsOwnHead(peer: PeerName, signal: AbortSignal): Promise<boolean> {
    const { height, id } = this.#own.head
    if (height === 0) return true

    const request = { from: height - 1, to: height }
    const trace = decodeLightTrace(
      await this.#fetch(peer, 'light', encodeLightRequest(request), signal),
      request,
    )
    if (!trace.ok) return false
    const shown = headOfTrace(trace.value)
    if (shown.id === toHex(id)) return true

    if (!verifyCertifiedHeader(shown.header, encodeCertificate(shown.certificate), this.#options).ok)
      return false
    const isBelowCheckpoint = this.#dependencies.chain.isBelowCheckpoint()
    throw isBelowCheckpoint ? createCheckpointConflictError(height) : createForkError(height)
  }

  /** Refuses a cut copy, because no peer has a reason to cut so new a block for long. */
  async #fetchWholeBlock(
    peer: PeerName,
    head: LightBlock,
    signal: AbortSignal,
  ): Promise<Uint8Array | undefined> {
    const request = encodeBlocksRequest({ from: head.header.height, count: 1 })
    const [chunk] = await this.#fetch(peer, 'blocks', request, signal)
    const certified = chunk && decodeCertifiedBlock(chunk)
    if (!certified?.ok) return undefined

    const block = decodeBlock(certified.value.block)
    const isTrue =
      block.ok && toHex(blockId(block.value.header)) === head.id && matchesTransactionsRoot(block.value)
    return isTrue ? certified.value.block : undefined
  }

  async #fetch(
    peer: PeerName,
    protocol: Protocol,
    request: Uint8Array,
    signal: AbortSignal,
  ): Promise<readonly Uint8Array[]> {
    return (
      (await fetchResponse(
        peer,
        { protocol, request, timeoutMs: HEAD_TIMEOUT_MS },
        this.#dependencies,
        signal,
      )) ?? []
    )
  }

  async #withTimeout<T>(
    afterMs: number,
    signal: AbortSignal,
    work: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const end = createLinkedAbortController(signal)
    const timer = this.#dependencies.clock.setTimer(afterMs, end.abort)
    try {
      return await work(end.signal)
    } finally {
      timer.cancel()
      end.abort()
      end.letGo()
    }
  }
}
