/**
 * Detects forks: compares the heads of different peers to check that they all belong to one chain. Each head
 * has already been verified on its own. That is not enough, because validators that sign two chains can show
 * one chain to some clients and the other chain to others.
 *
 * Two heads at the same height are either the same block or proof of a fork. If the heights differ, the peer
 * with the higher head is asked for its block at the lower height. If that peer does not reply, its response
 * to the current query is discarded. If the peer sends a block that was never certified, the client
 * bans that peer.
 *
 * A forger can show the true block at the lower height. So if the higher head has other validators than the
 * lower one announces, the higher head must also be verified from the lower one.
 *
 * Two different blocks below the checkpoint's floor are no fork, because former validators could then stop
 * every client. The client only refuses to use a block that another peer disputes.
 */

import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { getOrInsert } from '../../core/base/collections.ts'
import { sortBy } from '../../core/base/lists.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { type CodedError, ok, type Result } from '../../core/base/result.ts'
import { ignoreError } from '../../core/base/unknown.ts'
import type { PeerName } from '../../network/types.ts'
import { ADDRESSES_MAX, CACHED_HEADS_MAX } from '../limits.ts'
import type { PeerSet } from '../rpc/peer-set.ts'
import type { SignedHeader } from '../types.ts'
import type { LightStore } from './trusted-store.ts'

/** Remembers and compares the heads that peers have shown. */
export interface ForkDetector {
  /**
   * Compares a peer's verified head with other peers' heads, and stores any fork found. Returns a refusal if
   * the peer lies, and rejects if the peer is silent. If `mayAsk` is false, compares only heads at the same
   * height, and sends no requests.
   */
  crossCheck(head: SignedHeader, peer: PeerName, mayAsk?: boolean): Promise<Result<void, CodedError>>
  /**
   * Rejects if other peers show a different certified block in place of an old one, and none shows the same.
   */
  requireUndisputed(old: SignedHeader, peer: PeerName): Promise<void>
  /** Asks a peer for its block at the height of `known`, and compares that block with `known`. */
  compare(known: SignedHeader, peer: PeerName): Promise<Result<void, CodedError>>
  /** Returns the peers whose heads are compared with new ones, if these heads are from `time` or later. */
  witnessesSince(time: number): readonly PeerName[]
  /** Returns the peer whose head is above those of all others, if there is one. */
  furthestPeer(): PeerName | undefined
  /** Returns the time of the newest verified head. */
  latestTime(): number
}

interface SeenHead {
  readonly head: SignedHeader
  readonly peer: PeerName
}

/** The requests that a comparison needs. They reject if the peer does not answer. */
interface Requests {
  /** Returns a peer's verified header at the height of `known`. */
  fetchVerifiedSameHeightHeader(
    peer: PeerName,
    known: SignedHeader,
  ): Promise<Result<SignedHeader, CodedError>>
  /** Verifies `higher` from `lower`. */
  verifyDescent(
    peer: PeerName,
    lower: SignedHeader,
    higher: SignedHeader,
  ): Promise<Result<unknown, CodedError>>
  /**
   * Takes back the stored blocks of a peer that lied or was silent when its head was compared with `lower`.
   */
  removeUnlinkedPeerBlocks(peer: PeerName, lower: SignedHeader): Promise<void>
}

