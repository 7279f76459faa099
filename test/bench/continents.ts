/**
 * Simulates the agreement on a nearly empty block, among validators that are spread evenly over five
 * continents. The consensus core is the real one. Machines and links are a model:
 * - Two networks of real daemons (`validators.ts`) give the costs. Their difference is the cost of the
 *   further votes, including their share of offers, certificates and status requests. The rest is the cost of
 *   a block.
 * - Each validator has one core, and a line of 100 Mbit/s on which it sends a message to one peer after the
 *   other. No packet is lost, and all links exist.
 * - Messages are repeated twice a round, round changes have the short form, and a proposal also arrives from
 *   each mesh peer.
 */
import {
  type AuthenticMessage,
  createState,
  type Effect,
  type Input,
  maxFaulty,
  SIGNED_BYTES,
  type State,
  signaturesOf,
  step,
} from '../../consensus/index.ts'
import { DEFAULT_PARAMETERS } from '../../core/ledger/index.ts'
import { MESH_PEERS } from '../../network/index.ts'
import { shortened } from '../../node/consensus/short-round-change.ts'
import type { Timer } from '../../node/index.ts'
import { VirtualClock } from '../simulator/world/clock.ts'
import { block, messageOf, someValidators } from '../support/consensus/builders.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'
import { FEW, measureBesideFew } from './validators.ts'

const SIZES = [31, 100, 200]
/** Assumed one-way delays between Europe, North America, South America, East Asia and Australia. */
const DELAYS_MS = [
  [10, 45, 100, 115, 140],
  [45, 20, 60, 75, 100],
  [100, 60, 15, 130, 155],
  [115, 75, 130, 20, 55],
  [140, 100, 155, 55, 10],
]
const LINE_BYTES_PER_MS = 12_500
/** Maximum mean number of rounds for a block of the real daemons. */
const MAX_ROUNDS = 1.1
const GIVE_UP_MS = 60_000

const CASES = {
  calm: 'all validators run',
  third: 'as many validators as possible are down, but not the proposer',
  'lost-round': 'all commits of the first round are lost',
} as const
type Case = keyof typeof CASES

/** What a validator uses once for each block, and for each vote of another validator. */
type Costs = Readonly<Record<'cpu' | 'bytes', { readonly block: number; readonly vote: number }>>

export async function run(report: BenchReporter, options: BenchOptions): Promise<void> {
  const { validators } = options
  if (validators <= FEW) throw new Error(`--validators must be more than ${FEW}`)
  const { few, many } = await measureBesideFew(report, options)
  if (Math.max(few.rounds, many.rounds) > MAX_ROUNDS)
    throw new Error(
      'rounds timed out, so the costs are wrong: stop other programs, or give fewer --validators',
    )
  const costOf = (figure: keyof Costs): Costs[keyof Costs] => {
    const vote = (many[figure] - few[figure]) / (2 * (validators - FEW))
    if (!(vote > 0))
      throw new Error('the two networks differ too little: give more --validators or --seconds')
    return { vote, block: Math.max(0, few[figure] - 2 * (FEW - 1) * vote) }
  }
  const costs = { cpu: costOf('cpu'), bytes: costOf('bytes') }
  for (const what of ['block', 'vote'] as const)
    report(`continents.${what}`, costs.cpu[what], 'ms', {
      note: `and ${costs.bytes[what].toFixed(0)} B, measured`,
    })
  for (const [name, note] of Object.entries(CASES) as [Case, string][]) {
    const reference = await new Simulation(FEW, name, costs).run()
    for (const n of SIZES) {
      const outcome = await new Simulation(n, name, costs).run()
      for (const [figure, unit] of [
        ['finality', 'ms'],
        ['bytes', 'B'],
      ] as const) {
        const against = [`${FEW} validators`, reference[figure]] as const
        report(`continents.${n}.${name}.${figure}`, outcome[figure], unit, { note, against })
      }
    }
  }
}

interface Machine {
  readonly index: number
  readonly sent: AuthenticMessage[]
  state: State
  coreFreeAt: number
  lineFreeAt: number
  receivedBytes: number
  timer?: Timer
  finalAt?: number
}

class Simulation {
  readonly #clock = new VirtualClock(0)
  readonly #case: Case
  readonly #costs: Costs
  readonly #machines: readonly Machine[]

