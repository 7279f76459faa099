/**
 * Keeps a client from going back: a response about the present must reach the highest head that the client
 * verified before the call. Otherwise an honest peer that lags could deny a ballot that the client has seen.
 *
 * A response need only reach the heads of the validators that its own head announces. Former validators can
 * sign any height, and must not make honest peers look behind. `isOutdated` refuses the responses from before
 * a change of validators.
 */
import { toHex } from '../../core/base/index.ts'
import type { BlockHeader } from '../../core/ledger/index.ts'
import { BEHIND_REPEATS_MAX, BEHIND_WAIT_MS, POLL_INTERVAL_MS } from '../limits.ts'
import type { PeerQuery, PeerResponses, PeerSet } from '../rpc/peer-set.ts'

/** The highest verified height of each set of validators. Clients of one network may share it. */
export class ReachedHeights {
  /** By the set's Merkle root. A change replaces the map, so that a running call keeps its own. */
  #heights: ReadonlyMap<string, number> = new Map()

  record({ height, validatorsRoot }: BlockHeader): void {
    const root = toHex(validatorsRoot)
    if (height > (this.#heights.get(root) ?? 0)) this.#heights = new Map(this.#heights).set(root, height)
  }

  /** Returns a function that gives the height that a header must reach. It ignores later records. */
  snapshot(): (header: BlockHeader) => number {
    const heights = this.#heights
    return ({ nextValidatorsRoot }) => heights.get(toHex(nextValidatorsRoot)) ?? 0
  }
}

/** The parts of a client that {@link queryCurrent} needs. */
export interface CurrentAsker {
  readonly peers: PeerSet
  readonly light: { reachedHeights(): (header: BlockHeader) => number; fork(): unknown }
  readonly now: () => number
  readonly sleep: (ms: number) => Promise<void>
  /** A further height that a response must reach, only in this call. */
  readonly minHeight?: number | undefined
}

/**
 * Asks peers until `enough` have answered, and one of them has reached the height that the client requires.
 * The others may be lower, so a peer that is a block late causes no further request. If all are lower, asks
 * again for a few seconds, and then reports them as behind.
 */
export async function queryCurrent<T>(
  { peers, light, now, sleep, minHeight = 0 }: CurrentAsker,
  query: PeerQuery<T>,
  enough: number,
  headerOf: (response: T) => BlockHeader,
): Promise<PeerResponses<T>> {
  const reached = light.reachedHeights()
  const needed = (response: T): number => Math.max(minHeight, reached(headerOf(response)))
  const isCurrent = (response: T): boolean => headerOf(response).height >= needed(response)

  const ask = async (changes: Partial<PeerQuery<T>>): Promise<PeerResponses<T>> => {
    const found = await peers.query({ ...query, ...changes, isCurrent }, enough)
    if (found.answers.some(({ value }) => isCurrent(value))) return found
    const behind = found.answers.map(({ peer, value }) => {
      const detail = `answers at height ${headerOf(value).height}, below ${needed(value)}`
      return { peer, detail, isBehind: true as const }
    })
    return { ...found, answers: [], silent: [...behind, ...found.silent] }
  }

  let found = await ask({})
  const until = now() + BEHIND_WAIT_MS
  for (let repeats = 1, isLast = false; !isLast; repeats++) {
    const isBehind = found.answers.length === 0 && found.silent.some((fault) => fault.isBehind)
    if (!isBehind || light.fork() !== undefined) break
    await sleep(POLL_INTERVAL_MS)
    isLast = repeats >= BEHIND_REPEATS_MAX || now() >= until
    // The last attempt waits for slow peers, because one of them may have the height.
    found = await ask({ received: undefined, ...(isLast && { settles: () => false }) })
  }
  return found
}
