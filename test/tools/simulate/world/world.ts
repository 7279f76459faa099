/**
 * The world of one run: machines, their network, adversaries and voters, on one virtual clock. It carries out
 * the events of the plan and tells what happens; it judges nothing.
 */

import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { NEXT_RELEASE } from '../../../support/ledger/governance-builders.ts'
import { createMemoryHub, type MemoryHub } from '../../../support/network/memory-hub.ts'
import { peerIdOf } from '../../../support/node/node-network.ts'
import { createDice } from '../dice.ts'
import { type Event, type SimulationPlan, seatName } from '../plan.ts'
import type { AdversaryKind, CreateAdversary, Dice } from '../types.ts'
import type { VirtualClock } from './clock.ts'
import { COUNCIL_EVERY_MS, isFree, SimulatedCouncil } from './council.ts'
import { SimulatedDisk } from './disk.ts'
import { strikeBy } from './exchange.ts'
import { SHORT_RESTS } from './ground.ts'
import { type Happened, type MachineSurroundings, SimulatedMachine, STOPPING_MS } from './machine.ts'
import { type LinkFilter, SimulatedNetwork } from './network.ts'
import type { PreparedWorld } from './prepared.ts'
import { strings } from './puppet.ts'
import type { RunStatistics } from './tally.ts'
import type { SimulationTrace } from './trace.ts'

/** How often it is looked at how full the queues are. */
const FILL_EVERY_MS = 1000
/** How long a node that its disk stopped stays down after the disk is well. */
const REPAIR_MS = 400
/** How many of those that have no seat are switched off for good. */
const RETIRING = 0.7

export interface WorldParts {
  readonly plan: SimulationPlan
  readonly prepared: PreparedWorld
  readonly clock: VirtualClock
  readonly trace: SimulationTrace
  readonly tally: RunStatistics
  readonly kinds: Readonly<Record<string, AdversaryKind>>
  readonly tell: (happened: Happened) => void
}

export class SimulatedWorld {
  readonly machines: ReadonlyMap<string, SimulatedMachine>
  readonly #parts: WorldParts
  readonly #network: SimulatedNetwork
  readonly #startMs: number
  /** Those that have not arrived yet. */
  readonly #awaited: Set<string>
  readonly #retired = new Set<string>()
  readonly #council: SimulatedCouncil
  #isHealed = false

  private constructor(
    parts: WorldParts,
    network: SimulatedNetwork,
    machines: ReadonlyMap<string, SimulatedMachine>,
  ) {
    this.#parts = parts
    this.#network = network
    this.machines = machines
    this.#startMs = parts.clock.now()
    this.#awaited = awaited(parts.plan)
    const adversaries = new Set([...parts.plan.adversaries.keys()].map(seatName))
    this.#council = new SimulatedCouncil(parts.prepared.networkId, adversaries)
  }

  static async create(parts: WorldParts): Promise<SimulatedWorld> {
    const { plan, prepared, clock, trace, tally, kinds, tell } = parts
    const dice = createDice(`psephos ${plan.seed}/world`)
    const conspiracies = conspire(plan, kinds, dice)
    const reaches = [...conspiracies.values()].flatMap((create) => create.reaches ?? [])
    const network = new SimulatedNetwork(
      plan.network,
      { clock, trace, tally, dice: dice.fork('network') },
      reaches,
    )
    const hub: MemoryHub = createMemoryHub({}, (passing, arrive) => network.carry(passing, arrive))
    const evaders = new Set(
      [...plan.adversaries].filter(([, kind]) => kinds[kind]!.evadesBans).map(([index]) => seatName(index)),
    )
    const peerIds = new Map(plan.hasKnownPeers ? plan.seats.map(({ name }) => [name, peerIdOf(name)]) : [])
    const around: MachineSurroundings = {
      clock,
      hub,
      network,
      trace,
      tally,
      prepared,
      dice,
      evaders,
      peerIds,
      tell,
    }
    const machines = new Map<string, SimulatedMachine>()
    const late = awaited(plan)
    for (const seat of plan.seats) {
      const isNew = late.has(seat.name)
      const height = isNew ? 0 : prepared.startHeight
      const disk = await SimulatedDisk.with(isNew ? undefined : prepared.content, height)
      const kind = seat.role === 'puppet' ? plan.adversaries.get(seat.index!) : undefined
      const wrap = kind === undefined ? undefined : strings(seat, plan.seats, conspiracies.get(kind)!, around)
      const skewMs = plan.skewsMs.get(seat.name) ?? 0
      const machine = new SimulatedMachine(seat, disk, height, skewMs, around, wrap)
      if (plan.old?.includes(seat.name) === false) machine.install(NEXT_RELEASE)
      if (prepared.version > 1) machine.install(SHORT_RESTS)
      machines.set(seat.name, machine)
    }
    return new SimulatedWorld(parts, network, machines)
  }

