/** Holds the readers of lists and ballots to the outcomes of releases (`test/support/promises/readings.ts`). */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { brotliDecompressSync } from 'node:zlib'
import { unzipSync } from 'fflate'
import { hasCodePage, listSpellings } from '../../../../apps/office/base/files/decode-text.ts'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { readPabulib } from '../../../../apps/office/counting/budgets/read.ts'
import { readList } from '../../../../apps/office/importing/tables/read.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { readHolders } from '../../../../apps/office/register/codes/credentials-file.ts'
import { readEnrolments } from '../../../../apps/office/register/codes/enrolments-file.ts'
import { byDepth } from '../../../support/basics/depth.ts'
import { memoizeByKey } from '../../../support/basics/memoized-arithmetic.ts'
import {
  outcomeOf,
  type ReaderInput,
  type RecordedReading,
  type ReleaseReaders,
  readingsFile,
} from '../../../support/promises/readings.ts'

const READERS: ReleaseReaders = {
  readVoterList,
  readRankings,
  readPabulib,
  readHolders,
  readEnrolments,
  readList,
}

function loadReadings(release: string): readonly RecordedReading[] {
  const text = brotliDecompressSync(readFileSync(readingsFile(release))).toString()
  return JSON.parse(text, (key, value) => (key === 'earlier' ? undefined : value))
    .filter((one: RecordedReading) => !wasUnclear(one) && !wasMisread(one) && !hadFaultyBallot(one))
    .map(withSpelling)
}

/** Most inputs stand in several releases, so each is read only once. */
const outcomeToday = memoizeByKey(
  (input: ReaderInput) => outcomeOf(input, READERS),
  ({ reader, options, bytes }) => `${reader}${JSON.stringify(options)}${bytes}`,
)

/** Whether a release refused a text in a code page, which today's reader may recognise. */
function wasUnclear({ bytes, options, outcome }: RecordedReading): boolean {
  const isRefused = isDeepStrictEqual(outcome, { refused: 'file-unreadable' })
  return isRefused && !('encoding' in options) && hasCodePage(Buffer.from(bytes, 'latin1'))
}

/** Whether a release refused a budget for a ballot that today's reader lists as faulty. */
function hadFaultyBallot({ reader, bytes, outcome }: RecordedReading): boolean {
  if (reader !== 'readPabulib' || !isDeepStrictEqual(outcome, { refused: 'budget-malformed' })) return false
  const budget = readPabulib(Buffer.from(bytes, 'latin1').toString())
  return budget.ok && budget.value.faulty.length > 0
}

/** Whether a release read a workbook with the mistakes of 0.5: with its escapes, or with a fee as a bare number. */
function wasMisread({ bytes, options, outcome }: RecordedReading): boolean {
  if (JSON.stringify(outcome).includes('"name":"Ada_x000D_"')) return true
  if (!('isInUse' in options) || !bytes.startsWith('PK') || !bytes.includes('content.xml')) return false
  return Buffer.from(unzipSync(Buffer.from(bytes, 'latin1'))['content.xml']!).includes(
    '"currency" office:value="12"',
  )
}

/** Adds the encoding that a user would choose, if today's reader asks for one, or guesses another from a few names. */
function withSpelling(one: RecordedReading): RecordedReading {
  const bytes = Buffer.from(one.bytes, 'latin1')
  if (!hasCodePage(bytes) || isDeepStrictEqual(outcomeToday(one), one.outcome)) return one
  const answers = listSpellings(bytes).map(({ encoding }) => ({
    ...one,
    options: { ...one.options, encoding },
  }))
  return answers.find((answer) => isDeepStrictEqual(outcomeToday(answer), one.outcome)) ?? one
}

function assertUnchanged(readings: readonly RecordedReading[]): void {
  assert.ok(readings.length > 0)
  const changed = readings
    .map((one) => ({ ...one, today: outcomeToday(one) }))
    .filter(({ outcome, today }) => !isDeepStrictEqual(today, outcome))
  assert.deepEqual(changed, [])
}

/** Each release has the same oversized workbooks, with other dates. Each takes a second. */
function withoutOversized(readings: readonly RecordedReading[]): readonly RecordedReading[] {
  return readings.filter(({ outcome }) => !isDeepStrictEqual(outcome, { refused: 'file-too-large' }))
}

for (const release of ['0.6', '0.7', '0.8', '0.10', '0.11'])
  describe(`the lists and sheets in the tests of release ${release}`, () => {
    it('are read or refused as in that release', () => {
      const readings = loadReadings(release)
      assertUnchanged(byDepth(withoutOversized(readings), readings))
    })
  })

describe('the lists and sheets in the tests of release 0.5-late', () => {
  let readings: readonly RecordedReading[] = []
  before(() => {
    readings = loadReadings('0.5-late')
  })

  const lists = (): readonly RecordedReading[] => readings.filter(({ reader }) => reader === 'readVoterList')
  const isRefusal = (outcome: unknown): boolean => 'refused' in (outcome as object)

  it('give the same voters if an election relies on their reading by words', () => {
    const accepted = lists().filter(({ outcome }) => !isRefusal(outcome))
    assert.ok(accepted.length > 0)
    for (const one of accepted)
      assert.deepEqual(
        outcomeOf({ ...one, options: { ...one.options, isByWords: true } }, READERS),
        one.outcome,
      )
  })

  it('give the same voters for a new election, except for decimal weights and further e-mail addresses', () => {
    const changed = lists().filter((one) => !isDeepStrictEqual(outcomeToday(one), one.outcome))
    assert.deepEqual(
      changed.map(({ bytes }) => bytes),
      [
        'a@club.example\nb @club.example',
        'name;votes\nAda;2,5',
        'Name,Address,City,Mailing address\nPia,3 Oak St,Ely,pia1@club.example',
      ],
    )
  })

  for (const name of Object.keys(READERS).filter((one) => one !== 'readVoterList'))
    it(`are read or refused as in that release: ${name}`, () => {
      const own = readings.filter(({ reader }) => reader === name)
      assertUnchanged(own)
    })
})
