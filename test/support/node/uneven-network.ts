/**
 * Whole nodes on virtual time, whose validators have published their peer ids. Requests take as long as gossip, and
 * a process can pause, freeze or die. The network records how long ballots wait, and which rounds fail.
 */
import { proposerOf } from '../../../consensus/quorum.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { Transport } from '../../../network/types.ts'
import { validatorsForGossip } from '../../../node/chain/validators/validator-peers.ts'
import { NEW_LINK_MS } from '../../../node/consensus/limits.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { type Clock, sleep } from '../../../node/system/time/clock.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  castThrough,
  minHeight,
  type NodeNetwork,
  nameOf,
  peerIdOf,
  publishedAddresses,
} from './node-network.ts'

export interface Circumstances {
  readonly n: number
  readonly voters: number
  /** How long a message takes in one direction. Default: 5 ms. */
  readonly travelMs?: () => number
  /** How many validators are trustees. Default: 1. */
  readonly trustees?: number
  /** Validators that neither send nor answer the request `lost`, like those of release 0.10. */
  readonly older?: readonly number[]
  /** Validators that are connected only to a sentry of their own. */
  readonly hidden?: readonly number[]
  readonly openMs?: number
}

export class UnevenNetwork {
  readonly nodes: NodeNetwork
  uuid = ''
  /** The longest time from a ballot's casting until it was final, since the last `resetFigures`. */
  longestWaitMs = 0
  /** The rounds that have failed although their proposer was neither dead nor frozen, likewise. */
  failedRounds = 0
  /** The proposers of the final blocks, likewise. */
  readonly proposers: Set<number> = new Set()
  /** By how much each validator's proposals are late, while its process runs as usual. */
  readonly proposalDelaysMs: Map<number, number> = new Map()
  readonly #circumstances: Circumstances
  /** The work that waits for each paused process, by peer id. Timers go first, as in Node.js. */
  readonly #paused = new Map<string, { readonly timers: (() => void)[]; readonly io: (() => void)[] }>()
  readonly #failed = new Set<number>()
  /** The victim of each faulty validator. */
  readonly #victims = new Map<number, number>()
  readonly #castAt = new Map<string, number>()
  #voter = 0

