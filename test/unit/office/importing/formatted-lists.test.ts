import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Prompter } from '../../../../apps/cli/prompter.ts'
import { openPaperFile } from '../../../../apps/cli/roll/strike.ts'
import { confirmVoters } from '../../../../apps/cli/voters.ts'
import { textsFor } from '../../../../apps/desk/languages.ts'
import { viewList } from '../../../../apps/desk/model/voters/list.ts'
import { showPreview } from '../../../../apps/desk/pages/polling/paper-list.ts'
import type { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { findPerson } from '../../../../apps/enrolment/entries/entry.ts'
import { VoterIndex } from '../../../../apps/enrolment/entries/people.ts'
import { readPeople } from '../../../../apps/enrolment/open.ts'
import { makeRolls } from '../../../../apps/enrolment/rolls/roll.ts'
import { loadFacts, refusesMisread, saveFacts } from '../../../../apps/enrolment/serving/facts.ts'
import { encodeWorkbook } from '../../../../apps/office/base/files/spreadsheet.ts'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { PersonDirectory } from '../../../../apps/office/importing/voters/directory.ts'
import { readVoterList, type VoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { comparePeople } from '../../../../apps/office/register/codes/compare.ts'
import { readHolders } from '../../../../apps/office/register/codes/credentials-file.ts'
import { electorateOf, matchPaperList } from '../../../../apps/office/register/turnout/paper-list.ts'
import { unwrap } from '../../../../core/base/index.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { anEnrolment, SERVERS } from '../../../support/enrolment/merged-servers.ts'
import { anOds, anXlsx, edited, FORMULA, type TestCell } from '../../../support/office/workbooks.ts'

const FORMATS = ['"M"00000', '0', '#,##0" votes"', '"1"00', '"F"00000']
const [MEMBER, WHOLE, VOTES, AFTER_ONE, FRIEND] = [1, 2, 3, 4, 5]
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

describe('an election for which release 0.5 read 00042 instead of M00042', () => {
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

  it('keeps its enrolment server, at which both numbers mean one voter', () =>
    withList(async (file) => {
      const people = new VoterIndex(
        await readPeople({ voters: { file }, person, confirmation: 'post' }),
        person,
      )
      assert.deepEqual(
        ['00042', 'M00042', '42'].map((sub) => people.find({ sub })),
        [people.all[0], people.all[0], undefined],
      )
    }))

  it('has each enrolled voter on its roll, and is warned of unclear cells', () =>
    withList(async (voters, directory) => {
      const town = anEnrolment()
      const entries = await Promise.all(
        ['00042', 'M00043'].map((sub) => town.entry(sub, [town.ticket(0)], { sub })),
      )
      const head = { terms: { ...town.terms, person } }
      const files = await Promise.all(
        SERVERS.map((desk) => town.evidence(directory, desk, { entries, head })),
      )
      const warnings: string[] = []
      const prompter = {
        warn: (text: string) => warnings.push(text),
        show() {},
        include() {},
        confirms: async () => true,
      }
      const made = await makeRolls(
        files,
        { list: await confirmVoters(voters, { isInUse: true }, prompter), out: join(directory, 'out') },
        prompter as unknown as Prompter,
      )
      assert.match(await readFile(made.rolls[0]!.register, 'utf8'), /Ada,\w+,M00042,\nBen,\w+,M00043/)
      assert.deepEqual(made.faults.find(({ code }) => code === 'log-in-misread')?.people, ['Ada'])
      assert.match(warnings.join(), /may show these cells differently.*C2/)
    }))

  it("keeps the accepted list at the clerk's desk, which would refuse it as a new one", () =>
    withList(async (_, path) => {
      const [folder, offered] = [{ path } as ElectionFolder, { file: 'voters.xlsx', options: {} }]
      assert.equal((await viewList(folder, { ...offered, voters: 2 })).list.ok, true)
      assert.equal((await viewList(folder, offered)).list.ok, false)
    }))

  it('keeps a list in which two names now read alike', () => {
    const namesakes = bookOf(['name'], ['Ada'], ['Ada_x000D_'])
    assert.match(refusalOf(namesakes), /"Ada" is on lines 2 and 3/)
    const { voters, unclear } = inUse(namesakes)
    assert.deepEqual([voters.length, unclear?.[0]?.row], [2, 3])
  })

  it('keeps an .ods list with fees in a column without a heading', () => {
    const fees = edited(anOds([['name'], ['Ada', '12 €']]), (text) =>
      text.replace('"string"><text:p>12', '"currency" office:value="12"><text:p>12'),
    )
    assert.equal(inUse(fees).voters.length, 1)
  })

  it('is told from a new election by what its desk has saved', () =>
    inTemporaryDirectory(async (data) => {
      const facts = { election: 'e', electionName: 'E', opensAt: 0, registrars: [], exchanges: [] }
      const refuses = async () => refusesMisread(await loadFacts(data, 'e'))
      assert.equal(await refuses(), true)
      await saveFacts(data, facts)
      assert.equal(await refuses(), false)
      await saveFacts(data, { ...facts, refusesMisread: true })
      assert.equal(await refuses(), true)
    }))

  it("does not make a new desk take another account for a voter's", () => {
    const admits = (list: Uint8Array, sub: string) =>
      findPerson(new VoterIndex(inUse(list), person), { sub }, true).ok
    assert.deepEqual([admits(book, 'M00042'), admits(book, '00042')], [true, false])
    assert.equal(admits(numbered('M00042', n(42)), 'M00042'), false)
    const rows = [
      ['name', 'number'],
      ['Ada', n(1042)],
    ]
    assert.equal(admits(anXlsx([{ name: 'A', rows }], ['#,##0.00']), '1042'), true)
  })

  it('takes no log-in for a voter if it can mean another', () => {
    const shared = new VoterIndex(inUse(numbered(n(42), n(42, FRIEND))), person)
    assert.deepEqual(
      [shared.find({ sub: '00042' }), shared.find({ sub: 'F00042' })],
      [undefined, shared.all[1]],
    )
    const crossed = new VoterIndex(inUse(numbered(n(5, AFTER_ONE), n(105, AFTER_ONE))), person)
    assert.equal(crossed.find({ sub: '105' }), 'several')
    assert.deepEqual(crossed.unfindable()[0]?.names, ['Ada', 'Ben'])
  })

  it('finds the people of its register and entries on the list, but no voter twice', () => {
    const { voters } = inUse(book)
    const compare = (people: typeof register) => {
      const lines = people.map((one, i) => ({ ...one, credentialOf: () => Uint8Array.of(i) }))
      return comparePeople(
        lines.map((one) => ({ credential: one.credentialOf(), weight: 1n })),
        lines,
        voters,
      )
    }
    assert.deepEqual(compare(register).aliased, [])
    assert.throws(() => compare([...register, { name: 'Ben', id: 'M00043' }]), /twice on the roll/)
    assert.equal(new PersonDirectory(voters).find({ name: '00043' }), voters[1])
  })

  it("does not give one voter's entry to another whose cell now shows that number", () => {
    const { voters } = inUse(numbered(n(42, AFTER_ONE), n(142, AFTER_ONE)))
    assert.deepEqual(
      ['142', '1142', 'Ada'].map((name) => new PersonDirectory(voters).find({ name })),
      ['several', voters[1], voters[0]],
    )
  })

  it("strikes off by a polling station's workbook, with and without the list of voters", () => {
    const station = inUse(bookOf(['number'], [n(43)]))
    for (const list of [[], inUse(book).voters]) {
      const rows = matchPaperList(station, electorateOf(register, list))
      assert.deepEqual(
        rows.map((row) => 'voter' in row && row.voter.name),
        ['Ben'],
      )
    }
  })

  for (const [style, ids, warning] of [
    [MEMBER, ['00042'], /00042 instead of M00042/],
    [AFTER_ONE, ['42', '142'], /142 instead of 42/],
    [MEMBER, ['M00042'], /^$/],
  ] as const)
    it(`warns only if a station's number can mean another voter, with a register of ${ids}`, () =>
      withList(async (file, path) => {
        await writeFile(file, bookOf(['number'], [n(42, style)]))
        const added = ids.map((id, i) => ({ name: `Ada ${i}`, id, credentialOf: () => Uint8Array.of(i) }))
        const warnings: string[] = []
        const prompter = {
          show() {},
          include() {},
          confirms: async () => true,
          warn: (text: string) => warnings.push(text),
        }
        const { findVoters } = await openPaperFile('', file, {}, prompter)
        assert.equal((await findVoters([], { added })).voters.length, 1)
        assert.match(warnings.join(), warning)
        const { body } = await showPreview(
          { texts: await textsFor('en') } as never,
          { uuid: '', folder: { path }, members: [], snapshot: { members: [] } } as never,
          { people: added.map((one) => ({ ...one, about: '' })), absent: [] } as never,
          { version: 1, waiting: [], sent: [], unclear: [], offered: { file: 'voters.xlsx', options: {} } },
        )
        assert.match(/Some cells.*/.exec(JSON.stringify(body))?.[0] ?? '', warning)
      }))

  it('does not strike off other voters of a new register because one number is unknown', () => {
    const station = inUse(bookOf(['number'], [n(42, FRIEND)], [n(43, FRIEND)]))
    const rows = matchPaperList(station, electorateOf([...register, { name: 'Cy', id: 'F00042' }], []))
    assert.deepEqual(
      rows.map((row) => 'voter' in row && row.voter.name),
      ['Cy', false],
    )
  })

  it('reads the texts that a seal covers as they were written, then and now', async () => {
    const [heading, row] = [
      ['name', 'credential', 'number'],
      ['Ada_x000D_', 'ab'.repeat(32), '_x005F_x0041_'],
    ]
    for (const file of [bookOf(heading, row), await encodeWorkbook(heading, [row])]) {
      const [ada] = unwrap(readHolders(file))
      assert.deepEqual([ada?.name, ada?.credential, ada?.id], row)
    }
  })
})
