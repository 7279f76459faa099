/**
 * Reads certified answers from the network and caches them for the desk's pages. If the network does not
 * respond, the cache returns the last answer that it received. The connection stays open while the desk runs.
 */

import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from '../../../client/connection/client.ts'
import { asResult, PsephosError, unlessUnknown } from '../../../client/error.ts'
import { type CertifiedMember, type Member, memberOf } from '../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../client/group/model.ts'
import { ReachedHeights } from '../../../client/light/reached-heights.ts'
import { type GroupSource, readGroup, readWholeGroup } from '../../../client/queries/group.ts'
import { followMeeting, type MeetingProceedings } from '../../../client/queries/motions.ts'
import type {
  CertifiedGenesis,
  CertifiedGovernance,
  CertifiedVoter,
  Checkpoint,
  TrustRoot,
} from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { compact, mapAsync } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import type { CodedError } from '../../../core/base/result.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import type { Reporter } from '../../office/base/diagnostics/reporter.ts'
import { hasOtherValidators, newerCheckpoint } from '../../office/founding/checkpoint.ts'
import {
  type MoreOptions,
  type NetworkConnection,
  openClient,
  withClient,
} from '../../office/network/connection.ts'
import { foundersOf } from '../../office/network/party-names.ts'
import {
  fetchExchangesOf,
  fetchListed,
  fetchMember,
  type ListedElection,
  type MemberExchange,
} from '../../office/network/queries/members.ts'
import { isTooOld, versionIn } from '../../office/network/require-version.ts'
import {
  MEETING_FRESH_MS,
  PEERS_RETAINED_MS,
  READING_FRESH_MS,
  READING_WAIT_MS,
  SILENT_WAIT_MS,
} from '../limits.ts'
import { PeerAddresses, type StoredAddresses } from './addresses.ts'

/** An answer from the network, with the time at which it was read. */
export interface CachedRead<T> {
  /** Undefined if nothing was read yet, or if the network certifies that the item does not exist. */
  readonly value?: T
  /** When the value was read, in milliseconds since 1970. Undefined if nothing was read yet. */
  readonly readAt?: number
  /** The reason why the last attempt to refresh the value failed. */
  readonly problem?: CodedError
}

type Question<T> = (client: Client) => Promise<T>
type CachedReading = CachedRead<unknown> & {
  readonly running?: Promise<void> | undefined
  /** Whether the next read must ask the network, for example because the desk has sent a transaction. */
  readonly isOutdated?: boolean
}

export class NetworkCache {
  trust: TrustRoot
  /** The trust with an extended checkpoint, until the desk has stored it. */
  unsavedTrust: TrustRoot | undefined
  /** The running search for a newer checkpoint. */
  #extending: Promise<void> | undefined
  /** The network's members when they were last read; at first those of the genesis file. */
  members: Genesis
  readonly addresses: PeerAddresses
  /** The running trial of a list of peers without former addresses, and when the last such list was taken. */
  #moving: Promise<void> | undefined
  #movedAt = 0
  /** Connections with other peers or an older checkpoint. They stay open, because work may still use them. */
  readonly #earlier: ReturnType<typeof openClient>[] = []
  readonly #entries = new Map<string, CachedReading>()
  /** The poll or series that was read last. A page asks for it once for each member, and verifying it is slow. */
  #lastGroup: { readonly group: GroupModel; readonly readAt: number; readonly until: number } | undefined
  readonly #stop = new AbortController()
  readonly #quiet: Pick<Reporter, 'signal' | 'warn'> = { warn: () => {}, signal: () => this.#stop.signal }
  /** All connections share what they have verified, so that none shows an older state than another. */
  #shared = { reached: new ReachedHeights() }
  #connection: ReturnType<typeof openClient> | undefined
  #answeredAt = 0
  #isSilent = false

  constructor(trust: TrustRoot, stored: StoredAddresses) {
    this.members = trust.genesis
    this.trust = trust
    this.addresses = new PeerAddresses(trust, stored)
  }

  get isPractice(): boolean {
    return this.trust.genesis.practice === true
  }

