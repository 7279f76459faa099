/**
 * Passes requests on to validators that only dial out, so that the asker cannot reach them itself. All
 * answers are signed or proved, so a relay can withhold them, but not forge them.
 *
 * A *sentry* is an observer that serves the pages at a validator's published web address.
 */

import { normaliseWebAddress } from '../../network/http/requests.ts'
import { MAX_RELAY_HOPS } from '../../network/limits.ts'
import {
  decodeAroundRequest,
  encodeAroundRequest,
  encodeReachedRequest,
  encodeRelayed,
  encodeStatementRequest,
} from '../../network/messages/blocks.ts'
import { NetworkError } from '../../network/network-error.ts'
import { multiaddrToPageUrl } from '../../network/page-addresses.ts'
import { requirePeerIdInAddress } from '../../network/peers/addresses.ts'
import { PROTOCOL_LIMITS } from '../../network/protocol-limits.ts'
import type { PeerName, Protocol, RequestHandler, Transport } from '../../network/types.ts'
import type { BlockSync } from '../block-sync/block-sync.ts'
import { isPeerOfValidator } from '../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../chain/validators/validator-sets.ts'
import { createLinkedAbortController } from '../system/linked-abort.ts'
import { RequestQueue } from '../system/request-queue.ts'
import type { Clock } from '../system/time/clock.ts'
import { MAX_LATEST_REQUESTS, MAX_OLDER_HOST_REQUESTS } from '../trustee/limits.ts'
import { requireWellFormed } from './election-queries.ts'
import { MAX_RELAY_STRANGERS, RELAY_HOP_MS } from './limits.ts'

export interface RelayDependencies {
  readonly clock: Clock
  readonly transport: Transport
  readonly validatorSets: ValidatorSets
  readonly sync: Pick<BlockSync, 'listNodePeers'>
  /** The public address of this node's pages. */
  readonly pageAddress: string | undefined
  /** Returns the peers of the settings. */
  readonly peers: () => readonly string[]
}

/**
 * Answers `around`: asks this node's neighbours on behalf of a restored validator. With 0 hops, it asks the
 * asker's own peer id, under which a twin may answer (`safety/twin-probe.ts`).
 */
export function createRelayHandler({ clock, transport, sync }: RelayDependencies): RequestHandler {
  const isPersistent = (peer: PeerName): boolean => transport.isPersistent?.(peer) === true

  return async function* (from, request, signal) {
    const question = requireWellFormed(decodeAroundRequest(request))
    const hops = Math.min(question.hops, MAX_RELAY_HOPS)
    const relaying = createLinkedAbortController(signal)
    const timer = clock.setTimer(Math.max(1, hops) * RELAY_HOP_MS, relaying.abort)

    const fetchChunks = (peer: PeerName, protocol: Protocol, bytes: Uint8Array): Promise<Uint8Array[]> =>
      Array.fromAsync(transport.request(peer, protocol, bytes, relaying.signal))

    const fetchAnswers = async (peer: PeerName): Promise<readonly Uint8Array[]> => {
      const [[reached], [statement = new Uint8Array(0)]] = await Promise.all([
        fetchChunks(peer, 'reached', encodeReachedRequest(question)),
        fetchChunks(peer, 'statement', encodeStatementRequest(question)),
      ])
      if (reached !== undefined) return [encodeRelayed({ reached, statement })]

      // A peer of the settings that tells no height may be another validator's sentry.
      return hops > 1 && isPersistent(peer)
        ? fetchChunks(peer, 'around', encodeAroundRequest({ ...question, hops: 1 }))
        : []
    }

    const nodes = hops === 0 ? [from] : sync.listNodePeers().filter((peer) => peer !== from)
    const strangers = nodes.filter((peer) => !isPersistent(peer)).slice(0, MAX_RELAY_STRANGERS)
    try {
      const asking = [...nodes.filter(isPersistent), ...strangers].map((peer) =>
        fetchAnswers(peer).catch(ignoreNetworkError),
      )
      // Short lists come first, so that one neighbour cannot crowd out the others.
      const answers = (await Promise.all(asking)).sort((a, b) => a.length - b.length)
      yield* answers.flat().slice(0, PROTOCOL_LIMITS.around.chunks)
    } finally {
      timer.cancel()
      relaying.letGo()
    }
  }
}

function ignoreNetworkError(error: unknown): readonly Uint8Array[] {
  if (error instanceof NetworkError) return []
  throw error
}

/** Lets a sentry pass `envelopes` on to its validator. Every other node calls `answerLocally`. */
export function createEnvelopeRelayHandler(
  dependencies: RelayDependencies,
  answerLocally: RequestHandler,
): RequestHandler {
  // The validator sees all voters as one host. So they take turns here, within its limit for one host.
  const queue = new RequestQueue({
    atOnce: MAX_OLDER_HOST_REQUESTS,
    atOncePerHost: MAX_OLDER_HOST_REQUESTS,
    waiting: MAX_LATEST_REQUESTS,
    waitingPerHost: MAX_LATEST_REQUESTS,
  })

  return async function* (from, request, signal, host = from) {
    const validator = findValidatorBehindSentry(dependencies)
    if (validator === undefined || validator === from)
      return yield* answerLocally(from, request, signal, host)

    const leave = await queue.acquireSlot(host, signal)
    if (leave === undefined) throw new NetworkError('refused', 'busy: try again later', undefined, 'busy')

    let chunks: Uint8Array[]
    try {
      chunks = await Array.fromAsync(dependencies.transport.request(validator, 'envelopes', request, signal))
    } finally {
      // Leave before sending, because a slow reader must not keep its slot.
      leave()
    }
    yield* chunks
  }
}

/** Finds the connected validator that has published this observer's pages. The settings decide a tie. */
function findValidatorBehindSentry({
  validatorSets,
  pageAddress,
  sync,
  peers,
}: RelayDependencies): PeerName | undefined {
  const page = pageAddress && normaliseWebAddress(pageAddress)
  if (!page || validatorSets.currentKey !== undefined) return undefined

  const publishers = validatorSets
    .currentAmendedGenesis()
    .validators.filter(({ addresses }) => addresses.map(multiaddrToPageUrl).includes(page))
  const nodes = sync
    .listNodePeers()
    .filter((peer) => publishers.some((validator) => isPeerOfValidator(validator, peer)))
  return nodes.find((peer) => peers().map(requirePeerIdInAddress).includes(peer)) ?? nodes[0]
}
