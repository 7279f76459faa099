/**
 * Checks a tally on behalf of a trustee that does not run a validator. The client reads the board's archive
 * from one peer, verifies all ballots and shuffles, and adds the ballots up. The board must end with the
 * event that a quorum certified, so no peer can omit or add anything. If a peer is silent, slow, behind or
 * dishonest, the client asks the next one.
 *
 * The client stops reading from a peer as soon as it finds an invalid ballot or shuffle. If no peer has a
 * valid board, the client goes back to the invalid archive and reads it to the end. This shows whether the
 * peer forged the archive or a quorum certified it.
 */

import { toHex } from '../../core/base/bytes.ts'
import { batchesOf } from '../../core/base/collections.ts'
import { unique } from '../../core/base/lists.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { reasonOf } from '../../core/base/text.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import { MAX_TRANSACTION_BYTES } from '../../core/ledger/limits.ts'
import type { Transaction, TransactionOf } from '../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, transactionId } from '../../core/ledger/transactions/transaction-ssz.ts'
import {
  BoardCounter,
  type CountVerifier,
  RECOUNT_BATCH,
  type ShuffleVerifier,
  type TallyCheck,
  type TallyCheckOptions,
} from '../../core/ledger/trustee/board-counter.ts'
import { ReviewedShuffles } from '../../core/ledger/trustee/reviewed-shuffles.ts'
import type { ElectionWithCeremony } from '../../core/ledger/types.ts'
import { encodeUuid } from '../../network/messages/queries.ts'
import { encodeIds } from '../../network/messages/transactions.ts'
import type { PeerName, Transport } from '../../network/types.ts'
import { asResult } from '../error.ts'
import { RECOUNT_BYTES_PER_MS, REPLACED_BATCH_MS, REPLACED_TRIES } from '../limits.ts'
import { fetchResponseChunks } from '../rpc/query.ts'
import { receiveParts } from './download-limits.ts'

interface TransactionReader {
  transaction(id: Uint8Array): Promise<Transaction | undefined>
}

interface RecountClock {
  /** Monotonic time in milliseconds. */
  monotonic(): number
  /** Lets other work run. */
  pause(): Promise<void>
}

interface RecountSource {
  readonly networkId: Uint8Array
  readonly transport: Pick<Transport, 'dial' | 'peers' | 'request'>
  /** The multiaddrs of the peers to ask. Peers that are already connected are asked, too. */
  readonly peers: readonly string[]
  readonly client: TransactionReader
  readonly clock: RecountClock
  /** Starts a ballot verifier for one recount. The recount stops the verifier when it ends. */
  readonly startVerifier: () => CountVerifier & { stop(): Promise<void> }
  readonly checkShuffle: ShuffleVerifier
}

/** Maximum number of requests for one piece. Each goes to two peers, and a peer may be behind. */
const PIECE_REQUESTS_MAX = 4

type Recount = (election: ElectionWithCeremony, options: TallyCheckOptions) => Promise<TallyCheck>

export function createRecount(source: RecountSource): Recount {
  const recount = createArchiveRecount(source)
  const piece = async (id: Uint8Array): Promise<Uint8Array> => {
    const found = await fetchTransaction(source.client, id, 'mixingPiece', PIECE_REQUESTS_MAX)
    if (found !== undefined) return found.content
    throw new Error('no peer shows a piece of a shuffle')
  }

  const reviewed = new ReviewedShuffles({ ...source, piece })
  return (election, options) =>
    election.record.review === undefined
      ? recount(election, options)
      : reviewed.check(election, () => recount(election, options), options.signal)
}

function createArchiveRecount(source: RecountSource): Recount {
  let turn = 0
  return async (election, options) => {
    const { transport, peers } = source
    const first = turn++
    const faults: string[] = []
    const asked = new Set<PeerName>()
    const addresses = peers.map((_, i) => peers[(first + i) % peers.length]!)
    const connected = transport.peers().map(({ id }) => id)
    const dials = [
      ...addresses.map((address) => () => transport.dial(address, options.signal)),
      ...connected.map((peer) => async () => peer),
    ]

    const verifier = source.startVerifier()
    const suspects = new Set<PeerName>()
    try {
      for (const dial of dials) {
        try {
          const peer = await dial()
          if (asked.has(peer)) continue
          asked.add(peer)

          const onFlaw = (flaw: string): void => {
            if (suspects.has(peer)) return
            suspects.add(peer)
            dials.push(async () => {
              asked.delete(peer)
              return peer
            })
            throw new Error(flaw)
          }
          return await recountFrom(peer, election, source, verifier, { ...options, onFlaw })
        } catch (error) {
          if (options.signal.aborted) break
          faults.push(reasonOf(error))
        }
      }
    } finally {
      await verifier.stop()
    }

    return refuse('later', `no peer has shown all ballots: ${unique(faults).join('; ')}`)
  }
}

