/**
 * Answers the protocol `envelopes` for a trustee that has a share of the key of return codes
 * (docs/return-codes.md). It answers only for the ballot that counts in the chain that this node has
 * executed. It also answers after the result, because a ballot of the last block needs its digits, too.
 *
 * Any stranger can ask for any ballot. So the answer for each of the latest ballots is sealed only once. The
 * requests for older ballots wait in a short queue, and only one of them at a time reaches the thread.
 */
import { RecentMap, Turns, toHex } from '../../core/base/index.ts'
import type { Random } from '../../core/crypto/index.ts'
import { encodeAnyBallot } from '../../core/election/index.ts'
import { openReturnShare, proveShare } from '../../core/election/return-codes/index.ts'
import {
  ballotThatCounts,
  beleniosElection,
  type ElectionRecord,
  electionCeremony,
  electionRecord,
  memberNumber,
  trusteePlace,
} from '../../core/ledger/index.ts'
import { type EnvelopesRequest, NetworkError } from '../../network/index.ts'
import type { BallotArchive } from '../chain/ballot-archive.ts'
import type { Chain, Committed } from '../chain/chain.ts'
import { trusteePublicKey } from '../keys/trustee-secrets.ts'
import type { Logger } from '../log.ts'
import type { QueueFill } from '../meter.ts'
import * as limits from './limits.ts'
import type { Sealer } from './sealer.ts'
import { attemptSecrets } from './secrets.ts'

interface Options {
  readonly networkId: Uint8Array
  /** Absent if the node has no trustee. Then it refuses all requests. */
  readonly seed: Uint8Array | undefined
}

export interface EnvelopesDependencies {
  readonly chain: Pick<Chain, 'state'>
  readonly ballots: Pick<BallotArchive, 'ballot'>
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

type Seal = () => Promise<Uint8Array>

export class EnvelopeAnswers {
  readonly #options: Options
  readonly #dependencies: EnvelopesDependencies
  /** By uuid. `none` if this trustee has no valid share. */
  readonly #members = new RecentMap<Member | 'none'>(limits.MAX_KNOWN_SHARES)
  /** The latest ballots by id, oldest first. A ballot has its answer once a client has asked for it. */
  readonly #latest = new Map<string, Promise<Uint8Array> | undefined>()
  #sealing = 0
  /** The host of each request that waits for an older ballot. */
  readonly #olderHosts: string[] = []
  readonly #older = new Turns()

  constructor(options: Options, dependencies: EnvelopesDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** Notes a block's ballots as the latest ones. */
  afterCommit({ block, state }: Committed): void {
    for (const { transaction, id } of block.transactions) {
      const record = transaction.kind === 'ballot' && electionRecord(state, transaction.ballot.uuid)
      if (record && record.returnKey !== undefined) this.#latest.set(id, undefined)
    }
    for (const id of this.#latest.keys()) {
      if (this.#latest.size <= limits.MAX_LATEST_BALLOTS) break
      this.#latest.delete(id)
    }
  }

  queue(): QueueFill {
    return { queue: 'envelopes', length: this.#sealing, limit: limits.MAX_SEALING }
  }

  /** Returns the answer to a request from `host`. Throws a `NetworkError` with the reason for a refusal. */
  async answer(
    { uuid, credential }: EnvelopesRequest,
    host: string,
    signal: AbortSignal,
  ): Promise<Uint8Array> {
    const { chain, ballots, sealer } = this.#dependencies
    const state = chain.state()
    const record = electionRecord(state, uuid)
    if (record?.returnKey === undefined) throw refusal('this node knows no key of return codes for it')
    if (record.phase === 'abandoned') throw refusal('the election is cancelled or abandoned')
    const member = this.#members.get(uuid) ?? this.#findMember(record) ?? 'none'
    this.#members.set(uuid, member)
    if (member === 'none') throw refusal('this node has no share of the key of the return codes')
    if (credential === undefined) return member.proof
    const id = ballotThatCounts(state, uuid, credential)
    if (id === undefined) throw refusal('no ballot of this credential counts')
    const seal: Seal = async () => {
      const { networkId } = this.#options
      const election = beleniosElection(state, uuid)!.json
      const ballot = encodeAnyBallot(await ballots.ballot(id))
      return sealer.seal({ networkId, election, ballot, index: member.index, share: member.share })
    }
    const key = toHex(id)
    if (!this.#latest.has(key)) return this.#sealOlder(seal, host, signal)
    return this.#latest.get(key) ?? this.#sealLatest(seal, key)
  }

  #sealLatest(seal: Seal, key: string): Promise<Uint8Array> {
    if (this.#sealing >= limits.MAX_SEALING) throw busy()
    this.#sealing++
    const sealed = seal().finally(() => this.#sealing--)
    this.#latest.set(key, sealed)
    sealed.catch(() => this.#latest.delete(key))
    return sealed
  }

  async #sealOlder(seal: Seal, host: string, signal: AbortSignal): Promise<Uint8Array> {
    const hosts = this.#olderHosts
    const own = hosts.filter((one) => one === host).length
    if (hosts.length >= limits.MAX_OLDER_REQUESTS || own >= limits.MAX_OLDER_HOST_REQUESTS) throw busy()
    hosts.push(host)
    try {
      return await this.#older.take(() => (signal.aborted ? Promise.reject(busy()) : seal()))
    } finally {
      hosts.splice(hosts.indexOf(host), 1)
    }
  }

  /** Decrypts this trustee's share. Returns undefined if it is no member, or its share is wrong. */
  #findMember(record: ElectionRecord): Member | undefined {
    const { networkId, seed } = this.#options
    const { chain, random, logger } = this.#dependencies
    const { uuid } = record.draft
    const ceremony = electionCeremony(chain.state(), uuid)!
    const place = seed && trusteePlace(record.draft, trusteePublicKey(seed))
    const number = place === undefined ? undefined : memberNumber(ceremony, place)
    if (seed === undefined || place === undefined || number === undefined) return undefined
    const at = { networkId, uuid, index: number + 1 }
    const keys = attemptSecrets({ networkId, seed }, place, { record, ceremony })?.keys
    const share = keys && openReturnShare(record.returnKey!, at, keys.decryption)
    if (share?.ok) return { index: at.index, share: share.value, proof: proveShare(at, share.value, random) }
    const reason = share?.error.detail ?? 'its keys on the chain do not match the seed of this home'
    logger.error('trustee: has no valid share for the return codes', { election: uuid, reason })
    return undefined
  }
}

function refusal(reason: string): NetworkError {
  return new NetworkError('refused', reason)
}

function busy(): NetworkError {
  return refusal('busy: too many requests for envelopes, try again later')
}
