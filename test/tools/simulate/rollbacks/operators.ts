/** Operators who do only what their nodes print, by the functions behind the commands. */

import { statusOf } from '../../../../core/ledger/record/status.ts'
import { releaseFigures } from '../../../../core/ledger/requests/figures.ts'
import { OperatorConsent } from '../../../../node/home/consent.ts'
import { dataPaths } from '../../../../node/home/home.ts'
import { markHomeRestored } from '../../../../node/home/marks.ts'
import { listOperatorTasks, type OperatorTask } from '../../../../node/monitoring/health/operator-tasks.ts'
import { openDecryptionRecords } from '../../../../node/safety/trustee-decryptions.ts'
import { NodeError } from '../../../../node/system/error.ts'
import { anAct } from '../../../support/ledger/ledger-builders.ts'
import { HOME, type RollbackMachine, type RollbackWorld } from './world.ts'

export function tasksAt({ node }: RollbackMachine): readonly OperatorTask[] {
  const report = node?.diagnostics()
  return report === undefined ? [] : listOperatorTasks(report, undefined, report.now)
}

/** Returns the block in the printed `repair --confirm-block`, if the status prints that command. */
export function blockToConfirm(machine: RollbackMachine): string | undefined {
  return /--confirm-block (\S+)/.exec(`${tasksAt(machine).map(({ command }) => `${command} `)}`)?.[1]
}

export class Operators {
  /** What the operators had to do, and what was lost. */
  readonly notes: Set<string> = new Set()
  readonly #world: RollbackWorld
  readonly #repaired = new Set<RollbackMachine>()
  #confirming: RollbackMachine | undefined

  constructor(world: RollbackWorld) {
    this.#world = world
  }

  /** Looks once at each machine that is not lost for good. */
  async look(): Promise<void> {
    const machines = this.#world.machines.filter(({ isLost }) => !isLost)
    for (const machine of machines) await this.#repair(machine)
    if (machines.some(({ node }) => node === undefined)) return

    this.#setClocks(machines)
    await this.#confirm(machines)
    for (const machine of machines) await this.#allow(machine)
    releaseCount(this.#world, machines[0]!)
  }

  /** Does what a plain `psephos repair` does after `key-in-use`, once, and starts the node. */
  async #repair(machine: RollbackMachine): Promise<void> {
    const { failure } = machine
    if (!(failure instanceof NodeError) || failure.code !== 'key-in-use' || this.#repaired.has(machine))
      return
    this.#repaired.add(machine)
    this.notes.add('repair')

    const [{ files }, paths] = [await machine.atRest(), dataPaths(HOME)]
    if ((await files.read(paths.keyInUse, 1000)) !== undefined) {
      await openDecryptionRecords(HOME, files).markRestored(this.#world.clock.now())
      await markHomeRestored(paths, 'Repaired.', files)
    }
    machine.start()
  }

  /** Sets a wrong clock that has no NTP, if its node has a task for that. The task of one of two names both. */
  #setClocks(machines: readonly RollbackMachine[]): void {
    const wrong = machines.filter(({ wrongMs, ntp }) => wrongMs !== 0 && ntp === 'unknown')
    if (wrong.length === 0) return
    const hasTask = (machine: RollbackMachine): boolean =>
      tasksAt(machine).some(({ code }) => code === 'clock')
    for (const machine of machines.length === 2 && machines.some(hasTask) ? wrong : wrong.filter(hasTask)) {
      this.notes.add('set a clock')
      machine.wrongMs = 0
    }
  }

  /** Compares the last blocks by telephone. One operator confirms at a time, and none ends a node's patience. */
  async #confirm(machines: readonly RollbackMachine[]): Promise<void> {
    if (machines.some(({ node }) => node?.diagnostics().patienceMs !== undefined)) return
    if (this.#confirming !== undefined && blockToConfirm(this.#confirming) !== undefined) return
    const machine = machines.find(blockToConfirm)
    this.#confirming = undefined
    if (machine === undefined || machines.some(({ height }) => height > machine.height)) return

    const consent = new OperatorConsent(HOME, machine.files)
    const wait = await consent.loadRequest()
    if (wait === undefined || wait.block !== blockToConfirm(machine)) return
    this.notes.add('confirm')
    this.#confirming = machine
    void consent.confirmLastBlock(wait)
  }

  /** Runs `trustee allow`, unless a count may have begun in blocks that are lost. */
  async #allow(machine: RollbackMachine): Promise<void> {
    const decryptions = openDecryptionRecords(HOME, machine.files)
    const [waiting] = await decryptions.loadAwaitingPermission()
    if (waiting === undefined || machine.election?.phase === 'tallied' || blockToConfirm(machine)) return
    const { hasLostCount } = this.#world.checkers
    this.notes.add(hasLostCount ? 'refused a second count' : 'trustee allow')
    if (!hasLostCount) void decryptions.allow(waiting, waiting.hash)
  }
}

/** Lets the registrars release a count that the ledger holds after an outage. */
export function releaseCount({ networkId }: RollbackWorld, machine: RollbackMachine): void {
  const { election, node } = machine
  if (node === undefined || election === undefined || statusOf(election) !== 'closed') return
  const chain = { networkId, state: node.chain.state() }
  const act = { kind: 'release', figures: releaseFigures(election) } as const
  for (const name of ['registrar 1', 'registrar 2'])
    machine.submit(anAct(chain, election.draft.uuid, name, act))
}
