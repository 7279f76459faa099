import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { viewList } from '../../../../apps/desk/model/voters/list.ts'
import type { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { VoterIndex } from '../../../../apps/enrolment/entries/people.ts'
import { readPeople } from '../../../../apps/enrolment/open.ts'
import { encodeWorkbook } from '../../../../apps/office/base/files/spreadsheet.ts'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { readVoterList, type VoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { readHolders } from '../../../../apps/office/register/codes/credentials-file.ts'
import { electorateOf, matchPaperList } from '../../../../apps/office/register/turnout/paper-list.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { anOds, anXlsx, edited, FORMULA, type TestCell } from '../../../support/office/workbooks.ts'

const FORMATS = ['"M"00000', '0', '#,##0" votes"', '"F"00000']
const [MEMBER, WHOLE, VOTES, FRIEND] = [1, 2, 3, 4]
const n = (value: number, style = MEMBER): TestCell => ({ value, style })
const bookOf = (...rows: TestCell[][]): Uint8Array => anXlsx([{ name: 'A', rows }], FORMATS)
const inUse = (book: Uint8Array): VoterList => unwrap(readVoterList(book, { isInUse: true }))
const numbered = (ada: TestCell, ben: TestCell): Uint8Array =>
  bookOf(['name', 'number'], ['Ada', ada], ['Ben', ben])

function refusalOf(book: Uint8Array): string {
  const read = readVoterList(book)
  return read.ok ? '' : read.error.detail
}

describe('a list in a workbook with formats and formulas', () => {
  it('has the numbers of voters as shown, and their weights as stored', () => {
    const book = (weight: number) => bookOf(['name', 'number', 'weight'], ['Ada', n(42), n(weight, VOTES)])
    const [ada] = unwrap(readVoterList(book(1204))).voters
    assert.deepEqual([ada?.id, ada?.weight], ['M00042', 1204n])
    assert.match(refusalOf(book(2.5)), /cell C2 has a format that hides its content/)
  })

  it('is refused if a weight shows another number than it has', () => {
    const book = (format: string) =>
      anXlsx(
        [
          {
            name: 'A',
            rows: [
              ['name', 'weight'],
              ['Ada', n(1000)],
            ],
          },
        ],
        [format],
      )
    for (const format of ['"1"', '0,', '0"0"', '0"."00', ';;;', '[h]']) {
      assert.match(refusalOf(book(format)), /cell B2 has a format that hides/, format)
      assert.equal(inUse(book(format)).voters[0]?.weight, 1000n)
    }
    for (const format of ['#,##0.00', '0.000', '000000', '0" m2"', '0"/10000"', '"$"#,##0', '0.00E+00'])
      assert.equal(refusalOf(book(format)), '', format)
  })

  it('is refused if a spreadsheet program may show other voters', () => {
    const plain = numbered('1', '2')
    const truth = numbered('1', { type: 'b', xml: '<v>1</v>' })
    for (const book of [
      numbered('1', { xml: '<v>2</v><is><t>3</t></is>' }),
      edited(plain, (text) => text.replace(/(r="\w?)3"/g, '$12"')),
      edited(plain, (text) => text.replace('r="B3"', 'r="B2"')),
      edited(plain, (text) => text.replace('r="B3"', 'r="1"')),
      edited(truth, (text) =>
        text.replace('t="b"', '$& s="1"').replace('xf numFmtId="164"', 'xf numFmtId="14"'),
      ),
      edited(truth, (text) => text.replace('t="b"', `$& s="${WHOLE}"`)),
      edited(anOds([['name'], ['Ada'], ['Eve']]), (text) =>
        text.replace('><text:p>Eve', ' office:string-value="Ben"$&'),
      ),
    ]) {
      assert.match(refusalOf(book), /does not look the same/)
      assert.equal(inUse(book).voters.length, 2)
    }
  })

  it('is refused on a hidden sheet of an .ods file', () => {
    const style = '<style:style style:name="h"><style:table-properties table:display="false"/></style:style>'
    const book = edited(anOds([['name'], ['Eve']]), (text) =>
      text.replace('<office:body>', `${style}$&`).replace('table:name=', 'table:style-name="h" $&'),
    )
    assert.match(refusalOf(book), /cell A2 is on a hidden sheet/)
    assert.equal(inUse(book).voters.length, 1)
  })

  it('never gives two voters one number by rounding', () => {
    const book = numbered(n(42, WHOLE), n(42.4, WHOLE))
    assert.match(refusalOf(book), /cell B3 does not show all digits/)
    assert.deepEqual(
      inUse(book).voters.map(({ id }) => id),
      ['42', '42.4'],
    )
  })

  it('is refused if a formula without a result hides a voter, a number or an address', () => {
    assert.match(refusalOf(bookOf(['name', 'email'], ['Ada', FORMULA])), /cell B2 has a formula without/)
    assert.match(refusalOf(bookOf(['name'], ['Ada'], [FORMULA])), /cell A3 has a formula without/)
    const zero = numbered(n(1), { xml: '<f>X1</f><v>0</v>' })
    assert.equal(refusalOf(zero), '')
    const uncalculated = edited(zero, (text) => text.replace('</sheets>', '$&<calcPr fullCalcOnLoad="1"/>'))
    assert.match(refusalOf(uncalculated), /cell B3 has a formula without/)
  })

  it('is accepted with such formulas in other sheets, other columns and sums, and with an empty result', () => {
    const rows = [
      ['name', 'weight', 'email', 'age'],
      ['Ada', '2', { type: 'str', xml: '<f>""</f><v></v>' }, FORMULA, FORMULA],
      ['Total', FORMULA],
    ]
    const list = unwrap(
      readVoterList(
        anXlsx([
          { name: 'A', rows },
          { name: 'B', rows: [['x', FORMULA]] },
        ]),
      ),
    )
    assert.deepEqual(
      list.unclear?.map(({ row, column }) => [row, column]),
      [[2, 3]],
    )
  })

  it('is counted by its stored numbers, and not with a formula that has no result', () => {
    const ballots = (last: TestCell) => bookOf(['Ann', 'Bob', 'Note'], [n(1), n(2), FORMULA], [n(2), last])
    const read = (last: TestCell) => readRankings(ballots(last), { leaveOut: ['Note'] })
    assert.deepEqual(
      unwrap(read(n(1))).ballots,
      unwrap(readRankings(bookOf(['Ann', 'Bob'], ['1', '2'], ['2', '1']))).ballots,
    )
    const refused = read(FORMULA)
    assert.match(refused.ok ? '' : refused.error.detail, /cell B3 has a formula without/)
  })
})

describe('a list that shows the number 42 as M00042', () => {
  const book = bookOf(['name', 'number', 'email'], ['Ada_x000D_', n(42), FORMULA], ['Ben', n(43)])
  const person = { sub: 'number' }
  const register = [
    { name: 'Ada_x000D_', id: '00042' },
    { name: 'Ben', id: '00043' },
  ]
  const withList = (use: (file: string, directory: string) => Promise<void>) =>
    inTemporaryDirectory(async (directory) => {
      await writeFile(join(directory, 'voters.xlsx'), book)
      await use(join(directory, 'voters.xlsx'), directory)
    })

  it('opens an enrolment server, at which only the shown number means the voter', () =>
    withList(async (file) => {
      const people = new VoterIndex(
        await readPeople({ voters: { file }, person, confirmation: 'post' }),
        person,
      )
      assert.deepEqual(
        ['00042', 'M00042', '42'].map((sub) => people.find({ sub })),
        [undefined, people.all[0], undefined],
      )
    }))

  it("keeps the accepted list at the clerk's desk, which would refuse it as a new one", () =>
    withList(async (_, path) => {
      const [folder, offered] = [{ path } as ElectionFolder, { file: 'voters.xlsx', options: {} }]
      assert.equal((await viewList(folder, { ...offered, voters: 2 })).list.ok, true)
      assert.equal((await viewList(folder, offered)).list.ok, false)
    }))

  it('takes a log-in without the signs of a number format, unless that fits another voter', () => {
    const find = (other: TestCell, sub: string) => {
      const rows = [
        ['name', 'number'],
        ['Ada', n(1042)],
        ['Ben', other],
      ]
      const found = new VoterIndex(inUse(anXlsx([{ name: 'A', rows }], ['00\\-00'])), person).find({ sub })
      return typeof found === 'object' ? found.name : found
    }
    assert.deepEqual(
      [find('7', '10-42'), find('7', '1042'), find('1042', '1042'), find('20-42', '2042')],
      ['Ada', 'Ada', 'several', undefined],
    )
  })

  it('does not strike off other voters of a new register because one number is unknown', () => {
    const station = inUse(bookOf(['number'], [n(42, FRIEND)], [n(43, FRIEND)]))
    const rows = matchPaperList(station, electorateOf([...register, { name: 'Cy', id: 'F00042' }], []))
    assert.deepEqual(
      rows.map((row) => 'voter' in row && row.voter.name),
      ['Cy', false],
    )
  })

  it('reads the texts that a seal covers as they were written', async () => {
    const [heading, row] = [
      ['name', 'credential', 'number'],
      ['Ada_x000D_', 'ab'.repeat(32), '_x005F_x0041_'],
    ]
    const [ada] = unwrap(readHolders(await encodeWorkbook(heading, [row])))
    assert.deepEqual([ada?.name, ada?.credential, ada?.id], row)
  })
})
