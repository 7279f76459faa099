import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/base/sha256.ts'
import { encodePoint, GENERATOR, IDENTITY, multiply, pointToHex } from '../../../core/crypto/group.ts'
import { MAX_TOTAL_WEIGHT } from '../../../core/election/limits.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import {
  createCredential,
  credentialSecret,
  isCredential,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import {
  flatRoll,
  hashedRoll,
  parsePublicCredentials,
  parseRoll,
  placeOnRoll,
  publicCredentialsJson,
} from '../../../core/election/voters/roll.ts'
import { STREAM_CHUNK_VOTERS } from '../../../core/election/voters/roll-stream.ts'
import { seeded, TORSION_POINTS, withTorsion } from '../../support/election/builders.ts'

const entry = (exponent: bigint, weight = 1n): RollEntry => ({
  credential: encodePoint(multiply(GENERATOR, exponent)),
  weight,
})
const refusalOf = (json: string): string | undefined => {
  const parsed = parsePublicCredentials(json)
  return parsed.ok ? undefined : parsed.error.code
}

describe('credentials', () => {
  it('have 22 base58 characters in four groups', () => {
    const credential = createCredential(seeded('credential'))
    assert.match(
      credential,
      /^[1-9A-HJ-NP-Za-km-z]{5}-[1-9A-HJ-NP-Za-km-z]{6}-[1-9A-HJ-NP-Za-km-z]{5}-[1-9A-HJ-NP-Za-km-z]{6}$/,
    )
    assert.ok(isCredential(credential))
    for (const bad of [
      '',
      credential.replaceAll('-', ''),
      `${credential} `,
      credential.replace(/.$/, '0'),
      `1${credential}`,
    ])
      assert.ok(!isCredential(bad), bad)
  })

  it('draw every character equally often', () => {
    // 58 does not divide 256: taking bytes modulo 58 would favour the first 24 characters by a quarter.
    const random = seeded('fair')
    const counts = new Map<string, number>()
    for (let i = 0; i < 2000; i++)
      for (const character of createCredential(random).replaceAll('-', ''))
        counts.set(character, (counts.get(character) ?? 0) + 1)
    const expected = (2000 * 22) / 58
    assert.equal(counts.size, 58)
    for (const [character, count] of counts)
      assert.ok(Math.abs(count - expected) < 6 * Math.sqrt(expected), `${character}: ${count}`)
  })

  it('give another secret in another election', () => {
    const credential = createCredential(seeded('credential'))
    assert.notEqual(
      credentialSecret('WnyhTPYF4WmyKH', credential),
      credentialSecret('odwGo8izwpBm4A', credential),
    )
    assert.throws(() => credentialSecret('WnyhTPYF4WmyKH', 'x'), /right form/)
  })
})

