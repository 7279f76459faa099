/** The picture of an operator's dashboard. Four daemons take a changing load of ballots for about two minutes. */
import { join } from 'node:path'
import { anHourAgo, openAtPresent } from '../../test/support/browser/past.ts'
import { psephosJson } from '../../test/support/processes/processes.ts'
import { aTown, type RunningTown } from '../../test/support/processes/town.ts'
import { runScene, takeScreenshot } from './studio.ts'

const LAPTOP = { width: 1366, height: 720 }

/** The ballots a second in each part of the load. */
const RATES = [6, 15, 10]
const PART_SECONDS = 30
const VOTERS = PART_SECONDS * RATES.reduce((sum, rate) => sum + rate)

async function castLoad({ directory, genesis }: RunningTown, uuid: string): Promise<void> {
  const load = (command: string, ...options: readonly (string | number)[]): Promise<unknown> =>
    psephosJson(['load', command, uuid, '--genesis', genesis, ...options.map(String)])
  const ballots = join(directory, 'load.ballots')
  await load(
    'prepare',
    '--credentials',
    join(directory, `letters-${uuid}`, 'credentials.csv'),
    '--out',
    ballots,
  )

  let cast = 0
  for (const rate of RATES) {
    await load(
      'run',
      '--ballots',
      ballots,
      '--rate',
      rate,
      '--seconds',
      PART_SECONDS,
      '--warm-up',
      0,
      '--skip',
      cast,
    )
    cast += rate * PART_SECONDS
  }
}

await runScene((studio) =>
  anHourAgo(async (directory, skipTo) => {
    const town = await aTown(join(directory, 'town'), 4, ['--name', 'Athens'])
    try {
      const { uuid } = await openAtPresent(town, skipTo, VOTERS)
      await psephosJson(['backup', '--home', town.homes[0] ?? '', '--into', join(directory, 'backups')])
      await castLoad(town, uuid)

      const page = await studio.openPage(`${town.http[0]}/`, LAPTOP)
      await page.getByRole('heading', { name: 'All is well.' }).waitFor()
      await studio.save('dashboard', [await takeScreenshot(page)], LAPTOP)
    } finally {
      await town.close()
    }
  }),
)