  get peers(): readonly string[] {
    return this.addresses.addWebAddresses()
  }

  /** What a connection to {@link peers} needs besides them. */
  get clientOptions(): MoreOptions {
    return { ...this.#shared, validators: this.addresses.validators }
  }

  /** Starts again from a checkpoint that a person has vouched for, and forgets all that was read before. */
  async replaceCheckpoint(checkpoint: Checkpoint): Promise<void> {
    this.#shared = { reached: new ReachedHeights() }
    this.#startFrom(checkpoint)
    await mapAsync([...this.#entries.values()], ({ running }) => running)
    this.#entries.clear()
    this.#lastGroup = undefined
  }

  #startFrom(checkpoint: Checkpoint): void {
    this.trust = { ...this.trust, checkpoint }
    this.unsavedTrust = this.trust
    this.#reconnect()
  }

  /** Extends the checkpoint in the background. After a failure, the next read of the offices tries again. */
  #extend({ validators }: Genesis): void {
    const keys = validators.map(({ publicKey }) => publicKey)
    if (this.#stop.signal.aborted || !hasOtherValidators(this.trust, keys)) return
    const extend = async (before: TrustRoot): Promise<void> => {
      const checkpoint = await newerCheckpoint(await this.connection())
      if (checkpoint !== undefined && this.trust === before) this.#startFrom(checkpoint)
    }
    this.#extending ??= extend(this.trust)
      .catch(ignoreError)
      .finally(() => (this.#extending = undefined))
  }

  #reconnect(): void {
    if (this.#connection !== undefined) this.#earlier.push(this.#connection)
    this.#connection = undefined
  }

  /**
   * When the network last answered, in milliseconds since 1970, or 0 if it has never answered. Undefined
   * unless the network is currently unreachable.
   */
  get silentSince(): number | undefined {
    return this.#isSilent ? this.#answeredAt : undefined
  }

  /** Lists the live and recent elections, and the `newest` ones however long ago they ended. */
  async elections(newest = 1): Promise<CachedRead<readonly ListedElection[]> & { readonly omitted: number }> {
    const { value, ...reading } = await this.#read(`elections ${newest}`, (client) =>
      fetchListed(client, newest),
    )
    return { ...reading, ...present({ value: value?.listed }), omitted: value?.omitted ?? 0 }
  }

  /** Reads the elections whose disposal is scheduled, however old they are. */
  async scheduledDisposals(): Promise<readonly Member[]> {
    const { value = [] } = await this.#read('disposals', (client) => client.scheduledDisposals())
    return value.map(memberOf)
  }

  election(uuid: string): Promise<CachedRead<CertifiedMember>> {
    return this.#read(`election ${uuid}`, (client) => unlessUnknown(fetchMember(client, uuid)))
  }

  /** Returns an election; undefined if it is unknown, or the network has never answered. */
  async member(uuid: string): Promise<CertifiedMember | undefined> {
    return (await this.election(uuid)).value
  }

  /** Returns those elections that are known. */
  async knownMembers(uuids: readonly string[]): Promise<CertifiedMember[]> {
    return compact(await mapAsync(uuids, (uuid) => this.member(uuid)))
  }

  async client(): Promise<Client> {
    return (await this.connection()).client
  }

  /** Reads what an id names: a whole poll or series, or exactly that election as a group of one. */
  group(id: string): Promise<CachedRead<GroupModel>> {
    return this.#readGroup(readGroup, id)
  }

  /** Reads the whole group to which an id belongs, with the corrected copies of its members. */
  wholeGroup(id: string): Promise<CachedRead<GroupModel>> {
    const { group, readAt = 0, until = 0 } = this.#lastGroup ?? {}
    const member = group?.members.find(({ uuid }) => uuid === id)
    if (group === undefined || member === undefined || Date.now() >= until)
      return this.#readGroup(readWholeGroup, id)
    return Promise.resolve({ value: { ...group, selected: [member.read] }, readAt })
  }

  async #readGroup(read: typeof readGroup, id: string): Promise<CachedRead<GroupModel>> {
    const begun = Date.now()
    const reading = await this.combine(async (source) => modelOf(await read(source, id)))
    const { value: group, readAt = 0, problem } = reading
    // The time of reading does not count, because a large poll would be outdated at once.
    const until = readAt + (Date.now() - begun) + READING_FRESH_MS
    if (group !== undefined && !group.only && problem === undefined)
      this.#lastGroup = { group, readAt, until }
    return reading
  }

  /** Builds an answer from cached elections. It is as old as its oldest part, and has the first problem. */
  async combine<T>(read: (source: GroupSource) => Promise<T>): Promise<CachedRead<T>> {
    let readAt = Date.now()
    let problem: CodedError | undefined
    const readPart = async <P>(key: string, question: Question<P | undefined>): Promise<P | undefined> => {
      // A page waits for a silent network once, and not for each member.
      const known = problem?.code === 'no-peer' ? this.#entries.get(key) : undefined
      const part = known?.readAt === undefined ? await this.#read(key, question) : (known as CachedRead<P>)
      problem ??= part.problem
      if (part.readAt === undefined) throw new PsephosError('no-peer', 'the network has not answered yet')
      readAt = Math.min(readAt, part.readAt)
      return part.value
    }
    const source: GroupSource = {
      networkId: this.trust.networkId,
      position: (uuid) => readPart(`position ${uuid}`, (client) => client.position(uuid)),
      election: async (uuid) => {
        const election = await readPart(`election ${uuid}`, (client) =>
          unlessUnknown(fetchMember(client, uuid)),
        )
        if (election === undefined) throw new PsephosError('unknown-election', `there is no election ${uuid}`)
        return election
      },
    }

    const answer = await asResult(unlessUnknown(read(source)))
    if (!answer.ok) return { problem: problem ?? answer.error }
    return { readAt, ...present({ value: answer.value, problem }) }
  }

  /** Reads the exchanges in which voters get credentials for an election. */
  exchanges(election: CertifiedMember): Promise<CachedRead<readonly MemberExchange[]>> {
    return this.#read(`exchanges ${election.uuid}`, (client) => fetchExchangesOf(client, election))
  }

  /**
   * Reads whether a voter is on the roll, has voted, or is struck off. `credential` is the public credential.
   */
  voter(uuid: string, credential: Uint8Array): Promise<CachedRead<CertifiedVoter>> {
    return this.#read(`voter ${uuid} ${toHex(credential)}`, (client) => client.voter(uuid, credential))
  }

  /** Reads how far a meeting has come. */
  meeting(id: string): Promise<CachedRead<MeetingProceedings>> {
    const key = `meeting ${id}`
    const before = this.#entries.get(key)?.value as MeetingProceedings | undefined
    return this.#read(key, (client) => followMeeting(client, id, before), MEETING_FRESH_MS)
  }

  /** Reads the network's current validators, administrators and registrars. */
  offices(): Promise<CachedRead<CertifiedGenesis>> {
    // A validator publishes before it moves, so its new address may answer only when the old one is silent.
    if (this.#isSilent) this.#move()
    return this.#read('offices', async (client) => {
      const offices = await client.genesis()
      this.members = offices.next
      if (!this.#stop.signal.aborted && this.addresses.follow(offices)) this.#reconnect()
      if (Date.now() - this.#movedAt >= PEERS_RETAINED_MS) this.#move()
      this.#extend(offices.next)
      return offices
    })
  }

  /** Returns the holders of the offices; the founders if the network has never answered. */
  async knownOffices(): Promise<CertifiedGenesis> {
    return (await this.offices()).value ?? foundersOf(this.trust)
  }

  /** Tries the proposed peers in the background, and takes them if they give a certified answer. */
  #move(): void {
    const { proposed } = this.addresses
    if (proposed === undefined || this.#stop.signal.aborted) return
    const move = async (): Promise<void> => {
      const peers = this.addresses.addWebAddresses(proposed)
      await withClient(
        this.trust,
        peers,
        this.#quiet,
        ({ client }) => client.governance(),
        this.clientOptions,
      )
      if (this.addresses.proposed?.join() !== proposed.join()) return
      this.addresses.take(proposed)
      this.#movedAt = Date.now()
      this.#reconnect()
    }
    this.#moving ??= move()
      .catch(ignoreError)
      .finally(() => (this.#moving = undefined))
  }

  /** Whether the network is known to have a protocol version in which the desk signs nothing. */
  async isTooOld(): Promise<boolean> {
    const { value } = await this.governance()
    return value !== undefined && isTooOld(versionIn(value))
  }

  /** Reads the validators' decisions, such as the protocol version. */
  governance(): Promise<CachedRead<CertifiedGovernance>> {
    return this.#read('governance', (client) => client.governance())
  }

  /** Marks the cached answers about an election as outdated, so that the next read asks the network. */
  forget(uuid: string): void {
    // The uuids of a series' members begin with its id.
    const keys = [...this.#entries.keys()].filter(
      (key) => key.startsWith(`election ${uuid}`) || key.startsWith('elections '),
    )
    this.#outdate([...keys, `exchanges ${uuid}`, `meeting ${uuid}`])
  }

  /** Marks all cached answers as outdated. */
  forgetAll(): void {
    this.#outdate(this.#entries.keys())
  }

  #outdate(keys: Iterable<string>): void {
    this.#lastGroup = undefined
    for (const key of keys) {
      const { value, readAt } = this.#entries.get(key) ?? {}
      if (readAt !== undefined) this.#entries.set(key, { value, readAt, isOutdated: true })
    }
  }

  /** Runs work that sends transactions, on a connection of its own. Later reads ask the network again. */
  whileSending<T>(reporter: Reporter, send: (connection: NetworkConnection) => Promise<T>): Promise<T> {
    return withClient(this.trust, this.peers, reporter, send, this.clientOptions).finally(() =>
      this.forgetAll(),
    )
  }

  async stop(): Promise<void> {
    this.#stop.abort()
    for (const opening of [...this.#earlier, this.#connection]) {
      const connection = await opening?.catch(ignoreError)
      await connection?.close()
    }
    await Promise.all([this.#extending, this.#moving])
  }

  async #read<T>(
    key: string,
    question: Question<T | undefined>,
    freshMs = READING_FRESH_MS,
  ): Promise<CachedRead<T>> {
    const cached = this.#entries.get(key) ?? {}
    const { running, readAt = 0, isOutdated, problem } = cached
    if (!running && !isOutdated && !problem && Date.now() - readAt < freshMs) return cached as CachedRead<T>

    const begun = Date.now()
    const patience = this.#isSilent ? SILENT_WAIT_MS : READING_WAIT_MS
    const asked = running ?? this.#ask(key, question)
    await Promise.race([asked, wait(patience, undefined, { ref: false })])

    const entry = this.#entries.get(key)
    if (entry?.running === undefined) return entry as CachedRead<T>
    this.#isSilent ||= this.#answeredAt < begun
    const silent = { code: 'no-peer', detail: 'the network has not answered yet' }
    return { ...(entry as CachedRead<T>), problem: entry.problem ?? silent }
  }

  #ask(key: string, question: Question<unknown>): Promise<void> {
    const ask = async (): Promise<void> => {
      const { running: _, ...before } = this.#entries.get(key) ?? {}
      let entry: CachedReading
      try {
        entry = { value: await question(await this.client()), readAt: Date.now() }
      } catch (error) {
        const code = error instanceof Error && 'code' in error ? String(error.code) : 'no-peer'
        entry = { ...before, problem: { code, detail: reasonOf(error) } }
      }

      this.#isSilent = entry.problem?.code === 'no-peer'
      if (!this.#isSilent) this.#answeredAt = Date.now()
      this.#entries.set(key, entry)
    }

    const running = ask()
    this.#entries.set(key, { ...this.#entries.get(key), running })
    return running
  }

  /** Returns the desk's open connection. */
  connection(): Promise<NetworkConnection> {
    this.#connection ??= openClient(this.trust, this.peers, this.#quiet, this.clientOptions)
    const connection = this.#connection
    return connection.catch((error: unknown) => {
      if (this.#connection === connection) this.#connection = undefined
      throw error
    })
  }
}
