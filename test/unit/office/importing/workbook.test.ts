import { strict as assert } from 'node:assert'
import { strToU8, zipSync } from 'fflate'
import {
  CELLS_MAX,
  COLUMNS_MAX,
  FORMATS_MAX,
  UNPACKED_BYTES_MAX,
} from '../../../../apps/office/base/limits.ts'
import { readList } from '../../../../apps/office/importing/tables/read.ts'
import { SheetBuilder } from '../../../../apps/office/importing/tables/table.ts'
import { readWorkbook } from '../../../../apps/office/importing/tables/workbook.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { anOds, anXlsx, edited, FORMULA } from '../../../support/office/workbooks.ts'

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
    assert.deepEqual(sheet?.rows[0]?.cells, [
      '2',
      '2026-05-02',
      '00007',
      '0.3',
      '2026-05-02 12:00',
      '1,204 Stimmen',
    ])
  })

  for (const [format, value, shown, fault] of [
    ['"M"00000', 42, 'M00042'],
    ['000\\-0000', 42, '000-0042'],
    ['00000_ ', 42, '00042'],
    ['0.000E+00', 42, '4.200E+01'],
    ['_-* #,##0\\ _l_e_i_-', 120, '120'],
    ['[Magenta]0', 42, '42'],
    ['General', 123456789012345, '123456789012345'],
    ['[$-411]ge.m.d', 46144, '2026-05-02'],
    ['d.m.yyyy', 1, '1900-01-01', 'ambiguous'],
    ['d.m.yyyy', 61, '1900-03-01'],
    ['h:mm:ss AM/PM', 0.7501, '18:00:09'],
    ['[h]:mm', 1.5, '36:00'],
    ['0', 42.4, '42', 'rounded'],
    ['0,', 42000, '42', 'rounded'],
    ['General', 1234567890123456, '1234567890123460', 'rounded'],
    [';;;', 42, '42', 'format'],
    ['[DBNum1]0', 42, '42', 'format'],
    ['[ENG][$-409]d-mmm-yy', 32995, '1990-05-02'],
    ['[~buddhist]D/M/YYYY', 32995, '1990-05-02'],
    ['NN, D. MMM YY', 32995, '1990-05-02'],
    ['yyyy-mm-dd hh:mm:ss.000000', 32995.5, '1990-05-02 12:00:00'],
    ['[ENG]"[ABC]"00000', 42, '[ABC]00042'],
    ['[$-2010000]00000', 42, '00042'],
    ['[$-2000000]0', 42, '42'],
    ['[$-2000401]0', 42, '42'],
    ['[$-1E000000]00000', 42, '00042', 'format'],
    ['dd/mm/yyyy;;', 0, '0', 'format'],
    ['dd/mm/yyyy;;"-"', 0, '0', 'format'],
    ['dd/mm/yyyy;;', 32995, '1990-05-02'],
    ['dd/mm/yyyy;@', -1, '1899-12-29'],
    ['h:mm;@', 0, '00:00'],
    ['Standard', 42, '42'],
    ['G/標準', 42, '42'],
    ['Geral', 42, '42'],
    ['Generale', 42, '42'],
    ['Estándar', 42, '42'],
    ['Основной', 42, '42'],
    ['Padrão', 42, '42', 'format'],
    ['Γενικός', 42, '42', 'format'],
    ['"M"Geral;-Geral', 42, '42', 'format'],
    ['"M"General', 42, 'M42'],
    ['ggge"年"m"月"d"日";@', 32995, '1990-05-02'],
    ['dd/mm/yyyy', 0, '1899-12-30', 'ambiguous'],
    ['t0', 42, '42', 'format'],
    ['0 EUR', 42, '42', 'format'],
    ['M00000', 42, '42', 'format'],
  ] as const)
    it(`has ${shown} for ${value} in the format ${format}`, () => {
      const [sheet] = unwrap(readWorkbook(anXlsx([{ name: 'A', rows: [[{ value, style: 1 }]] }], [format])))
      const { cells } = sheet!.rows[0]!
      assert.deepEqual([cells[0], sheet!.unclear?.[0]?.fault], [shown, fault])
    })

  it('counts days from 1904 even if Excel has added further properties', () => {
    const book = anXlsx([{ name: 'A', rows: [[{ value: 31533, style: 1 }]] }], ['d.m.yy'])
    const from1904 = edited(book, (text) =>
      text.replace(/<sheets>.*<\/sheets>/, '<workbookPr date1904="1"/>$&<x15:workbookPr/>'),
    )
    assert.deepEqual(unwrap(readWorkbook(from1904))[0]?.rows, [{ number: 1, cells: ['1990-05-02'] }])
  })

  it('has its texts without escapes and copies, and with the prefix of their format', () => {
    const inline = { type: 'inlineStr', xml: '<v>1.0</v><is><t>1.</t></is>' }
    const book = anXlsx(
      [{ name: 'A', rows: [['7', 'a_x000D_\nb_x000D_\n', '_x005F_x0041_', inline]] }],
      ['"M"@'],
    )
    assert.deepEqual(cellsIn(edited(book, (text) => text.replace('r="A1"', '$& s="1"'))), [
      ['M7', 'a\nb', '_x0041_', '1.'],
    ])
  })

  it('is the same with the names of parts, rows and cells that other programs write', () => {
    const rows = [
      ['name', 'id'],
      ['Ada', 'a'],
    ]
    const book = anXlsx([{ name: 'A', rows }])
    const strings = '<Relationship Id="s" Type="a/sharedStrings" Target="../texts.xml"/></Relationships>'
    const others = [
      edited(book, (text) => text.replace('sharedStrings', 'SharedStrings')),
      edited(book, (text) => text.replace('xl/sharedStrings', 'texts').replace('</Relationships>', strings)),
      edited(book, (text) => text.replace('workbook.xml', 'book.xml'), mainPart('/xl/book.xml')),
      edited(book, (text) => text.replace('worksheets/', '')),
      edited(book, (text) => text.replace(/^xl\//, 'xl\\')),
      edited(book, (text) => text.replaceAll('r="B', 'r="b')),
      edited(book, (text) => text.replace('<c r="B2"', '</row><row r="2">$&')),
      edited(book, (text) => text.replace('<row r="2"', '<row r="1"')),
      edited(book, (text) => text.replace('<row r="2"', '<row r="1"').replace(/<c r="\w+"/g, '<c')),
    ]
    for (const [i, other] of others.entries()) assert.deepEqual(cellsIn(other), rows, `variant ${i}`)
  })

  it('has the shown and the stored number of an OpenDocument cell, and notes a formula without a result', () => {
    const book = edited(anOds([['M00042']]), (text) =>
      text
        .replace('"string"', '"float" office:value="42"')
        .replace('table:number-columns-repeated="1000"', 'table:formula="of:=1"'),
    )
    const [sheet] = unwrap(readWorkbook(book))
    assert.deepEqual(sheet?.rows, [{ number: 1, cells: ['M00042'], stored: ['42'] }])
    assert.deepEqual(sheet?.unclear, [{ row: 1, column: 1, fault: 'formula' }])
  })

  it('has a date that is stored as ISO 8601, also around 1900', () => {
    const days = ['1899-12-31', '1900-01-01', '1900-02-28']
    const rows = [days.map((day) => ({ type: 'd', xml: `<v>${day}</v>` }))]
    const book = anXlsx([{ name: 'A', rows }], ['d.m.yyyy'])
    assert.deepEqual(cellsIn(edited(book, (text) => text.replaceAll('t="d"', '$& s="1"'))), [days])
  })

  for (const [iso, format, shown, fault] of [
    ['1990-05-02', 'd.m.yyyy', '1990-05-02'],
    ['1990-05-02T15:59:59.9999997', 'd.m.yyyy', '1990-05-02'],
    ['1990-05-02T16:00:00.0000002', 'd.m.yyyy h:mm', '1990-05-02 16:00'],
    ['1990-05-02T15:59:59.9999997', 'd.m.yyyy h:mm', '1990-05-02 16:00', 'ambiguous'],
    ['1990-05-01T23:59:59.999Z', 'd.m.yyyy', '1990-05-02', 'ambiguous'],
    ['12:00:00.000', 'h:mm', '12:00', 'ambiguous'],
  ] as const)
    it(`has ${shown} for ${iso}, which is ${fault ?? 'clear'} in the format ${format}`, () => {
      const book = anXlsx([{ name: 'A', rows: [[{ type: 'd', xml: `<v>${iso}</v>` }]] }], [format])
      const [sheet] = unwrap(readWorkbook(edited(book, (text) => text.replace('t="d"', '$& s="1"'))))
      assert.deepEqual([sheet!.rows[0]!.cells[0], sheet!.unclear?.[0]?.fault], [shown, fault])
    })

  it('has the time of an OpenDocument date only if the cell shows it', () => {
    const read = (stored: string, shown: string) =>
      cellsIn(
        edited(anOds([[shown]]), (text) => text.replace('"string"', `"date" office:date-value="${stored}"`)),
      )
    assert.deepEqual(read('1990-05-02T02:00:00', '02.05.90'), [['1990-05-02']])
    assert.deepEqual(read('1990-05-02', '02.05.90 00:00:00'), [['1990-05-02 00:00:00']])
  })

  it('may use a limited number of formats', () => {
    const read = (length: number) => {
      const rows = Array.from({ length }, (_, i) => [{ value: 1, style: i + 1 }])
      return readWorkbook(
        anXlsx(
          [{ name: 'A', rows }],
          rows.map((_, i) => `"${i}"0`),
        ),
      ).ok
    }
    assert.deepEqual([read(FORMATS_MAX), read(FORMATS_MAX + 1)], [true, false])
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
    for (let i = 0; i < CELLS_MAX; i++) sheet.set(i % 10, { text: '' })
    assert.throws(() => sheet.set(0, { text: '' }), /more than 6291456 cells/)
    assert.throws(() => new SheetBuilder().set(COLUMNS_MAX, { text: 'x' }), /more than 256 columns/)
    const large = readWorkbook(declaredAs(UNPACKED_BYTES_MAX + 1))
    assert.match(large.ok ? '' : large.error.detail, /unpacks to more than 160 MiB/)
  })

  it('is refused with a way out if it is damaged, or a file of another program', () => {
    const xlsx = anXlsx([{ name: 'A', rows: [['Ada']] }])
    for (const [bytes, message] of [
      [xlsx.subarray(0, xlsx.length - 40), /damaged/],
      [zipSync({ 'word/document.xml': strToU8('<w/>') }), /no spreadsheet; .*save the list as/],
      [edited(xlsx, (text) => text.replace('<v>0<', '<v>1<')), /the text of cell A1 is missing/],
      [edited(xlsx, (text) => text.replace('xl/worksheets', 'lost')), /its sheet "A" is missing/],
      [edited(xlsx, String, { 'xl/worksheets/Sheet1.xml': '<worksheet/>' }), /damaged/],
      [edited(xlsx, String, mainPart('xl/workbook.bin')), /binary workbook \(.xlsb\)/],
      [edited(anOds([]), String, { 'META-INF/manifest.xml': '<m:encryption-data/>' }), /with a password/],
      [anXlsx([{ name: 'A', rows: [[FORMULA]] }]), /cell A1 has a formula without a stored result/],
      [Uint8Array.of(9, 2, 6, 0, 0, 0, 16, 0), /old version of Excel/],
      [Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10), /a picture/],
      [Uint8Array.of(0xff, 0xd8, 0xff, 0xe0, 0, 16), /a picture/],
      [strToU8('%PDF-1.7'), /a PDF; open it/],
      [new Uint8Array([0xd0, 0xcf, 0x11, 0xe0, 0xa1]), /old version of Excel/],
      [strToU8('<html><table><tr><td>Ada'), /a web page/],
    ] as const) {
      const read = readList(bytes)
      assert.match(read.ok ? '' : read.error.detail, message)
    }
  })
})

function mainPart(target: string): Record<string, string> {
  return {
    '_rels/.rels': `<Relationships><Relationship Type="a/officeDocument" Target="${target}"/></Relationships>`,
  }
}

function cellsIn(book: Uint8Array): readonly (readonly string[])[] {
  return unwrap(readWorkbook(book)).flatMap(({ rows }) => rows.map(({ cells }) => cells))
}

/** A small zip whose directory says that its part unpacks to this size. */
function declaredAs(size: number): Uint8Array {
  const bytes = Buffer.from(zipSync({ 'xl/workbook.xml': strToU8('<workbook/>') }, { level: 0 }))
  bytes.writeUInt32LE(size, bytes.lastIndexOf('PK\u0001\u0002') + 24)
  return new Uint8Array(bytes)
}
