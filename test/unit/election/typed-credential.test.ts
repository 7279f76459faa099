import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { createCredential, parseCredential } from '../../../core/election/voters/credentials.ts'
import { seededRandom } from '../../support/ledger/ledger-builders.ts'

const CREDENTIAL = 'fCxoE-Hdmx2H-gSsbX-ug1vgc'

/** The text as a full-width keyboard gives it. */
const wide = (text: string): string =>
  text.replace(/[!-~]/g, (character) => String.fromCharCode(character.charCodeAt(0) + 0xfee0))

function fault(text: string): string {
  const parsed = parseCredential(text)
  return parsed.ok ? '' : parsed.error.detail
}

describe('a credential as people type it', () => {
  it('is read with blanks, other dashes or none, from a full-width keyboard, and as mail and editors leave it', () => {
    for (const typed of [
      CREDENTIAL,
      CREDENTIAL.replaceAll('-', ''),
      CREDENTIAL.replaceAll('-', ' '),
      CREDENTIAL.replaceAll('-', ' \u2013 '),
      CREDENTIAL.replaceAll('-', '\u2014'),
      CREDENTIAL.replaceAll('-', '\u2212'),
      CREDENTIAL.replaceAll('-', '\u2011'),
      wide(CREDENTIAL),
      wide(CREDENTIAL).replaceAll('\uff0d', '\u30fc'),
      wide(CREDENTIAL).replaceAll('\uff0d', '\u3000'),
      `\ufeff ${CREDENTIAL}\r\n`,
      `\u201c${CREDENTIAL}\u201d`,
      CREDENTIAL.replace('Hdm', 'Hd\u00adm'),
      CREDENTIAL.replace('Hdm', 'Hd\r\nm'),
    ])
      assert.equal(unwrap(parseCredential(typed)), CREDENTIAL, JSON.stringify(typed))
  })

  it('has no capital O, so that one is the small letter', () => {
    assert.equal(unwrap(parseCredential(CREDENTIAL.replace('o', 'O'))), CREDENTIAL)
  })

  it('names the typing error, its place and what to look for, and shows nothing else of the credential', () => {
    const errors: readonly (readonly [string, RegExp])[] = [
      [CREDENTIAL.replace('o', '0'), /character 4 is "0", .* o, D or Q/],
      [CREDENTIAL.replace('1', 'l'), /character 19 is "l", .* 1, i or L/],
      [CREDENTIAL.replace('1', 'I'), /character 19 is "I", .* 1 or i/],
      [CREDENTIAL.replace('x', '\u0445'), /character 3 is "\u0445", which no credential has/],
      [CREDENTIAL.slice(1), /has 21 letters and digits, and a credential has 22/],
      [`${CREDENTIAL}x`, /has 23 letters/],
      ['', /it is empty/],
    ]
    for (const [typed, expected] of errors) {
      assert.match(fault(typed), /^there is a typing error in the credential: /)
      assert.match(fault(typed), expected)
      assert.doesNotMatch(fault(typed), /Hdmx|gSsb/)
    }
  })

  it('is itself when it was typed right', () => {
    const random = seededRandom('credentials')
    for (let i = 0; i < 200; i++) {
      const credential = createCredential(random)
      assert.equal(unwrap(parseCredential(credential)), credential)
    }
  })
})
