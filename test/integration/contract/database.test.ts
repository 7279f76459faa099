import { join } from 'node:path'
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import { instrumentDatabase } from '../../../node/monitoring/metrics/events.ts'
import { Instruments } from '../../../node/monitoring/metrics/instruments.ts'
import { openAppendOnlyFileDatabase } from '../../../storage/file-database.ts'
import { openIndexedDatabase } from '../../../storage/indexed-database.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import type { Database } from '../../../storage/types.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { databaseSuite } from '../../support/contract/database-suite.ts'
import { aChainDatabase } from '../../support/storage/memory-chain.ts'

databaseSuite('in memory', {
  isDurable: false,
  with: (use) => use(createMemoryDatabase(), notDurable),
})

databaseSuite('with a counter in front', {
  isDurable: false,
  with: (use) => use(instrumentDatabase(aChainDatabase(), new Instruments()), notDurable),
})

for (const [name, open] of [
  ['LevelDB', openLevelDatabase],
  ['one file', openAppendOnlyFileDatabase],
] as const)
  databaseSuite(name, {
    isDurable: true,
    with: (use) =>
      inTemporaryDirectory(async (directory) => {
        const path = join(directory, 'database')
        let database: Database = await open(path)
        const reopen = async (): Promise<Database> => {
          await database.close()
          database = await open(path)
          return database
        }
        try {
          await use(database, reopen)
        } finally {
          await database.close()
        }
      }),
  })

databaseSuite('IndexedDB', {
  isDurable: true,
  with: async (use) => {
    const browser = { indexedDB: new IDBFactory(), IDBKeyRange }
    let database: Database = await openIndexedDatabase('test', browser)
    const reopen = async (): Promise<Database> => {
      await database.close()
      database = await openIndexedDatabase('test', browser)
      return database
    }
    try {
      await use(database, reopen)
    } finally {
      await database.close()
    }
  },
})

function notDurable(): never {
  throw new Error('it keeps nothing')
}
