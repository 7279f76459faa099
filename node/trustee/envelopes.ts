/**
 * Answers the protocol `envelopes` for a trustee that has a share of the key of return codes
 * (docs/specification/return-codes.md). It answers only for the ballot that counts in the chain that this
 * node has executed. It also answers after the result, because a ballot of the last block needs its digits,
 * too.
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
import { assert, LruMap, Mutex, sumOf, toHex } from '../../core/base/index.ts'
import type { Random } from '../../core/crypto/index.ts'
import { encodeAnyBallot } from '../../core/election/index.ts'
import { openReturnShare, proveShare } from '../../core/election/return-codes/index.ts'
import {
  areElectionListsEvicted,
  ballotThatCounts,
  beleniosElection,
  type ElectionRecord,
  electionCeremony,
  electionRecord,
  hasEndedWithoutResult,
  memberNumber,
  trusteePlace,
} from '../../core/ledger/index.ts'
import { type EnvelopesRequest, NetworkError } from '../../network/index.ts'
import type { BallotArchive } from '../chain/ballot-archive.ts'
import type { Chain, CommittedBlock } from '../chain/chain.ts'
import type { TrusteeKeys } from '../keys/trustee-months.ts'
import { deriveTrusteePublicKey } from '../keys/trustee-secrets.ts'
import type { Logger } from '../system/log/logger.ts'
import type { QueueFill } from '../system/meter.ts'
import { RequestQueue } from '../system/request-queue.ts'
import { deriveCeremonySecrets } from './dkg-secrets.ts'
import * as limits from './limits.ts'
import type { Sealer } from './sealer.ts'

interface Options {
  readonly networkId: Uint8Array
  /** Lists the node's trustees. Without any, the node refuses all requests. */
  readonly trustees: () => readonly TrusteeKeys[]
}

export interface EnvelopesDependencies {
  readonly chain: Pick<Chain, 'state' | 'loadStateWithElection'>
  readonly ballots: Pick<BallotArchive, 'loadBallot'>
  readonly sealer: Sealer
  readonly random: Random
  readonly logger: Logger
}

/** This trustee's part in one election, with the proof that it has its share. */
interface Member {
  readonly index: number
  readonly share: bigint
  readonly proof: Uint8Array
}

/** One of the latest ballots. It gets its answer when a client first asks for it. */
interface LatestBallot {
  sealing?: Promise<Uint8Array> | undefined
  answer?: Uint8Array
}

type Seal = () => Promise<Uint8Array>

export class EnvelopeHandler {
  readonly #options: Options
  readonly #dependencies: EnvelopesDependencies
  /** By uuid. `none` if this trustee has no valid share. */
  readonly #members = new LruMap<Member | 'none'>(limits.MAX_KNOWN_SHARES)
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

  constructor(options: Options, dependencies: EnvelopesDependencies) {
    this.#options = options
    this.#dependencies = dependencies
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
    const { chain, ballots, sealer } = this.#dependencies
    let state = chain.state()
    const record = electionRecord(state, uuid)
    if (record?.returnKey === undefined)
      throw createRefusalError('this node knows no key of return codes for it')
    if (hasEndedWithoutResult(record)) throw createRefusalError('the election is cancelled or abandoned')

    const member = this.#members.get(uuid) ?? this.#decryptReturnKeyShare(record) ?? 'none'
    this.#members.set(uuid, member)
    if (member === 'none') throw createRefusalError('this node has no share of the key of the return codes')
    if (credential === undefined) return member.proof

    if (areElectionListsEvicted(state, uuid)) state = (await chain.loadStateWithElection(uuid, host)).state()
    const id = ballotThatCounts(state, uuid, credential)
    if (id === undefined) throw createRefusalError('no ballot of this credential counts')

    const seal: Seal = async () => {
      const { networkId } = this.#options
      const election = beleniosElection(state, uuid)?.json
      assert(election !== undefined, 'an election with a ballot was opened')
      const ballot = encodeAnyBallot(await ballots.loadBallot(id))
      return sealer.seal({ networkId, election, ballot, index: member.index, share: member.share })
    }

    const administrator = toHex(record.administrator)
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

  /** Decrypts this trustee's share. Returns undefined if it is no member, or has no valid share. */
  #decryptReturnKeyShare(record: ElectionRecord): Member | undefined {
    const { networkId, trustees } = this.#options
    const { chain, random, logger } = this.#dependencies
    const { uuid } = record.draft
    const ceremony = electionCeremony(chain.state(), uuid)
    const { returnKey } = record
    assert(ceremony !== undefined && returnKey !== undefined, 'the election has a ceremony and a return key')

    const placeOf = ({ seed }: TrusteeKeys): number | undefined =>
      trusteePlace(record.draft, deriveTrusteePublicKey(seed))
    const own = trustees().find((keys) => placeOf(keys) !== undefined)
    const index = own && placeOf(own)
    const number = index === undefined ? undefined : memberNumber(ceremony, index)
    if (own === undefined || index === undefined || number === undefined) return undefined

    const context = { networkId, uuid, index: number + 1 }
    const secrets = deriveCeremonySecrets({ networkId, ...own }, index, { record, ceremony })
    const share = secrets.ok ? openReturnShare(returnKey, context, secrets.value.keys.decryption) : secrets
    if (share.ok)
      return { index: context.index, share: share.value, proof: proveShare(context, share.value, random) }

    const { code, detail: reason } = share.error
    // Any stranger can ask for an old election, and its key is gone by the operator's wish.
    if (code !== 'forgotten')
      logger.error('trustee: has no valid share for the return codes', { election: uuid, reason })
    return undefined
  }
}

function createRefusalError(reason: string): NetworkError {
  return new NetworkError('refused', reason)
}

function createBusyError(): NetworkError {
  return createRefusalError('busy: too many requests for envelopes, try again later')
}
