/**
 * Tracks the *live copies* of a network's only validator: the peers in its settings, except the nodes of
 * former validators. No quorum protects such a validator from its own old disk, so it relies on these nodes
 * at each start (`double-sign-gate.ts`) and before each decryption (`./decryption-gate.ts`).
 *
 * Remaining risks (docs/security/risks.md):
 * - A copy's status is not signed. A dishonest copy can hide blocks, claim blocks that it lacks, or delay
 *   each start until the operator removes it from the settings.
 * - A copy that was rolled back together with the validator confirms the old disk.
 * - A node that has once been a validator never counts as a copy. It needs a new home for that.
 */
import { assert, equalBytes, LruMap, unwrap } from '../../core/base/index.ts'
import { blockId, decodeHeaderOf, type Genesis, type State } from '../../core/ledger/index.ts'
import type { PeerName } from '../../network/index.ts'
import { requirePeerIdInAddress } from '../../network/multiaddrs.ts'
import type { ChainStore } from '../../storage/index.ts'
import type { PeerHead } from '../block-sync/block-sync.ts'
import type { Chain } from '../chain/chain.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import type { Clock } from '../system/time/clock.ts'
import type { CleanStop } from './clean-stop.ts'
import type { CopyStatus } from './gate-board.ts'
import { MAX_AWAITED_DECRYPTIONS, MAX_COPY_LAG, PATIENCE_MS } from './limits.ts'

export interface LiveCopy {
  readonly address: string
  readonly peer: PeerName
  /** Its last block that was found in this node's chain during this run. */
  readonly height: number | undefined
  /** Milliseconds since its last answer, or since this node has known of it. */
  readonly silentMs: number
  /** Whether it has named a block that this node lacks. */
  readonly isAhead: boolean
  readonly hasOtherChain: boolean
}

interface CopyState {
  heardAt: number
  /** The head that the copy has named, until this node has a block to compare it with. */
  claim?: PeerHead | undefined
  height?: number | undefined
  hasOtherChain?: boolean
  hasLagged?: boolean
}

interface Dependencies {
  readonly clock: Clock
  readonly chain: Pick<Chain, 'height' | 'state'>
  readonly store: Pick<ChainStore, 'loadBlock'>
  readonly transport: { readonly self: PeerName }
  /** Returns the peers of the settings, which can change while the node runs. */
  readonly peers: () => readonly string[]
  readonly lastStop: CleanStop | undefined
}

/** Selects the live copies among the peers of the validator with this key and peer id, one address each. */
export function selectLiveCopyAddresses(
  peers: readonly string[],
  { genesis, inside }: { readonly genesis: Genesis; readonly inside?: State['inside'] },
  self: { readonly key: Uint8Array | undefined; readonly peer: PeerName | undefined },
): readonly string[] {
  const laterValidators = (inside?.amendments ?? []).flatMap(({ measure, isAccepted }) => {
    if (!isAccepted || measure.kind === 'parameters') return []
    if (measure.kind !== 'offices') return [{ publicKey: measure.validator, addresses: measure.addresses }]
    return measure.changes.flatMap(({ office, joining }) => (office === 'validator' && joining) || [])
  })

  const others = [...genesis.validators, ...laterValidators].filter(
    ({ publicKey }) => self.key === undefined || !equalBytes(publicKey, self.key),
  )

  return [...new Map(peers.map((address) => [requirePeerIdInAddress(address), address]))]
    .filter(([peer]) => peer !== self.peer && !others.some((validator) => isPeerOfValidator(validator, peer)))
    .map(([, address]) => address)
}

export class LiveCopies {
  readonly #sets: ValidatorSets
  readonly #dependencies: Dependencies
  readonly #startHeight: number
  readonly #states = new Map<PeerName, CopyState>()
  /** The chain's height and the time at which the trustee first wanted to decrypt each piece of data. */
  readonly #awaited = new LruMap<{ readonly height: number; readonly at: number }>(MAX_AWAITED_DECRYPTIONS)

  constructor(sets: ValidatorSets, dependencies: Dependencies) {
    this.#sets = sets
    this.#dependencies = dependencies
    this.#startHeight = dependencies.chain.height()
  }