  constructor(circumstances: Circumstances) {
    this.#circumstances = circumstances
    const addresses = publishedAddresses(circumstances.n)
    this.nodes = aNodeNetwork(circumstances.n, SILENT, () => this.#travelMs(), { addresses })
  }

  /** Starts all nodes, and opens an election. */
  async open(): Promise<void> {
    const { n, voters, trustees = 1, hidden = [], openMs = 3_600_000 } = this.#circumstances
    const { nodes } = this
    for (const index of hidden) {
      const sentry = n + index
      for (const other of [...this.#listValidators(), ...hidden.map((one) => n + one)])
        if (other !== sentry) nodes.hub.cut(peerOf(index), peerOf(other))
      await nodes.start(sentry, { ...aDisk(), ...this.#portsOf(sentry) }, { keys: {} })
    }
    for (const index of this.#listValidators()) await nodes.start(index, this.#portsOf(index))
    await nodes.runUntil(() => minHeight(nodes) > 0, 20_000, 'the first block')
    await nodes.run(2 * NEW_LINK_MS)
    this.uuid = (await anOpenElection(nodes, voters, trustees, openMs)).uuid

    nodes.running.get(0)!.node.chain.onCommit(({ height, round, block }) => {
      this.proposers.add(proposerOf(height, round, n))
      for (let failed = 0; failed < round; failed++)
        if (!this.#failed.has(proposerOf(height, failed, n))) this.failedRounds++
      for (const { id } of block.transactions) {
        const now = nodes.clock.monotonic()
        this.longestWaitMs = Math.max(this.longestWaitMs, now - (this.#castAt.get(id) ?? now))
        this.#castAt.delete(id)
      }
    })
  }

  async stop(): Promise<void> {
    for (const peer of [...this.#paused.keys()]) this.#resume(peer)
    const stopped = this.nodes.stopAll()
    await this.nodes.run(5000)
    await stopped
  }

  resetFigures(): void {
    this.longestWaitMs = this.failedRounds = 0
    this.proposers.clear()
  }

  /** Casts ballots through validator 0 at a steady rate. */
  async cast(count: number, gapMs: number): Promise<void> {
    const { nodes } = this
    for (let i = 0; i < count; i++) {
      const castAt = nodes.clock.monotonic()
      this.#castAt.set(await castThrough(nodes, 0, this.uuid, this.#voter++, [[1, 0]]), castAt)
      await nodes.run(gapMs)
    }
  }

  /** Lets time pass until all ballots are final. */
  settle(): Promise<void> {
    return this.nodes.runUntil(() => this.#castAt.size === 0, 60_000, 'all ballots')
  }

  /** Casts ballots until `blocks` blocks are left before a validator's turn, and none of them has begun. */
  async castUntilTurn(index: number, blocks = 0): Promise<void> {
    do {
      await this.cast(1, 0)
      await this.settle()
    } while (proposerOf(this.nodes.height(0) + 1 + blocks, 0, this.#circumstances.n) !== index)
    await this.nodes.run(2 * this.#travelMs())
  }

  /** Keeps a process from running for a while. Its connections stay open. */
  pause(index: number, forMs: number): void {
    const peer = peerOf(index)
    if (this.#paused.has(peer)) return
    this.#paused.set(peer, { timers: [], io: [] })
    if (Number.isFinite(forMs)) this.nodes.clock.setTimer(forMs, () => this.#resume(peer))
  }

  freeze(index: number): void {
    this.#failed.add(index)
    this.pause(index, Number.POSITIVE_INFINITY)
  }

  kill(index: number): void {
    this.freeze(index)
    this.nodes.clock.setTimer(this.#travelMs(), () => this.#setLinks(index, 'cut'))
  }

  /** Ends a freeze, or a death. */
  revive(index: number): void {
    this.#failed.delete(index)
    this.reconnect(index)
    this.#resume(peerOf(index))
  }

  reconnect(index: number): void {
    this.#setLinks(index, 'heal')
  }

  cut(a: number, b: number): void {
    this.nodes.hub.cut(peerOf(a), peerOf(b))
  }

  /** Lets a validator tell all that it has lost another one, and withhold its votes in that one's turns. */
  slander(index: number, victim: number): void {
    this.#victims.set(index, victim)
  }

  #setLinks(index: number, change: 'cut' | 'heal'): void {
    for (const other of this.nodes.running.keys()) this.nodes.hub[change](peerOf(index), peerOf(other))
  }

  #resume(peer: string): void {
    const { timers = [], io = [] } = this.#paused.get(peer) ?? {}
    this.#paused.delete(peer)
    for (const work of [...timers, ...io]) work()
  }

  #awaitRunning(peer: string): Promise<void> | undefined {
    const paused = this.#paused.get(peer)
    return paused && new Promise((resolve) => paused.io.push(resolve))
  }

  #portsOf(index: number): { readonly clock: Clock; readonly transport: Transport } {
    const { nodes } = this
    const self = peerOf(index)
    const clock: Clock = {
      ...nodes.clock,
      setTimer: (afterMs, callback) => {
        let isCancelled = false
        const fire = (): void => void (isCancelled || callback())
        const timer = nodes.clock.setTimer(afterMs, () => this.#paused.get(self)?.timers.push(fire) ?? fire())
        const cancel = (): void => {
          isCancelled = true
          timer.cancel()
        }
        return { cancel }
      },
    }
    return { clock, transport: this.#transportOf(index, clock) }
  }

  #transportOf(index: number, clock: Clock): Transport {
    const self = peerOf(index)
    const inner = this.nodes.hub.transport(self, { now: clock.now, setTimer: clock.setTimer })
    const { isProposal } = validatorsForGossip(this.nodes.genesis.validators)
    const isOlder = this.#circumstances.older?.includes(index) === true
    const victimOf = (): number | undefined => this.#victims.get(index)
    const travelTo = async (peer: string, signal?: AbortSignal): Promise<void> => {
      await sleep(this.nodes.clock, this.#travelMs(), signal)
      const deadline = new AbortController()
      if (this.#paused.has(peer))
        await Promise.race([
          this.#awaitRunning(peer),
          sleep(clock, REQUEST_TIMEOUT_MS, signal, deadline.signal),
        ])
      deadline.abort()
      if (signal?.aborted || this.#paused.has(peer)) throw new NetworkError('timeout', `${peer} is silent`)
    }

    return {
      self,
      addresses: () => inner.addresses(),
      start: () => inner.start(),
      stop: () => inner.stop(),
      peers: () => inner.peers(),
      dial: (address, signal) => inner.dial(address, signal),
      subscribe: (topic, handler) =>
        inner.subscribe(topic, async (from, payload) => {
          await this.#awaitRunning(self)
          return handler(from, payload)
        }),
      publish: async (topic, payload) => {
        const proposer = proposerOf(this.nodes.height(index) + 1, 0, this.#circumstances.n)
        if (topic === 'consensus' && victimOf() === proposer) return
        const delayMs = this.proposalDelaysMs.get(index)
        if (delayMs !== undefined && topic === 'consensus' && isProposal(payload)) await sleep(clock, delayMs)
        await this.#awaitRunning(self)
        await inner.publish(topic, payload)
      },
      handle: (protocol, handler) => {
        if (protocol !== 'lost') inner.handle(protocol, handler)
        else if (!isOlder)
          inner.handle(protocol, async function* (...request) {
            const victim = victimOf()
            yield* victim === undefined ? handler(...request) : [utf8(peerOf(victim))]
          })
      },
      request: async function* (peer, protocol, request, signal) {
        if (isOlder && protocol === 'lost')
          throw new NetworkError('refused', 'not sent', undefined, 'unsupported')
        await travelTo(peer, signal)
        const chunks = await Array.fromAsync(inner.request(peer, protocol, request, signal))
        await travelTo(self, signal)
        yield* chunks
      },
      penalise: (peer, points, reason) => inner.penalise(peer, points, reason),
    }
  }

  #travelMs(): number {
    return this.#circumstances.travelMs?.() ?? 5
  }

  #listValidators(): readonly number[] {
    return Array.from({ length: this.#circumstances.n }, (_, index) => index)
  }
}

const REQUEST_TIMEOUT_MS = 10_000

function peerOf(index: number): string {
  return peerIdOf(nameOf(index))
}
