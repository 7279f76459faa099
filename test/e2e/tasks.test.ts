/** Tasks and releases of real daemons. `test/release/alerts.test.ts` has each kind of task. */
import { strict as assert } from 'node:assert'
import { join } from 'node:path'
import type { DoctorResult } from '../../apps/cli/doctor/check-results.ts'
import { fetchReport } from '../../apps/cli/operating/report.ts'
import { type Daemon, startDaemon } from '../../node/daemon.ts'
import { saveHomeNote } from '../../node/home/notes.ts'
import { loadHomeWithKeys } from '../../node/keys/files/home-keys.ts'
import { hideKeys } from '../../node/keys/unlocked-keys.ts'
import type { OperatorTask } from '../../node/monitoring/health/operator-tasks.ts'
import { createLogger } from '../../node/system/log/logger.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aPerson, runCommand } from '../support/processes/command-line.ts'
import { psephos, psephosJson, until } from '../support/processes/processes.ts'
import { firingTasks, startPrometheus } from '../support/processes/prometheus.ts'
import { aTownHere, someOffices, statusOf } from '../support/processes/town.ts'
import { has } from '../support/programs/needs.ts'
import { PROMETHEUS } from '../support/programs/prometheus.ts'

const DAMAGE = { failed: { at: 0, isDamage: true, reason: 'block 7 is unreadable' } }

describe('a task of the operator', () => {
  it('is in status, top, doctor and an alert, is hidden from peers, and outlasts the daemon', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTownHere(join(directory, 'town'), 1)
      const home = town.homes[0]!
      const prometheus = has(PROMETHEUS) ? await startPrometheus(directory, town.http) : undefined
      const untilFiring = async (expected: string): Promise<void> => {
        if (prometheus === undefined) return
        await until(expected, async () => (await firingTasks(prometheus)).join() === expected || undefined)
      }
      const printed = /^To do now:\n {2}A backup found damage .*\n(?:.*\n){0,3} {4}psephos repair --home\s/m
      try {
        await untilFiring('PsephosTask backup')
        await saveHomeNote(home, 'backup', DAMAGE)
        await untilFiring('PsephosTaskNow damage')
        for (const command of [['status'], ['top', '--once']])
          assert.match((await psephos([...command, '--home', home])).stdout, printed)
        const { tasks } = await psephosJson<{ tasks: readonly OperatorTask[] }>(['status', '--home', home])
        assert.deepEqual(
          tasks.map(({ command }) => command),
          [`psephos repair --home ${home}`],
        )
        assert.match(JSON.stringify(await statusOf(home)), /block 7/)
        const told = await fetchReport(town.transport, await town.transport.dial(town.addresses[0]!))
        assert.doesNotMatch(JSON.stringify(told), /block 7|damage/)
        const doctor = await psephos(['doctor', '--home', home, '--json'])
        const { findings } = JSON.parse(doctor.stdout) as { findings: readonly DoctorResult[] }
        const found = findings.find(({ advice }) => advice === tasks[0]?.command)
        assert.deepEqual([found?.check, found?.state, doctor.exitCode], ['health', 'fail', 1])

        await saveHomeNote(home, 'backup', { good: { at: Date.now(), height: 1, place: directory } })
        await untilFiring('')
        assert.doesNotMatch((await psephos(['status', '--home', home])).stdout, /To do/)

        await town.kill(0)
        await saveHomeNote(home, 'backup', DAMAGE)
        const stopped = await psephos(['status', '--home', home])
        assert.match(stopped.stdout, printed)
        assert.match(stopped.stderr, /^error: no-peer: /m)
        assert.equal(stopped.exitCode, 1)
      } finally {
        await prometheus?.stop()
        await town.close()
      }
    }))
})

describe('the release of a node', () => {
  it('is in its log, its metrics and the status of its peers, and is checked before an upgrade', () =>
    inTemporaryDirectory(async (directory) => {
      const { homes, http, transport } = await someOffices(join(directory, 'town'), 2)
      const [first, second] = homes as [string, string]
      let log = ''
      const logger = createLogger('info', { write: (line: string) => (log += line) })
      const start = async (home: string, releaseName: string): Promise<Daemon> =>
        startDaemon({ home: hideKeys(await loadHomeWithKeys(home)), logger, releaseName })
      const daemons = [await start(first, '7.0.0'), await start(second, '7.1.0')]
      const untilHeard = (release: string): Promise<true> =>
        until(`release ${release} is heard`, async () => {
          const { peers, validators, height } = daemons[0]!.diagnostics()
          return (
            (height > 0 && peers[0]?.release === release && validators[1]?.release === release) || undefined
          )
        })
      try {
        await untilHeard('7.1.0')
        assert.match(log, /"release":"7\.0\.0".*"msg":"started"|"msg":"started".*"release":"7\.0\.0"/)
        const metrics = await (await fetch(`${http[0]}/metrics`)).text()
        assert.match(metrics, /^psephos_release_info\{release="7\.0\.0",\S+ 1$/m)

        // The restart is too quick for a status request to fail.
        await daemons[1]!.stop()
        daemons[1] = await start(second, '7.2.0')
        await untilHeard('7.2.0')
        const { stdout } = await psephos(['status', '--home', first])
        assert.match(stdout, /^release +7\.0\.0$/m)
        assert.match(stdout, /^node-2 .* 7\.2\.0, knows \d+$/m)

        const unknown = `${daemons[0]!.diagnostics().protocol.knownTo + 1}`
        const propose = ['governance', 'propose', 'upgrade', '--protocol', unknown, '--at', '99999']
        const declined = await runCommand([...propose, '--home', first], '', aPerson('no'))
        assert.match(declined.stderr, /would stop at height 99999.*node-1 knows.*stand still.*not-confirmed/s)
        await psephosJson([...propose, '--home', first])
        const motionsOf = async (home: string): Promise<readonly OperatorTask[]> => {
          const { tasks } = await psephosJson<{ tasks: readonly OperatorTask[] }>(['status', '--home', home])
          return tasks.filter(({ code }) => code === 'motion')
        }
        const awaited = await until('the motion waits', async () => (await motionsOf(second))[0])
        assert.match(awaited.text, /of node-1 .* after height 99989\.$/)
        assert.deepEqual(await motionsOf(first), [])
      } finally {
        await transport.stop()
        await Promise.all(daemons.map((daemon) => daemon.stop()))
      }
    }))
})

describe('psephos status --can-stop', () => {
  it('lets one of three validators stop, and then no other', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTownHere(join(directory, 'town'), 3)
      const ask = (place: number): ReturnType<typeof runCommand> =>
        runCommand(['status', '--can-stop', '--home', town.homes[place]!])
      try {
        await until('node-3 can be stopped', async () => (await ask(2)).exitCode === 0 || undefined)
        await town.kill(2)
        const { exitCode, stderr } = await ask(1)
        assert.equal(exitCode, 1)
        assert.match(stderr, /node-needed: do not stop node-2 now/)
      } finally {
        await town.close()
      }
    }))
})
