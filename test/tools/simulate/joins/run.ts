/**
 * One seed: a validator, and perhaps an observer, join while an election runs, a disposal and a removal take effect, and
 * machines lose their power. test/tools/simulate/README.md describes the profiles and checkers.
 */
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import { encodeTransaction, transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { encodeIds } from '../../../../network/messages/transactions.ts'
import { dataPaths } from '../../../../node/home/home.ts'
import { markHomeRestored } from '../../../../node/home/marks.ts'
import { withMemoized } from '../../../support/basics/memoized-arithmetic.ts'
import { memoizeSignatures } from '../../../support/consensus/memoized-signatures.ts'
import { transactionsOf } from '../../../support/ledger/disposals.ts'
import { RELEASE, requestedBy, TWO_REGISTRARS } from '../../../support/ledger/endings.ts'
import { createMemoryHub } from '../../../support/network/memory-hub.ts'
import { choose, createDice } from '../dice.ts'
import type { NotedSeed } from '../notes.ts'
import type { SeedTask } from '../workers.ts'
import { VirtualClock } from '../world/clock.ts'
import { hermetic } from '../world/hermetic.ts'
import type { WriteLine } from '../world/trace.ts'
import { ADVERSARIES, createTampering } from './adversaries.ts'
import { ERASURES, JoinCheckers } from './checkers.ts'
import { HOME, JoinDisk } from './disk.ts'
import { FOUNDERS, LIVE, MAX_LEAD_MS, NEWCOMER, prepareStart, type Stop } from './history.ts'
import { JoinMachine, type Surroundings } from './machine.ts'
import { ERASURE_STEPS, JOIN_STEPS, listPhases, type Step } from './steps.ts'
import { Voters } from './voters.ts'

export const PROFILES: readonly string[] = ['new', 'behind', 'restored', 'far-behind']
/** A long history costs several times as much, so few seeds have one. */
const LONG_EVERY = 50

/** How long the planned faults and the joins take to begin. Aimed power cuts wait for their steps for ever. */
const FAULTS_MS = 9000
/** How long the nodes then have. Each failed attempt of a join or an erasure doubles its wait. */
const FINISH_MS = 300_000
const LOOK_MS = 500

interface World extends Surroundings {
  /** The founders, the new validator, and perhaps an observer. */
  readonly machines: readonly JoinMachine[]
}

export function runJoins(task: SeedTask, write?: WriteLine): Promise<NotedSeed> {
  const { seed, profile = PROFILES[seed % LONG_EVERY === 0 ? 3 : seed % 3]! } = task
  const run = async (): Promise<NotedSeed> => {
    const world = await createWorld(seed, profile, write)
    const { checkers, notes, machines } = world
    const onRejection = (error: unknown): void =>
      checkers.convict('crash', `unhandled: ${(error as Error).stack ?? error}`)
    process.on('unhandledRejection', onRejection)
    try {
      const voters = new Voters(world, machines, FAULTS_MS)
      await planFaults(world, profile)
      await pass(world, FAULTS_MS)
      await finish(world, voters)
    } finally {
      for (const machine of machines) machine.cutPower()
      process.off('unhandledRejection', onRejection)
    }
    return { seed, violation: checkers.violation, notes: [`profile ${profile}`, ...notes] }
  }
  memoizeSignatures()
  return withMemoized(() => hermetic(run))
}

async function createWorld(seed: number, profile: string, write: WriteLine | undefined): Promise<World> {
  const dice = createDice(`joins ${seed}`)
  const start = await prepareStart({
    isLong: profile === 'far-behind',
    leadMs: dice.between(-2000, MAX_LEAD_MS),
    removalBlocks: dice.between(0, 9),
  })
  const clock = new VirtualClock(start.chain.state.head.time + 1)
  const hub = createMemoryHub(
    { now: () => clock.now(), setTimer: (ms, callback) => clock.after(ms, callback) },
    (_, arrive) => void clock.after(dice.between(1, 30), arrive),
  )
  const world = {
    start,
    clock,
    hub,
    dice,
    write,
    checkers: new JoinCheckers(start),
    notes: new Set<string>(),
  }

  const machines: JoinMachine[] = []
  for (const seat of FOUNDERS)
    machines.push(new JoinMachine(world, await JoinDisk.create(start.disks.head, true), seat))
  const pickDisk = (): Promise<JoinDisk> => {
    const stop = dice.pick<Stop>(['prepared', 'voting', 'declared'])
    return JoinDisk.create(profile.endsWith('behind') ? start.disks[stop] : undefined)
  }
  const own = profile === 'restored' ? await JoinDisk.create(start.disks.head) : await pickDisk()
  machines.push(new JoinMachine(world, own, NEWCOMER))
  if (dice.chance(0.25)) machines.push(new JoinMachine(world, await pickDisk()))
  return { ...world, machines }
}

async function planFaults(world: World, profile: string): Promise<void> {
  const { machines, start, dice, clock, hub, checkers, notes } = world
  const [founders, joiners] = [machines.slice(0, FOUNDERS.length), machines.slice(FOUNDERS.length)]
  const sometime = (act: () => void): void => void clock.after(dice.between(0, FAULTS_MS), act)
  for (const machine of founders) machine.startAfter(0)
  for (const machine of joiners) machine.startAfter(dice.between(0, FAULTS_MS))
  for (const machine of joiners) if (dice.chance(0.25)) machine.maxDelayMs = 700
  if (profile === 'restored') await planRestore(world, joiners[0]!)

  if (dice.chance(0.8)) {
    const [machine, name] = [dice.pick(founders), dice.pick(Object.keys(ADVERSARIES))]
    machine.tampering = createTampering(
      name,
      { dice: dice.fork('adversary'), history: start.chain.blocks },
      (protocol) => notes.add(`an adversary ${name}: ${protocol}`),
    )
    checkers.adversaries.add(machine.peer)
  }

  const aimAt = (machine: JoinMachine, steps: readonly Step[], maxCuts: number): void => {
    for (const step of choose(dice, steps, dice.between(0, maxCuts)))
      machine.cuts.push({ step, phase: dice.pick(listPhases(step)), skips: dice.pick([0, 0, 0, 1, 2]) })
  }
  for (const machine of joiners) aimAt(machine, JOIN_STEPS, 2)
  for (const machine of machines) aimAt(machine, ERASURE_STEPS, 1)

  // A machine that is off for long misses the disposal or the removal.
  for (const machine of choose(dice, machines, dice.between(0, 2)))
    sometime(() => machine.isOn && machine.cutPower(dice.between(50, dice.pick([1000, 9000]))))
  for (let links = dice.between(0, 3); links > 0; links--) {
    const [one, other] = choose(dice, machines, 2) as [JoinMachine, JoinMachine]
    sometime(() => {
      hub.cut(one.peer, other.peer)
      clock.after(dice.between(200, 6000), () => hub.heal(one.peer, other.peer))
    })
  }
}

/**
 * The validator loses its disk just after a vote, and returns with an empty home that is marked as restored. If
 * another validator is off meanwhile, the network waits at the height of that vote.
 */
async function planRestore({ dice, clock, machines, notes }: World, machine: JoinMachine): Promise<void> {
  const empty = await JoinDisk.create()
  await markHomeRestored(dataPaths(HOME), 'Restored.', empty.openFiles())
  machine.startAfter(0)
  clock.after(dice.between(0, FAULTS_MS / 2), () => {
    machine.onVote = () => {
      machine.onVote = undefined
      machine.cutPower(dice.between(200, 3000))
      machine.disk = empty
      notes.add('a validator loses its disk after a vote')
      if (dice.chance(0.5)) machines[dice.pick(FOUNDERS)]!.cutPower(dice.between(3000, 8000))
    }
  })
}

function pass({ clock, checkers }: World, ms: number): Promise<void> {
  return clock.run(clock.now() + ms, () => checkers.violation !== undefined)
}

/** Lets time pass until the nodes say that their work is done, or for too long. Then judges the correct ones. */
async function finish(world: World, voters: Voters): Promise<void> {
  const { clock, checkers, machines } = world
  const [healedHeight, end] = [checkers.height, clock.now() + FINISH_MS]
  const correct = machines.filter(({ tampering }) => tampering === undefined)

  const findLate = (): string | undefined => {
    const minHeight = Math.max(healedHeight + 1, checkers.removalHeight, checkers.disposalHeight ?? Infinity)
    for (const [seat, { name, node, isValidator }] of machines.entries()) {
      if (node === undefined) return `${name} does not run`
      const { result } = electionRecord(node.chain.state(), LIVE) ?? {}
      if (node.chain.height() < minHeight || result === undefined)
        return `${name} is at height ${node.chain.height()} without a result: ${node.diagnostics().waiting}`
      if (isValidator && (checkers.committed.get(seat) ?? 0) <= healedHeight) return `${name} does not sign`
    }
    return undefined
  }
  const isDone = async (): Promise<boolean> => {
    if (findLate() !== undefined) return false
    const notes = await Promise.all(correct.map(({ disk }) => disk.countNotes()))
    return notes.every(({ missing, erased }) => missing === 0 && erased === ERASURES)
  }
  while (clock.now() < end && checkers.violation === undefined && !(await isDone())) {
    releaseAfterOutage(world)
    await pass(world, LOOK_MS)
  }
  if (checkers.violation !== undefined) return

  const late = findLate()
  if (late !== undefined) return checkers.convict('joined', late)
  for (const machine of machines) {
    machine.cuts = []
    machine.onVote = undefined
  }
  for (const machine of correct) {
    const { chain } = machine.node!
    await checkers.checkDisk(machine, chain.height())
    voters.checkResult(machine.name, electionRecord(chain.state(), LIVE)?.result)
  }
  await askForTransactions(world, correct)
}

/** After an outage near the closing, the count waits for the registrars. */
function releaseAfterOutage({ machines, start, notes }: World): void {
  const { node } = machines[0]!
  const state = node?.chain.state()
  if (state === undefined || electionRecord(state, LIVE)?.ending?.awaits !== 'standstill') return

  notes.add('the registrars release the count after an outage')
  for (const name of TWO_REGISTRARS) {
    const release = requestedBy({ ...start.chain, state }, name, LIVE, RELEASE)
    void node?.mempool.add(encodeTransaction(release), undefined, true)
  }
}

/** Asks each node for the ballots, rolls and files of the history, which tests its index and its caches. */
async function askForTransactions(world: World, machines: readonly JoinMachine[]): Promise<void> {
  const { hub, start, clock, checkers } = world
  const wanted = transactionsOf(start.chain).filter(({ kind }) =>
    ['ballot', 'rollChunk', 'filePiece'].includes(kind),
  )
  const client = hub.transport('client')
  await client.start()

  let isOver = false
  const ask = async ({ name, peer }: JoinMachine): Promise<void> => {
    for (const transaction of wanted) {
      const answer = client.request(peer, 'transactions', encodeIds([transactionId(transaction)]))
      checkers.checkAnswer(
        name,
        encodeTransaction(transaction),
        await Array.fromAsync(answer).catch(() => []),
      )
    }
  }
  void Promise.all(machines.map(ask)).then(() => (isOver = true))
  await clock.run(clock.now() + FINISH_MS, () => isOver)
  if (!isOver) checkers.convict('kept', 'a node does not answer a request for a transaction')
}