async function recountFrom(
  peer: PeerName,
  election: ElectionWithCeremony,
  source: RecountSource,
  verifier: CountVerifier,
  { signal, onProgress, onFlaw }: TallyCheckOptions & { readonly onFlaw: (flaw: string) => void },
): Promise<TallyCheck> {
  const { transport, clock } = source
  const counter = new BoardCounter(election, { ...source, verifier, signal, onProgress })
  const response = transport.request(peer, 'archive', encodeUuid(election.record.draft.uuid), signal)
  const chunks = response[Symbol.asyncIterator]()
  const pace = { record: election.record, bytesPerMs: RECOUNT_BYTES_PER_MS, now: () => clock.monotonic() }

  let isWhole = false
  try {
    // Skip the first chunk. It holds the election's record with its proof, and the caller already has the
    // record.
    await chunks.next()
    for await (const part of receiveParts(chunks, pace)) {
      signal.throwIfAborted()
      if (!part.ok) throw new Error(part.error.detail)
      isWhole = await counter.take(part.value)
      if (isWhole) break
      if (counter.flaw !== undefined) onFlaw(counter.flaw)
    }
  } finally {
    await chunks.return?.()
  }

  if (!isWhole) throw new Error('the archive ends before the certified head of the board')
  for (const batch of batchesOf(counter.replaced, RECOUNT_BATCH)) {
    const ids = batch.map(({ id }) => id)
    const ballots = await fetchReplaced(source, peer, ids, signal)
    if (ballots === undefined) return refuse('later', 'no peer shows a ballot that its voter has replaced')
    counter.takeOut(batch.map(({ weight }, i) => ({ ballot: ballots[i]!, weight })))
    await clock.pause()
  }

  const fault = counter.fault()
  return fault === undefined ? ok(counter.rows) : refuse('wrong-tally', fault)
}

/**
 * Reads ballots that voters have replaced by voting again. One voter can replace thousands.
 * Returns the ballots in the same order as `ids`, or undefined if one of them is not available from any peer.
 * First asks `peer` for all ballots at once, then asks any peer for each missing ballot.
 */
async function fetchReplaced(
  { transport, client }: RecountSource,
  peer: PeerName,
  ids: readonly Uint8Array[],
  signal: AbortSignal,
): Promise<readonly AnyBallot[] | undefined> {
  const chunks = await fetchResponseChunks(transport, peer, {
    protocol: 'transactions',
    request: encodeIds(ids),
    chunksMax: ids.length,
    bytesMax: ids.length * MAX_TRANSACTION_BYTES,
    timeoutMs: REPLACED_BATCH_MS,
    signal,
  }).catch(() => [])

  const sent = new Map<string, AnyBallot>()
  for (const chunk of chunks) {
    const decoded = decodeTransaction(chunk)
    if (decoded.ok && decoded.value.kind === 'ballot')
      sent.set(toHex(transactionId(decoded.value)), decoded.value.ballot)
  }

  const ballots: AnyBallot[] = []
  for (const id of ids) {
    const ballot =
      sent.get(toHex(id)) ?? (await fetchTransaction(client, id, 'ballot', REPLACED_TRIES, signal))?.ballot
    if (ballot === undefined) return undefined
    ballots.push(ballot)
  }
  return ballots
}

async function fetchTransaction<Kind extends Transaction['kind']>(
  client: TransactionReader,
  id: Uint8Array,
  kind: Kind,
  maxTries: number,
  signal?: AbortSignal,
): Promise<TransactionOf<Kind> | undefined> {
  for (let tries = 0; tries < maxTries; tries++) {
    signal?.throwIfAborted()
    const answer = await asResult(client.transaction(id))
    if (answer.ok && answer.value?.kind === kind) return answer.value as TransactionOf<Kind>
  }
  return undefined
}
