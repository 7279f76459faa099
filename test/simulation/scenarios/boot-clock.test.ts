/** Machines that boot with a wrong clock, or whose clock is set later (`node/safety/clock-rule.ts`). */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../core/crypto/hash.ts'
import { isBeforeClosing } from '../../../core/ledger/record/status.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { listOperatorTasks } from '../../../node/monitoring/health/operator-tasks.ts'
import { NTP_WAIT_MS, RECENT_BOOT_MS } from '../../../node/safety/limits.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import type { NtpState } from '../../../node/system/time/machine-time.ts'
import { aBallot, cast } from '../../support/ledger/ledger-builders.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  electionAt,
  type NodeDisk,
  type NodeNetwork,
  nameOf,
} from '../../support/node/node-network.ts'

const HOUR_MS = 3_600_000
/** Time for two polls, and for a block. */
const MOMENT_MS = 5000

const peerOf = (index: number): string => derivePeerName(sha256(nameOf(index)))
const addressOf = (index: number): string => `/ip4/192.0.2.1/tcp/7000/p2p/${peerOf(index)}`

/** A validator, or an observer if its index has no seat. */
class Machine {
  wrongMs = 0
  ntp: NtpState = 'unknown'
  uptimeMs = 0
  peers: readonly string[] = []
  #confirmedAt: number | undefined
  readonly #network: NodeNetwork
  readonly #index: number
  readonly #disk: NodeDisk = aDisk()

  constructor(network: NodeNetwork, index: number) {
    this.#network = network
    this.#index = index
  }

