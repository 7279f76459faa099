import { join } from 'node:path'
import type { WriteAheadLog } from '../../../storage/types.ts'
import { createMemoryWal, openWal } from '../../../storage/wal.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { walSuite } from '../../support/contract/wal-suite.ts'

walSuite('in memory', { isDurable: false, with: (use) => use(createMemoryWal(), notDurable) })

walSuite('in a file', {
  isDurable: true,
  with: (use) =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'journal')
      let wal: WriteAheadLog = await openWal(path)
      const reopen = async (): Promise<WriteAheadLog> => {
        await wal.close()
        wal = await openWal(path)
        return wal
      }
      try {
        await use(wal, reopen)
      } finally {
        await wal.close()
      }
    }),
})

function notDurable(): never {
  throw new Error('it keeps nothing')
}
