/** Real daemons and a real Prometheus. This test has its own file, because a rest begins only after a minute. */
import { join } from 'node:path'
import { saveHomeNote } from '../../node/home/notes.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { requireBuild, until } from '../support/processes/processes.ts'
import { firingTasks, startPrometheus } from '../support/processes/prometheus.ts'
import { aTownHere } from '../support/processes/town.ts'
import { LINUX, skipWithout } from '../support/programs/needs.ts'
import { PROMETHEUS } from '../support/programs/prometheus.ts'

/** The alerts that measure this machine, which may be busy or nearly full. */
const OF_THIS_MACHINE = /^Psephos(?:Disk|SlowDisk|EventLoopLag|ClockOff|ManyRounds|ValidatorMissesBlocks)/

describe('the alerts', () => {
  before(function () {
    skipWithout(this, PROMETHEUS, LINUX)
    requireBuild()
  })

  it('are silent while a healthy network rests', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTownHere(join(directory, 'town'), 2)
      const prometheus = await startPrometheus(directory, town.http)
      try {
        await until('the rules are at work', async () => (await firingTasks(prometheus))[0])
        for (const home of town.homes)
          await saveHomeNote(home, 'backup', { good: { at: Date.now(), height: 1, place: home } })
        const hasRested = async (): Promise<true | undefined> =>
          (await prometheus.query('min_over_time(psephos_consensus_resting[10s]) == 1')).size === 2 ||
          undefined
        // One late scrape sets off alerts here, because the rules do not wait.
        await until('no alert fires during the rest', async () => {
          await until('both nodes have rested for ten seconds', hasRested)
          return (await prometheus.firing()).every((alert) => OF_THIS_MACHINE.test(alert)) || undefined
        })
      } finally {
        await prometheus.stop()
        await town.close()
      }
    }))
})
