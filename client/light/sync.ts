/** Follows the chain to the newest head that the peers report, and stores that head. */

import { sortBy } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import type { PeerName } from '../../network/types.ts'
import type { ReadAt } from '../api.ts'
import type { ClientError } from '../error.ts'
import { LIGHT_PEERS_MAX, READ_PEERS, STALE_AFTER_MS } from '../limits.ts'
import {
  createNoResponseError,
  type PeerQuery,
  type PeerResponse,
  type PeerResponses,
} from '../rpc/peer-set.ts'
import type { QueryWaitRules } from '../rpc/query.ts'
import type { LightBlock, TrustRoot } from '../types.ts'
import type { AncestryVerifier } from './ancestry.ts'
import { checkpointHeadOrGenesis, createOutdatedHeadRefusal } from './checkpoint.ts'
import type { ForkDetector } from './fork-detector.ts'
import type { TrustedHead } from './light-block.ts'
import { type CurrentAsker, isLowerButNotOlder, queryUntilCurrent } from './reached-heights.ts'
import type { LightStore } from './trusted-store.ts'
import { createLightBlockQuery, decodeLightTrace, headOfTrace, type LightTrace } from './verify-skipping.ts'

/** The outcome of following the chain. */
export interface LightSyncResult {
  readonly head: TrustedHead
  /** The height of the trusted head before the call; 0 is the genesis. */
  readonly from: number
  /** The head that each peer reported. All these heads belong to the same chain. */
  readonly peers: readonly (ReadAt & { readonly peer: PeerName })[]
  /** The cost of the call: light blocks verified, requests sent and bytes received. */
  readonly blocks: number
  readonly requests: number
  readonly bytes: number
}

/** The parts of the light client that following the chain needs. */
interface SyncParts {
  readonly trust: TrustRoot
  readonly store: LightStore
  readonly asker: CurrentAsker
  readonly ancestry: AncestryVerifier
  readonly forkDetector: ForkDetector
  readonly waitRules: QueryWaitRules<LightBlock>
  readonly onWarning: ((warning: string) => void) | undefined
}

/** A peer's newest head, and the verified light blocks that lead to it. */
interface ShownHead {
  readonly target: LightBlock
  readonly path: LightTrace
}

/**
 * Asks at least two peers for their newest heads, and stores the highest. Rejects if the signal is aborted.
 */
export async function syncToLatest(
  parts: SyncParts,
  signal?: AbortSignal,
): Promise<Result<LightSyncResult, ClientError>> {
  const { store, asker, ancestry } = parts
  const trusted = store.newest()
  const costBefore = { ...ancestry.cost }
  let blocks = 0

  const request = { from: trusted.height, to: 0 }
  const query: PeerQuery<ShownHead> = {
    ...createLightBlockQuery(request, signal),
    awaitsLate: parts.waitRules.awaitsLate,
    settles: (responses) =>
      parts.waitRules.settles(
        responses.flatMap(({ target }) => (ancestry.isConsistentWithStoredHead(target) ? target : [])),
      ),
    check: async (chunks, peer) => {
      ancestry.countResponseTraffic(chunks)
      const response = decodeLightTrace(chunks, request)
      const shown = response.ok
        ? await verifyReceivedLatestHead(parts, trusted, response.value, peer, signal)
        : response
      if (shown.ok) blocks += shown.value.path.length
      return shown
    },
  }

  // The stored head is the result if a peer's head is lower, and can be on the same chain.
  const stored = store.blocks().at(-1)
  const askPeers = (enough: number): Promise<PeerResponses<ShownHead>> =>
    queryUntilCurrent(asker, query, enough, ({ target: { header } }) =>
      stored !== undefined && header.height < trusted.height && !isLowerButNotOlder(header, stored.header)
        ? stored.header
        : header,
    )

  let responses = await askPeers(READ_PEERS)
  // The first two peers may be behind, or may be withholding blocks.
  const first = sortResponsesHighestFirst(responses)[0]?.value.target
  if (first !== undefined && (isHeadStale(parts, first) || !ancestry.isConsistentWithStoredHead(first)))
    responses = await askPeers(LIGHT_PEERS_MAX)

  signal?.throwIfAborted()
  const fork = asker.light.forkError()
  if (fork !== undefined) return { ok: false, error: fork }

  const shown = sortResponsesHighestFirst(responses)
  const best = shown[0]?.value
  if (best === undefined) return { ok: false, error: createNoResponseError(responses) }
  if (!ancestry.isConsistentWithStoredHead(best.target))
    return refuse(
      'untrusted-answer',
      `the stored head of height ${store.newest().height} does not follow from the peers' head of height ` +
        `${best.target.header.height}; name other peers, or give a checkpoint that you trust`,
    )

  await ancestry.storePathOrFork(best.path)
  warnOfLaggingPeers(parts, shown)
  return ok({
    head: store.newest(),
    from: trusted.height,
    peers: shown.map(({ peer, value: { target } }) => {
      return { peer, height: target.header.height, time: target.header.time }
    }),
    blocks,
    requests: ancestry.cost.requests - costBefore.requests,
    bytes: ancestry.cost.bytes - costBefore.bytes,
  })
}

/**
 * Verifies the path to a peer's newest head, and compares that head with the store and other peers' heads.
 */
async function verifyReceivedLatestHead(
  { trust, store, ancestry, forkDetector }: SyncParts,
  trusted: TrustedHead,
  response: LightTrace,
  peer: PeerName,
  signal: AbortSignal | undefined,
): Promise<Result<ShownHead, CodedError>> {
  const target = headOfTrace(response)
  const floor = checkpointHeadOrGenesis(trust).height
  if (target.header.height < floor) return createOutdatedHeadRefusal(target)

  const isNewer = target.header.height > trusted.height
  // Also check that the peer's chain contains the trusted block from the store.
  const stored = store.at(trusted.height)
  if (isNewer && stored !== undefined && trusted.height > floor) {
    const same = await forkDetector.compare(stored, peer)
    if (!same.ok) return same
  }

  const path = isNewer
    ? await ancestry.verifyPathFromTrustedHead(trusted, response, peer, signal)
    : await ancestry.verifyPathTo(target, peer, signal)
  if (!path.ok) return path

  const checked = await forkDetector.crossCheck(target, peer)
  return checked.ok ? ok({ target, path: isNewer ? path.value : [] }) : checked
}

function sortResponsesHighestFirst({
  answers: responses,
}: PeerResponses<ShownHead>): readonly PeerResponse<ShownHead>[] {
  return sortBy(responses, ({ value }) => -value.target.header.height)
}

/** Returns how far a head may lag behind the clock or another peer's head before it is stale. */
function maxHeadLagMs({ genesis }: TrustRoot): number {
  return Math.max(STALE_AFTER_MS, 3 * genesis.parameters.heartbeatMs)
}

/** Whether a peer's head lags far behind the clock. False if there is no clock. */
function isHeadStale({ trust, ancestry }: SyncParts, { header }: LightBlock): boolean {
  const now = ancestry.currentTrustTiming()?.now
  return now !== undefined && now - header.time > maxHeadLagMs(trust)
}

function warnOfLaggingPeers(
  { trust, store, onWarning }: SyncParts,
  shown: readonly PeerResponse<ShownHead>[],
): void {
  const { time, height } = store.newest()
  for (const { peer, value } of shown) {
    const { header } = value.target
    if (time - header.time > maxHeadLagMs(trust))
      onWarning?.(
        `peer ${peer} is behind: its newest block, of height ${header.height}, is ` +
          `${Math.round((time - header.time) / 1000)} s older than that of height ${height}`,
      )
  }
}
