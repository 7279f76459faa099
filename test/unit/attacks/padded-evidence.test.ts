/** One enrolment desk fills its file, so that the other registrars cannot make the roll in time. */
import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { fingerprintOf, readHead } from '../../../apps/enrolment/evidence/file.ts'
import { mergeEvidence, verifyEvidence } from '../../../apps/enrolment/evidence/merge.ts'
import {
  LONE_FILE_TRIES_MAX,
  MALFORMED_LINES_MAX,
  PERSON_ENTRIES_MAX,
  STRANGERS_MAX,
} from '../../../apps/enrolment/limits.ts'
import { readVoterList } from '../../../apps/office/index.ts'
import type { Entry } from '../../../client/index.ts'
import { toHex, unwrap, utf8 } from '../../../core/base/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { anEnrolment, DESKS, type TestEnrolment } from '../../support/enrolment/merged-desks.ts'

const VOTERS = unwrap(readVoterList(utf8('name,email\nAda,ada@x.example\nEve,eve@x.example\n')))

describe('a padded file of evidence', () => {
  let town: TestEnrolment
  before(() => {
    town = anEnrolment()
  })

  it('has only a few copies of one entry verified, and the person stays on the roll', () =>
    inTemporaryDirectory(async (directory) => {
      const entry = await town.entry('ada', [town.ticket(0)])
      const copies = Array.from({ length: PERSON_ENTRIES_MAX + 3 }, () => ({
        ...entry,
        tickets: entry.tickets.map((ticket) => ({ ...ticket, proof: toHex(systemRandom(64)) })),
      }))
      // A book takes a ticket once, unless it has no proof and no ballot.
      const book = copies.map((copy) => ({ ...copy, tickets: [], toJSON: () => copy }))
      const files = await Promise.all(
        DESKS.map((desk, i) => town.evidence(directory, desk, { entries: i === 2 ? book : [entry] })),
      )
      const { enrolled, faults } = await mergeEvidence(files, VOTERS)
      assert.equal(enrolled, 1)
      assert.deepEqual(
        faults.map(({ desk, detail }) => [desk, detail]),
        [['Sparta', '3 entries do not count: the file has more than 8 entries of one person']],
      )
    }))

  it('has only a few false tokens verified, and a valid entry behind them counts', () =>
    inTemporaryDirectory(async (directory) => {
      const [ada, eve] = [
        await town.entry('ada', [town.ticket(0)]),
        await town.entry('eve', [town.ticket(0)]),
      ]
      const [header, claims] = eve.token.split('.')
      const junk = (length: number, token: string): Entry[] =>
        Array.from({ length }, () => ({
          ...eve,
          token,
          tickets: eve.tickets.map(({ election, credential }) => ({ election, credential })),
        }))
      const entries = [
        ...junk(STRANGERS_MAX + 2, `${header}.e30.AA`),
        ...junk(PERSON_ENTRIES_MAX + 3, `${header}.${claims}.AA`),
        ada,
      ]
      const file = await town.evidence(directory, 'Sparta', { entries })
      const { enrolled, faults } = await mergeEvidence([file], VOTERS)
      assert.equal(enrolled, 1)
      assert.deepEqual(
        faults.map(({ detail }) => Number.parseInt(detail, 10)),
        [2, 3, STRANGERS_MAX + PERSON_ENTRIES_MAX],
      )
    }))

  it('has only a few of its keys tried for a token, if it is the only file @long', () =>
    inTemporaryDirectory(async (directory) => {
      const entries = [await town.entry('ada', [town.ticket(0)])]
      const enrolledWith = async (kid: string): Promise<number> => {
        const junk = Array.from({ length: 2000 }, (_, i) => ({ kty: 'EC', x: `${i}`, kid }))
        const file = await town.evidence(directory, 'Sparta', { entries, keys: [...junk, town.providerKey] })
        const before = (await readHead(file)).providerKeys.findIndex(({ crv }) => crv !== undefined)
        const { enrolled } = await mergeEvidence([file], VOTERS)
        assert.equal(enrolled, kid === 'one' && before >= LONE_FILE_TRIES_MAX ? 0 : 1)
        return enrolled
      }
      await enrolledWith('one')
      assert.equal(await enrolledWith('another'), 1)
    }))

  it('is refused if it has very many lines that are no entries', () =>
    inTemporaryDirectory(async (directory) => {
      const junk = { network: '', tickets: [], salt: '', token: '' }
      const entries = Array.from({ length: MALFORMED_LINES_MAX + 1 }, () => junk)
      const file = await town.evidence(directory, 'Sparta', { entries })
      await assert.rejects(verifyEvidence(file), /lines that are no entries/)
    }))

  it('is the same file with millions of empty lines, which no signature covers', () =>
    inTemporaryDirectory(async (directory) => {
      const file = await town.evidence(directory, 'Athens', { entries: [] })
      const fingerprint = await fingerprintOf(file)
      await writeFile(file, (await readFile(file, 'utf8')).replace('\n', '\r\n'.repeat(5_000_000)))
      await verifyEvidence(file)
      assert.equal(await fingerprintOf(file), fingerprint)
    }))
})
