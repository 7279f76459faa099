import { strict as assert } from 'node:assert'
import { differenceTo, foundNetwork } from '../../../../apps/office/founding/founding.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { genesisFile, networkIdOf } from '../../../../core/ledger/genesis.ts'
import { MAX_VALIDATORS } from '../../../../core/ledger/limits.ts'
import type { Card } from '../../../../node/home/card.ts'
import { CARD_LIFETIME_MS } from '../../../../node/home/limits.ts'
import { anInstitution, anOffice, MADE } from '../../../support/node/founders.ts'

const NOW = Date.parse(MADE) + 3_600_000
const city = anInstitution('City')
const OFFICES = [anOffice('administrator', 'Clerk'), anOffice('registrar', 'Registry')] as const
const FOUNDERS: readonly Card[] = [
  ...['City', 'University', 'Bar', 'Paper'].map((name) => anInstitution(name)),
  ...OFFICES,
]

function refusalOf(cards: readonly Card[], now = NOW): string {
  const genesis = foundNetwork('Votes of Athens', cards, now)
  assert.ok(!genesis.ok)
  return `${genesis.error.code}: ${genesis.error.detail}`
}

describe('founding a network', () => {
  it('gives the same bytes in whatever order the cards are, and whenever it is done', () => {
    const id = (cards: readonly Card[], now: number): string =>
      toHex(networkIdOf(genesisFile(unwrap(foundNetwork('Votes of Athens', cards, now)))))
    const orders = [FOUNDERS, [...FOUNDERS].reverse(), [...FOUNDERS.slice(3), ...FOUNDERS.slice(0, 3)]]
    const ids = orders.map((cards, i) => id(cards, NOW + i * 1_000_000))
    assert.equal(new Set(ids).size, 1)
    assert.notEqual(id([...FOUNDERS.slice(1), anInstitution('City', { owner: 'Town' })], NOW), ids[0])
  })

  it('puts every institution in as validator and trustee, by name, and begins with the newest card', () => {
    const later = anOffice('registrar', 'Archive', '2027-01-04T09:30:00.000Z')
    const genesis = unwrap(foundNetwork('Votes of Athens', [...FOUNDERS, later], NOW))
    const names = ['Bar', 'City', 'Paper', 'University']
    assert.deepEqual(
      genesis.validators.map(({ name }) => name),
      names,
    )
    assert.deepEqual(
      genesis.trustees.map(({ name }) => name),
      names,
    )
    assert.deepEqual(
      genesis.registrars.map(({ name }) => name),
      ['Archive', 'Registry'],
    )
    assert.equal(genesis.time, Date.parse(later.made))
  })

  it('sorts numbers as people count', () => {
    const names = ['node-10', 'node-2', 'node-1', 'node-02']
    const genesis = unwrap(foundNetwork('x', [...names.map((name) => anInstitution(name)), ...OFFICES], NOW))
    assert.deepEqual(
      genesis.validators.map(({ name }) => name),
      ['node-1', 'node-02', 'node-2', 'node-10'],
    )
  })

  it('refuses what is there twice, by name', () => {
    const again = (name: string, fields: Parameters<typeof anInstitution>[1]): string =>
      refusalOf([...FOUNDERS, anInstitution(name, fields)])
    assert.equal(refusalOf([...FOUNDERS, city]), 'card-repeated: the validator "City" is there twice')
    assert.match(again('City', { owner: 'Town' }), /^card-repeated: the validator "City" is there twice/)
    assert.match(
      again('Town', { owner: 'City' }),
      /^card-repeated: "City" and "Town" have the same key: [0-9a-f]{64}/,
    )
    assert.match(
      again('Town', { addresses: city.addresses }),
      /^card-repeated: "City" and "Town" have the same address: \/dns4\/city\.example\/tcp\/7000$/,
    )
    assert.match(refusalOf([...FOUNDERS, anOffice('registrar', 'Clerk')]), /^card-repeated: /)
  })

  it('refuses cards that are too old or still to come', () => {
    const made = Date.parse(MADE)
    assert.ok(foundNetwork('x', FOUNDERS, made).ok)
    assert.match(refusalOf(FOUNDERS, made - 1), /^card-early: the card of "City" .* correct the clock/)
    assert.ok(foundNetwork('x', FOUNDERS, made + CARD_LIFETIME_MS).ok)
    assert.match(refusalOf(FOUNDERS, made + CARD_LIFETIME_MS + 1), /^card-expired: the card of "City"/)
  })

  it('refuses too many institutions, none, and a network without offices', () => {
    assert.match(refusalOf(FOUNDERS.slice(0, 4)), /^genesis-invalid: administrators: has 0 elements/)
    assert.match(refusalOf(OFFICES), /^genesis-invalid: validators: has 0 elements/)
    // Signatures are checked where cards are read.
    const crowd = Array.from({ length: MAX_VALIDATORS + 1 }, (_, i) => {
      const key = (office: string): string => toHex(sha256(utf8(`${office} ${i}`)))
      const addresses = [`/dns4/town-${i}.example/tcp/7000/p2p/x`]
      return { ...city, name: `Town ${i}`, publicKey: key('validator'), trustee: key('trustee'), addresses }
    })
    assert.ok(foundNetwork('x', [...crowd.slice(1), ...OFFICES], NOW).ok)
    assert.match(refusalOf([...crowd, ...OFFICES]), /^genesis-invalid: validators: has 257 elements/)
  })

  it('says where a genesis file and a card disagree', () => {
    const others = FOUNDERS.slice(1)
    const against = (cards: readonly Card[]): string | undefined =>
      differenceTo(unwrap(foundNetwork('x', cards, NOW)), city)
    assert.equal(against(FOUNDERS), undefined)
    assert.equal(against(others), 'it has no validator "City"')
    assert.equal(against([...others, anInstitution('Town', { owner: 'City' })]), 'it calls "City" "Town"')
    assert.equal(
      against([...others, anInstitution('City', { owner: 'Thief' })]),
      'it has another validator key for "City"',
    )
    const moved = { addresses: anInstitution('Thief').addresses }
    assert.equal(against([...others, anInstitution('City', moved)]), 'it has other addresses for "City"')
    const genesis = unwrap(foundNetwork('x', FOUNDERS, NOW))
    const [thief] = unwrap(
      foundNetwork('x', [anInstitution('City', { owner: 'Thief' }), ...OFFICES], NOW),
    ).trustees
    const trustees = genesis.trustees.map((one) => (one.name === 'City' ? (thief ?? one) : one))
    assert.equal(differenceTo({ ...genesis, trustees }, city), 'it has another trustee for "City"')
  })
})
