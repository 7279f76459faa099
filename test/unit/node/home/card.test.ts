import { strict as assert } from 'node:assert'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { decodeCard, encodeCard, verifyCard } from '../../../../node/home/card.ts'
import { MAX_ADDRESS_LENGTH, MAX_CARD_BYTES, MAX_LISTEN_ADDRESSES } from '../../../../node/home/limits.ts'
import { keyOf } from '../../../support/basics/parties.ts'
import { anInstitution, anOffice } from '../../../support/node/founders.ts'

const CITY = anInstitution('City')
const codeOf = (value: unknown): string | undefined => {
  const card = verifyCard(value)
  return card.ok ? undefined : card.error.code
}

describe('a card', () => {
  it('is read as it was signed, however its file is laid out', () => {
    for (const card of [CITY, anOffice('administrator', 'Clerk'), anOffice('registrar', 'Registry')]) {
      assert.deepEqual(unwrap(decodeCard(encodeCard(card))), card)
      const fields = Object.entries(card).reverse()
      assert.deepEqual(unwrap(decodeCard(utf8(JSON.stringify(Object.fromEntries(fields))))), card)
    }
  })

  it('has one signed form, which releases share', () => {
    const signatures = [CITY, anOffice('registrar', 'Registry')].flatMap((card) => card.signatures)
    assert.equal(
      toHex(sha256(utf8(signatures.join('\n')))),
      '12225ff4d684ef01e800a33182ef821ca96b2c9c5e13b252d1c6ab4133eec08e',
    )
  })

  it('is refused when any of its fields was altered', () => {
    const other = anInstitution('Bar')
    const altered: readonly Partial<Record<keyof typeof CITY, unknown>>[] = [
      { name: 'Town' },
      { publicKey: other.publicKey },
      { trustee: other.trustee },
      { trustee: CITY.publicKey },
      { addresses: other.addresses },
      { addresses: [...CITY.addresses, ...CITY.addresses] },
      { made: '2027-01-04T09:00:00.001Z' },
      { signatures: other.signatures },
      { signatures: [...CITY.signatures].reverse() },
    ]
    for (const fields of altered)
      assert.equal(codeOf({ ...CITY, ...fields }), 'card-forged', JSON.stringify(fields))
    assert.equal(codeOf({ ...anOffice('registrar', 'Registry'), office: 'administrator' }), 'card-forged')
  })

  it('is refused in another form, by the name of the field', () => {
    const malformed: readonly (readonly [object, RegExp])[] = [
      [{ name: 'two\nlines' }, /name: a name has 1 to 64 characters/],
      [{ name: 'x'.repeat(65) }, /name/],
      [{ publicKey: toHex(keyOf('City')).toUpperCase() }, /publicKey/],
      [{ made: '2027-01-04' }, /made: not a time in UTC/],
      [{ made: 'soon' }, /made/],
      [{ addresses: [] }, /addresses/],
      [{ addresses: ['/ip4/192.0.2.1/tcp/7000'] }, /addresses: not addresses of one peer/],
      [
        { addresses: [...CITY.addresses, ...anInstitution('Bar').addresses] },
        /addresses: not addresses of one peer/,
      ],
      [{ signatures: CITY.signatures.slice(1) }, /signatures/],
      [{ colour: 'red' }, /colour/],
    ]
    for (const [fields, message] of malformed) {
      const card = verifyCard({ ...CITY, ...fields })
      assert.ok(!card.ok && card.error.code === 'card-invalid', JSON.stringify(fields))
      assert.match(card.error.detail, message)
    }
    for (const text of ['', 'null', '[]', '{}', '{"office":"mayor"}'])
      assert.equal(unwrapCode(decodeCard(utf8(text))), 'card-invalid', text)
  })

  it('has as many addresses as a node listens on, each as long as the genesis file allows, and no more', () => {
    const [address = ''] = CITY.addresses
    const many = anInstitution('City', { addresses: Array<string>(MAX_LISTEN_ADDRESSES).fill(address) })
    assert.equal(codeOf(many), undefined)
    assert.equal(codeOf({ ...many, addresses: [...many.addresses, address] }), 'card-invalid')
    const padding = (length: number): string =>
      address.replace('city.', `${'a'.repeat(length - address.length)}city.`)
    const longest = Array<string>(MAX_LISTEN_ADDRESSES).fill(padding(MAX_ADDRESS_LENGTH))
    const largest = anInstitution('City', { addresses: longest })
    assert.ok(decodeCard(encodeCard(largest)).ok, 'the largest card fits its file')
    assert.equal(codeOf({ ...largest, addresses: [padding(MAX_ADDRESS_LENGTH + 1)] }), 'card-invalid')
  })

  it('is not read from a file beyond the limit', () => {
    const file = utf8(JSON.stringify(CITY).padEnd(MAX_CARD_BYTES, ' '))
    assert.ok(decodeCard(file).ok)
    assert.equal(
      unwrapCode(decodeCard(utf8(`${JSON.stringify(CITY).padEnd(MAX_CARD_BYTES, ' ')} `))),
      'card-invalid',
    )
  })
})

function unwrapCode(card: ReturnType<typeof decodeCard>): string | undefined {
  return card.ok ? undefined : card.error.code
}

describe("a party's name", () => {
  it('is refused with the code and the place of an invisible character', () => {
    assert.throws(() => anOffice('registrar', 'علوم\u200cپزشکی'), {
      code: 'settings-invalid',
      message: /U\+200C after "علوم"/,
    })
  })
})
