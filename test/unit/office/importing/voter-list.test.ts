import { strict as assert } from 'node:assert'
import { describeLayout, listSummary } from '../../../../apps/office/importing/voters/list-summary.ts'
import { readVoterList, type VoterOptions } from '../../../../apps/office/importing/voters/voter-list.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { terminalLine } from '../../../support/office/remedies.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text)
const read = (text: string, options?: VoterOptions) => unwrap(readVoterList(bytesOf(text), options))
const namesIn = (text: string, options?: VoterOptions) => read(text, options).voters.map(({ name }) => name)
const votesIn = (text: string, options?: VoterOptions) =>
  read(text, options).voters.map(({ weight }) => Number(weight))
const refusalOf = (text: string, options?: VoterOptions): string => {
  const list = readVoterList(bytesOf(text), options)
  return list.ok ? 'accepted' : terminalLine(list.error)
}

describe('a list of voters', () => {
  it('knows its heading in many languages, and gives it no vote', () => {
    for (const heading of [
      'name',
      'Full name',
      'Nom',
      'Vor- und Nachname',
      '氏名',
      '姓名',
      '이름',
      'ФИО',
      'Nombre y apellidos',
      'الاسم',
      'Email',
      'Member no.',
    ])
      assert.deepEqual(namesIn(`${heading}\nAda\nBen`), ['Ada', 'Ben'], heading)
  })

  it('joins first and last names', () => {
    assert.deepEqual(namesIn('Nom;Prénom\nDubois;Chloé'), ['Chloé Dubois'])
    assert.deepEqual(namesIn('Nachname,Vorname,Ort\nRot,Mia,Bonn'), ['Mia Rot'])
    assert.deepEqual(namesIn('姓,名\n佐藤,花子'), ['佐藤 花子'])
  })

  it('takes votes only from a column that says so, or from the option', () => {
    assert.deepEqual(votesIn('Name;Stimmen\nMia Rot;2,0'), [2])
    assert.deepEqual(votesIn('名前,議決権数\n佐藤 花子,１２'), [12])
    assert.match(refusalOf('Ada,34\nBen,71'), /votes can be in column B.*--weight-column B/)
    assert.deepEqual(votesIn('Ada,34\nBen,71', { weightColumn: '2' }), [34, 71])
    assert.deepEqual(votesIn('Ada,34\nBen,71', { nameColumn: '1' }), [1, 1])
    assert.match(refusalOf('name\nMia Rot;2'), /nothing says what the number "2"/)
    assert.match(refusalOf('name,shares,votes\nAda,1,2'), /B "shares", C "votes".*--weight-column/)
    assert.deepEqual(votesIn('name,shares,votes\nAda,1,2', { weightColumn: 'shares' }), [1])
  })

  it('leaves out titles, sums and repeated headings, and says so', () => {
    const list = read(
      'Voters of ward 3\n\nname,weight\nMia Rot,1\nname,weight\nTom Blau,2\nTotal,3\nPrinted 1 March 2027,\n',
    )
    assert.deepEqual(
      list.voters.map(({ name }) => name),
      ['Mia Rot', 'Tom Blau'],
    )
    assert.deepEqual(
      list.leftOut.map(({ line }) => line),
      [1, 5, 7, 8],
    )
    assert.deepEqual(
      [...describeLayout(list.layout), listSummary(list)[0]],
      [
        'heading in line 3',
        'column  heading  read as  line 4   line 6',
        '------  -------  -------  -------  --------',
        'A       name     name     Mia Rot  Tom Blau',
        'B       weight   weight   1        2',
        '2 voters, 3 votes; the first is "Mia Rot", the last "Tom Blau"',
      ],
    )
  })

  it('refuses a title or footer that could be a voter', () => {
    assert.match(
      refusalOf('name\nMia Rot\nTom Blau\nPrinted 1 March 2027'),
      /^Line 4 .*footer.*--skip-rows 4/,
    )
    assert.match(refusalOf('Voters of ward 3\nMia Rot\nTom Blau'), /^Line 1 .*looks like a title/)
    assert.equal(namesIn('voter 1\nvoter 2').length, 2)
    assert.equal(namesIn('Franz List\nMia Rot').length, 2)
  })

  it('names one person in two spellings, unless a number or an address tells two people apart', () => {
    for (const [one, other] of [
      ['佐藤 花子', '佐藤　花子'],
      ['Cleo Ray', 'CLEO  RAY'],
      ['ヤマダ タロウ', 'ﾔﾏﾀﾞ ﾀﾛｳ'],
      ['Zo\u00eb', 'Zoe\u0308'],
      ['علی‌رضا', 'علیرضا'],
      ['ada@town.example', 'Ada@Town.example'],
    ])
      assert.match(refusalOf(`name\n${one}\nBen\n${other}`), /on lines 2 and 4/)
    assert.equal(read('id,name\n1,Taro Sato\n2,Taro Sato').voters.length, 2)
    assert.match(refusalOf('id,name\n1,Taro Sato\n1,Taro Sato'), /on lines 2 and 3; .*--skip-rows 3/)
  })

  it('accepts every name that a register holds, without marks that nobody sees', () => {
    assert.deepEqual(namesIn('name\nعلی‌رضا محمدی\nශ්‍රී\n渡\ue000\n\u200fדוד כהן\nO’Hara'), [
      'علی‌رضا محمدی',
      'ශ්‍රී',
      '渡\ue000',
      'דוד כהן',
      'O’Hara',
    ])
  })

  it('refuses votes without names', () => {
    assert.match(refusalOf('weight\n1\n2'), /^no column has the names/)
  })

  it('refuses a vote that is missing, broken or can be read in two ways', () => {
    assert.match(refusalOf('name,votes\nAda,'), /line 2: "Ada": the number of votes is missing/)
    assert.match(refusalOf('name;votes\nAda;1.204'), /"1.204".*--decimal-sign/)
    assert.match(refusalOf('name;votes\nAda;two'), /not a number of votes/)
    assert.match(refusalOf('name,votes\nFund,5000000000\nAda,1'), /at most 4294967296/)
    assert.match(refusalOf('name,votes\n#NAME?,1'), /has the error #NAME\?/)
  })

  it('asks which sheet of a workbook and which rows it is', () => {
    const people = [['Name'], ['Ada'], ['Ben']]
    const two = anXlsx([
      { name: 'North', rows: people },
      { name: 'South', rows: people },
      { name: 'Notes', rows: [['Call the printer']] },
    ])
    const list = readVoterList(two)
    assert.match(list.ok ? '' : terminalLine(list.error), /several sheets.*--sheet/)
    assert.equal(unwrap(readVoterList(two, { sheet: 'South' })).layout.sheet.name, 'South')
    const filtered = anXlsx([{ name: 'A', rows: people, hiddenRows: [3] }])
    const hidden = readVoterList(filtered)
    assert.match(hidden.ok ? '' : terminalLine(hidden.error), /1 rows are hidden.*--hidden-rows/)
    assert.equal(unwrap(readVoterList(filtered, { hiddenRows: 'skip' })).voters.length, 1)
  })
})
