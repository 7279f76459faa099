/** The limits of readers. Without them, these tests throw, or run for many minutes. */

import { strict as assert } from 'node:assert'
import { zipSync } from 'fflate'
import * as z from 'zod'
import { readTextBytes } from '../../../../apps/office/base/files/decode-text.ts'
import { listOf, recordOf } from '../../../../apps/office/base/files/list-schemas.ts'
import { headingKey } from '../../../../apps/office/importing/tables/headings.ts'
import { readWorkbook } from '../../../../apps/office/importing/tables/workbook.ts'
import { nameKey } from '../../../../apps/office/importing/voters/names.ts'
import { isDated, isTotal } from '../../../../apps/office/importing/voters/proposal/notes.ts'
import { readHolders } from '../../../../apps/office/register/codes/credentials-file.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { normalised } from '../../../../core/base/unicode.ts'
import { splitFrames } from '../../../../network/http/frames.ts'
import { terminalLine } from '../../../support/office/remedies.ts'

function odsOf(sheets: number, rows: number, cells: string): ReturnType<typeof readWorkbook> {
  const sheet = `<table><table-row table:number-rows-repeated="${rows}">${cells}</table-row></table>`
  return readWorkbook(zipSync({ 'content.xml': utf8(`<all>${sheet.repeat(sheets)}</all>`) }))
}

function cellOf(times: number, text: string): string {
  return `<table-cell table:number-columns-repeated="${times}"><p>${text}</p></table-cell>`
}

describe('the limits of readers: a party that chooses a size', () => {
  it('cannot stop the search for an encoding with a long word', () => {
    const read = readTextBytes(Buffer.from(`Müller\nJörg\nWeiß\n${'a'.repeat(250_000)}\n`, 'latin1'))
    assert.match(read.ok ? read.value.text : terminalLine(read.error), /Müller/)
  })

  it('cannot stop a reader with a long run of accents, brackets or digits', () => {
    assert.ok(nameKey(`a${'\u0301\u0316'.repeat(500_000)}`).length < 300)
    assert.equal(normalised('e\u0301'.repeat(5000), 'NFC'), 'é'.repeat(5000))
    assert.equal(headingKey(`Name (a (b) ${'('.repeat(1_000_000)}`), 'name')
    const digits = `${'1'.repeat(1_000_000)}x`
    assert.deepEqual([isTotal(digits), isDated(digits)], [false, false])
  })

  it('cannot fill the memory with a small workbook', () => {
    const wide = odsOf(1000, 1_000_000, cellOf(255, '') + cellOf(1, 'a'))
    const long = odsOf(1, 1_000_000, cellOf(1, 'a'.repeat(30_000)))
    for (const read of [wide, long]) assert.equal(read.ok || read.error.code, 'file-too-large')
  })

  it('cannot make a workbook repeat a row without cells for ever', () => {
    assert.deepEqual(odsOf(1, 1e15, cellOf(0, 'a')), { ok: true, value: [] })
  })

  it('cannot fill the memory with a wide heading above short rows', () => {
    const heading = ['name', 'credential', ...Array.from({ length: 250 }, (_, i) => `c${i}`)]
    const read = readHolders(utf8(`${heading}\na\n`))
    assert.ok(read.ok && Object.getOwnPropertyDescriptor(read.value[0], 'columns')?.get !== undefined)
  })

  it('gets one fault described, however many elements of its JSON are wrong', () => {
    const form = z.object({ list: listOf(z.string()), record: recordOf(z.string()) })
    assert.equal(form.safeParse({ list: [0, 0, 0], record: { a: 0, b: 0 } }).error?.issues.length, 2)
  })

  it('cannot overflow the stack with an answer in single bytes', async () => {
    async function* pieces(): AsyncGenerator<Uint8Array> {
      yield Uint8Array.of(0, 3, 0, 0)
      for (let i = 0; i < 3 << 16; i++) yield Uint8Array.of(1)
    }
    assert.equal((await splitFrames(pieces(), 1 << 20).next()).value?.length, 3 << 16)
  })
})
