/** Typing errors in a voting code, as the page names them. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { findTypo } from '../../../../apps/pages/vote/typing.ts'
import { parseCredential } from '../../../../core/election/voters/credentials.ts'

const CODE = 'EiQxG-BtLz6G-TXccX-JhmnwQ'

describe('a typed voting code', () => {
  it('reads the digits of Arabic and Persian keyboards', () => {
    const typed = 'EDeC٢-fTXyG۹-uRJsd-HAxeqa'
    assert.equal(findTypo(typed), undefined)
    assert.deepEqual(parseCredential(typed), { ok: true, value: 'EDeC2-fTXyG9-uRJsd-HAxeqa' })
  })

  it('is accepted with blanks, other hyphens or none, and a capital O', () => {
    for (const typed of [
      CODE,
      CODE.replaceAll('-', ' '),
      ` ${CODE.replaceAll('-', '–')}\n`,
      CODE.replaceAll('-', ''),
      CODE.replace('E', 'O'),
    ])
      assert.equal(findTypo(typed), undefined, typed)
  })

  it('is refused with the group that has an impossible character', () => {
    assert.deepEqual(findTypo(CODE.replace('E', '0')), { kind: 'character', character: '0', group: 1 })
    assert.deepEqual(findTypo(CODE.replace('B', 'l')), { kind: 'character', character: 'l', group: 2 })
    assert.deepEqual(findTypo(CODE.replace('J', 'I')), { kind: 'character', character: 'I', group: 4 })
  })

  it('is refused if it is empty, too short or too long', () => {
    assert.deepEqual(findTypo(' - '), { kind: 'empty' })
    assert.deepEqual(findTypo(CODE.slice(1)), { kind: 'length', typed: 21 })
    assert.deepEqual(findTypo(`${CODE}x`), { kind: 'length', typed: 23 })
  })

  it('is accepted exactly if the client accepts it', async () => {
    const position = fc.nat(CODE.length - 1)
    const change = fc.tuple(
      position,
      fc.constantFrom('', 'O', '0', 'l', 'I', 'ö', '7', 'x', '-', ' ', 'Ｅ', 'ー', '€'),
    )
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 3 }), (changes) => {
        const typed = changes.reduce(
          (text, [at, character]) => text.slice(0, at) + character + text.slice(at + 1),
          CODE,
        )
        assert.equal(findTypo(typed) === undefined, parseCredential(typed).ok, typed)
      }),
    )
  })
})