  /** Starts everybody, and lets the events come. */
  begin(): void {
    const { plan, clock } = this.#parts
    for (const { name } of plan.seats) if (!this.#awaited.has(name)) this.#machine(name).start()
    for (const event of plan.events) clock.at(this.#startMs + event.atMs, () => this.#carryOut(event))
    this.#lookLater()
    if (plan.isChanging === true) this.#govern()
  }

  /**
   * Faults end: everybody correct is up, everything arrives. Of those that nobody may need, some are switched
   * off instead.
   */
  heal(): void {
    this.#isHealed = true
    this.#network.heal()
    this.#council.adjourn()
    this.#retire()
    for (const machine of this.machines.values()) {
      if (this.#retired.has(machine.seat.name)) continue
      machine.ail(undefined)
      machine.setClock(0)
      machine.start()
      // One that is just stopping by itself is there a moment later.
      this.#parts.clock.after(STOPPING_MS + 1, () => machine.start())
    }
  }

  /** Correct nodes and observers: who runs, and who should. */
  correct(): readonly SimulatedMachine[] {
    return [...this.machines.values()].filter(
      ({ seat: { role, name } }) => role !== 'puppet' && !this.#retired.has(name),
    )
  }

  #retire(): void {
    const { plan, prepared, tell } = this.#parts
    const dice = createDice(`psephos ${plan.seed}/retirement`)
    for (const machine of this.correct()) {
      const { name, index } = machine.seat
      // Trustees owe their decryptions, with a seat or without.
      if (index === undefined || index < prepared.trustees) continue
      if (!isFree(machine) || !dice.chance(RETIRING)) continue
      machine.kill('kill')
      this.#retired.add(name)
      tell({ type: 'retired', seat: name })
    }
  }

  /** Hands a ballot to a node, if it runs. */
  cast(name: string, voter: number, version: number): void {
    const { prepared, tally, tell } = this.#parts
    const mempool = this.#machine(name).node?.mempool
    if (mempool === undefined) return
    const ballot = prepared.ballots.valid(voter, version)
    tally.ballots++
    void mempool.add(ballot.bytes, `voter ${voter}`, true).then(({ code }) => {
      // A ballot wakes a resting node, which can die in its first effect. A dead process gives no answer.
      const isAlive = this.#machine(name).node?.mempool === mempool
      tell({ type: 'cast', seat: name, ballot, outcome: isAlive ? code : 'unanswered' })
    })
  }

  /** Ends every process, so that nothing of this world happens any more. */
  end(): void {
    for (const machine of this.machines.values()) machine.vanish()
  }

  #machine(name: string): SimulatedMachine {
    const machine = this.machines.get(name)
    if (machine === undefined) throw new Error(`nobody is called ${name}`)
    return machine
  }

  #carryOut(event: Event): void {
    const { clock, trace, tally } = this.#parts
    if (this.#isHealed && event.type !== 'cast') return
    if (event.type !== 'cast') trace.fault(clock.now(), JSON.stringify(event))
    switch (event.type) {
      case 'cast':
        this.cast(event.seat, event.voter, event.version)
        break
      case 'strike':
        this.#strike(event)
        break
      case 'arrive':
        this.#awaited.delete(event.seat)
        this.#machine(event.seat).start()
        break
      case 'kill':
      case 'powerCut':
        this.#machine(event.seat).killAfter(event.moments, event.type, () =>
          this.#startLater(event.seat, event.downMs),
        )
        break
      case 'stop':
        this.#machine(event.seat).stop()
        this.#startLater(event.seat, STOPPING_MS + event.downMs)
        break
      case 'ailment':
        this.#ail(event)
        break
      case 'install':
        this.#machine(event.seat).install(NEXT_RELEASE)
        this.#machine(event.seat).kill('kill')
        this.#startLater(event.seat, event.downMs)
        break
      case 'clocks':
        tally.faults.clocksSet++
        this.#setClocks(event.seats, event.wrongMs)
        this.#forAWhile(event.forMs, () => this.#setClocks(event.seats, 0))
        break
      case 'change':
        this.#council.agree(event)
        break
      case 'partition':
        tally.faults.partitions++
        this.#forAWhile(event.forMs, this.#network.obstruct(partition(event)))
        break
      case 'deafness':
        tally.faults.deafness++
        this.#forAWhile(event.forMs, this.#network.obstruct(deafness(event, this.#dice(event))))
        break
    }
  }