/** Creates the object that compares peers' heads. */
export function createForkDetector(
  store: LightStore,
  peers: Pick<PeerSet, 'ban' | 'discardResponse' | 'awaitPromptly'>,
  requests: Requests,
  isFreshHead: (head: SignedHeader) => boolean,
): ForkDetector {
  /** The first head that was seen at each height. When the map is full, the lowest height is dropped. */
  const seen = new Map<number, SeenHead>()
  /** The highest head of each peer. */
  const newest = new Map<PeerName, SignedHeader>()
  /**
   * Which blocks peers have shown, by peer and block id. An honest peer's chain never changes, so a peer is
   * not asked for the same block twice.
   */
  const shown = new LruMap<true>(CACHED_HEADS_MAX)
  let latestTime = 0

  const noteShown = (head: SignedHeader, peer: PeerName): void => {
    latestTime = Math.max(latestTime, head.header.time)
    shown.set(`${peer} ${head.id}`, true)
  }

  /**
   * Remembers a verified header. If a different header is already known at the same height, stores the fork
   * and returns true.
   */
  const detectFork = async (head: SignedHeader, peer: PeerName): Promise<boolean> => {
    const { height } = head.header
    const stored = store.at(height)
    const earlier = seen.get(height) ?? (stored && { head: stored, peer: 'the store' })
    if (earlier === undefined) {
      if (seen.size >= CACHED_HEADS_MAX) seen.delete(Math.min(...seen.keys()))
      seen.set(height, { head, peer })
      return false
    }

    if (earlier.head.id === head.id) return false
    await store.addFork({ first: earlier.head, second: head, shownBy: [earlier.peer, peer] })
    return true
  }

  const compare = async (known: SignedHeader, peer: PeerName): Promise<Result<void, CodedError>> => {
    if (shown.has(`${peer} ${known.id}`)) return ok(undefined)
    const response = await requests.fetchVerifiedSameHeightHeader(peer, known)
    if (!response.ok) return response

    noteShown(response.value, peer)
    if (response.value.id !== known.id) {
      await detectFork(known, 'what is known')
      await detectFork(response.value, peer)
    }
    return ok(undefined)
  }

  const verifyDescentOnce = createDescentCheck(store, requests, compare)

  /** Returns the heads that other peers have shown, the highest first. */
  const headsOfOthers = (peer: PeerName): readonly SeenHead[] =>
    sortBy(
      [...newest].filter(([name]) => name !== peer).map(([name, head]): SeenHead => ({ head, peer: name })),
      ({ head }) => -head.header.height,
    )

  /**
   * Whether another peer shows that its higher head descends from `head`. If not, its responses do not count.
   */
  const isConfirmedBy = async (other: SeenHead, head: SignedHeader): Promise<boolean> => {
    const { height } = head.header
    const detail = `has a block of height ${other.head.header.height} and does not show that of ${height}`
    const isFresh = isFreshHead(head)
    const comparison = verifyDescentOnce(head, other)

    try {
      const same = await peers.awaitPromptly(comparison).catch(async (error: unknown) => {
        if (isFresh) throw error
        // This peer's head is old, so keep waiting for the other peer, which has a higher head. That higher
        // head could be on a forged chain, so the other peer's responses do not count until it sends its
        // block at this height.
        const undo = peers.discardResponse(other.peer, detail)
        const late = await comparison
        undo()
        return late
      })
      if (same.ok) return true
      peers.ban(other.peer, same.error.detail)
    } catch {
      peers.discardResponse(other.peer, detail)
      await requests.removeUnlinkedPeerBlocks(other.peer, head)
    }

    // Forget the other peer's head until it shows one again, so that it delays the client only once.
    newest.delete(other.peer)
    return false
  }

  /**
   * Checks the other peers' heads from the highest down to this one. Returns true at the first that agrees.
   */
  const findAgreement = async ({ head, peer }: SeenHead): Promise<boolean> => {
    for (const other of headsOfOthers(peer)) {
      const lead = other.head.header.height - head.header.height
      if (lead === 0 || (lead > 0 && (await isConfirmedBy(other, head)))) return true
    }
    return false
  }

  const crossCheck = async (
    head: SignedHeader,
    peer: PeerName,
    mayAsk = true,
  ): Promise<Result<void, CodedError>> => {
    const { height } = head.header
    noteShown(head, peer)

    const previous = newest.get(peer)
    if (previous === undefined || previous.header.height < height) {
      newest.delete(peer)
      const [oldest = ''] = newest.keys()
      if (newest.size >= ADDRESSES_MAX) newest.delete(oldest)
      newest.set(peer, head)
    }

    if ((await detectFork(head, peer)) || !mayAsk) return ok(undefined)
    const isHighest = headsOfOthers(peer).every((other) => other.head.header.height < height)
    if (!isHighest && (await findAgreement({ head, peer }))) return ok(undefined)

    const lower = headsOfOthers(peer).find((other) => other.head.header.height < height)
    if (lower === undefined) return ok(undefined)
    let same: Result<void, CodedError> | undefined
    try {
      same = await verifyDescentOnce(lower.head, { head, peer })
      return same
    } finally {
      if (!same?.ok) {
        newest.delete(peer)
        // Meanwhile, other heads may have passed because they agree with this one.
        await findAgreement(lower)
      }
    }
  }

  const requireUndisputed = async (old: SignedHeader, peer: PeerName): Promise<void> => {
    let disputing: PeerName | undefined
    for (const other of headsOfOthers(peer)) {
      if (shown.has(`${other.peer} ${old.id}`)) return
      const response = await peers
        .awaitPromptly(requests.fetchVerifiedSameHeightHeader(other.peer, old))
        .catch(ignoreError)
      if (response?.ok && response.value.id === old.id) return noteShown(old, other.peer)
      if (response?.ok) disputing = other.peer
      // Forget a peer that is silent or lies, so that it delays the client only once.
      else newest.delete(other.peer)
    }
    if (disputing !== undefined)
      throw new Error(`has another block of height ${old.header.height} than ${disputing}`)
  }

  const witnessesSince = (time: number): readonly PeerName[] =>
    [...newest].filter(([, { header }]) => header.time >= time).map(([peer]) => peer)

  const furthestPeer = (): PeerName | undefined => {
    const [first, second] = headsOfOthers('')
    return first?.head.header.height === second?.head.header.height ? undefined : first?.peer
  }

  return {
    crossCheck,
    requireUndisputed,
    compare,
    witnessesSince,
    furthestPeer,
    latestTime: () => latestTime,
  }
}

/**
 * Returns a function that checks that a peer's head descends from `lower`. Reads that run at the same time
 * share the check.
 */
function createDescentCheck(
  store: LightStore,
  requests: Requests,
  compare: ForkDetector['compare'],
): (lower: SignedHeader, higher: SeenHead) => Promise<Result<void, CodedError>> {
  /** The heads that were verified from another validator set, by the set's root and the head's id. */
  const linked = new LruMap<true>(CACHED_HEADS_MAX)
  const running = new Map<string, Promise<Result<void, CodedError>>>()

  const verifyDescent = async (
    lower: SignedHeader,
    { head, peer }: SeenHead,
  ): Promise<Result<void, CodedError>> => {
    const same = await compare(lower, peer)
    if (!same.ok || store.fork() !== undefined) return same

    const announced = lower.header.nextValidatorsRoot
    const name = `${toHex(announced)} ${head.id}`
    if (equalBytes(announced, head.header.validatorsRoot) || linked.get(name)) return same
    const path = await requests.verifyDescent(peer, lower, head)
    if (!path.ok) return path
    linked.set(name, true)
    return same
  }

  return (lower, higher) => {
    const name = `${higher.peer} ${lower.id} ${higher.head.id}`
    const verifyOrTakeBack = async (): Promise<Result<void, CodedError>> => {
      let same: Result<void, CodedError> | undefined
      try {
        same = await verifyDescent(lower, higher)
        return same
      } finally {
        if (!same?.ok) await requests.removeUnlinkedPeerBlocks(higher.peer, lower)
      }
    }
    return getOrInsert(running, name, () => verifyOrTakeBack().finally(() => running.delete(name)))
  }
}