  /** Whether this node is the only validator of the next block. */
  get isOnlyValidator(): boolean {
    const next = this.#dependencies.chain.height() + 1
    return this.#sets.at(next).keys.length === 1 && this.#sets.ownSeatAt(next) !== undefined
  }

  /** Lists the copies. The list is empty unless this node is the only validator. */
  list(): readonly LiveCopy[] {
    if (!this.isOnlyValidator) return []

    const { peers, chain, transport, clock } = this.#dependencies
    const self = { key: this.#sets.signer?.publicKey, peer: transport.self }
    return selectLiveCopyAddresses(peers(), chain.state(), self).map((address) => {
      const peer = requirePeerIdInAddress(address)
      const state = this.#states.get(peer) ?? { heardAt: clock.monotonic() }
      this.#states.set(peer, state)
      const { heardAt, claim, height, hasOtherChain = false } = state
      const isAhead = (claim?.height ?? 0) > chain.height()
      return { address, peer, height, silentMs: clock.monotonic() - heardAt, isAhead, hasOtherChain }
    })
  }

  /** Records a peer's status. Ignores a peer that is no copy. */
  recordHead(peer: PeerName, head: PeerHead): void {
    if (!this.list().some((copy) => copy.peer === peer)) return

    const state = this.#trackedStateOf(peer)
    state.heardAt = this.#dependencies.clock.monotonic()
    state.claim = head
    this.recordMissingBlock(peer, head.height + 1)
  }

  /** Records that a peer lacks a block. A copy may fetch its missing blocks before it tells its status. */
  recordMissingBlock(peer: PeerName, height: number): void {
    const { lastStop } = this.#dependencies
    const confirmed = lastStop?.height === this.#startHeight ? lastStop.copies[peer] : undefined
    const expected = confirmed ?? this.#startHeight
    if (height + MAX_COPY_LAG <= expected && this.list().some((copy) => copy.peer === peer))
      this.#trackedStateOf(peer).hasLagged = true
  }

  #trackedStateOf(copy: PeerName): CopyState {
    const state = this.#states.get(copy)
    assert(state !== undefined, 'each listed copy has a state')
    return state
  }

  /** Whether a copy may have lost blocks (`clean-stop.ts`). It then cannot tell what came after this disk. */
  mayHaveLostBlocks(peer: PeerName): boolean {
    return this.#states.get(peer)?.hasLagged === true
  }

  /** Returns the record for a shutdown at this moment, or undefined if no copy has confirmed a block. */
  buildCleanStopRecord(): CleanStop | undefined {
    const heights = this.list().flatMap(({ peer, height }) => (height === undefined ? [] : [[peer, height]]))
    if (heights.length === 0) return undefined
    return { height: this.#dependencies.chain.height(), copies: Object.fromEntries(heights) }
  }

  /** Compares the copies' heads with this node's blocks. Returns whether a copy has made progress. */
  async compareHeadsWithOwnChain(): Promise<boolean> {
    const { chain } = this.#dependencies
    let hasGrown = false
    for (const state of this.#states.values()) {
      const { claim } = state
      if (claim === undefined || claim.height > chain.height()) continue

      state.claim = undefined
      state.hasOtherChain = !(await this.#isHeadInOwnChain(claim))
      const height = state.hasOtherChain ? undefined : claim.height
      hasGrown ||= (height ?? 0) > (state.height ?? 0)
      state.height = height
    }
    return hasGrown
  }

  async #isHeadInOwnChain({ height, blockId: id }: PeerHead): Promise<boolean> {
    const { chain, store } = this.#dependencies
    if (height === chain.height()) return equalBytes(id, chain.state().head.id)
    if (height === 0) return true
    const stored = await store.loadBlock(height)
    return stored !== undefined && equalBytes(id, blockId(unwrap(decodeHeaderOf(stored.block))))
  }

  /** Tells whether all copies have the chain as it was at the first call with this name. */
  checkCopiesCaughtUp(name: string): CopyStatus {
    const { chain, clock } = this.#dependencies
    const awaited = this.#awaited.get(name) ?? { height: chain.height(), at: clock.monotonic() }
    this.#awaited.set(name, awaited)
    if (this.list().every(({ height = 0 }) => height >= awaited.height)) return 'yes'
    return clock.monotonic() - awaited.at < PATIENCE_MS ? 'soon' : 'overdue'
  }
}