  #strike({ seat, registrar, voters }: Event & { readonly type: 'strike' }): void {
    const { networkId, draft } = this.#parts.prepared
    const strike = strikeBy(networkId, draft.uuid, registrar, voters)
    void this.#machine(seat).node?.mempool.add(encodeTransaction(strike), registrar, true)
  }

  #ail({ seat, ailment, forMs }: Event & { readonly type: 'ailment' }): void {
    const machine = this.#machine(seat)
    machine.ail(ailment)
    this.#parts.clock.after(forMs, () => {
      if (this.#isHealed) return
      machine.ail(undefined)
      this.#startLater(seat, REPAIR_MS)
    })
  }

  #setClocks(seats: readonly string[], wrongMs: number): void {
    if (wrongMs !== 0 && this.#isHealed) return
    for (const name of seats) this.#machine(name).setClock(wrongMs)
  }

  #startLater(name: string, afterMs: number): void {
    this.#parts.clock.after(afterMs, () => {
      if (!this.#awaited.has(name) && !this.#retired.has(name)) this.#machine(name).start()
    })
  }

  #forAWhile(ms: number, end: () => void): void {
    this.#parts.clock.after(ms, () => {
      end()
      return false
    })
  }

  #dice(event: Event): Dice {
    return createDice(`psephos ${this.#parts.plan.seed}/${JSON.stringify(event)}`)
  }

  #govern(): void {
    const { clock } = this.#parts
    clock.after(COUNCIL_EVERY_MS, () => {
      this.#council.look(this.correct(), clock.now())
      this.#govern()
    })
  }

  #lookLater(): void {
    this.#parts.clock.after(FILL_EVERY_MS, () => {
      for (const { seat, node } of this.correct()) {
        if (node !== undefined) this.#parts.tell({ type: 'fill', seat: seat.name, queues: node.queues() })
      }
      this.#lookLater()
      return false
    })
  }
}

/** Who begins later than the others, with an empty disk. */
function awaited({ events }: SimulationPlan): Set<string> {
  return new Set(events.flatMap((event) => (event.type === 'arrive' ? [event.seat] : [])))
}

function conspire(
  plan: SimulationPlan,
  kinds: Readonly<Record<string, AdversaryKind>>,
  dice: Dice,
): ReadonlyMap<string, CreateAdversary> {
  const names = [...new Set(plan.adversaries.values())]
  return new Map(names.map((name) => [name, kinds[name]!.conspire(dice.fork(`adversaries ${name}`))]))
}

function partition({ members, isMutual }: Event & { readonly type: 'partition' }): LinkFilter {
  const inside = new Set(members)
  return (from, to) => (inside.has(to) ? !inside.has(from) : isMutual && inside.has(from))
}

function deafness(
  { kinds, members, percent }: Event & { readonly type: 'deafness' },
  dice: Dice,
): LinkFilter {
  const deaf = new Set(members)
  return (_, to, kind) => deaf.has(to) && kinds.includes(kind() ?? '') && dice.chance(percent / 100)
}
