/**
 * Measures how fast a list of voters is read out of a workbook with five columns, beside the same list as
 * CSV. The files are made first, which takes longer.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { writeTable } from '../../apps/office/files/spreadsheet.ts'
import { readVoterList } from '../../apps/office/reading/voters/voter-list.ts'
import { unwrap } from '../../core/base/index.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

/** Prints `lists.xlsx` against the same list as CSV. */
export async function run(report: BenchReporter, { voters }: BenchOptions): Promise<void> {
  const rows = Array.from({ length: voters }, (_, i) => [
    `Jörg Weiß ${i}`,
    '1',
    `v${i}@town.example`,
    'Mill Lane',
    'Athens',
  ])
  const secondsOf = (format: string): Promise<number> =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, `voters.${format}`)
      await writeTable(path, ['name', 'weight', 'email', 'street', 'city'], rows, 0o600)
      const file = readFileSync(path)
      const start = performance.now()
      unwrap(readVoterList(file))
      return (performance.now() - start) / 1000
    })
  const csv = await secondsOf('csv')
  report('lists.xlsx', await secondsOf('xlsx'), 's', {
    against: ['the same list as CSV', csv],
    note: `${voters} voters`,
  })
}
