/** A mapping gives the right ballots under any headings, and a saved mapping repeats the guess. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { BALLOT_MAPPING, type BallotMapping } from '../../../apps/office/counting/ballots/mapping.ts'
import { readRankings } from '../../../apps/office/counting/ballots/read.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { csvLine } from '../../../core/base/csv.ts'
import { unwrap } from '../../../core/base/result.ts'
import { runsByDepth } from '../../support/basics/depth.ts'

const NAMES = ['Ann', 'Ward', 'Total', 'Lund, Bo', 'Blank', '李', 'Mel', 'Cy']
const MISLEADING = [
  '1st',
  '2nd',
  'Choice 3',
  'Count',
  'Votes',
  'ID',
  'Invalid',
  'Q [A]',
  'Q [B]',
  '1',
  '2',
  'No',
]

const aHeading = fc.oneof(fc.constantFrom(...MISLEADING, ...NAMES), fc.stringMatching(/^[A-Z][a-z]{2,8}$/))
const anOrder = fc.shuffledSubarray([0, 1, 2, 3, 4, 5], { minLength: 6 })

/** Before they are shuffled, three columns have the votes, one the copies, and two something else. */
const aSheet = fc.record({
  answers: fc.shuffledSubarray(NAMES, { minLength: 3, maxLength: 3 }),
  headings: fc.uniqueArray(aHeading, { minLength: 6, maxLength: 6, selector: (one) => one.toLowerCase() }),
  layout: fc.constantFrom('answers', 'places', 'one cell'),
  order: anOrder,
  titles: fc.nat(2),
  piles: fc.array(
    fc.record({
      ranking: fc.shuffledSubarray([0, 1, 2], { minLength: 1 }),
      copies: fc.integer({ min: 1, max: 3 }),
    }),
    { minLength: 1, maxLength: 12 },
  ),
})
type Sheet = typeof aSheet extends fc.Arbitrary<infer T> ? T : never

const placesOf = (ranking: readonly number[]): number[] => [0, 1, 2].map((one) => ranking.indexOf(one) + 1)

function fileOf({ answers, headings, layout, order, titles, piles }: Sheet, end = ''): Uint8Array {
  const rows = piles.map(({ ranking, copies }, i) => {
    const names = ranking.map((one) => answers[one]!)
    const votes = { answers: placesOf(ranking).map(String), places: names, 'one cell': [names.join(' > ')] }
    const [first = '', second = '', third = ''] = votes[layout]
    return [first, second, third, `${copies}`, `${i + 1}`, `v${i}@example.org`]
  })
  const lines = [headings, ...rows].map((cells) => csvLine(order.map((at) => cells[at]!)))
  return utf8(`${'The board\n'.repeat(titles)}${lines.join('\n')}\n${end}`)
}

function mappingOf({ answers, headings, layout }: Sheet): BallotMapping {
  const votes = headings.slice(0, layout === 'one cell' ? 1 : 3)
  const columns = { [layout === 'answers' ? 'answer' : 'place']: votes, copies: [headings[3]!] }
  return { columns, answers, ...(layout === 'one cell' && { nameSeparator: '>' }) }
}

function ballotsOf({ piles }: Sheet): readonly number[][] {
  return piles.flatMap(({ ranking, copies }) => Array.from({ length: copies }, () => placesOf(ranking)))
}

describe('the mapping of a sheet of ballots', () => {
  const RUNS = { numRuns: runsByDepth(200) }

  it('gives the right ballots under any headings, in any order of columns', async () => {
    const property = fc.property(aSheet, (sheet) => {
      const mapping = { ...mappingOf(sheet), skippedRows: [sheet.titles + sheet.piles.length + 2] }
      const read = unwrap(readRankings(fileOf(sheet, '9,9,9,9,9,9'), { mapping }))
      assert.deepEqual([read.answers, read.ballots], [sheet.answers, ballotsOf(sheet)])
    })
    await fc.assert(property, RUNS)
  })

  it('fits a file with other rows, titles and order of columns, or names a row in doubt', async () => {
    const property = fc.property(aSheet, aSheet, (sheet, { order, titles, piles }) => {
      const first = readRankings(fileOf(sheet), { mapping: { ...mappingOf(sheet), skippedRows: [] } })
      const next = { ...sheet, order, titles, piles }
      const read = readRankings(fileOf(next), { mapping: unwrap(first).table!.mapping })
      if (read.ok) assert.deepEqual(read.value.ballots, ballotsOf(next))
      else assert.match(read.error.detail, /line \d+: column "Invalid" has/)
    })
    await fc.assert(property, RUNS)
  })

  it('repeats the guess after it was saved', async () => {
    const guessed = new Set<string>()
    const property = fc.property(aSheet, fc.boolean(), (sheet, isUsual) => {
      const votes = sheet.layout === 'places' ? ['1st', '2nd', '3rd'] : sheet.headings.slice(0, 3)
      const file = fileOf(isUsual ? { ...sheet, headings: [...votes, 'ballots', 'ID', 'E-mail'] } : sheet)
      const guess = readRankings(file)
      if (!guess.ok) return
      const saved = BALLOT_MAPPING.parse(JSON.parse(JSON.stringify(guess.value.table!.mapping)))
      const again = unwrap(readRankings(file, { mapping: saved }))
      for (const field of ['answers', 'ballots', 'kind', 'leftOut', 'table'] as const)
        assert.deepEqual(again[field], guess.value[field])
      guessed.add(sheet.layout)
    })
    await fc.assert(property, RUNS)
    assert.equal(guessed.size, 3)
  })
})
