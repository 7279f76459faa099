/** Real daemons and a real Prometheus: each kind of task fires its alert, and a healthy rest fires none. */
import { strict as assert } from 'node:assert'
import { appendFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { NEWEST_VERSION } from '../../core/ledger/index.ts'
import type { TaskCode } from '../../node/health/tasks.ts'
import { saveNote } from '../../node/home/notes.ts'
import { HERE, psephos, psephosJson, requireBuild, until } from '../e2e/processes.ts'
import { firingTasks, startPrometheus } from '../e2e/prometheus.ts'
import {
  anElectionOpenAtOnce,
  aStartedTown,
  aTownHere,
  skipToClosing,
  someOffices,
  type Town,
} from '../e2e/town.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../support/programs/pebble.ts'
import { PROMETHEUS } from '../support/programs/prometheus.ts'

/** The alerts that measure this machine, which may be busy or nearly full. */
const OF_THIS_MACHINE = /^Psephos(?:Disk|SlowDisk|EventLoopLag|ClockOff|ManyRounds|ValidatorMissesBlocks)/

interface Stage {
  /** One validator whose pages have a certificate, and whose trustee asks below two voters. */
  readonly lone: Town
  /** Two validators with protocol version 4. */
  readonly pair: Town
  /** Starts one validator with protocol version 3. */
  startOld(): Promise<unknown>
  readonly directory: string
  readonly skipTo: SkipTo
}

const saveGoodBackup = (home: string): Promise<void> =>
  saveNote(home, 'backup', { good: { at: Date.now(), height: 1, place: home } })

const propose = ({ homes }: Town, version: number): Promise<unknown> =>
  psephosJson([
    'governance',
    'propose',
    'upgrade',
    '--protocol',
    `${version}`,
    '--at',
    '999999',
    '--home',
    homes[0]!,
  ])

/** For each kind of task, its alert and its cause. They run in this order. */
const CASES: Readonly<Record<TaskCode, readonly [alert: string, cause: (stage: Stage) => Promise<unknown>]>> =
  {
    backup: [
      'PsephosTask',
      ({ lone }) => saveNote(lone.homes[0]!, 'backup', { good: { at: 0, height: 1, place: '/' } }),
    ],
    damage: [
      'PsephosTaskNow',
      ({ lone }) =>
        saveNote(lone.homes[0]!, 'backup', { failed: { at: 0, isDamage: true, reason: 'a block' } }),
    ],
    certificate: [
      'PsephosTaskNow',
      ({ lone }) =>
        saveNote(lone.homes[0]!, 'certificate', { served: { beginsAt: 0, expiresAt: Date.now() } }),
    ],
    motion: ['PsephosTask', ({ pair }) => propose(pair, 5)],
    release: ['PsephosTask', ({ lone }) => propose(lone, NEWEST_VERSION + 1)],
    protocol: ['PsephosTask', ({ startOld }) => startOld()],
    decryption: [
      'PsephosTaskNow',
      async ({ lone, skipTo }) => {
        const { uuid, letters } = await anElectionOpenAtOnce(lone, 2, skipTo)
        await psephosJson([
          'vote',
          uuid,
          '--credential',
          letters[0]!,
          '--answers',
          '[[1,0]]',
          '--genesis',
          lone.genesis,
        ])
        await skipToClosing(lone, uuid, skipTo)
      },
    ],
    recovery: [
      'PsephosTaskNow',
      async ({ lone, directory }) => {
        const [home, backup] = [lone.homes[0]!, join(directory, 'backup')]
        await lone.kill(0)
        await psephosJson(['backup', '--home', home, '--out', backup])
        rmSync(home, { recursive: true })
        await psephos(['restore', backup, '--home', home])
        await lone.start(0)
      },
    ],
  }

describe('the alerts', () => {
  before(function () {
    skipWithout(this, PROMETHEUS)
    requireBuild()
  })

  it('fire for each kind of task', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const offices = await someOffices(join(directory, 'lone'), 1)
      const files = { certificate: SERVER_CERTIFICATE, key: SERVER_KEY }
      const pages = JSON.stringify({ listen: '127.0.0.1:0', address: 'https://localhost/', ...files })
      appendFileSync(join(offices.homes[0]!, 'node.yaml'), `\ntrusteeMinVoters: 2\npages: ${pages}\n`)
      const lone = await aStartedTown(offices)
      const pair = await aTownHere(join(directory, 'pair'), 2, ['--protocol', '4'])
      const old = await someOffices(join(directory, 'old'), 1, ['--protocol', '3'])
      const towns = [lone, pair]
      const startOld = async (): Promise<number> => towns.push(await aStartedTown(old, [HERE]))
      for (const home of [...lone.homes, ...pair.homes, ...old.homes]) await saveGoodBackup(home)
      const prometheus = await startPrometheus(directory, [...lone.http, ...pair.http, ...old.http])
      try {
        for (const [code, [alert, cause]] of Object.entries(CASES)) {
          const fires = async (): Promise<boolean> =>
            (await firingTasks(prometheus)).includes(`${alert} ${code}`)
          assert.equal(await fires(), false, `${code} fires before its cause`)
          await cause({ lone, pair, startOld, directory, skipTo })
          await until(`${alert} ${code}`, async () => (await fires()) || undefined)
        }
      } finally {
        await prometheus.stop()
        await Promise.all([old.transport.stop(), ...towns.map((town) => town.close())])
      }
    }))

  it('are silent while a healthy network rests', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTownHere(join(directory, 'town'), 2)
      const prometheus = await startPrometheus(directory, town.http)
      try {
        await until('the rules are at work', async () => (await firingTasks(prometheus))[0])
        for (const home of town.homes) await saveGoodBackup(home)
        const hasRested = async (): Promise<true | undefined> =>
          (await prometheus.query('min_over_time(psephos_consensus_resting[10s]) == 1')).size === 2 ||
          undefined
        await until('both nodes have rested for ten seconds', hasRested)
        assert.deepEqual(
          (await prometheus.firing()).filter((alert) => !OF_THIS_MACHINE.test(alert)),
          [],
        )
      } finally {
        await prometheus.stop()
        await town.close()
      }
    }))
})
