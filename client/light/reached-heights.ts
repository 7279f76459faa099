/**
 * Keeps a client from going back: a response about the present must reach the highest head that the client
 * verified before the call. Otherwise an honest peer that lags could deny a ballot that the client has seen.
 *
 * A response need only reach the heads of the validators that its own head announces. Former validators can
 * sign any height, and must not make honest peers look behind. `hasReplacedValidators` refuses the responses from before
 * a change of validators.
 *
 * Block times rise, so a head that is lower but not older is on another chain, as after a restore that lost
 * blocks. Such a head may deny a receipt. If it contradicts a head that the client verified, calls fail with
 * `fork`. That fork is not stored, because a stored proof needs two blocks of one height.
 */
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import type { BlockHeader } from '../../core/ledger/types.ts'
import type { ClientError } from '../error.ts'
import { BEHIND_REPEATS_MAX, BEHIND_WAIT_MS, POLL_INTERVAL_MS } from '../limits.ts'
import type { PeerQuery, PeerResponses, PeerSet } from '../rpc/peer-set.ts'
import { hasReplacedValidators } from './checkpoint.ts'
import type { LightStore } from './trusted-store.ts'

/** The highest verified head of each set of validators. Clients of one network may share it. */
export class ReachedHeights {
  /** By the set's Merkle root. A change replaces the map, so that a running call keeps its own. */
  heads: ReadonlyMap<string, BlockHeader> = new Map()
  /** The store with the highest block. It is read anew each time, because its client can retract blocks. */
  #furthest: LightStore | undefined
  /** The error with which all calls fail once a head has contradicted a recorded one. */
  fork: ClientError | undefined

  recordVerifiedHeader(header: BlockHeader): void {
    const root = toHex(header.validatorsRoot)
    if (header.height > (this.heads.get(root)?.height ?? 0))
      this.heads = new Map(this.heads).set(root, header)
  }

  /** Records the newest block of a client's store, and the changes of validators that the store shows. */
  recordNewestStoredHeader(store: LightStore): void {
    const header = store.blocks().at(-1)?.header
    if (header === undefined) return
    this.recordVerifiedHeader(header)
    if (header.height > (this.#furthest?.newest().height ?? 0)) this.#furthest = store
  }

  /** Whether one of the clients knows that the validators of a head have been replaced since. */
  hasReplacedValidators(head: { readonly header: BlockHeader }): boolean {
    return hasReplacedValidators(head, this.#furthest?.blocks() ?? [])
  }
}

/** Whether the validators that `known` announces have signed a lower header that is not older. */
export function isLowerButNotOlder(header: BlockHeader, known: BlockHeader): boolean {
  const isAnnounced = equalBytes(header.validatorsRoot, known.nextValidatorsRoot)
  return isAnnounced && header.height < known.height && header.time >= known.time
}

/** The parts of a client that {@link queryUntilCurrent} needs. */
export interface CurrentAsker {
  readonly peers: PeerSet
  readonly light: { reachedHeights(): ReachedHeights; forkError(): ClientError | undefined }
  readonly now: () => number
  readonly sleep: (ms: number) => Promise<void>
  /** A further height that a response must reach, only in this call. */
  readonly minHeight?: number | undefined
  /** The time of the block at `minHeight`. A response that is not older need not reach that height. */
  readonly minTime?: number | undefined
}

/**
 * Asks peers until `enough` have answered, and one of them has reached the height that the client requires.
 * The others may be lower, so a peer that is a block late causes no further request. If all are lower, asks
 * again for a few seconds, and then reports them as behind. The caller must check `forkError` afterwards.
 */
export async function queryUntilCurrent<T>(
  { peers, light, now, sleep, minHeight = 0, minTime = Infinity }: CurrentAsker,
  query: PeerQuery<T>,
  enough: number,
  headerOf: (response: T) => BlockHeader,
): Promise<PeerResponses<T>> {
  const reached = light.reachedHeights()
  const { heads } = reached
  const knownHead = (header: BlockHeader): BlockHeader | undefined =>
    heads.get(toHex(header.nextValidatorsRoot))
  const requiredHeight = (response: T): number => {
    const header = headerOf(response)
    return Math.max(header.time < minTime ? minHeight : 0, knownHead(header)?.height ?? 0)
  }
  const isCurrent = (response: T): boolean => headerOf(response).height >= requiredHeight(response)

  const askPeers = async (changes: Partial<PeerQuery<T>>): Promise<PeerResponses<T>> => {
    const responses = await peers.query({ ...query, ...changes, isCurrent }, enough)
    if (responses.answers.some(({ value }) => isCurrent(value))) return responses

    const behind = responses.answers.map(({ peer, value }) => {
      const header = headerOf(value)
      const detail = `answers at height ${header.height}, below ${requiredHeight(value)}`
      const known = knownHead(header)
      if (
        known !== undefined &&
        isLowerButNotOlder(header, known) &&
        !reached.hasReplacedValidators({ header })
      )
        reached.fork ??= {
          code: 'fork',
          detail: `a quorum signed two chains: ${peer} ${detail}, at a later time`,
        }
      return { peer, detail, isBehind: true as const }
    })
    return { ...responses, answers: [], silent: [...behind, ...responses.silent] }
  }

  let responses = await askPeers({})
  const until = now() + BEHIND_WAIT_MS
  for (let repeats = 1, isLast = false; !isLast; repeats++) {
    const isBehind = responses.answers.length === 0 && responses.silent.some((fault) => fault.isBehind)
    if (!isBehind || light.forkError() !== undefined) break

    await sleep(POLL_INTERVAL_MS)
    isLast = repeats >= BEHIND_REPEATS_MAX || now() >= until
    // The last attempt waits for slow peers, because one of them may have the height.
    responses = await askPeers({ received: undefined, ...(isLast && { settles: () => false }) })
  }
  return responses
}