  async boot(wrongMs = 0): Promise<void> {
    const { clock, hub, genesis, start, stop, running } = this.#network
    if (running.has(this.#index)) await stop(this.#index)
    this.wrongMs = wrongMs
    const bootedAt = clock.monotonic() - this.uptimeMs
    const ports = {
      ...this.#disk,
      clock: { ...clock, now: () => clock.now() + this.wrongMs },
      machineTime: {
        fetchNtpState: async () => this.ntp,
        loadConfirmation: async () => this.#confirmedAt,
        uptimeMs: () => clock.monotonic() - bootedAt,
      },
      transport: hub.transport(peerOf(this.#index)),
      peers: () => this.peers,
    }
    await start(this.#index, ports, this.#index < genesis.validators.length ? {} : { keys: {} })
  }

  confirm(): void {
    this.#confirmedAt = this.#network.clock.now() + this.wrongMs
  }

  get report(): Diagnostics {
    return this.#network.running.get(this.#index)!.node.diagnostics()
  }

  /** Returns what the status says about clocks. */
  get said(): readonly string[] {
    const { report } = this
    const tasks = listOperatorTasks(report, undefined, 0).filter(({ code }) => code === 'clock')
    const texts = report.situations.map(({ text }) => text).filter((text) => text.includes('clock'))
    return [...texts, ...tasks.map(({ urgency, command }) => `${urgency}: ${command}`)]
  }

  async makesBlocks(): Promise<boolean> {
    const { height } = this.report
    await this.#network.run(MOMENT_MS)
    return this.report.height > height
  }
}

/** Runs a test with `n` running validators. One further machine is off. */
function withMachines(
  n: number,
  test: (network: NodeNetwork, first: Machine, second: Machine, ...more: Machine[]) => Promise<void>,
) {
  return async () => {
    const seats = Array.from({ length: n }, (_, index) => index)
    const addresses = Object.fromEntries(seats.map((index) => [nameOf(index), [addressOf(index)]]))
    const network = aNodeNetwork(n, SILENT, undefined, { addresses })
    const machines = [...seats, n].map((index) => new Machine(network, index))
    for (const machine of machines.slice(0, n)) await machine.boot()
    await network.runUntil(() => network.height(0) > 0, MOMENT_MS, 'the first block')
    await test(network, machines[0]!, machines[1]!, ...machines.slice(2))
    await network.stopAll()
  }
}

function waits(why: string, urgency = 'now'): readonly string[] {
  return [
    `The node signs nothing, because the clock of this machine ${why}.`,
    `${urgency}: psephos confirm-clock --home DIR`,
  ]
}

describe('the only validator', () => {
  it(
    'closes no election if it boots with a fast clock beside its copy, and goes on after the correction',
    withMachines(1, async (network, validator, copy) => {
      await copy.boot()
      validator.peers = [addressOf(1)]
      const { uuid } = await anOpenElection(network, 1, 1, 6 * HOUR_MS)
      await validator.boot(9 * HOUR_MS)
      assert.equal(await validator.makesBlocks(), false)
      assert.deepEqual(validator.said, waits('is 9 h ahead of the clock of another node'))
      assert.equal(validator.report.checks.find(({ name }) => name === 'clock')?.ok, false)

      validator.wrongMs = 0
      assert.equal(await validator.makesBlocks(), true)
      assert.ok(isBeforeClosing(network.record(0, uuid)))
      assert.deepEqual(validator.said, [])
    }),
  )

  it(
    'takes no ballot after the closing if it boots with a slow clock, and follows the correction at once',
    withMachines(1, async (network, validator) => {
      const { uuid } = await anOpenElection(network, 1, 1, 10_000)
      const late = cast(aBallot(electionAt(network, 0, uuid), 0, [[1, 0]]))
      await network.stop(0)
      await network.run(20_000)
      await validator.boot(-5 * HOUR_MS)
      await network.submit(0, late)
      assert.equal(await validator.makesBlocks(), false)
      assert.deepEqual(validator.said, waits('is 5 h behind the last block'))

      validator.wrongMs = 0
      assert.equal(await validator.makesBlocks(), true)
      const record = network.record(0, uuid)
      assert.deepEqual([isBeforeClosing(record), record?.ballots, validator.said], [false, 0, []])
    }),
  )

  it(
    'doubts a wrong clock although the system calls it synchronised',
    withMachines(1, async (_, validator, copy) => {
      await copy.boot()
      Object.assign(validator, { peers: [addressOf(1)], ntp: 'synchronised' })
      for (const [wrongMs, why] of [
        [2 * HOUR_MS, 'is 2 h ahead of the clock of another node'],
        [-5 * HOUR_MS, 'is 5 h behind the last block'],
      ] as const) {
        await validator.boot(wrongMs)
        assert.equal(await validator.makesBlocks(), false)
        assert.deepEqual(validator.said, waits(why))
      }
    }),
  )

  it(
    'goes on at once after a long outage, whatever time a stranger tells',
    withMachines(1, async (network, validator, stranger) => {
      await network.stop(0)
      await network.run(1000 * HOUR_MS)
      await stranger.boot(9 * HOUR_MS)
      await validator.boot()
      const { height } = validator.report
      await network.runUntil(() => network.height(0) > height, 1500, 'a block')
    }),
  )

  for (const [how, mend] of Object.entries<(validator: Machine, copy: Machine) => unknown>({
    'the clock of the copy is corrected': (_, copy) => Object.assign(copy, { wrongMs: 0 }),
    'the operator confirms its own': (validator) => validator.confirm(),
  }))
    it(
      `waits beside a copy with a wrong clock until ${how}`,
      withMachines(1, async (_, validator, copy) => {
        await copy.boot(HOUR_MS)
        validator.peers = [addressOf(1)]
        await validator.boot()
        assert.equal(await validator.makesBlocks(), false)
        mend(validator, copy)
        assert.equal(await validator.makesBlocks(), true)
      }),
    )

  it(
    'needs a confirmation at each start while the time of the chain is ahead',
    withMachines(1, async (_, validator) => {
      await validator.boot(HOUR_MS)
      assert.equal(await validator.makesBlocks(), true)
      for (let start = 0; start < 2; start++) {
        await validator.boot()
        assert.equal(await validator.makesBlocks(), false)
        validator.confirm()
        assert.equal(await validator.makesBlocks(), true)
      }
    }),
  )

  it(
    'waits for NTP only after a boot, and only for a limited time',
    withMachines(1, async (network, validator) => {
      validator.ntp = 'pending'
      await validator.boot()
      await network.run(NTP_WAIT_MS - 2 * MOMENT_MS)
      assert.equal(await validator.makesBlocks(), false)
      assert.deepEqual(validator.said, waits('has not been set by NTP yet', 'soon'))
      await network.run(MOMENT_MS)
      assert.equal(await validator.makesBlocks(), true)

      validator.uptimeMs = RECENT_BOOT_MS
      await validator.boot()
      assert.equal(await validator.makesBlocks(), true)
    }),
  )

  it(
    "follows NTP's first correction at once, but holds a later jump until the operator confirms it",
    withMachines(1, async (network, validator) => {
      const aheadHours = (): number =>
        Math.round((validator.report.blockTime - network.clock.now()) / HOUR_MS)
      Object.assign(validator, { wrongMs: HOUR_MS, ntp: 'synchronised' })
      await network.run(MOMENT_MS)
      assert.equal(aheadHours(), 1)

      validator.wrongMs = 9 * HOUR_MS
      assert.equal(await validator.makesBlocks(), true)
      assert.deepEqual([aheadHours(), validator.said], [1, ['now: psephos confirm-clock --home DIR']])
      validator.confirm()
      await network.run(MOMENT_MS)
      assert.deepEqual([aheadHours(), validator.said], [9, ['soon: timedatectl']])
    }),
  )
})

describe('four validators', () => {
  it(
    'go on after a power cut without the one whose clock is wrong',
    withMachines(4, async (network, ...machines) => {
      const [wrong, ...right] = machines.slice(0, 4)
      await network.stopAll()
      await wrong!.boot(9 * HOUR_MS)
      for (const machine of right) await machine.boot()
      await network.run(MOMENT_MS)
      assert.equal(await right[0]!.makesBlocks(), true)
      assert.deepEqual(wrong!.said, waits('is 9 h ahead of the clock of another node'))
      assert.deepEqual(
        right.flatMap(({ said }) => said),
        [],
      )
    }),
  )

  it(
    'wait for NTP if their clocks are wrong alike',
    withMachines(4, async (network, ...machines) => {
      const validators = machines.slice(0, 4)
      await network.stopAll()
      for (const machine of validators) await Object.assign(machine, { ntp: 'pending' }).boot(9 * HOUR_MS)
      assert.equal(await machines[0].makesBlocks(), false)
      for (const machine of validators) Object.assign(machine, { wrongMs: 0, ntp: 'synchronised' })
      assert.equal(await machines[0].makesBlocks(), true)
      assert.ok(machines[0].report.blockTime <= network.clock.now())
    }),
  )
})
