/** Status columns that say who has come to a polling station. */

import { strict as assert } from 'node:assert'
import {
  openColumns,
  openColumnWarning,
  toRowSelection,
} from '../../../../apps/office/importing/voters/open-columns.ts'
import { areMarks } from '../../../../apps/office/importing/voters/proposal/marks.ts'
import { groupValues } from '../../../../apps/office/importing/voters/values.ts'
import { mapVoters } from '../../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { terminalLine } from '../../../support/office/remedies.ts'
import { anXlsx } from '../../../support/office/workbooks.ts'

const hasMarks = (cells: string): boolean => areMarks([...groupValues(cells.split(',')).values()])

describe('a status column', () => {
  it('has marks also if most people stayed away', () => {
    for (const cells of ['Voted,absent,absent,Postal', 'Present,Absent', 'Voted,Did not vote,Did not vote'])
      assert.ok(hasMarks(cells), cells)
  })

  it('has none if it only names ways to vote', () => assert.ok(!hasMarks('absent,absent,proxy')))
})

describe('a column with dates and words', () => {
  const layoutOf = (cell: (i: number) => string, options = {}) => {
    const rows = Array.from({ length: 140 }, (_, i) => `Ida ${i} Roe,${cell(i)}`)
    return unwrap(mapVoters(utf8(['Name,Xa', ...rows].join('\n')), options))
  }
  const beside =
    (...words: readonly string[]) =>
    (i: number) =>
      i % 2 ? words[(i >> 1) % words.length]! : `${i} May 2027`
  const marksIn = (cell: (i: number) => string) => openColumns(layoutOf(cell)).map(({ isMark }) => isMark)
  const only = { column: 'Xa' }

  it('is a mark if one word is in all other cells, and that word counts as empty', () => {
    for (const word of ['n/a', 'no', '未着']) {
      assert.deepEqual(marksIn(beside(word)), [true], word)
      const selected = layoutOf(beside(word), { only })
      const doubts = selected.doubts.filter(({ option }) => option === 'only')
      assert.deepEqual([selected.rows.length, doubts, openColumns(selected)], [70, [], []], word)
    }
    const choices = openColumns(layoutOf(beside('n/a')))[0]!.choices.map((one) => ({ column: 1, ...one }))
    assert.deepEqual(
      [toRowSelection(choices.slice(0, 1)), toRowSelection(choices)],
      [{ column: 2 }, undefined],
    )
  })

  it('is open but no mark with several words, with a single exception, or with few numbers', () => {
    assert.deepEqual(marksIn(beside('n/a', 'pending')), [false])
    assert.deepEqual(
      marksIn((i) => (i === 99 ? 'Shop' : `Flat ${i}`)),
      [false],
    )
    assert.deepEqual(
      marksIn((i) => (i % 4 ? `${i % 4}` : 'Postal')),
      [false],
    )
  })

  it('gets no advice to take its filled rows if they differ, and stays open if they are taken', () => {
    for (const cell of [beside('n/a', ''), (i: number) => ['Returned', 'Not returned', ''][i % 3]!]) {
      const layout = layoutOf(cell)
      const { remedy, values } = openColumnWarning(openColumns(layout)[0]!, layout)
      assert.doesNotMatch(terminalLine({ code: '', detail: '', remedy, values: { ...values } }), /filled/)
      assert.equal(openColumns(layoutOf(cell, { only })).length, 1)
      assert.equal(openColumns(layoutOf(cell, { only, allRows: true })).length, 0)
    }
  })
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
