import { strict as assert } from 'node:assert'
import { strToU8, zipSync } from 'fflate'
import { CELLS_MAX, COLUMNS_MAX, UNPACKED_BYTES_MAX } from '../../../../apps/office/limits.ts'
import { readList } from '../../../../apps/office/reading/read.ts'
import { SheetBuilder } from '../../../../apps/office/reading/table.ts'
import { readWorkbook } from '../../../../apps/office/reading/workbook.ts'
import { unwrap } from '../../../../core/base/index.ts'
import { anOds, anXlsx } from '../../../support/office/workbooks.ts'

describe('a workbook', () => {
  it('has its texts without the pronunciation that Japanese workbooks keep beside them', () => {
    const [sheet] = unwrap(readWorkbook(anXlsx([{ name: '名簿', rows: [['氏名'], ['佐藤 花子']] }])))
    assert.deepEqual(sheet, {
      name: '名簿',
      rows: [
        { number: 1, cells: ['氏名'] },
        { number: 2, cells: ['佐藤 花子'] },
      ],
    })
  })

  it('has numbers, dates and leading zeros as the program shows them', () => {
    const rows = [
      [
        { value: 2 },
        { value: 46144, style: 1 },
        { value: 7, style: 2 },
        { value: 0.1 + 0.2 },
        { value: 46144.5, style: 3 },
        { value: 1204, style: 4 },
      ],
    ]
    const book = anXlsx([{ name: 'A', rows }], ['dd.mm.yyyy', '00000', 'd/m/yy h:mm', '#,##0" Stimmen"'])
    const [sheet] = unwrap(readWorkbook(book))
    assert.deepEqual(sheet?.rows[0]?.cells, ['2', '2026-05-02', '00007', '0.3', '2026-05-02 12:00', '1204'])
  })

  it('has its visible sheets, and says which rows are hidden', () => {
    const sheets = unwrap(
      readWorkbook(
        anXlsx([
          { name: 'old', isHidden: true, rows: [['Ada']] },
          { name: 'new', rows: [['name'], ['Ben'], ['Cy']], hiddenRows: [2] },
          { name: 'empty', rows: [] },
        ]),
      ),
    )
    assert.deepEqual(
      sheets.map(({ name }) => name),
      ['new'],
    )
    assert.deepEqual(
      sheets[0]?.rows.map(({ isHidden }) => isHidden === true),
      [false, true, false],
    )
  })

  it('may be an OpenDocument spreadsheet', () => {
    const [sheet] = unwrap(
      readWorkbook(
        anOds([
          ['Name', 'Stimmen'],
          ['Jörg & Mia', '2'],
        ]),
      ),
    )
    assert.deepEqual(
      sheet?.rows.map(({ cells }) => cells),
      [
        ['Name', 'Stimmen'],
        ['Jörg & Mia', '2'],
      ],
    )
  })

  it('is refused past its limits', () => {
    const sheet = new SheetBuilder()
    for (let i = 0; i < CELLS_MAX; i++) sheet.set(i % 10, '')
    assert.throws(() => sheet.set(0, ''), /more than 6291456 cells/)
    assert.throws(() => new SheetBuilder().set(COLUMNS_MAX, 'x'), /more than 256 columns/)
    const large = readWorkbook(declaredAs(UNPACKED_BYTES_MAX + 1))
    assert.match(large.ok ? '' : large.error.detail, /unpacks to more than 160 MiB/)
  })

  it('is refused with a way out if it is damaged, or a file of another program', () => {
    const xlsx = anXlsx([{ name: 'A', rows: [['Ada']] }])
    for (const [bytes, message] of [
      [xlsx.subarray(0, xlsx.length - 40), /damaged/],
      [zipSync({ 'word/document.xml': strToU8('<w/>') }), /no spreadsheet; save the list as/],
      [strToU8('%PDF-1.7'), /a PDF; open it/],
      [new Uint8Array([0xd0, 0xcf, 0x11, 0xe0, 0xa1]), /old version of Excel/],
      [strToU8('<html><table><tr><td>Ada'), /a web page/],
    ] as const) {
      const read = readList(bytes)
      assert.match(read.ok ? '' : read.error.detail, message)
    }
  })
})

/** A small zip whose directory says that its part unpacks to this size. */
function declaredAs(size: number): Uint8Array {
  const bytes = Buffer.from(zipSync({ 'xl/workbook.xml': strToU8('<workbook/>') }, { level: 0 }))
  bytes.writeUInt32LE(size, bytes.lastIndexOf('PK\u0001\u0002') + 24)
  return new Uint8Array(bytes)
}