  constructor(n: number, name: Case, costs: Costs) {
    this.#case = name
    this.#costs = costs
    const options = { height: 1, validators: someValidators(n), timing: DEFAULT_PARAMETERS }
    this.#machines = Array.from({ length: name === 'third' ? n - maxFaulty(n) : n }, (_, index) => ({
      index,
      sent: [],
      state: createState({ ...options, self: index }),
      coreFreeAt: 0,
      lineFreeAt: 0,
      receivedBytes: costs.bytes.block,
    }))
  }

  /** Returns the time until the last validator has the final block, and the median of the received bytes. */
  async run(): Promise<{ readonly finality: number; readonly bytes: number }> {
    for (const machine of this.#machines) {
      this.#work(machine, 0, { type: 'work' })
      this.#repeatLater(machine)
    }
    await this.#clock.run(GIVE_UP_MS)
    return {
      finality: Math.max(...this.#machines.map(({ finalAt }) => finalAt ?? Number.POSITIVE_INFINITY)),
      bytes: median(this.#machines.map(({ receivedBytes }) => receivedBytes)),
    }
  }

  /** Sets a timer. Returning false tells the clock that the work starts no promise. */
  #at(time: number, work: () => void): Timer {
    return this.#clock.at(time, () => {
      work()
      return false
    })
  }

  /** Gives an input to the consensus core, after earlier work and its own cost. */
  #work(machine: Machine, costMs: number, input: Input): void {
    machine.coreFreeAt = Math.max(machine.coreFreeAt, this.#clock.now()) + costMs
    this.#at(machine.coreFreeAt, () => this.#step(machine, input))
  }

  #step(machine: Machine, input: Input): void {
    const { state, effects } = step(machine.state, input)
    machine.state = state
    for (const effect of effects) this.#carryOut(machine, effect)
  }

  #carryOut(machine: Machine, effect: Effect): void {
    const blockMs = this.#costs.cpu.block
    if (effect.type === 'buildBlock') {
      this.#work(machine, blockMs, { type: 'blockBuilt', round: effect.round, blockId: block(effect.round) })
    } else if (effect.type === 'checkBlock') {
      this.#work(machine, blockMs, { type: 'blockChecked', blockId: effect.blockId, isValid: true })
    } else if (effect.type === 'setTimer') {
      machine.timer?.cancel()
      const timeout = { type: 'timeout', round: effect.round } as const
      machine.timer = this.#at(this.#clock.now() + effect.afterMs, () => this.#work(machine, 0, timeout))
    } else if (effect.type === 'sign') {
      const message = messageOf(effect.draft, machine.index)
      machine.sent.push(message)
      this.#send(machine, message)
      this.#step(machine, { type: 'message', message })
    } else if (effect.type === 'resend') {
      this.#send(machine, effect.message as AuthenticMessage)
    } else if (effect.type === 'finalise') {
      machine.finalAt = this.#clock.now()
    }
  }

  #repeatLater(machine: Machine): void {
    this.#at(this.#clock.now() + DEFAULT_PARAMETERS.roundTimeoutMs / 2, () => {
      if (machine.finalAt !== undefined) return
      for (const message of machine.sent)
        if (message.signed.statement.round >= machine.state.round - 1) this.#send(machine, message)
      this.#repeatLater(machine)
    })
  }

  #send(from: Machine, message: AuthenticMessage): void {
    if (this.#case === 'lost-round' && message.kind === 'commit' && message.signed.statement.round === 0)
      return
    const bytes = this.#costs.bytes.vote + SIGNED_BYTES * (signaturesOf(shortened(message)).length - 1)
    const others = [...this.#machines.slice(from.index + 1), ...this.#machines.slice(0, from.index)]
    const copies = message.kind === 'proposal' ? Math.min(1 + MESH_PEERS, others.length) : 1
    for (const to of others) {
      from.lineFreeAt = Math.max(from.lineFreeAt, this.#clock.now()) + bytes / LINE_BYTES_PER_MS
      const delayMs = DELAYS_MS[from.index % DELAYS_MS.length]![to.index % DELAYS_MS.length]!
      to.receivedBytes += copies * bytes
      this.#at(from.lineFreeAt + delayMs, () =>
        this.#work(to, this.#costs.cpu.vote, { type: 'message', message }),
      )
    }
  }
}
