import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { strToU8, zipSync } from 'fflate'
import { readTextBytes } from '../../../../apps/office/encodings/decode-text.ts'
import { unwrap } from '../../../../core/base/index.ts'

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
  for (const { language, encoding, names, bytes } of LISTS)
    it(`is read in ${encoding} by the letters of the language ${language}`, () => {
      const whole = unwrap(readTextBytes(new Uint8Array(Buffer.from(bytes, 'base64'))))
      assert.equal(whole.text, names.join('\n'))
    })

  it('is never read in a wrong code page, however short it is', () => {
    let right = 0
    let refused = 0
    for (const { names, bytes, language, encoding } of LISTS) {
      const lines = Buffer.from(bytes, 'base64').toString('latin1').split('\r\n')
      for (let length = 1; length <= 3; length++)
        for (let from = 0; from + length <= lines.length; from++) {
          const part = Buffer.from(lines.slice(from, from + length).join('\r\n'), 'latin1')
          const read = readTextBytes(new Uint8Array(part))
          if (!read.ok) refused++
          else {
            right++
            const expected = names.slice(from, from + length).join('\n')
            assert.equal(read.value.text, expected, `${language} in ${encoding}`)
          }
        }
    }
    assert.ok(right > refused * 3, `${right} right, ${refused} refused`)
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

  it('is refused with both readings if two code pages fit', () => {
    const read = readTextBytes(new Uint8Array(Buffer.from('name\nS\xf8ren', 'latin1')))
    assert.match(read.ok ? '' : read.error.detail, /"Søren" in windows-1252 and "S.ren" in/)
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

  it('is refused with the line of a damaged letter', () => {
    const bytes = bytesOf('name\nZoë Müller\nJosé Álvarez\nJörg Weiß')
    bytes[bytes.length - 2] = 0x20
    const read = readTextBytes(bytes)
    assert.match(read.ok ? '' : read.error.detail, /^line 4: a letter is damaged \("Jörg Wei/)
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
