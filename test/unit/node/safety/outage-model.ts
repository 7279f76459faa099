/**
 * A small model of a network after an outage, in which each machine does what `decide` answers.
 *
 * Before the outage, the chain grew from block 10 to block 20, and an election was counted in those blocks.
 * Old disks end at block 10. Afterwards all running machines hear each other at once. Whenever a block is
 * made, an election closes that could have closed before the outage. Operators act only after five hours.
 */
import { quorum } from '../../../../consensus/quorum.ts'
import {
  type CountFacts,
  decide,
  type Facts,
  listMissingValidators,
  type NodeFacts,
  type RuleName,
  summariseWaits,
} from '../../../../node/safety/rules.ts'

/**
 * `behind` was shut down at block 10. `snapshot` is the old disk of a running machine, and `cold` that of a
 * machine that was shut down. `late` was killed, and starts after the others.
 */
export const FATES = [
  'running',
  'restarted',
  'killed',
  'behind',
  'snapshot',
  'cold',
  'restored',
  'late',
  'off',
] as const
export type Fate = (typeof FATES)[number]

export interface Plan {
  readonly fate: Fate
  readonly isClockWrong: boolean
}

export interface Outage {
  readonly validators: readonly Plan[]
  /** The live copy of the only validator. */
  readonly copy?: Plan | undefined
  readonly lateMs: number
}

export type Harm = 'fork' | 'confirmed fork' | 'second tally' | 'early closing' | 'operator'

export const MINUTE_MS = 60_000
export const HOUR_MS: number = 60 * MINUTE_MS
const [OLD, NEW] = [10, 20]
const OUTAGE_AT = 1000 * HOUR_MS
const OPERATORS_MS = 5 * HOUR_MS
/** The moments after each start at which the machines look again. */
const LOOKS_MS = [0, 4000, 30_000, 2 * MINUTE_MS + 5000, HOUR_MS + 5000]

export const COUNT: CountFacts = {
  // The clock says that the election has only just closed, as it would if it had gone back with a snapshot.
  closableMs: 0,
  draftedAt: 0,
  spareMs: 10 * HOUR_MS,
  isBeforeMark: false,
  isAllowed: false,
}

export function hasLastBlocks({ fate }: Plan): boolean {
  return ['running', 'restarted', 'killed', 'late', 'off'].includes(fate)
}

export function startMsOf({ fate }: Plan, { lateMs }: Pick<Outage, 'lateMs'>): number {
  return fate === 'off' ? Number.POSITIVE_INFINITY : fate === 'late' ? lateMs : 0
}

class Machine {
  readonly plan: Plan
  readonly name: string
  startMs: number
  wrongMs: number
  height: number
  disk: NodeFacts['disk']
  /** The last height at which the key has signed, and the last one that its disk remembers or bars. */
  readonly signedTo: number
  recordedTo: number
  isOnFork = false
  hasSigned: boolean
  believesClock: boolean
  hasRecovered: boolean
  /** Whether the trustee has a mark, and whether this run has made it. */
  hasMark: boolean
  isMarked = false
  hasConsent = false
  isCleared = false
  hasLagged = false
  mayAct = false
  answeredAt: number | undefined
  standsSince: number | undefined

  constructor(plan: Plan, name: string, outage: Pick<Outage, 'lateMs'>) {
    const { fate } = plan
    this.plan = plan
    this.name = name
    this.startMs = startMsOf(plan, outage)
    this.wrongMs = plan.isClockWrong ? 2 * HOUR_MS : 0
    this.height = this.recordedTo = hasLastBlocks(plan) ? NEW : OLD
    this.signedTo = fate === 'behind' ? OLD : NEW
    this.hasSigned = this.believesClock = fate === 'running'
    this.hasRecovered = this.hasMark = fate === 'restored'
    const isUnclean = fate === 'killed' || fate === 'late' || fate === 'snapshot'
    this.disk = fate === 'restored' ? 'restored' : isUnclean ? 'unclean' : 'clean'
  }
}

class World {
  readonly harms = new Set<Harm>()
  readonly #validators: readonly Machine[]
  readonly #copy: Machine | undefined
  readonly #machines: readonly Machine[]
  readonly #without: RuleName | undefined
  readonly #decrypted = new Set<Machine>()
  #now = 0
  hasBlock = false

