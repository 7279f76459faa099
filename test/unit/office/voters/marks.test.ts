/** Status columns that say who has come to a polling station. */
import { strict as assert } from 'node:assert'
import { openColumns } from '../../../../apps/office/reading/voters/open-columns.ts'
import { areMarks } from '../../../../apps/office/reading/voters/proposal/marks.ts'
import { groupValues } from '../../../../apps/office/reading/voters/values.ts'
import { mapVoters } from '../../../../apps/office/reading/voters/voter-list.ts'
import { unwrap, utf8 } from '../../../../core/base/index.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

const hasMarks = (cells: string): boolean => areMarks([...groupValues(cells.split(',')).values()])

describe('a status column', () => {
  it('has marks also if most people stayed away', () => {
    for (const cells of ['Voted,absent,absent,Postal', 'Present,Absent', 'Voted,Did not vote,Did not vote'])
      assert.ok(hasMarks(cells), cells)
  })

  it('has none if it only names ways to vote', () => assert.ok(!hasMarks('absent,absent,proxy')))
})

describe('a column that is filled in only some rows', () => {
  const rowsOf = <T>(cell: (i: number) => T) =>
    Array.from({ length: 140 }, (_, i) => [`Ida ${i} Roe`, i % 2 ? '' : cell(i)] as const)
  const openIn = (bytes: Uint8Array) =>
    openColumns(unwrap(mapVoters(bytes, {}))).map(({ isMark, choices }) => [isMark, choices.length])

  it('is open, however many values it has, and is a mark only if they are dates, times or numbers', () => {
    const list = (cell: (i: number) => string) => utf8([['Name', 'Xa'], ...rowsOf(cell)].join('\n'))
    assert.deepEqual(openIn(list((i) => `${i} May 2027`)), [[true, 2]])
    assert.deepEqual(openIn(list((i) => `asked for ${i} forms`)), [[false, 2]])
  })

  it('is a mark in a workbook, which stores dates and times as numbers', () => {
    const rows = [['Name', 'Xa'], ...rowsOf((i) => ({ value: 46_000 + i * 1.01, style: 1 }))]
    for (const format of ['General', 'h:mm AM/PM', 'dddd, mmmm d, yyyy', 'd-mmm'])
      assert.deepEqual(openIn(anXlsx([{ name: 'Paper', rows }], [format])), [[true, 2]], format)
  })
})
