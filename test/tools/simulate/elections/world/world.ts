/** What the parties of a run share: the time, the node, and the way from a party to the node's pool. */
import { createHash } from 'node:crypto'
import { type Client, wrapReader } from '../../../../../client/connection/client.ts'
import { createReader } from '../../../../../client/connection/connect.ts'
import {
  electionCeremony,
  electionRecord,
  protocolVersionAt,
  type State,
} from '../../../../../core/ledger/state/state.ts'
import type { Decoded } from '../../../../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord, ElectionWithCeremony } from '../../../../../core/ledger/types.ts'
import type { SubmitOutcome } from '../../../../../network/messages/transactions.ts'
import type { DecryptionRecords } from '../../../../../node/safety/trustee-decryptions.ts'
import { createLogger, type Logger } from '../../../../../node/system/log/logger.ts'
import type { Clock } from '../../../../../node/system/time/clock.ts'
import type { TrusteeBoard } from '../../../../../node/trustee/board.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { encodeWithId } from '../../../../support/ledger/plain-transactions.ts'
import type { WriteLine } from '../../world/trace.ts'
import type {
  AnswerRows,
  ElectionRunPlan,
  ElectionViolation,
  Glance,
  HandedOver,
  OperatorDecision,
  Play,
  SimulatedCast,
  SimulatedContest,
  TrusteeAct,
  Truth,
} from '../types.ts'
import { signedBy } from './cast.ts'
import { NODE, type SimulatedSite, transportTo } from './site.ts'

/** A party sends a transaction again after so many blocks without it. */
const RESEND_BLOCKS = 3
/** The answers of the pool after which a transaction may soon be final. */
const HOPEFUL: readonly string[] = ['accepted', 'known', 'busy']
const SWALLOWED: SubmitOutcome = { code: 'accepted', detail: '' }

export class ElectionWorld implements Truth {
  readonly plan: ElectionRunPlan
  readonly site: SimulatedSite
  readonly clock: Clock
  readonly contests: readonly SimulatedContest[]
  readonly institutions: ReadonlyMap<string, string>
  readonly ballots: Map<string, SimulatedCast> = new Map()
  /** The answers that the voter chose, by the id of each ballot in which the device has put others. */
  readonly falsified: Map<string, AnswerRows> = new Map()
  readonly loot: bigint[] = []
  /** The elections in which voters were struck off after the closing, for the report. */
  readonly lateStrikes: Set<string> = new Set()
  readonly minVoters: number
  /** The files that each trustee shares with its operator, by the trustee's name. */
  readonly trusteeRecords: Map<string, DecryptionRecords> = new Map()
  readonly decisions: OperatorDecision[] = []
  /** Every transaction that a party has made, also if it was held back or refused, by id. */
  readonly seen: Map<string, Decoded> = new Map()
  /** What a quorum shows to a trustee in place of the chain, by the trustee's name. */
  readonly madeUp: Map<string, Partial<TrusteeBoard>> = new Map()
  /** The product's client, for trustees without a validator. */
  readonly client: Client
  readonly handedOver: HandedOver = {}
  violation: ElectionViolation | undefined
  /** Whether a quorum has played its trick. Nothing is left to judge then. */
  isCutShort = false
  /** Gets the acts of honest trustees. */
  onAct: (act: TrusteeAct) => void = () => undefined
  /** Gets the answers of the pool. */
  onAnswer: (transaction: Transaction, code: string) => void = () => undefined
  /** Gets what voters see in an election with return codes. */
  onGlance: (glance: Glance) => void = () => undefined
  /** The network makes no block before this time. */
  stillUntil = 0
  readonly #plays: { readonly party: string; readonly play: Play }[] = []
  readonly #trace = createHash('sha256')
  readonly #write: WriteLine | undefined
  #sleepers: (() => void)[] = []
  #busyAt = 0

  constructor(plan: ElectionRunPlan, { site, clock, contests, write }: Dependencies) {
    this.plan = plan
    this.site = site
    this.clock = clock
    this.#write = write
    this.contests = contests
    this.minVoters = plan.faulty.has('quorum') ? 2 : 0
    const named = site.genesis.trustees.map(
      ({ name, publicKey }) => [name, Buffer.from(publicKey).toString('hex')] as const,
    )
    this.institutions = new Map(named)
    const transport = transportTo(site.answer)
    const dependencies = {
      transport,
      random: seededRandom('client'),
      now: clock.now,
      sleep: () => this.nextBlock(),
    }
    this.client = wrapReader(createReader({ trust: site, peers: [NODE] }, dependencies))
  }

  get state(): State {
    return this.site.node.chain.state()
  }

  get height(): number {
    return this.state.head.height
  }

  /** Whether the next block has the protocol version under which parties cheat. */
  get isUnderAttack(): boolean {
    return protocolVersionAt(this.state, this.height + 1) >= this.plan.version
  }

  /** The number of blocks since a party last sent something or said that it has more to do. */
  get idleBlocks(): number {
    return this.height - this.#busyAt
  }