describe('the roll', () => {
  it('is sorted by the last digits first, with weights on every line or none', () => {
    const entries = Array.from({ length: 30 }, (_, i) => entry(BigInt(i + 2), BigInt(i + 1)))
    const json = publicCredentialsJson(entries, true)
    const parsed = parsePublicCredentials(json)
    assert.ok(parsed.ok && parsed.value.weighted)
    assert.deepEqual(
      [...parsed.value.entries].sort((a, b) => Number(a.weight - b.weight)),
      entries,
    )
    const reversed = parsed.value.entries.map(({ credential }) =>
      toHex(Uint8Array.from(credential).reverse()),
    )
    assert.deepEqual(reversed, [...reversed].sort())
  })

  it('without weights has weights of one', () => {
    const entries = [entry(5n), entry(6n)]
    const parsed = parsePublicCredentials(publicCredentialsJson(entries, false))
    assert.ok(parsed.ok && !parsed.value.weighted)
    assert.ok(parsed.value.entries.every(({ weight }) => weight === 1n))
    assert.throws(() => publicCredentialsJson([entry(5n, 2n)], false), /weights of 1/)
    assert.deepEqual(parsePublicCredentials('[]'), { ok: true, value: { entries: [], weighted: false } })
  })

  it('can be read into flat arrays, in which every credential is found and no other', () => {
    const all = Array.from({ length: 41 }, (_, i) => entry(BigInt(i + 2), 10n ** BigInt(i % 12)))
    for (const weighted of [true, false]) {
      const voters = all.slice(0, 40).map((one) => (weighted ? one : { ...one, weight: 1n }))
      const json = publicCredentialsJson(voters, weighted)
      const roll = unwrap(parseRoll(json))
      assert.equal(roll.isWeighted, weighted)
      assert.equal(
        roll.totalWeight,
        voters.reduce((sum, { weight }) => sum + weight, 0n),
      )
      for (const [place, { credential, weight }] of unwrap(parsePublicCredentials(json)).entries.entries()) {
        assert.equal(placeOnRoll(roll, credential), place)
        assert.equal(roll.weights[place], Number(weight))
      }
      for (const other of [
        all[40]!.credential,
        new Uint8Array(32),
        new Uint8Array(32).fill(255),
        new Uint8Array(),
      ])
        assert.equal(placeOnRoll(roll, other), undefined)
      assert.deepEqual(parseRoll(json.slice(0, -1)), parsePublicCredentials(json.slice(0, -1)))
    }
    assert.equal(unwrap(parseRoll('[]')).voters, 0)
  })

  it('has the hash of its JSON, whether it fills a piece or begins another', () => {
    for (const length of [0, 1, STREAM_CHUNK_VOTERS, STREAM_CHUNK_VOTERS + 1]) {
      const entries = Array.from({ length }, (_, i) => ({ credential: sha256(`${i}`), weight: 1n }))
      for (const weighted of [true, false])
        assert.deepEqual(
          hashedRoll(flatRoll(entries, weighted)).hash,
          sha256(publicCredentialsJson(entries, weighted)),
        )
    }
  })

  it('is refused with a character outside ASCII at any place', () => {
    const json = publicCredentialsJson([entry(5n, 2n), entry(6n, 3n)], true)
    for (let at = 0; at <= json.length; at++)
      for (const rest of [json.slice(at), json.slice(at + 1)])
        assert.ok(!parseRoll(`${json.slice(0, at)}é${rest}`).ok)
  })

  it('has one order and no credential twice', () => {
    const [first, second] = [entry(5n), entry(6n)]
      .sort((a, b) => compareCredentials(a.credential, b.credential))
      .map(({ credential }) => toHex(credential)) as [string, string]
    assert.equal(refusalOf(`["${first}","${second}"]`), undefined)
    assert.equal(refusalOf(`["${second}","${first}"]`), 'roll-unsorted')
    assert.equal(refusalOf(`["${first}","${first}"]`), 'roll-duplicate')
    assert.equal(refusalOf(`["${first},1","${first},2"]`), 'roll-duplicate')
  })

  it('has weights of at least one, written once, up to a total', () => {
    const text = toHex(entry(5n).credential)
    assert.equal(refusalOf(`["${text},1"]`), undefined)
    assert.equal(refusalOf(`["${text},${MAX_TOTAL_WEIGHT}"]`), undefined)
    assert.equal(refusalOf(`["${text},${MAX_TOTAL_WEIGHT + 1n}"]`), 'roll-weight')
    for (const bad of ['0', '01', '-1', '1.0', '', '1,id', '99999999999999'])
      assert.equal(refusalOf(`["${text},${bad}"]`), 'roll-malformed', bad)
    const foreign = unwrap(parsePublicCredentials(`["${text},0"]`, 0n))
    assert.deepEqual(foreign.entries, [{ credential: entry(5n).credential, weight: 0n }])
    const lines = [entry(5n), entry(6n)]
      .sort((a, b) => compareCredentials(a.credential, b.credential))
      .map(({ credential }) => toHex(credential))
    assert.equal(refusalOf(`["${lines[0]},1","${lines[1]}"]`), 'roll-weight')
    assert.equal(refusalOf(`["${lines[0]}","${lines[1]},1"]`), 'roll-weight')
  })

  it('T06 has no credential outside the subgroup, and not the neutral element', () => {
    const { credential } = entry(5n)
    for (const [index, torsion] of TORSION_POINTS.entries())
      assert.equal(
        refusalOf(`["${toHex(withTorsion(credential, torsion))}"]`),
        index === 0 ? undefined : 'point-outside-subgroup',
      )
    assert.equal(refusalOf(`["${pointToHex(IDENTITY)}"]`), 'roll-malformed')
    assert.equal(refusalOf(`["${'0'.repeat(63)}2"]`), 'point-malformed')
  })

  it('T06 names the first credential outside the subgroup in a long list, also if two of them cancel', () => {
    const encoded = (points: readonly Uint8Array[]): string =>
      publicCredentialsJson(
        points.map((credential) => ({ credential, weight: 1n })),
        false,
      )
    let point = IDENTITY
    const good = Array.from({ length: 1025 }, () => {
      point = point.add(GENERATOR)
      return encodePoint(point)
    })
    assert.ok(parseRoll(encoded(good)).ok)
    for (const torsion of TORSION_POINTS.slice(1)) {
      const bad = good.slice(0, 2).map((credential) => withTorsion(credential, torsion))
      const all = [...bad, ...good.slice(2)].sort(compareCredentials)
      const parsed = parseRoll(encoded(all))
      assert.ok(!parsed.ok && parsed.error.code === 'point-outside-subgroup')
      assert.ok(parsed.error.detail.startsWith(`line ${1 + all.findIndex((one) => bad.includes(one))}:`))
    }
  })

  it('T05 has one JSON', () => {
    const text = toHex(publicCredential(5n))
    for (const bad of [
      '',
      '{}',
      `["${text}",]`,
      `[ "${text}"]`,
      `["${text}"]\n`,
      `["${text.toUpperCase()}"]`,
      '[1]',
    ])
      assert.equal(refusalOf(bad), 'roll-malformed', bad)
  })
})
