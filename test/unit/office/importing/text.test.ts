import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { strToU8, zipSync } from 'fflate'
import iconv from 'iconv-lite'
import {
  listSpellings,
  offerEncoding,
  readTextBytes,
} from '../../../../apps/office/base/files/decode-text.ts'
import { readStructured } from '../../../../apps/office/importing/tables/yaml-or-json.ts'
import { describeLayout } from '../../../../apps/office/importing/voters/list-summary.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { terminalLine } from '../../../support/office/remedies.ts'

interface NameList {
  readonly language: string
  readonly encoding: string
  readonly names: readonly string[]
  readonly bytes: string
}

/** Lists of names in the code pages of their countries, encoded by Python 3.11. */
const LISTS = JSON.parse(
  readFileSync(new URL('../../../vectors/name-lists.json', import.meta.url), 'utf8'),
) as readonly NameList[]

const bytesOf = (text: string, encoding: 'utf8' | 'utf16le' = 'utf8'): Uint8Array =>
  new Uint8Array(Buffer.from(text, encoding))

describe('the text of a file', () => {
  for (const { language, encoding, names, bytes: base64 } of LISTS)
    it(`is offered in ${encoding} for the language ${language}, and no guess hides the names`, () => {
      const bytes = Buffer.from(base64, 'base64')
      const textIn = (page: string): string => unwrap(readTextBytes(bytes, page)).text
      const right = listSpellings(bytes).filter((one) => textIn(one.encoding) === names.join('\n'))
      assert.equal(right.length, 1)
      assert.ok(right[0]!.cells.every((cell) => names.some((name) => name.includes(cell))))

      const read = readVoterList(bytes, { headingRow: 0 })
      const shown = read.ok ? describeLayout(read.value.layout)[0]! : terminalLine(read.error)
      assert.match(shown, /encoding [\w-]+,? (?:which )?reads "[^"]*\P{ASCII}.*/u)
      assert.match(shown, /--encoding/)
    })

  it('is read in the code page of which the library is sure', () => {
    const { names, bytes } = LISTS.find(({ encoding }) => encoding.endsWith('1251'))!
    assert.deepEqual(unwrap(readTextBytes(Buffer.from(bytes, 'base64'))), {
      text: names.join('\n'),
      encoding: 'windows-1251',
    })
  })

  it('is offered in its spellings if it cannot be read in the code page of which the library is sure', () => {
    const names = '志明 万俟\n开慧 望\n刚 姬\n佳琪 贡\n文韬 牢\n梓豪 兰\n波 沈'
    const read = readTextBytes(iconv.encode(names, 'cp936'))
    assert.match(read.ok ? '' : terminalLine(read.error), /--encoding gb18030 reads "志明 万俟"/)
  })

  it('shows the same cells in each spelling, and those that tell the likeliest apart', () => {
    const names = ['1 Müller', '2 Jürgen', '3 Möller', '4 Bär', '5 Dvořák', '6 Šťastný']
    const spellings = listSpellings(iconv.encode(names.join('\n'), 'windows-1250'))
    const distinct = (show: (cell: string) => string): number =>
      new Set(spellings.map(({ cells }) => cells.map(show).join())).size
    assert.equal(
      distinct((cell) => cell[0]!),
      1,
    )
    assert.equal(distinct(String), spellings.length)
  })

  it('is read by a script from a low score on, but never guessed in a draft', () => {
    const names = 'Łukasz Wiśniewski, Paweł Wójcik, Małgorzata Dąbrowska, Michał Woźniak, Elżbieta Król'
    const bytes = iconv.encode(`name: ${names}`, 'windows-1250')
    assert.equal(unwrap(readTextBytes(bytes)).text, `name: ${names}`)
    const draft = readStructured(bytes)
    assert.match(draft.ok ? '' : draft.error.detail, /not in UTF-8/)
  })

  it('is read in each encoding that a stored mapping can name', () => {
    for (const [encoding, hex, text] of [
      ['windows-1252', '8a9cf8', 'Šœø'],
      ['windows-1250', 'a3f8f5', 'Łřő'],
      ['windows-1257', 'e2fe', 'āž'],
      ['macintosh', '9abf', 'öø'],
      ['koi8-r', 'f1ce', 'Ян'],
      ['ibm866', '9fad', 'Ян'],
      ['cp850', '949b', 'öø'],
      ['cp852', '9dfd', 'Łř'],
      ['shift_jis', 'fbfc8bb4', '髙橋'],
      ['iso-2022-jp', '1b24423a3446231b2842', '佐藤'],
      ['gb18030', 'cdf5', '王'],
      ['big5', 'b3affa40', '陳\ue000'],
      ['euc-kr', 'b1e8', '김'],
      ['utf-16be', 'feff00f6', 'ö'],
    ] as const)
      assert.deepEqual(unwrap(readTextBytes(Buffer.from(hex, 'hex'), encoding)), { text, encoding })
  })

  it('is read as UTF-8 and UTF-16, with and without a mark', () => {
    const text = 'name\r\n佐藤 花子\r\nJörg Weiß\r\n'
    for (const bytes of [
      bytesOf(text),
      bytesOf(`\ufeff${text}`),
      bytesOf(text, 'utf16le'),
      bytesOf(`\ufeff${text}`, 'utf16le'),
      new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le').swap16()),
    ])
      assert.equal(unwrap(readTextBytes(bytes)).text, text.replaceAll('\r', ''))
  })

  it('is offered to a person, but refused with its readings in a script, if Windows has not saved it', () => {
    const bytes = Buffer.from(LISTS.find(({ encoding }) => encoding === 'macintosh')!.bytes, 'base64')
    assert.equal(offerEncoding(bytes), 'macintosh')
    const read = readTextBytes(bytes)
    assert.match(
      read.ok ? '' : terminalLine(read.error),
      /not in UTF-8.*--encoding macintosh reads "Jörg Weiß"/,
    )
    assert.equal(
      unwrap(readTextBytes(new Uint8Array(Buffer.from('S\xf8ren', 'latin1')), 'cp1252')).text,
      'Søren',
    )
  })

  it('is refused if an earlier program has destroyed letters', () => {
    for (const text of ['name\nMÃ¼ller', 'name\nM\ufffdller', 'name\nä½\u0090è—¤']) {
      const read = readTextBytes(bytesOf(text))
      assert.match(read.ok ? '' : read.error.detail, /^line 2: .*save it again from its source/)
    }
  })

  it('may have French and Finnish punctuation after a letter with an accent', () => {
    for (const text of ['Pour le « marché » ?', 'il a parlé… »', 'PÄIVÄ” ja „Ä“'])
      assert.equal(unwrap(readTextBytes(bytesOf(text))).text, text)
  })

  it('is refused if one letter of UTF-8 is damaged', () => {
    const bytes = bytesOf('name\nZoë Müller\nJosé Álvarez\nJörg Weiß')
    bytes[bytes.length - 2] = 0x20
    const read = readTextBytes(bytes)
    assert.equal(read.ok || read.error.code, 'file-unreadable')
  })

  it('is refused if it is JSON with too many levels', () => {
    const nested = (depth: number): Uint8Array => bytesOf('["\\"[",'.repeat(depth))
    assert.deepEqual(
      [1000, 1001].map((depth) => readTextBytes(nested(depth)).ok),
      [true, false],
    )
  })

  it('is refused by its kind if it is a document with formats', () => {
    const document = zipSync({ 'word/document.xml': strToU8('<w:document/>') })
    const read = readTextBytes(document)
    assert.match(
      read.ok ? '' : read.error.detail,
      /^this is a Word document \(\.docx\); .*save it as plain text/,
    )
  })
})
