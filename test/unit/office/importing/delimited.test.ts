import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { readDelimited } from '../../../../apps/office/importing/tables/delimited.ts'
import { plainCell } from '../../../../core/base/csv.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { byDepth } from '../../../support/basics/depth.ts'

const cells = (text: string) => unwrap(readDelimited(text)).map((row) => row.cells)

describe('a text with columns', () => {
  it('is separated by commas, semicolons, tabs or bars', () => {
    for (const separator of [',', ';', '\t', '|'])
      assert.deepEqual(cells(`name${separator}weight\nAda${separator}2`), [
        ['name', 'weight'],
        ['Ada', '2'],
      ])
    assert.deepEqual(cells('sep=;\r\nAda, Countess;2'), [['Ada, Countess', '2']])
  })

  it('keeps a name with a comma whole under a heading of one column', () => {
    assert.deepEqual(cells('name\nWeiß, Jörg\nRot, Mia'), [['name'], ['Weiß, Jörg'], ['Rot, Mia']])
  })

  it('has the line numbers that an editor shows, with any line end', () => {
    for (const end of ['\n', '\r\n', '\r']) {
      const rows = unwrap(readDelimited(['name;id', '', '"Ada', 'Byron";1', 'Ben;2'].join(end)))
      assert.deepEqual(
        rows.map(({ number }) => number),
        [1, 3, 5],
      )
    }
  })

  it('keeps quotation marks that belong to a name', () => {
    assert.deepEqual(cells('name;id\n"Mimi" Rot;1\nTom "T" Blau;2').slice(1), [
      ['"Mimi" Rot', '1'],
      ['Tom "T" Blau', '2'],
    ])
  })

  it('names the line of a quotation mark that is never closed', () => {
    const read = readDelimited('name;id\nAda;1\n"Ben;2\nCy;3')
    assert.match(read.ok ? '' : read.error.detail, /^line 3: a quotation mark/)
  })

  it('is refused if ditto marks join rows', () => {
    for (const rows of [
      'Bo,2,"\nCy,3,"',
      'Bo,",Rye\nCy,",Ely',
      '",2,Rye\nCy,3,Ely\n",4,Rye',
      'Bo,",Rye\nCy,3,"',
    ]) {
      const read = readDelimited(`name,weight,city\nAda,1,Rye\n${rows}`)
      assert.match(read.ok ? '' : read.error.detail, /^line 3: a quotation mark makes one cell/)
    }
    for (const address of ['\n1 Elm St, Rye\n', '\n, ', '1 Elm St,\nRye,'])
      assert.equal(cells(`name,address\nAda,"${address}"`)[1]![1], address.trim())
  })

  it('is refused if ditto marks join rows below a short row', () => {
    const read = readDelimited('Name,Team,Note\nA Li,Red\nB Li,"\nC Li,Blue,"\nD Li,Blue')
    assert.match(read.ok ? '' : read.error.detail, /^line 3: a quotation mark makes one cell/)
  })

  it('may have an address whose first and last parts are empty', () => {
    for (const address of ['\nRye, ', ', Elm St\nRye\n', '\n1 Elm St,\nRye,'])
      assert.equal(cells(`id,name,address\n1,Ada,"${address}"`)[1]![2], address.trim())
  })

  it('is refused at once past its limits', () => {
    const long = byDepth(2_000_000, 20_000_000)
    for (const [text, message] of [
      [`Ada\n"${'x'.repeat(long)}"`, /line 2: a cell has more than 32767 characters/],
      ['"'.repeat(long), /line 1: a cell has more than/],
      [','.repeat(long), /line 1: .*more than 256 columns/],
    ] as const) {
      const read = readDelimited(text)
      assert.match(read.ok ? '' : read.error.detail, message)
    }
  })

  it('gives back any cells that were written by its rules', async () => {
    // The apostrophe before a formula belongs to the file, not to the cell.
    const cell = fc
      .string({ unit: 'grapheme', maxLength: 12 })
      .filter((text) => text.trim() === text && text !== '' && plainCell(text) === text)
    await fc.assert(
      fc.property(fc.array(fc.tuple(cell, cell), { minLength: 1, maxLength: 8 }), (rows) => {
        const quoted = rows.map((row) => row.map((text) => `"${text.replaceAll('"', '""')}"`).join(','))
        assert.deepEqual(cells(['name,id', ...quoted].join('\n')).slice(1), rows)
      }),
    )
  })

  it('has no separator in its cells if each line ends with one', () => {
    assert.deepEqual(cells('name,\nAda,\nBen,\n'), [['name'], ['Ada'], ['Ben']])
    assert.deepEqual(cells('name;\nWeiß, Jörg;\n'), [['name'], ['Weiß, Jörg']])
  })
})