  /** What the faulty parties do now. */
  get plays(): readonly Play[] {
    return this.isUnderAttack ? this.#plays.map(({ play }) => play) : []
  }

  record(uuid: string): ElectionRecord | undefined {
    return electionRecord(this.state, uuid)
  }

  election(uuid: string): ElectionWithCeremony | undefined {
    const record = this.record(uuid)
    return record && { record, ceremony: electionCeremony(this.state, uuid)! }
  }

  isFaulty(name: string): boolean {
    return [...this.plan.faulty.values()].includes(name)
  }

  addPlay(party: string, play: Play): void {
    this.#plays.push({ party, play })
  }

  sign(by: string, body: Unsigned<Transaction>): Transaction {
    return signedBy(this.site.networkId, by, body)
  }

  /** Keeps the time from jumping ahead, because a party has more to do. */
  stayAwake(): void {
    this.#busyAt = this.height
  }

  /** Sends a transaction of a party's honest work. The party's tricks may change it or hold it back. */
  async send(by: string, transaction: Transaction): Promise<SubmitOutcome> {
    this.#see(encodeWithId(transaction))
    let all: readonly Transaction[] = [transaction]
    for (const { party, play } of this.isUnderAttack ? this.#plays : []) {
      if (party !== by || play.sends === undefined) continue
      const changed: Transaction[] = []
      for (const one of all) changed.push(...(await play.sends(one)))
      all = changed
    }
    // No pause lies between this and the pool, so what a trick sends here is still being verified.
    if (!this.isFaulty(by)) for (const play of this.plays) play.sees?.(transaction, by)
    const outcomes = await Promise.all(all.map((one) => this.deliver(by, one)))
    return outcomes[all.indexOf(transaction)] ?? SWALLOWED
  }

  /** Gives a transaction to the pool as it is. */
  async deliver(by: string, transaction: Transaction): Promise<SubmitOutcome> {
    const decoded = encodeWithId(transaction)
    this.#see(decoded)
    const { code, detail } = await this.site.node.mempool.add(decoded.bytes, by, true)
    this.note(`${by}: ${transaction.kind} ${decoded.id.slice(0, 8)}: ${code}`, detail)
    this.onAnswer(transaction, code)
    if (code === 'accepted' && !this.isFaulty(by)) this.stayAwake()
    return { code, detail }
  }

  /**
   * Sends a transaction from time to time, until it is final or not needed any more. Returns whether it is
   * final.
   */
  async insist(by: string, transaction: Transaction, isNeeded: () => boolean): Promise<boolean> {
    const { id } = encodeWithId(transaction)
    let code = ''
    for (let blocks = 0; !this.site.final.has(id) && isNeeded(); blocks++) {
      if (blocks % RESEND_BLOCKS === 0) code = (await this.send(by, transaction)).code
      if (!this.isFaulty(by) && HOPEFUL.includes(code)) this.stayAwake()
      await this.nextBlock()
    }
    return this.site.final.has(id)
  }

  /** Runs a party's work beside the blocks. It must wait for nothing but blocks and the virtual clock. */
  start(work: () => Promise<unknown>): void {
    work().catch((error: unknown) => this.crash(error))
  }

  nextBlock(): Promise<void> {
    return new Promise((resolve) => this.#sleepers.push(resolve))
  }

  async until(isThere: () => boolean): Promise<void> {
    while (!isThere()) await this.nextBlock()
  }

  /** Ends the tricks, and the work of all parties that wait for a block. */
  endElections(): void {
    this.#plays.length = 0
    this.#sleepers = []
    this.onAct = this.onAnswer = this.onGlance = () => undefined
  }

  /** Wakes the parties that wait for a block. */
  wake(): void {
    const sleepers = this.#sleepers
    this.#sleepers = []
    for (const resolve of sleepers) resolve()
  }

  fail(checker: string, detail: string): void {
    this.note(`violation: ${checker}`, detail)
    this.violation ??= { checker, detail }
  }

  crash(error: unknown): void {
    this.fail('crash', error instanceof Error ? (error.stack ?? error.message) : String(error))
  }

  /** Adds a line to the trace. `detail` is only for readers, and not hashed. */
  note(line: string, detail = ''): void {
    const text = `${(this.clock.now() - this.site.genesis.time) / 1000} s: ${line}`
    this.#trace.update(text)
    this.#write?.(detail === '' ? text : `${text} (${detail})`)
  }

  /** Returns a logger that writes a party's warnings and errors into the trace. */
  loggerOf(party: string): Logger {
    const write = (line: string): void => {
      const { level, time: _, msg, ...fields } = JSON.parse(line)
      this.note(`${party}: ${level}: ${msg}`, JSON.stringify(fields))
    }
    return createLogger('warn', { write })
  }

  traceHash(): string {
    return this.#trace.copy().digest('hex')
  }

  #see(decoded: Decoded): void {
    this.seen.set(decoded.id, decoded)
  }
}

interface Dependencies {
  readonly site: SimulatedSite
  readonly clock: Clock
  readonly contests: readonly SimulatedContest[]
  readonly write: WriteLine | undefined
}
