/**
 * Answers the protocol `envelopes` for a trustee that has a share of the key of return codes
 * (docs/specification/return-codes.md). The key holder decides which ballot gets envelopes
 * (`keys/trustee/envelopes.ts`), and this file decides when.
 *
 * Any stranger can ask for any ballot. So the answer for each of the latest ballots is sealed only once. The
 * requests for older ballots wait in a short queue, and only one of them at a time reaches the thread.
 *
 * An administrator can make any number of elections and ballots. So administrators take turns at the thread,
 * and the administrator with the most waiting requests or latest ballots loses them first.
 *
 * Remaining risks (docs/security/risks.md):
 * - One of four trustees can withhold return codes if another is unavailable. The office's test of trustees
 *   misses lying trustees, and requests that only a browser blocks.
 * - Another administrator's election can slow the answers to 30 voters a second (by calculation), or far
 *   fewer.
 */
import { assert } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import { sumOf } from '../../core/base/collections.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { electionRecord } from '../../core/ledger/state/state.ts'
import type { EnvelopesRequest } from '../../network/messages/queries.ts'
import { NetworkError } from '../../network/network-error.ts'
import type { CommittedBlock } from '../chain/chain.ts'
import type { EnvelopeKeyHolder, EnvelopeResult } from '../keys/trustee-port.ts'
import type { QueueFill } from '../system/meter.ts'
import { RequestQueue } from '../system/request-queue.ts'
import * as limits from './limits.ts'

/** One of the latest ballots. It gets its answer when a client first asks for it. */
interface LatestBallot {
  sealing?: Promise<Uint8Array> | undefined
  answer?: Uint8Array
}

type Seal = () => Promise<Uint8Array>

export class EnvelopeHandler {
  readonly #holder: EnvelopeKeyHolder
  /** The latest ballots by administrator and id, oldest first. */
  readonly #latest = new Map<string, Map<string, LatestBallot>>()
  /** The requests for the latest ballots. The queue's hosts are the administrators. */
  readonly #sealing = new RequestQueue({
    atOnce: limits.MAX_SEALING,
    atOncePerHost: limits.MAX_SEALING,
    waiting: limits.MAX_LATEST_REQUESTS,
    waitingPerHost: limits.MAX_LATEST_REQUESTS,
  })
  /** The host of each request that waits for an older ballot. */
  readonly #olderHosts: string[] = []
  readonly #older = new Mutex()

  constructor(holder: EnvelopeKeyHolder) {
    this.#holder = holder
  }

  /** Notes a block's ballots as the latest ones. */
  afterCommit({ block, state }: CommittedBlock): void {
    for (const { transaction, id } of block.transactions) {
      const record = transaction.kind === 'ballot' && electionRecord(state, transaction.ballot.uuid)
      if (!record || record.returnKey === undefined) continue
      this.#latest.getOrInsertComputed(toHex(record.administrator), () => new Map()).set(id, {})
    }

    this.#dropExcessBallots()
  }

  /** Drops the oldest ballots of the administrator with the most, until the limit holds. */
  #dropExcessBallots(): void {
    const byAdministrator = [...this.#latest.values()]
    const total = sumOf(byAdministrator, ({ size }) => size)
    for (let count = total; count > limits.MAX_LATEST_BALLOTS; count--) {
      const largest = byAdministrator.reduce((a, b) => (b.size > a.size ? b : a))
      const [oldest] = largest.keys()
      assert(oldest !== undefined, 'above the limit, an administrator has a ballot')
      largest.delete(oldest)
    }
  }

  sealingQueueFill(): QueueFill {
    return { queue: 'envelopes', length: this.#sealing.length, limit: limits.MAX_LATEST_REQUESTS }
  }

  /** Returns the answer to a request from `host`. Throws a `NetworkError` with the reason for a refusal. */
  async answerRequest(
    { uuid, credential }: EnvelopesRequest,
    host: string,
    signal: AbortSignal,
  ): Promise<Uint8Array> {
    const holder = this.#holder
    if (credential === undefined) return requireAnswer(await holder.proveReturnShare(uuid))

    const request = { uuid, credential, host }
    const { id, administrator: key } = requireAnswer(await holder.findCountingBallot(request))
    const seal: Seal = async () => requireAnswer(await holder.sealEnvelopes(request, id))

    const administrator = toHex(key)
    const latest = this.#latest.get(administrator)?.get(toHex(id))
    if (latest === undefined) return this.#sealOldBallot(seal, host, signal)
    return latest.answer ?? this.#sealRecentBallot(seal, latest, administrator, signal)
  }

  /** Queues each request, also a second one for the same ballot, because each holds a slot of a port. */
  async #sealRecentBallot(
    seal: Seal,
    latest: LatestBallot,
    administrator: string,
    signal: AbortSignal,
  ): Promise<Uint8Array> {
    const leave = await this.#sealing.acquireSlot(administrator, signal)
    if (leave === undefined) throw createBusyError()

    try {
      if (latest.answer !== undefined) return latest.answer
      latest.sealing ??= seal()
      latest.answer = await latest.sealing
      return latest.answer
    } finally {
      latest.sealing = undefined
      leave()
    }
  }

  async #sealOldBallot(seal: Seal, host: string, signal: AbortSignal): Promise<Uint8Array> {
    const hosts = this.#olderHosts
    const waitingOfHost = hosts.filter((other) => other === host).length
    if (hosts.length >= limits.MAX_OLDER_REQUESTS || waitingOfHost >= limits.MAX_OLDER_HOST_REQUESTS)
      throw createBusyError()

    hosts.push(host)
    try {
      return await this.#older.runExclusive(() =>
        signal.aborted ? Promise.reject(createBusyError()) : seal(),
      )
    } finally {
      hosts.splice(hosts.indexOf(host), 1)
    }
  }
}

function requireAnswer<T>(result: EnvelopeResult<T>): T {
  if (result.ok) return result.value
  throw new NetworkError('refused', result.error.detail)
}

function createBusyError(): NetworkError {
  return new NetworkError('refused', 'busy: too many requests for envelopes, try again later')
}
