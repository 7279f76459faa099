/**
 * Remembers what this node's *witnesses* have told it: the other validators, and the peers in its settings.
 * A stranger is no witness.
 *
 * The *live copies* of a network's only validator are the peers in its settings, except the nodes of former
 * validators. No quorum protects such a validator from its own old disk, so it relies on them (`rules.ts`).
 *
 * Remaining risks (docs/security/risks.md):
 * - A witness's word is not signed. A dishonest one can end the patience of a start. A dishonest copy can
 *   also hide blocks, claim blocks that it lacks, or delay each start until the operator removes it.
 * - A copy that was rolled back together with the validator confirms the old disk.
 * - A node that has once been a validator never counts as a copy. It needs a new home for that.
 */
import * as z from 'zod'
import { equalBytes, fromJson, toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { blockId, decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import type { State } from '../../core/ledger/state/state.ts'
import type { Genesis } from '../../core/ledger/types.ts'
import { NetworkError } from '../../network/network-error.ts'
import { requirePeerIdInAddress } from '../../network/peers/addresses.ts'
import type { PeerName } from '../../network/types.ts'
import { findGap } from '../../storage/missing-history.ts'
import type { ChainStore } from '../../storage/types.ts'
import type { PeerHead } from '../block-sync/block-sync.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import type { CleanStop } from './clean-stop.ts'
import { MAX_COPY_LAG } from './limits.ts'
import type { HomeGuards } from './restored-home.ts'

export interface Witness {
  readonly peer: PeerName
  /** When it last answered, or became known, on the monotonic clock. */
  heardAt: number
  /** Its time minus the monotonic clock, so that a step of our wall clock does not change it. */
  clockOffset?: number
  /** The head that it has named, until this node has a block to compare it with. */
  claim?: PeerHead | undefined
  /** Its last block that was found in this node's chain during this run. */
  height?: number | undefined
  hasOtherChain?: boolean
  /**
   * Whether it had fewer blocks than expected (`clean-stop.ts`). It cannot tell what came after this disk.
   */
  hasLagged?: boolean
  /** Whether it has heard an earlier run of this validator since its own start. */
  hasLasted?: boolean
  /** Whether its own counts wait for a missing validator. */
  isUnchecked?: boolean
}

export interface LiveCopy extends Readonly<Pick<Witness, 'peer' | 'height' | 'hasOtherChain' | 'hasLagged'>> {
  readonly address: string
  readonly silentMs: number
  /** Whether it has named a block that this node lacks. */
  readonly isAhead: boolean
}

interface Dependencies extends Pick<CommonDependencies, 'clock' | 'chain' | 'transport'> {
  readonly store: Pick<ChainStore, 'loadBlock' | 'missingHistory'>
  /** Returns the peers of the settings, which can change while the node runs. */
  readonly peers: () => readonly string[]
  /** The record of the last shutdown, if no block came after it. */
  readonly lastStop: CleanStop | undefined
}

/** All releases keep `lastHeard` only in memory. */
const REPORT = z.object({
  validators: z.array(
    z.object({ publicKey: z.string(), lastHeard: z.object({ height: z.number() }).optional() }),
  ),
  isUnchecked: z.boolean().optional(),
})

/** Selects the live copies among the peers of the validator with this key and peer id, one address each. */
export function selectLiveCopyAddresses(
  peers: readonly string[],
  { genesis, inside }: { readonly genesis: Genesis; readonly inside?: State['inside'] },
  self: { readonly key: Uint8Array | undefined; readonly peer: PeerName | undefined },
): readonly string[] {
  const laterValidators = (inside?.amendments ?? []).flatMap(({ measure, isAccepted }) => {
    if (measure.kind === 'addresses') return [{ publicKey: measure.validator, addresses: measure.addresses }]
    if (!isAccepted || measure.kind !== 'offices') return []
    return measure.changes.flatMap(({ office, joining }) => (office === 'validator' && joining) || [])
  })

  const others = [...genesis.validators, ...laterValidators].filter(
    ({ publicKey }) => self.key === undefined || !equalBytes(publicKey, self.key),
  )

  return [...new Map(peers.map((address) => [requirePeerIdInAddress(address), address]))]
    .filter(([peer]) => peer !== self.peer && !others.some((validator) => isPeerOfValidator(validator, peer)))
    .map(([, address]) => address)
}

export class Witnesses {
  readonly #sets: ValidatorSets
  readonly #dependencies: Dependencies
  readonly #startHeight: number
  readonly #known = new Map<PeerName, Witness>()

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

  /** Lists the witnesses that have answered, and the copies. */
  list(): readonly Witness[] {
    return [...this.#known.values()].filter(({ peer }) => this.#isWitness(peer))
  }

  /**
   * The list is empty unless this node is the only validator. `lagged` has the findings of an earlier run.
   */
  listCopies(lagged: readonly string[] = []): readonly LiveCopy[] {
    if (!this.isOnlyValidator) return []

    const { peers, chain, transport, clock } = this.#dependencies
    const self = { key: this.#sets.currentKey, peer: transport.self }
    return selectLiveCopyAddresses(peers(), chain.state(), self).map((address) => {
      const witness = this.#track(requirePeerIdInAddress(address))
      if (lagged.includes(address)) witness.hasLagged = true
      const isAhead = (witness.claim?.height ?? 0) > chain.height()
      return { ...witness, address, isAhead, silentMs: clock.monotonic() - witness.heardAt }
    })
  }

  #isWitness(peer: PeerName): boolean {
    return (
      this.#sets.currentAmendedGenesis().validators.some((validator) => isPeerOfValidator(validator, peer)) ||
      this.#dependencies.peers().some((address) => requirePeerIdInAddress(address) === peer)
    )
  }

  #track(peer: PeerName): Witness {
    return this.#known.getOrInsert(peer, { peer, heardAt: this.#dependencies.clock.monotonic() })
  }

  recordTime(peer: PeerName, time: number): void {
    if (this.#isWitness(peer)) this.#track(peer).clockOffset = time - this.#dependencies.clock.monotonic()
  }

  /** Only a copy's head is compared more than once. */
  recordHead(peer: PeerName, head: PeerHead): void {
    const witness = this.#known.get(peer)
    if (witness === undefined) return

    witness.heardAt = this.#dependencies.clock.monotonic()
    if (this.isOnlyValidator || witness.height === undefined) witness.claim = head
    this.recordMissingBlock(peer, head.height + 1)
  }

  /** Records that a peer lacks a block. A copy may fetch its missing blocks before it tells its status. */
  recordMissingBlock(peer: PeerName, height: number): void {
    const expected = this.#dependencies.lastStop?.copies[peer] ?? this.#startHeight
    if (height + MAX_COPY_LAG <= expected && this.listCopies().some((copy) => copy.peer === peer))
      this.#track(peer).hasLagged = true
  }

  /** Asks a witness once whether it has heard this disk's last votes. Later votes would prove nothing. */
  async askAboutOutage(peer: PeerName, guards: HomeGuards, signal: AbortSignal): Promise<void> {
    const [witness, keys] = [this.#known.get(peer), this.#sets.ownKeys.map(toHex)]
    if (witness === undefined || witness.hasLasted !== undefined || keys.length === 0) return

    const { transport } = this.#dependencies
    try {
      for await (const chunk of transport.request(peer, 'diagnostics', new Uint8Array(0), signal)) {
        const report = REPORT.safeParse(fromJson(chunk)).data
        const heard = report?.validators.find(({ publicKey }) => keys.includes(publicKey))?.lastHeard
        const isRecent =
          heard !== undefined && !guards.isLocked && heard.height + 1 >= (guards.savedSlot?.height ?? 0)
        witness.hasLasted = isRecent && !guards.hasSigned
        witness.isUnchecked = report?.isUnchecked === true
      }
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
    }
  }

  /** Compares the witnesses' heads with this node's blocks. Returns whether one has made progress. */
  async compareHeads(): Promise<boolean> {
    let hasGrown = false
    for (const witness of this.#known.values()) {
      const { claim } = witness
      if (claim === undefined || claim.height > this.#dependencies.chain.height()) continue
      // A block that a state sync has skipped can be compared only after the backfill.
      if (findGap(this.#dependencies.store.missingHistory(), claim.height) !== undefined) continue

      witness.claim = undefined
      witness.hasOtherChain = !(await this.#isKnownHead(claim))
      const height = witness.hasOtherChain ? undefined : claim.height
      hasGrown ||= (height ?? 0) > (witness.height ?? 0)
      witness.height = height
    }
    return hasGrown
  }

  async #isKnownHead({ height, blockId: id }: PeerHead): Promise<boolean> {
    const { chain, store } = this.#dependencies
    if (height === chain.height()) return equalBytes(id, chain.state().head.id)
    if (height === 0) return true
    const stored = await store.loadBlock(height)
    return stored !== undefined && equalBytes(id, blockId(unwrap(decodeHeaderOf(stored.block))))
  }
}
