import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { writeTable } from '../../../../apps/office/base/files/spreadsheet.ts'
import { TABLE_FORMATS } from '../../../../apps/office/base/files/table-format.ts'
import { readList } from '../../../../apps/office/importing/tables/read.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const ROWS = [
  ['name', 'credential'],
  ['佐藤 花子', 'aB1'],
  ['=HYPERLINK("http://x","Ada")', '-1'],
  ['+Cy', "'=x"],
  ['"Mimi" Rot; Tom', '007'],
  ['Ada_x000D_ & Bo', '_x005F_x0041_'],
]

async function tableOf(
  [heading = [], ...rows]: readonly (readonly string[])[],
  format: string,
): Promise<Uint8Array> {
  return inTemporaryDirectory(async (directory) => {
    const path = join(directory, `table.${format}`)
    await writeTable(path, heading, rows, 0o600)
    return new Uint8Array(readFileSync(path))
  })
}

describe('a table for people', () => {
  for (const format of TABLE_FORMATS)
    it(`is written as ${format} and read again without a change`, async () => {
      const [sheet] = unwrap(readList(await tableOf(ROWS, format))).sheets
      assert.deepEqual(
        sheet?.rows.map(({ cells }) => cells),
        ROWS,
      )
    })

  it('has a mark of its encoding and no formula, as CSV', async () => {
    const text = Buffer.from(await tableOf(ROWS, 'csv')).toString()
    assert.ok(text.startsWith('\ufeffname,credential\n'))
    for (const cell of text.split(/[\n,]/)) assert.doesNotMatch(cell, /^"?[=+@-]/)
  })

  it('gives back any text', async () => {
    const cell = fc
      .string({ unit: fc.constantFrom(...'=+-@\'",;|\tab7'), minLength: 1, maxLength: 6 })
      .filter((text) => text.trim() === text)
    await fc.assert(
      fc.property(fc.array(fc.tuple(cell, cell), { minLength: 1, maxLength: 5 }), async (rows) => {
        const [sheet] = unwrap(readList(await tableOf([['name', 'id'], ...rows], 'csv'))).sheets
        assert.deepEqual(
          sheet?.rows.slice(1).map(({ cells }) => cells),
          rows,
        )
      }),
    )
  })
})
