/**
 * An audit reads the roll of an archive piece by piece. These tests check what it refuses there, and which
 * voter it finds for each ballot.
 */
import { strict as assert } from 'node:assert'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { sourceOf } from '../../../core/election/archive/read-tar.ts'
import { TAR_BLOCK_BYTES } from '../../../core/election/archive/tar.ts'
import { findBadCredential } from '../../../core/election/audit/roll.ts'
import { findVoters } from '../../../core/election/audit/voters.ts'
import { createBallotWork } from '../../../core/election/audit/work.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { publicCredentials } from '../../../core/election/voters/credentials.ts'
import { parseRoll, publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { STREAM_CHUNK_VOTERS } from '../../../core/election/voters/roll-stream.ts'
import { packFile } from '../../support/election/archive-files.ts'
import { seeded } from '../../support/election/builders.ts'

const jsonOf = (credentials: readonly Uint8Array[]): Uint8Array =>
  utf8(`[${credentials.map((credential) => `"${toHex(credential)}"`).join(',')}]`)

describe('a roll of several pieces', () => {
  const voters = STREAM_CHUNK_VOTERS + 10
  const flat = publicCredentials(Array.from({ length: voters }, (_, voter) => BigInt(voter + 1)))
  const credentials = Array.from({ length: voters }, (_, i) => flat.subarray(32 * i, 32 * (i + 1))).sort(
    (a, b) => compareCredentials(a, b),
  )
  const swapped = (place: number): readonly Uint8Array[] =>
    credentials.map((one, i) =>
      i === place ? credentials[i + 1]! : i === place + 1 ? credentials[place]! : one,
    )

  it('has every line', () => {
    const json = publicCredentialsJson(
      credentials.map((credential) => ({ credential, weight: 2n })),
      true,
    )
    const roll = parseRoll(json)
    assert.ok(roll.ok)
    assert.equal(roll.value.voters, voters)
    assert.equal(roll.value.totalWeight, 2n * BigInt(voters))
    assert.deepEqual(Buffer.from(roll.value.credentials), Buffer.concat(credentials))
    for (const cut of [json.slice(0, -1), json.replace(/,2"\]$/, '"]'), `${json}]`])
      assert.equal(parseRoll(cut).ok, false)
  })

  it('has one first bad line, whoever looks for it and between whichever pieces it is', () => {
    for (const place of [STREAM_CHUNK_VOTERS - 1, voters - 2]) {
      // A later fault is not the first one.
      const json = jsonOf([...swapped(place), credentials[0]!])
      const expected = parseRoll(new TextDecoder().decode(json))
      assert.match(JSON.stringify(expected), new RegExp(`roll-unsorted.*line ${place + 2} `))
      const found = [1, 2].map((of) =>
        Array.from({ length: of }, (_, share) => findBadCredential(sourceOf(json), share, of))
          .filter((bad) => bad !== undefined)
          .sort((a, b) => a.piece - b.piece),
      )
      for (const [first] of found) assert.deepEqual(first?.refused, expected)
    }
    assert.equal(findBadCredential(sourceOf(jsonOf(credentials))), undefined)
  })
})

describe('the voters of ballots', () => {
  it('are those whose credentials the ballots name, also if many credentials begin alike', () => {
    const random = seeded('voters')
    /** The last byte is the highest. Most of these have the same four highest ones. */
    const aCredential = (): Uint8Array => random(32).fill(7, random(1)[0]! < 200 ? 28 : 32)
    const listed = Array.from({ length: STREAM_CHUNK_VOTERS + 100 }, aCredential).sort((a, b) =>
      compareCredentials(a, b),
    )
    const places = Array.from({ length: 500 }, (_, i) => (i % 9 === 0 ? -1 : (i * 7919) % listed.length))
    const files = places.map((place, i) => {
      const credential = toHex(place < 0 ? aCredential() : listed[place]!)
      const text = `{"election_uuid":"x","credential":"${i === 100 ? credential.toUpperCase() : credential}"`
      return packFile(`${'0'.repeat(64)}.data.json`, i === 200 ? '{}' : text, 0)
    })
    const header = new Uint8Array(TAR_BLOCK_BYTES)
    const archive = sourceOf(Buffer.concat([header, ...files]))
    // Each file has one block beside its header.
    const work = createBallotWork(
      archive,
      undefined,
      files.length,
      Uint32Array.from(files, (_, i) => 1 + 2 * i),
      false,
    )
    const expected = places.map((place, i) => (i === 100 || i === 200 ? -1 : place))
    for (const atOnce of [undefined, 64])
      assert.deepEqual([...findVoters(work, sourceOf(jsonOf(listed)), atOnce)], expected, `${atOnce} at once`)
  })
})
