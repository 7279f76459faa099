/**
 * A station's list names all voters of a ward, and marks those who came. An open column stops a strike that
 * would discard an online ballot, and makes desk and terminal ask (`test/integration/doors/voters.test.ts`).
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { openColumns } from '../../../apps/office/importing/voters/open-columns.ts'
import { readVoterList, type VoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { matchColumns } from '../../../apps/office/register/turnout/matched-columns.ts'
import { electorateOf, matchPaperList } from '../../../apps/office/register/turnout/paper-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { runsByDepth } from '../../support/basics/depth.ts'

interface Column {
  readonly heading: string
  readonly cellOf: (voter: number) => string
}

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve', 'Max'].flatMap((first) =>
  ['Lind', 'Moe', 'Nash', 'Orr', 'Pike'].map((last) => `${first} ${last}`),
)
const NAME: Column = { heading: 'Name', cellOf: (i) => NAMES[i]! }
const DETAILS: readonly Column[] = [
  { heading: 'Voter number', cellOf: (i) => `${i + 1}` },
  { heading: 'E-mail', cellOf: (i) => (i % 4 === 3 ? '' : `v${i}@town.example`) },
  { heading: 'Street', cellOf: (i) => `${1 + (i >> 1)} Hill Road` },
  { heading: 'City', cellOf: (i) => (i % 2 ? 'Tulsa' : 'Wichita') },
  { heading: 'State', cellOf: (i) => (i % 2 ? 'OK' : 'KS') },
]
const HEADINGS =
  `Voted,Notes,,Name,First name,Surname,Number,No.,ID,Mail,E-mail,Street,Address,City,State,Postcode,
Country,Votes,Ward,about,credential,Stimmen,Land,住所`.split(/,\n?/)

function textOf(columns: readonly Column[], voters: readonly number[]): Uint8Array {
  const rows = voters.map((i) => columns.map(({ cellOf }) => cellOf(i)))
  return utf8([columns.map(({ heading }) => heading), ...rows].join('\n'))
}

const firstVoters = (count: number): readonly number[] => [...NAMES.keys()].slice(0, count)
const ALL = unwrap(readVoterList(textOf([NAME, ...DETAILS], firstVoters(NAMES.length))))
const REGISTER = ALL.voters.map(({ name, id = '', email = '' }) => ({ name, id, email }))

/** The second voter has voted online. The first, the fourth and so on came to the station. */
const ONLINE = 1
const hasCome = (voter: number): boolean => voter % 3 === 0

const MARKS: readonly ((voter: number) => string)[] = [
  () => 'x',
  () => 'returned',
  () => '1',
  (i) => `${1 + i / 3}`,
  (i) => `${i + 1}`,
  (i) => `9:${10 + i}`,
  (i) => `${i + 1} May 2027`,
  (i) => NAMES[i]!,
  (i) => `desk${i}@town.example`,
]
const aHeading = fc.oneof(fc.constantFrom(...HEADINGS), fc.stringMatching(/^[A-Za-z][a-z ]{0,8}$/))
const aMarkColumn = fc
  .tuple(
    aHeading,
    fc.constantFrom(...MARKS),
    fc.constantFrom('', '-', 'sent', 'no', '0', 'n/a'),
    fc.boolean(),
  )
  .map(([heading, mark, otherwise, isEmptied]): Column => {
    // A column with neither a heading nor a cell is no column.
    const cellOf = (i: number) => (hasCome(i) && !isEmptied ? mark(i) : otherwise)
    return { heading: heading || (isEmptied ? 'Voted' : ''), cellOf }
  })
const aChanged = (column: Column) =>
  fc.record({
    heading: fc.oneof(fc.constant(column.heading), aHeading),
    cellOf: fc.constantFrom(column.cellOf, column.cellOf, () => ''),
  })
const inAnyOrder = (columns: readonly Column[]) =>
  fc.shuffledSubarray([...columns], { minLength: columns.length })
const aMarkedList = fc
  .subarray([...DETAILS])
  .chain((details) => fc.tuple(aMarkColumn, ...details.map(aChanged)))
  .chain((others) => inAnyOrder([NAME, ...others]))

function read(list: VoterList, voters: VoterList | undefined, stated: readonly 'id'[] = []) {
  const electorate = electorateOf(REGISTER, voters?.voters ?? [])
  const options = { isWhole: voters !== undefined, votersHash: voters?.layout.mapping.fileHash, stated }
  return {
    struck: matchPaperList(list, electorate, options).flatMap((row) =>
      'voter' in row ? [row.voter.name] : [],
    ),
    open: openColumns(matchColumns(list, electorate, options)),
  }
}

describe("a station's list", () => {
  it('discards no online ballot silently, however its other columns are renamed, emptied and reordered', async () => {
    let atStake = 0
    const numRuns = runsByDepth(2000)
    const aKnowledge = fc.constantFrom('register', 'voters', 'itself')
    const aSize = fc.integer({ min: 2, max: NAMES.length })

    await fc.assert(
      fc.property(
        aMarkedList,
        aSize,
        aKnowledge,
        fc.subarray(['id' as const]),
        (columns, size, known, stated) => {
          const bytes = textOf(columns, firstVoters(size))
          const list = readVoterList(bytes)
          if (!list.ok) return
          const { struck, open } = read(
            list.value,
            { register: undefined, voters: ALL, itself: list.value }[known],
            stated,
          )
          if (!struck.includes(NAMES[ONLINE]!)) return
          atStake += 1
          assert.notEqual(open.length, 0, Buffer.from(bytes).toString())
        },
      ),
      { numRuns },
    )
    assert.ok(atStake > numRuns / 3, `${atStake} lists name the online voter`)
  })

  it('raises no question if it has only the voters who came, with their numbers and addresses', async () => {
    const aList = fc.subarray([...DETAILS]).chain((details) => inAnyOrder([NAME, ...details]))
    const came = fc.shuffledSubarray([...firstVoters(NAMES.length)].slice(1), { minLength: 10 })

    await fc.assert(
      fc.property(aList, came, (columns, voters) => {
        const { struck, open } = read(unwrap(readVoterList(textOf(columns, voters))), ALL)
        assert.deepEqual([struck, open], [voters.map(NAME.cellOf), []])
      }),
      { numRuns: runsByDepth(400) },
    )
  })
})
