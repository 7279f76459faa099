import { strict as assert } from 'node:assert'
import { findPerson } from '../../../../apps/enrolment/entries/entry.ts'
import { VoterIndex } from '../../../../apps/enrolment/entries/people.ts'
import { type ListedVoter, readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { electorateOf, matchPaperList } from '../../../../apps/office/register/turnout/paper-list.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { anOds, anXlsx, edited, type TestCell } from '../../../support/office/workbooks.ts'

const n = (value: number): TestCell => ({ value, style: 1 })
const listOf = (format: string, ...rows: TestCell[][]): readonly ListedVoter[] =>
  unwrap(readVoterList(anXlsx([{ name: 'A', rows: [['name', 'number', 'locker'], ...rows] }], [format])))
    .voters

/** Returns the doubt about a station's first line, or its voter. */
function meaningOf(station: string, voters: readonly ListedVoter[], list = voters): string {
  const register = voters.map(({ name, id = '' }) => ({ name, id }))
  const row = matchPaperList(unwrap(readVoterList(utf8(station))), electorateOf(register, list))[0]!
  return 'doubt' in row ? row.doubt : row.voter.name
}

function odsList(heading: string, shown: string, type: string) {
  const book = anOds([
    ['name', heading],
    ['Ada', 'X'],
  ])
  return unwrap(
    readVoterList(edited(book, (text) => text.replace('"string"><text:p>X', `${type}><text:p>${shown}`))),
  )
}

describe('a number with a format', () => {
  it("is found by a station's plain number, with and without the list", () => {
    for (const format of ['#,##0', '#,##0.00', '[$-407]#,##0', '[$-2000000]0']) {
      const voters = listOf(format, ['Ada', n(1042), '1'], ['Ben', n(1043), '1042'])
      for (const station of ['number\n1042', 'name,number\nAda,1042'])
        for (const list of [voters, []]) assert.equal(meaningOf(station, voters, list), 'Ada', format)
      assert.equal(meaningOf('name,number\nBen,1042', voters), 'differs')
    }
  })

  it('gives way to the voter who has exactly the plain number', () => {
    assert.equal(meaningOf('number\n1042', listOf('0', ['Ada', '1.042'], ['Ben', '1042'])), 'Ben')
  })

  it("is not taken for another voter's cell", () => {
    const voters = listOf('"M"0', ['Ada', n(42), '1'], ['Ben', n(43), '42'])
    assert.equal(meaningOf('number\n42', voters), 'several')
    assert.equal(meaningOf('number\n1042', listOf('0', ['Ada', '1.042'], ['Ben', '2', '1042'])), 'several')
  })

  it('is found in another column only with its letters', () => {
    const voters = listOf('"M"00000', ['Ada', '1', n(42)])
    assert.equal(meaningOf('name\n00042', voters), 'unknown')
    assert.equal(meaningOf('name\nM00042', voters), 'Ada')
  })

  it('gives the same voter as a CSV file with the plain number, if the format only decorates it', () => {
    const { voters } = unwrap(readVoterList(utf8('name,number,locker\nAda,1042000,7')))
    for (const format of ['#,##0', '#,##0.00_)', '0.000', '#,###.##', '[$-407]#,##0.0', '[$-40C]#,##0'])
      assert.deepEqual(listOf(format, ['Ada', n(1042000), n(7)]), voters, format)
    for (const shown of ['10,42,000', '1042 000', '1’042’000.00', '١٬٠٤٢٬٠٠٠٫٠٠'])
      assert.deepEqual(odsList('number', shown, '"float" office:value="1042000"').voters, [
        { name: 'Ada', weight: 1n, id: '1042000' },
      ])
  })

  it('keeps its letters, leading zeros, fraction and other groups', () => {
    for (const [format, cell, id] of [
      ['"M"#,##0', n(1042), 'M1,042'],
      ['00000.00', n(42), '00042'],
      ['0.000', n(1.042), '1.042'],
      ['0"."00', n(1000), '10.00'],
      ['000\\ 00', n(11420), '114 20'],
      ['#,##0', '1,042', '1,042'],
    ] as const)
      assert.equal(listOf(format, ['Ada', cell, n(5000)])[0]?.id, id)
  })

  it('fits a log-in and a station if an .ods file shows Arabic digits', () => {
    const list = odsList('number', '٤٢', '"float" office:value="42"')
    assert.ok(findPerson(new VoterIndex(list, { sub: 'number' }), { sub: '42' }).ok)
    assert.equal(meaningOf('number\n42', list.voters, []), 'Ada')
  })

  it('is unclear if it is a date that an .ods file hides', () => {
    assert.equal(odsList('born', '', '"date" office:date-value="1899-12-30"').unclear?.[0]?.fault, 'format')
  })
})
