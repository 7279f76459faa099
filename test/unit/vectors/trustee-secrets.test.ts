/**
 * What a trustee's seed determines, pinned and computed a second time with `node:crypto` and no code of the
 * product: a seed that was backed up must yield the same keys in every later version, or the elections that
 * need it are lost. After an intended change of version, write the vectors again with
 * `PSEPHOS_WRITE_VECTORS=1 npx mocha test/unit/vectors/trustee-secrets.test.ts` and read the diff.
 */
import { strict as assert } from 'node:assert'
import { createHash, hkdfSync } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import {
  deriveCeremonySeed,
  deriveMandatoryTrusteeKey,
  derivePolynomial,
  deriveTrusteePublicKey,
  deriveTrusteeSigningKey,
} from '../../../node/keys/trustee-secrets.ts'
import { hashDraft } from '../../../node/safety/view-hashes.ts'
import { privateKeyOf } from '../../support/basics/parties.ts'
import { aDraft } from '../../support/ledger/ledger-builders.ts'

const FILE = new URL('../../vectors/node/trustee-secrets.json', import.meta.url)
const SEED = privateKeyOf('a trustee')
const PLACE = { networkId: privateKeyOf('a network'), uuid: 'aaaaaaaaaaaaaa' }
const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n
const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'

type Vectors = Readonly<Record<string, string>>

function computed(): Vectors {
  return {
    'signing key': toHex(deriveTrusteeSigningKey(SEED)),
    'public key': toHex(deriveTrusteePublicKey(SEED)),
    'mandatory key, attempt 1': String(deriveMandatoryTrusteeKey(SEED, PLACE, 1)),
    'mandatory key, attempt 12': String(deriveMandatoryTrusteeKey(SEED, PLACE, 12)),
    'ceremony seed, attempt 1': deriveCeremonySeed(SEED, PLACE, 1),
    'ceremony seed, attempt 12': deriveCeremonySeed(SEED, PLACE, 12),
    'polynomial, attempt 1': derivePolynomial(SEED, PLACE, 1, 2).join(),
    'polynomial, attempt 12': derivePolynomial(SEED, PLACE, 12, 3).join(),
  }
}

const derive = (domain: string, length: number): string =>
  Buffer.from(hkdfSync('sha256', SEED, '', domain, length)).toString('hex')
const scalar = (domain: string): bigint => (BigInt(`0x${derive(domain, 64)}`) % (ORDER - 1n)) + 1n
const where = `${toHex(PLACE.networkId)}|${PLACE.uuid}`

function lowDigits(hex: string): string {
  let text = ''
  for (let rest = BigInt(`0x${hex}`), i = 0; i < 22; i++, rest /= 58n) text += BASE58[Number(rest % 58n)]
  return text
}

/** The same after the words of the module, by another library. */
function again(): Vectors {
  const seed = (attempt: number): string =>
    lowDigits(derive(`psephos/trustee/ceremony/1|${where}|${attempt}`, 64))
  const polynomial = (attempt: number, threshold: number): string =>
    Array.from({ length: threshold }, (_, k) =>
      scalar(`psephos/trustee/polynomial/1|${where}|${attempt}|${k}`),
    ).join()
  return {
    'signing key': derive('psephos/trustee/signing/1', 32),
    'mandatory key, attempt 1': String(scalar(`psephos/trustee/single/1|${where}|1`)),
    'mandatory key, attempt 12': String(scalar(`psephos/trustee/single/1|${where}|12`)),
    'ceremony seed, attempt 1': seed(1),
    'ceremony seed, attempt 12': seed(12),
    'polynomial, attempt 1': polynomial(1, 2),
    'polynomial, attempt 12': polynomial(12, 3),
  }
}

describe("a trustee's secrets", () => {
  it('T23 follow from its seed as they did before', () => {
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(FILE, `${JSON.stringify(computed(), undefined, 2)}\n`)
    assert.deepEqual(computed(), JSON.parse(readFileSync(FILE, 'utf8')))
  })

  it('follow from its seed by HKDF (RFC 5869), as another library has it', () => {
    const { 'public key': _, ...others } = computed()
    assert.deepEqual(others, again())
  })

  it('T24 cover the draft, the members and their keys, by HKDF as another library has it', () => {
    const place = { draftHash: privateKeyOf('a draft'), members: [1, 3] }
    const memberKeys = [new Uint8Array(64).fill(1), new Uint8Array(64).fill(2)]
    const bound = `2|${toHex(place.draftHash)}|1,3`
    const keys = createHash('sha256').update(Buffer.concat(memberKeys)).digest('hex')
    assert.equal(deriveMandatoryTrusteeKey(SEED, place, 7), scalar(`psephos/trustee/single/${bound}|7`))
    assert.equal(
      deriveCeremonySeed(SEED, place, 7),
      lowDigits(derive(`psephos/trustee/ceremony/${bound}|7`, 64)),
    )
    assert.deepEqual(
      derivePolynomial(SEED, { ...place, memberKeys }, 7, 2),
      [0, 1].map((k) => scalar(`psephos/trustee/polynomial/${bound}|${keys}|7|${k}`)),
    )
  })

  it('T23 rest on a hash of the draft that later releases must keep, or trustees lose their keys', () => {
    const record = { draft: aDraft(), administrator: privateKeyOf('an administrator') }
    assert.equal(
      toHex(hashDraft(PLACE.networkId, record)),
      'ad343d2ee912e86781238b28742879155b7a5037ccdab3e6c957cd374ea9ca64',
    )
  })

  it('have nothing in common between networks, elections, attempts and coefficients', () => {
    const places = [
      PLACE,
      { ...PLACE, uuid: 'aaaaaaaaaaaaab' },
      { ...PLACE, networkId: privateKeyOf('another network') },
    ]
    const all = places.flatMap((place) =>
      [1, 2, 11].flatMap((attempt) => [
        String(deriveMandatoryTrusteeKey(SEED, place, attempt)),
        deriveCeremonySeed(SEED, place, attempt),
        ...derivePolynomial(SEED, place, attempt, 3).map(String),
      ]),
    )
    assert.equal(new Set(all).size, all.length)
  })
})
