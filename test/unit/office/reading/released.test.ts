/** Holds the readers of lists and ballots to the outcomes of 48e3addb (`test/promises/readings.ts`). */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { brotliDecompressSync } from 'node:zlib'
import { readPabulib } from '../../../../apps/office/budgets/read.ts'
import { readRankings } from '../../../../apps/office/counting/read.ts'
import { readList } from '../../../../apps/office/reading/read.ts'
import { readHolders } from '../../../../apps/office/voters/credentials-file.ts'
import { readEnrolments } from '../../../../apps/office/voters/enrolments-file.ts'
import { readVoterList } from '../../../../apps/office/voters/voter-list.ts'
import { outcomeOf, READINGS_FILE, type Readers, type Reading } from '../../../promises/readings.ts'

const READERS: Readers = { readVoterList, readRankings, readPabulib, readHolders, readEnrolments, readList }

describe('the lists and sheets in the tests of 48e3addb @long', () => {
  let readings: readonly Reading[] = []
  before(() => {
    readings = JSON.parse(brotliDecompressSync(readFileSync(READINGS_FILE)).toString())
  })

  for (const name of Object.keys(READERS))
    it(`are read or refused as in that release: ${name}`, () => {
      const own = readings.filter(({ reader }) => reader === name)
      assert.ok(own.length > 0)
      const changed = own
        .map((one) => ({ ...one, today: outcomeOf(one, READERS) }))
        .filter(({ outcome, today }) => !isDeepStrictEqual(today, outcome))
      assert.deepEqual(changed, [])
    })
})
