/**
 * Holds the trustees' shares of the keys of return codes (docs/specification/return-codes.md). It seals
 * envelopes only for the ballot that counts in the chain that this node has executed. It also does so after the
 * result, because a ballot of the last block needs its digits, too.
 */
import { assert } from '../../../core/base/assert.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { LruMap } from '../../../core/base/lru-map.ts'
import { ok, refuse } from '../../../core/base/result.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { encodeAnyBallot } from '../../../core/election/formats/ballot-bytes.ts'
import { openReturnShare, proveShare } from '../../../core/election/return-codes/key.ts'
import { memberNumber } from '../../../core/ledger/dkg/ceremony.ts'
import { isDisposed } from '../../../core/ledger/record/disposal.ts'
import { hasEndedWithoutResult } from '../../../core/ledger/record/status.ts'
import { trusteePlace } from '../../../core/ledger/record/trustees.ts'
import { areElectionListsEvicted } from '../../../core/ledger/state/eviction.ts'
import {
  ballotThatCounts,
  beleniosElection,
  electionCeremony,
  electionRecord,
} from '../../../core/ledger/state/state.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import type { BallotArchive } from '../../chain/ballot-archive.ts'
import type { Chain } from '../../chain/chain.ts'
import type { Logger } from '../../system/log/logger.ts'
import type { TrusteeKeys } from '../trustee-months.ts'
import type { BallotRequest, CountingBallot, EnvelopeKeyHolder, EnvelopeResult } from '../trustee-port.ts'
import { deriveTrusteePublicKey } from '../trustee-secrets.ts'
import { deriveCeremonySecrets } from './dkg-secrets.ts'
import { MAX_ENDED_BALLOTS, MAX_KNOWN_SHARES } from './limits.ts'
import { type Sealer, ThreadSealer } from './sealer.ts'

interface Options {
  readonly networkId: Uint8Array
  /** Lists the node's trustees. Without any, the holder refuses all requests. */
  readonly trustees: () => readonly TrusteeKeys[]
}

export interface EnvelopeDependencies {
  readonly chain: Pick<Chain, 'state' | 'loadStateWithElection'>
  readonly ballots: Pick<BallotArchive, 'loadBallot'>
  /** By default, a worker thread seals the envelopes. */
  readonly sealer?: Sealer | undefined
  readonly random: Random
  readonly logger: Logger
}

/** This trustee's part in one election, with the proof that it has its share. */
interface Member {
  readonly index: number
  readonly share: bigint
  readonly proof: Uint8Array
  readonly administrator: Uint8Array
}

export class LocalEnvelopeHolder implements EnvelopeKeyHolder {
  readonly #options: Options
  readonly #dependencies: EnvelopeDependencies
  readonly #sealer: Sealer
  /** By uuid. `none` if this trustee has no valid share. */
  #members = new LruMap<Member | 'none'>(MAX_KNOWN_SHARES)
  /** The ids of counting ballots in evicted lists, which never change. So sealing needs no second load. */
  readonly #endedBallots = new LruMap<Uint8Array>(MAX_ENDED_BALLOTS)

  constructor(options: Options, dependencies: EnvelopeDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#sealer = dependencies.sealer ?? new ThreadSealer()
  }

  stop(): Promise<void> {
    return this.#sealer.stop()
  }

  async proveReturnShare(uuid: string): Promise<EnvelopeResult<Uint8Array>> {
    const member = this.#findMember(uuid)
    return member.ok ? ok(member.value.proof) : member
  }

  async findCountingBallot(request: BallotRequest): Promise<EnvelopeResult<CountingBallot>> {
    const member = this.#findMember(request.uuid)
    if (!member.ok) return member

    const id = await this.#loadBallotId(request)
    return id === undefined ? NO_BALLOT : ok({ id, administrator: member.value.administrator })
  }

  async sealEnvelopes(request: BallotRequest, id: Uint8Array): Promise<EnvelopeResult<Uint8Array>> {
    const { chain, ballots } = this.#dependencies
    const member = this.#findMember(request.uuid)
    if (!member.ok) return member

    const counting = await this.#loadBallotId(request)
    if (counting === undefined) return NO_BALLOT
    if (!equalBytes(counting, id)) return refuse('refused', 'a later ballot of this credential counts')

    const { index, share } = member.value
    const election = beleniosElection(chain.state(), request.uuid)?.json
    assert(election !== undefined, 'an election with a ballot was opened')
    const ballot = encodeAnyBallot(await ballots.loadBallot(counting))
    return ok(await this.#sealer.seal({ networkId: this.#options.networkId, election, ballot, index, share }))
  }

  /** Forgets the cached shares, because the node's trustees have changed. */
  forgetShares(): void {
    this.#members = new LruMap(MAX_KNOWN_SHARES)
  }

  async #loadBallotId({ uuid, credential, host }: BallotRequest): Promise<Uint8Array | undefined> {
    const { chain } = this.#dependencies
    const state = chain.state()
    if (!areElectionListsEvicted(state, uuid)) return ballotThatCounts(state, uuid, credential)

    const name = `${uuid} ${toHex(credential)}`
    const id =
      this.#endedBallots.get(name) ??
      ballotThatCounts((await chain.loadStateWithElection(uuid, host)).state(), uuid, credential)
    if (id !== undefined) this.#endedBallots.set(name, id)
    return id
  }

  #findMember(uuid: string): EnvelopeResult<Member> {
    const record = electionRecord(this.#dependencies.chain.state(), uuid)
    if (record?.returnKey === undefined)
      return refuse('refused', 'this node knows no key of return codes for it')
    if (isDisposed(record)) return refuse('refused', 'the election is disposed of')
    if (hasEndedWithoutResult(record)) return refuse('refused', 'the election is cancelled or abandoned')

    const member = this.#members.get(uuid) ?? this.#decryptReturnKeyShare(record) ?? 'none'
    this.#members.set(uuid, member)
    return member === 'none' ? NO_SHARE : ok(member)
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
    if (share.ok) {
      const proof = proveShare(context, share.value, random)
      return { index: context.index, share: share.value, proof, administrator: record.administrator }
    }

    const { code, detail: reason } = share.error
    // Any stranger can ask for an old election, and its key is gone by the operator's wish.
    if (code !== 'forgotten')
      logger.error('trustee: has no valid share for the return codes', { election: uuid, reason })
    return undefined
  }
}

const NO_SHARE = refuse('refused', 'this node has no share of the key of the return codes')
const NO_BALLOT = refuse('refused', 'no ballot of this credential counts')
