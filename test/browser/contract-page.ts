/** The Database's contract, on the IndexedDB of a real browser. */

import type { StorageError } from '../../storage/errors.ts'
import { openIndexedDatabase } from '../../storage/indexed-database.ts'
import type { Database } from '../../storage/types.ts'
import { databaseSuite } from '../support/contract/database-suite.ts'

/** A behaviour of the suite, and why it is missing. */
export interface ContractOutcome {
  readonly title: string
  readonly failure?: string
}

/** What the test may call. */
export interface ContractPage {
  run(): Promise<readonly ContractOutcome[]>
  /** Opens a database and keeps it open; what is wrong where it cannot be. */
  hold(name: string): Promise<string | undefined>
}

const tests: { readonly title: string; readonly body: () => unknown }[] = []
Object.assign(globalThis, {
  describe: (_title: string, body: () => void) => body(),
  it: (title: string, body: () => unknown) => tests.push({ title, body }),
})

let databases = 0
databaseSuite('IndexedDB', {
  isDurable: true,
  with: async (use) => {
    const name = `contract-${databases++}`
    let database: Database = await openIndexedDatabase(name)
    try {
      await use(database, async () => {
        await database.close()
        database = await openIndexedDatabase(name)
        return database
      })
    } finally {
      await database.close()
      indexedDB.deleteDatabase(name)
    }
  },
})

const page: ContractPage = {
  hold: (name) =>
    openIndexedDatabase(name).then(
      () => undefined,
      ({ code }: StorageError) => code,
    ),
  run: async () => {
    const outcomes: ContractOutcome[] = []
    for (const { title, body } of tests) {
      const failure = await Promise.resolve()
        .then(body)
        .then(
          () => undefined,
          (error: unknown) => String(error),
        )
      outcomes.push(failure === undefined ? { title } : { title, failure })
    }
    return outcomes
  },
}
Object.assign(globalThis, { page })
