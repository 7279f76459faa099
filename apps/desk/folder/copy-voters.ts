/** Carries the list of voters over from an earlier election. */
import { join } from 'node:path'
import { Turns } from '../../../core/base/index.ts'
import { exists } from '../../../node/home/home.ts'
import { readInput } from '../../office/files.ts'
import { VOTERS_BYTES_MAX } from '../../office/limits.ts'
import { storeList } from '../voters/list.ts'
import type { ElectionFolder } from './election.ts'

/** Two windows can open a corrected copy at the same time. */
const turns = new Turns()

/** Copies the list of voters and the settings of the letters, unless the election has a list already. */
export function copyVoters(earlier: ElectionFolder, election: ElectionFolder): Promise<void> {
  return turns.take(async () => {
    const { voters, letters } = await earlier.journal.read()
    if (voters === undefined || (await election.journal.read()).voters !== undefined) return
    const path = join(earlier.path, voters.file)
    // The clerk may have deleted the list.
    if (!(await exists(path))) return
    const file = await storeList(election, voters.file, await readInput(path, VOTERS_BYTES_MAX))
    await election.journal.change((journal) => ({ letters, ...journal, voters: { ...voters, file } }))
  })
}
