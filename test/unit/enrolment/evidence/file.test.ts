/** Which files of evidence a merge accepts, and how much work one file can cause. */

import { strict as assert } from 'node:assert'
import { readFile, writeFile } from 'node:fs/promises'
import { computeFingerprint, readHead } from '../../../../apps/enrolment/evidence/file.ts'
import { type MergedEvidence, verifyEvidence } from '../../../../apps/enrolment/evidence/merge.ts'
import {
  LONE_FILE_TRIES_MAX,
  MALFORMED_LINES_MAX,
  PERSON_ENTRIES_MAX,
  STRANGERS_MAX,
} from '../../../../apps/enrolment/limits.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import type { Entry } from '../../../../client/api/enrolment-messages.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import {
  CLOSES_AT,
  FINAL,
  fileOf,
  mergeFiles,
  partOf,
  sharedEnrolment,
  THREE_VOTERS,
} from '../../../support/enrolment/evidence-files.ts'
import { mergeEvidence } from '../../../support/enrolment/merge.ts'
import { SERVERS, type TestEnrolment } from '../../../support/enrolment/merged-servers.ts'
import { someEvidence } from '../../../support/enrolment/server-evidence.ts'

const VOTERS = unwrap(readVoterList(utf8('name,email\nAda,ada@x.example\nEve,eve@x.example\n')))

describe('the limits of evidence: a padded file of evidence', () => {
  let town: TestEnrolment
  before(() => {
    town = sharedEnrolment()
  })

  it('has only a few copies of one entry verified, and the person stays on the roll', () =>
    inTemporaryDirectory(async (directory) => {
      const entry = await town.entry('ada', [town.ticket(0)])
      const copies = Array.from({ length: PERSON_ENTRIES_MAX + 3 }, () => ({
        ...entry,
        tickets: entry.tickets.map((ticket) => ({ ...ticket, proof: toHex(systemRandom(64)) })),
      }))
      // A store takes a ticket once, unless it has no proof and no ballot.
      const book = copies.map((copy) => ({ ...copy, tickets: [], toJSON: () => copy }))
      const files = await Promise.all(
        SERVERS.map((desk, i) => town.evidence(directory, desk, { entries: i === 2 ? book : [entry] })),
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

  it('has only a few of its keys tried for a token, if it is the only file', () =>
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
      await assert.rejects(verifyEvidence(file), {
        code: 'evidence-invalid',
        message: /lines that are no entries/,
      })
    }))

  it('is the same file with millions of empty lines, which no signature covers', () =>
    inTemporaryDirectory(async (directory) => {
      const file = await town.evidence(directory, 'Athens', { entries: [] })
      const fingerprint = await computeFingerprint(file)
      await writeFile(file, (await readFile(file, 'utf8')).replace('\n', '\r\n'.repeat(5_000_000)))
      await verifyEvidence(file)
      assert.equal(await computeFingerprint(file), fingerprint)
    }))
})

const [ADA, BEN, CY] = ['ada@x.example', 'ben@x.example', 'cy@x.example'] as const

const merge = (files: readonly Uint8Array[]): Promise<MergedEvidence> => mergeFiles(files, THREE_VOTERS)

describe('two different files of one enrolment server', () => {
  let all: Uint8Array
  before(async () => {
    all = await someEvidence(
      { network: '0'.repeat(64), election: '7FqVBv4GmPyxYr' },
      ['ada', 'ben', 'cy'],
      CLOSES_AT,
    )
  })

  it('leave that server out of the roll, in any order', async () => {
    const files = [partOf(all, 1, [ADA]), partOf(all, 2, [ADA]), partOf(all, 3, [BEN]), partOf(all, 3, [CY])]
    const merged = await merge(files)
    assert.deepEqual([merged.enrolled, merged.desks.length], [1, 2])
    assert.equal(merged.faults.find(({ code }) => code === 'files-differ')?.desk, 'registrar 3')
    assert.deepEqual(await merge(files.toReversed()), merged)
  })

  it('do not put out an honest server that exported early or twice, or whose file is forged', async () => {
    const own = partOf(all, 1, [ADA, BEN])
    const files = [own, partOf(all, 1, [ADA], CLOSES_AT), partOf(all, 1, [ADA, BEN], FINAL + 1)]
    assert.equal((await merge([...files, partOf(all, 2, [ADA])])).enrolled, 2)
    const forged = Buffer.from(own.toString().replace(/\n.*\n/, '\n'))
    await assert.rejects(merge([own, forged, partOf(all, 2, [ADA])]), { code: 'evidence-invalid' })
  })
})

describe('a file of a server', () => {
  it('is refused if its terms have an exchange that cannot be read', async () => {
    const file = await someEvidence({ network: '0'.repeat(64), election: 'election' }, [], CLOSES_AT)
    const merging = mergeFiles([fileOf(1, file, { terms: { exchanges: ['x'] } })], THREE_VOTERS)
    await assert.rejects(merging, { code: 'evidence-invalid', message: /an exchange/ })
  })
})
