/**
 * Codes with which voters give up their credential to vote on paper, and the bytes that their proof covers.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { unwrap } from '../../../core/base/result.ts'
import { encodePoint, IDENTITY } from '../../../core/crypto/group.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import {
  createPaperCode,
  isPaperCode,
  type PaperCode,
  paperCodeText,
  parsePaperCode,
  verifyPaperCode,
} from '../../../core/election/voters/paper-code.ts'
import { seeded, TORSION_POINTS, withTorsion } from '../../support/election/builders.ts'

const UUID = 'WnyhTPYF4WmyKH'
const OTHER = 'odwGo8izwpBm4A'
const CREDENTIAL = 'AAAAA-BBBBBB-CCCCC-DDDDDD'
const STATION = 'Town hall, room 3'
const VECTORS = new URL('../../vectors/paper-code.json', import.meta.url)

const made = (station = STATION, uuid = UUID): PaperCode =>
  createPaperCode(uuid, station, CREDENTIAL, seeded('a code for paper'))
const isRefused = (code: PaperCode, station = STATION): boolean => !verifyPaperCode(code, station).ok

describe('a code for voting on paper', () => {
  it('names the public credential, and survives being copied', () => {
    const code = made()
    assert.deepEqual(code.credential, publicCredential(credentialSecret(UUID, CREDENTIAL)))
    const text = paperCodeText(code)
    assert.ok(isPaperCode(` ${text}`))
    const copied = `${text.slice(0, 50)}\r\n  ${text.slice(50)}\n`
    assert.deepEqual(unwrap(parsePaperCode(copied)), code)
    assert.ok(!isRefused(unwrap(parsePaperCode(copied))))
  })

  it('is for one polling station, however people write its name, and for one election', () => {
    for (const station of ['town hall,  room 3 ', 'ＴＯＷＮ HALL, Room 3'])
      assert.ok(!isRefused(made(), station))
    assert.ok(isRefused(made(), 'Town hall, room 4'))
    assert.ok(isRefused(made(), ''))
    assert.ok(isRefused({ ...made(), election: OTHER }))
  })

  it('T11 gives up only the own credential', () => {
    const victim = publicCredential(credentialSecret(UUID, 'EEEEE-FFFFFF-GGGGG-HHHHHH'))
    assert.ok(isRefused({ ...made(), credential: victim }))
    assert.ok(isRefused({ ...made(), credential: encodePoint(IDENTITY) }))
    for (const torsion of TORSION_POINTS.slice(1))
      assert.ok(isRefused({ ...made(), credential: withTorsion(made().credential, torsion) }))
    assert.ok(isRefused({ ...made(), proof: new Uint8Array(64) }))
  })

  it('is refused if a part is missing, changed or added', () => {
    const text = paperCodeText(made())
    for (const wrong of ['', UUID, text.slice(0, -1), `${text}/x`, text.replace('/1/', '/2/'), `${text}==`])
      assert.equal(parsePaperCode(wrong).ok, false, wrong)
  })

  it('has the same bytes in every release, because devices and polling stations have different ones', () => {
    const found = { election: UUID, station: STATION, credential: CREDENTIAL, code: paperCodeText(made()) }
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(VECTORS, `${JSON.stringify(found, undefined, 2)}\n`)
    assert.deepEqual(found, JSON.parse(readFileSync(VECTORS, 'utf8')))
  })
})
