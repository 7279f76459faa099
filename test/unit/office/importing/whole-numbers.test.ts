/** No reader takes the digits of a fraction, or of two numbers, for one whole number. */
import { strict as assert } from 'node:assert'
import { numberIn } from '../../../../apps/desk/model/paper/double-entry.ts'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

const FRACTIONS = [
  '0.333',
  '0,333',
  '00.333',
  '000,333',
  '٠٫٣٣٣',
  '０．３３３',
  "0'333",
  '0.333E+00',
  '0.5',
  '.5',
  '1/2',
  '1 1/2',
  '½',
  '50%',
  '1 250,500',
]
const DOUBTFUL = [
  '1.250',
  '1,250',
  '01.250',
  '001.000',
  '0 333',
  '1 250 5',
  '12 5',
  '1234 567',
  "5'",
  '-3',
  '1e3',
  "1'5",
  '0.333,0',
  '1.000.00',
]

/** Returns the first voter's weight, unless the list is refused or has fractions. */
function weightIn(file: Uint8Array): number | undefined {
  const list = readVoterList(file)
  return list.ok && list.value.weightScale === 1n ? Number(list.value.voters[0]?.weight) : undefined
}

/** Returns the number of ballots in a file, apart from the 3 of its last line. */
function countIn(text: string): number | undefined {
  const read = readRankings(utf8(text))
  return read.ok ? read.value.ballots.length - 3 : undefined
}

const weightOf = (text: string): number | undefined => weightIn(utf8(`name;votes\nAda;${text}\nBen;2`))

const READERS: Readonly<Record<string, (text: string) => number | undefined>> = {
  'a weight': weightOf,
  'a paper total at the desk': numberIn,
  'a count in a sheet': (text) => countIn(`Count;Ann;Bob\n${text};1;2\n3;2;1`),
  'a count before a ranking': (text) => countIn(`${text}: Ann > Bob\n3: Bob > Ann`),
  'a count after a ranking': (text) => countIn(`Ann > Bob * ${text}\nBob > Ann * 3`),
}

describe('a whole number', () => {
  for (const [name, read] of Object.entries(READERS))
    it(`is not made of a fraction or of doubtful groups in ${name}`, () => {
      assert.equal(read('333'), 333)
      assert.deepEqual(
        [...FRACTIONS, ...DOUBTFUL].filter((text) => read(text) !== undefined),
        [],
      )
    })

  it('has groups and zero decimals if they allow only one reading', () => {
    for (const text of [
      '01250',
      '1 250',
      '1\u202f250',
      '1’250',
      '١٬٢٥٠',
      '1.250,00',
      '1,250.000',
      '1250.000',
    ])
      assert.equal(weightOf(text), 1250, text)
    for (const text of ['1.250.000', '1,250,000', '12,50,000']) assert.equal(weightOf(text), 1_250_000, text)
    assert.equal(numberIn(' 1 250 '), 1250)
  })

  it('is not part of a name if every ranking has a doubtful count', () => {
    assert.equal(countIn('1.250: Ann > Bob\n2.500: Bob > Ann'), undefined)
  })

  it('is not looked for in a name that begins with a date', () => {
    for (const text of [
      '2026/27: Plan > None * 1\nNone * 3',
      '5/2 10:30 > None\n3: None > 5/2 10:30',
      '#/Candidates: 2026/27: Plan; None\n2026/27: Plan > None\nNone * 3',
    ])
      assert.equal(countIn(text), 1, text)
  })

  it('does not include the mark of a footnote', () => {
    assert.deepEqual([weightOf('1²'), numberIn('1²')], [undefined, undefined])
  })

  it('is not the weight of a cell that stores a fraction', () => {
    const weights = [333, 0.333].map((value) =>
      weightIn(
        anXlsx([
          {
            name: 'Voters',
            rows: [
              ['name', 'votes'],
              ['Ada', { value }],
            ],
          },
        ]),
      ),
    )
    assert.deepEqual(weights, [333, undefined])
  })

  it('needs a heading, even if it can be a fraction', () => {
    for (const text of ['0.333', '1.250']) assert.equal(weightIn(utf8(`name;\nAda;${text}`)), undefined, text)
    assert.ok(readVoterList(utf8('name;\nAda;1.250'), { isInUse: true }).ok, 'a running election goes on')
  })
})
