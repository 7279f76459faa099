/** The ballots inside the archives that the official tool made. */
import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import { toBase64 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { listBallotFaults, verifyBallot } from '../../../core/election/ballots/verify-ballot.ts'
import {
  anyBallotJson,
  ballotJson,
  parseAnyBallot,
  parseBallot,
} from '../../../core/election/formats/ballot-json.ts'
import { decodeBallot, encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { parseAnyElection } from '../../../core/election/formats/election-json.ts'
import { parseElection } from '../../../core/election/setup/election.ts'
import { parsePublicCredentials } from '../../../core/election/voters/roll.ts'

describe('the ballots of the archives that the official tool made', () => {
  const folder = new URL('../../vectors/belenios/', import.meta.url)

  /** The payloads of an archive, found by their first field: nothing of ours reads the tar. */
  function payloads(name: string): readonly string[] {
    const bytes = readFileSync(new URL(name, folder))
    const texts: string[] = []
    for (let at = 0; at + 512 <= bytes.length;) {
      const size = Number.parseInt(bytes.toString('latin1', at + 124, at + 135), 8)
      if (Number.isNaN(size)) break
      texts.push(bytes.toString('utf8', at + 512, at + 512 + size))
      at += 512 + Math.ceil(size / 512) * 512
    }
    return texts
  }

  const ofAnyType = 'every-type-of-question.bel'
  for (const name of readdirSync(folder).filter((file) => file.endsWith('.bel') && file !== ofAnyType))
    it(`are all accepted: ${name}`, () => {
      const texts = payloads(name)
      const election = unwrap(
        parseElection(texts.find((text) => text.startsWith('{"version":1,"description"')) ?? assert.fail()),
      )
      const roll = unwrap(
        parsePublicCredentials(texts.find((text) => text.startsWith('["')) ?? assert.fail(), 0n),
      )
      const known = new Set(roll.entries.map(({ credential }) => toBase64(credential)))
      const ballots = texts.filter((text) => text.startsWith('{"election_uuid"'))
      assert.ok(ballots.length > 0)
      for (const json of ballots) {
        const ballot = unwrap(parseBallot(json))
        assert.deepEqual(verifyBallot(election, ballot), { ok: true, value: undefined })
        assert.ok(known.has(toBase64(ballot.credential)))
        assert.equal(ballotJson(ballot), json)
        assert.equal(ballotJson(unwrap(decodeBallot(encodeBallot(ballot)))), json)
      }
    })

  it(`are all accepted: ${ofAnyType}`, () => {
    const texts = payloads(ofAnyType)
    const written = texts.find((text) => text.startsWith('{"version":1,"description"')) ?? assert.fail()
    const election = unwrap(parseAnyElection(written))
    const ballots = texts.filter((text) => text.startsWith('{"election_uuid"'))
    assert.equal(ballots.length, 3)
    const parsed = ballots.map((json) => unwrap(parseAnyBallot(json)))
    assert.deepEqual(parsed.map(anyBallotJson), ballots)
    assert.deepEqual(listBallotFaults(election, parsed), [[], [], []])
  })
})