  constructor(outage: Outage, without: RuleName | undefined) {
    this.#validators = outage.validators.map((plan, index) => new Machine(plan, `${index}`, outage))
    this.#copy = outage.copy && new Machine(outage.copy, 'copy', outage)
    this.#machines = this.#copy ? [...this.#validators, this.#copy] : this.#validators
    this.#without = without
    // A restored copy is older than all other disks.
    if (this.#copy?.plan.fate === 'restored') this.#copy.height = 0
    if (this.#copy) this.#copy.hasLagged = this.#copy.height < this.#validators[0]!.height
  }

  /** Whether blocks come, and the count has the default number of trustees. */
  get isWorking(): boolean {
    return this.#decrypted.size >= quorum(this.#validators.length)
  }

  get firstFacts(): NodeFacts {
    return this.#factsOf(this.#validators[0]!)
  }

  /**
   * Lets all machines act. Restored ones come last, because a recovery needs the heights of those that may
   * act.
   */
  runAt(now: number): void {
    this.#now = now
    const running = this.#machines.filter(({ startMs }) => startMs <= now)
    for (const machine of running) this.#listen(machine, running)

    const voters = running.filter((machine) => machine !== this.#copy)
    const isRestored = (machine: Machine): number => Number(machine.disk === 'restored')
    const signers = voters
      .sort((a, b) => isRestored(a) - isRestored(b))
      .filter((machine) => this.#takeSteps(machine))
    if (!this.hasBlock) this.#makeBlock(signers, running)
    if (this.hasBlock) this.#count(voters)
  }

  /** Sets all clocks, and confirms each block that a node asks about. They allow no count. */
  callOperators(): void {
    for (const machine of this.#machines) machine.wrongMs = 0
    for (const machine of this.#validators)
      if (machine.startMs <= this.#now && this.#ask(machine).waits.some(({ asks }) => asks))
        Object.assign(machine, { hasConsent: true, isMarked: false })
  }

  #peersOf(machine: Machine): readonly Machine[] {
    return this.#machines.filter((other) => other !== machine && other.startMs <= this.#now)
  }

  /** Fetches the blocks of the peers, and hears the later signatures that they know of. */
  #listen(machine: Machine, running: readonly Machine[]): void {
    const peers = running.filter((other) => other !== machine)
    if (peers.length > 0) machine.answeredAt ??= this.#now
    const witness = peers.find(({ plan }) => hasLastBlocks(plan))
    for (const peer of peers)
      if (peer.height > machine.height && (machine.height <= OLD || peer.isOnFork === machine.isOnFork))
        Object.assign(machine, { height: peer.height, isOnFork: peer.isOnFork })
    if (machine.isOnFork) return

    if (!witness || machine === this.#copy || machine.hasRecovered || machine.signedTo <= machine.recordedTo)
      return
    if (machine.hasSigned) machine.startMs = Number.POSITIVE_INFINITY
    else Object.assign(machine, { disk: 'restored', hasRecovered: true, hasMark: true, isMarked: true })
  }

  /** Returns whether the machine votes on the next block. */
  #takeSteps(machine: Machine): boolean {
    if (machine.startMs > this.#now) return false
    if (machine.hasSigned && machine.mayAct && machine.disk === 'clean') return true
    const { verdict, waits } = this.#ask(machine)
    const step = waits[0]?.step
    if (waits[0]?.rule === 'twin') machine.standsSince ??= this.#now
    if (step?.type === 'mark') machine.isMarked = machine.hasMark = true
    else if (step?.type === 'unlock') {
      const { height, isSilent } = step.start
      Object.assign(machine, { disk: 'clean', recordedTo: isSilent ? height : height - 1, hasConsent: false })
      machine.isCleared = this.#validators.length === 1
    }
    if (step !== undefined) return this.#takeSteps(machine)

    if (waits.every(({ rule }) => rule === 'clock')) {
      machine.isCleared ||= this.#validators.length === 1
      if (machine.disk !== 'clean' && machine.disk !== 'restored')
        machine.disk = listMissingValidators(this.#factsOf(machine)).length > 0 ? 'unchecked' : 'clean'
    }
    machine.mayAct = verdict !== 'wait'
    machine.believesClock ||= machine.mayAct
    const votes = verdict === 'sign' && machine.recordedTo <= machine.height
    machine.hasSigned ||= votes
    return votes
  }

  #makeBlock(signers: readonly Machine[], running: readonly Machine[]): void {
    const needed = quorum(this.#validators.length)
    if (signers.length < needed) return
    this.hasBlock = true

    const isFork = signers.every(({ height }) => height === OLD)
    if (isFork) this.harms.add(this.#now < OPERATORS_MS ? 'fork' : 'confirmed fork')
    if (signers.filter(({ wrongMs }) => wrongMs > 0).length >= needed) this.harms.add('early closing')
    for (const machine of running) Object.assign(machine, { height: machine.height + 5, isOnFork: isFork })
  }

  /** Half of the trustees suffice for a second tally, because a draft may choose that. */
  #count(voters: readonly Machine[]): void {
    const isFork = voters.some(({ isOnFork }) => isOnFork)
    for (const machine of voters.filter(
      ({ isOnFork, startMs }) => isOnFork === isFork && startMs <= this.#now,
    ))
      if (
        !this.#decrypted.has(machine) &&
        this.#ask(machine, { ...COUNT, isBeforeMark: machine.hasMark }).verdict === 'decrypt'
      )
        this.#decrypted.add(machine)
    if (isFork && 2 * this.#decrypted.size >= this.#validators.length) this.harms.add('second tally')
  }

  #ask(machine: Machine, count?: CountFacts): ReturnType<typeof decide> {
    const node = this.#factsOf(machine)
    const facts: Facts = count ? { node, count, wanted: { height: machine.height, ms: HOUR_MS } } : { node }
    const answer = decide(facts)
    if (this.#without === undefined) return answer
    return summariseWaits(
      answer.waits.filter(({ rule }) => rule !== this.#without),
      facts,
    )
  }

  #factsOf(machine: Machine): NodeFacts {
    const { height, disk, answeredAt, standsSince = this.#now } = machine
    const [now, copy, peers] = [this.#now, this.#copy, this.#peersOf(machine)]
    const isPresent = (other: Machine): boolean =>
      peers.includes(other) && other.isOnFork === machine.isOnFork
    const others = this.#validators.filter((other) => other !== machine)
    const runMs = now - machine.startMs
    const wall = OUTAGE_AT + now

    return {
      height,
      isCaughtUp: true,
      isStarting: !machine.hasSigned && !machine.isCleared,
      disk,
      isBarred: disk === 'restored' || machine.recordedTo > height,
      silentHeight: machine.recordedTo > height ? machine.recordedTo : 0,
      signed: height >= NEW ? [{ height: machine.signedTo, round: 0, step: 3 }] : [],
      isOnlyValidator: others.length === 0,
      others: others.map((other) => ({
        name: other.name,
        isOnChain: peers.includes(other) ? isPresent(other) : undefined,
        height:
          isPresent(other) && other.mayAct && other.disk !== 'restored' && other.recordedTo <= other.height
            ? other.height
            : undefined,
      })),
      lowestHead: Math.min(...peers.map((peer) => peer.height)),
      hasLastingWitness: peers.some((peer) => peer.plan.fate === 'running'),
      hasUncheckedWitness: false,
      copies: (copy ? [copy] : []).map(({ name, hasLagged }) => ({
        peer: name,
        address: name,
        height: copy && isPresent(copy) ? copy.height : undefined,
        silentMs: peers.length > 0 ? 0 : runMs,
        isAhead: false,
        hasLagged: hasLagged && peers.length > 0,
      })),
      awaitedCopies: [],
      hasConsent: machine.hasConsent,
      isMarked: machine.isMarked,
      clock: machine.believesClock
        ? undefined
        : {
            wall: wall + machine.wrongMs,
            lastBlockTime: OUTAGE_AT,
            witnessTimes: peers.map(({ wrongMs }) => wall + wrongMs),
            awaitsNtp: false,
          },
      diskTime: 0,
      runMs,
      stallMs: this.hasBlock ? 0 : runMs,
      answeredMs: answeredAt === undefined ? undefined : now - answeredAt,
      standstill: { ms: now - standsSince, growths: 0 },
      timing: { heartbeatMs: 2000, roundTimeoutMs: 3000, idleMs: 2000 },
    }
  }
}

/** Returns the harms of an outage, if the machines follow all rules, or all but one. */
export function listHarms(outage: Outage, without?: RuleName): ReadonlySet<Harm> {
  const world = new World(outage, without)
  const starts = outage.lateMs > 0 ? [0, outage.lateMs] : [0]
  for (const now of starts.flatMap((start) => LOOKS_MS.map((ms) => start + ms)).sort((a, b) => a - b)) {
    world.runAt(now)
    if (world.isWorking) return world.harms
  }

  if (!world.harms.has('fork')) world.harms.add('operator')
  for (let turn = 0; turn < 3 && !world.hasBlock; turn++) {
    world.callOperators()
    world.runAt(OPERATORS_MS + turn * MINUTE_MS)
  }
  return world.harms
}

/** Returns the facts of one of four validators that may sign, with changes. */
export function aNode(changes: Partial<NodeFacts> = {}): NodeFacts {
  const plans = [0, 1, 2, 3].map((): Plan => ({ fate: 'running', isClockWrong: false }))
  return { ...new World({ validators: plans, lateMs: 0 }, undefined).firstFacts, ...changes }
}
