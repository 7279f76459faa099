/**
 * Runs in a worker thread of `psephos audit`. It checks its share of the roll, and then examines ballots
 * until none are left. `psephos export` uses the same worker to compute hints, which make later audits
 * faster.
 */
import { parentPort } from 'node:worker_threads'
import { assert } from '../../../core/base/assert.ts'
import { arithmetic } from '../../../core/crypto/points.ts'
import { createHintMaker } from '../../../core/election/audit/hints.ts'
import { findBadCredential, rollAt } from '../../../core/election/audit/roll.ts'
import {
  type AuditRequest,
  type AuditResponse,
  type AuditTask,
  claimBallots,
  createTaskExaminer,
  type MadeHints,
} from './audit-task.ts'
import { sourceOfShared } from './file-source.ts'

const port = parentPort
assert(port !== null, 'this file is run as a thread')
// Load and self-test the curve arithmetic while the main thread is still opening the archive.
arithmetic()

const tell = (answer: AuditResponse): void => port.postMessage(answer)
port.on('message', ({ kind, task }: AuditRequest) => {
  if (kind === 'roll') {
    const { archive, place, share, of } = task
    const roll = rollAt(sourceOfShared(archive), place)
    tell({ kind, found: findBadCredential(roll, share, of) })
    return
  }

  const work = kind === 'hints' ? createHintWork(task) : createTaskExaminer(task)
  for (const batch of claimBallots(task)) tell({ kind, found: work(...batch) })
  port.close()
})

function createHintWork({ work, archive }: AuditTask): (from: number, to: number) => MadeHints {
  const maker = createHintMaker({ ...work, archive: sourceOfShared(archive) })
  assert(maker !== undefined, 'the main thread has found that the ballots have hints')
  return (from, to) => ({ from, to, hints: maker.make(from, to) })
}
