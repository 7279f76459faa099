/** Real threads; what they work on is small. */
import { strict as assert } from 'node:assert'
import { closeSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { claimBallots } from '../../../../apps/office/audit/audit-task.ts'
import { type AuditThreads, startAuditThreads } from '../../../../apps/office/audit/audit-threads.ts'
import { openShared } from '../../../../apps/office/audit/file-source.ts'
import { auditWith } from '../../../../apps/office/audit/parallel-audit.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import { BALLOTS_AT_ONCE } from '../../../../core/election/audit/work.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { pack, rehashed, unpack } from '../../../support/election/archive-files.ts'
import { aQuestion } from '../../../support/election/builders.ts'
import { aWholeElection } from '../../../support/election/whole-election.ts'

/** Threads are started for an archive of any size. */
const threads = (count: number): AuditThreads => startAuditThreads(Number.POSITIVE_INFINITY, 1 + count)

/** More ballots than are examined at once. */
const BALLOTS = 2 * BALLOTS_AT_ONCE + 6

describe('an audit on several threads', () => {
  const { archive } = aWholeElection({
    seed: 'threads',
    questions: [aQuestion({ answers: ['a'], min: 0, max: 1 })],
    weights: Array.from({ length: BALLOTS }, (_, voter) => BigInt(1 + voter)),
  })

  it('reports what one thread would, of a good archive and of a bad one, and says how far it is', async () => {
    const files = unpack(archive)
    const ballots = files.flatMap(({ text }, index) => (text.startsWith('{"election_uuid"') ? [index] : []))
    const bad = [0, BALLOTS_AT_ONCE + 8, BALLOTS - 1].reduce((some, ballot) => {
      const text = some[ballots[ballot]!]!.text.replace(/"response":"\d/, '"response":"1')
      return rehashed(some, ballots[ballot]!, text)
    }, files)
    const roll = files.findIndex(({ text }) => /^\["[0-9a-f]{64},/.test(text))
    const lines = JSON.parse(files[roll]!.text) as readonly string[]
    const unsorted = rehashed(files, roll, JSON.stringify(lines.toReversed()))
    for (const bytes of [archive, pack(bad), pack(unsorted)]) {
      const progress: number[] = []
      const report = await auditWith(threads(2), bytes, (done, of) => {
        assert.equal(of, BALLOTS)
        progress.push(done)
      })
      assert.deepEqual(report, auditArchive(bytes))
      assert.equal(report.ok, bytes === archive)
      assert.equal(progress.at(-1), BALLOTS)
      assert.deepEqual(
        progress,
        progress.toSorted((a, b) => a - b),
      )
    }
  })

  it('reports the same of a file that every thread reads for itself', () =>
    inTemporaryDirectory(async (directory) => {
      const path = join(directory, 'archive.bel')
      writeFileSync(path, archive)
      const file = await openShared(path)
      try {
        assert.deepEqual(await auditWith(threads(1), file, () => {}), auditArchive(archive))
      } finally {
        closeSync(file.file)
      }
    }))

  it('stops its threads and ends when it is told to', async () => {
    const stop = new AbortController()
    const stopped = auditWith(threads(1), archive, () => stop.abort(), stop.signal)
    await assert.rejects(stopped, { name: 'AbortError' })
  })

  it('examines itself what a thread had taken that failed', async () => {
    let stopped = 0
    const failing: AuditThreads = {
      count: 1,
      ended: Promise.resolve(),
      checkRoll: () => {},
      examine: (task) => void claimBallots(task).next(),
      makeHints: () => assert.fail('an audit makes no hints'),
      stop: () => {
        stopped += 1
      },
    }
    assert.deepEqual(await auditWith(failing, archive, () => {}), auditArchive(archive))
    assert.equal(stopped, 1)
  })

  it('says of what is no archive that nothing was checked', async () => {
    const report = await auditWith(threads(1), archive.subarray(1), () => {})
    assert.deepEqual(report, auditArchive(archive.subarray(1)))
    assert.equal(report.ok, false)
  })
})
