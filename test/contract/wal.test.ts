import { join } from 'node:path'
import { type WriteAheadLog, memoryWal, openWal } from '../../storage/index.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { walSuite } from './wal-suite.ts'

walSuite('in memory', { isDurable: false, with: (use) => use(memoryWal(), notDurable) })

walSuite('in a file', {
  isDurable: true,
  with: (use) =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'journal')
      let journal: WriteAheadLog = await openWal(path)
      const reopen = async (): Promise<WriteAheadLog> => {
        await journal.close()
        journal = await openWal(path)
        return journal
      }
      try {
        await use(journal, reopen)
      } finally {
        await journal.close()
      }
    }),
})

function notDurable(): never {
  throw new Error('it keeps nothing')
}
