/**
 * Starts the worker threads of an audit. Starting a thread takes about as long as starting Node.js. So a
 * command starts the threads before its other work, and they wait until they get a task.
 */

import { availableParallelism } from 'node:os'

import { compact, sortBy, tabulate } from '../../../core/base/lists.ts'
import type { ExaminedBallots } from '../../../core/election/audit/examine.ts'
import type { FileLocation } from '../../../core/election/audit/files.ts'
import type { BadCredential } from '../../../core/election/audit/roll.ts'
import { startThread } from '../../../node/system/threads/start-thread.ts'
import type { AuditRequest, AuditResponse, AuditTask, MadeHints } from './audit-task.ts'
import type { SharedArchive } from './file-source.ts'

/**
 * Minimum size of an archive for which worker threads are started. An audit of only a few hundred ballots
 * would be over before the threads were ready.
 */
const THREADS_FROM_BYTES = 500_000

export interface AuditThreads {
  readonly count: number
  /** Resolves when all threads have ended, normally or with an error. */
  readonly ended: Promise<unknown>
  /**
   * Makes all threads check a roll's credentials together. When all threads have answered, `take` gets the
   * first invalid credential, if any.
   */
  checkRoll(archive: SharedArchive, place: FileLocation, take: (bad: BadCredential | undefined) => void): void
  /** Gives all threads their last task, which is to examine ballots. Their findings arrive in any order. */
  examine(task: AuditTask, take: (seen: ExaminedBallots) => void): void
  /** Like `examine`, but the threads compute hints, which make later audits faster. */
  makeHints(task: AuditTask, take: (made: MadeHints) => void): void
  stop(): void
}

/** Starts as many worker threads as are worth it for an archive. `cores` includes the main thread's core. */
export function startAuditThreads(
  archiveBytes: number,
  cores: number = availableParallelism(),
): AuditThreads {
  const count = archiveBytes > THREADS_FROM_BYTES ? cores - 1 : 0
  const workers = tabulate(count, () => startThread('audit-worker', import.meta.url))
  const ended = workers.map(
    (worker) => new Promise((resolve) => worker.on('error', resolve).on('exit', resolve)),
  )

  /** Gives each thread a task of one kind. */
  const order = <T>(
    kind: AuditRequest['kind'],
    taskOf: (share: number) => AuditRequest['task'],
    take: (found: T) => void,
  ): void => {
    for (const [share, worker] of workers.entries()) {
      worker.on('message', (response: AuditResponse) => {
        if (response.kind === kind) take(response.found as T)
      })
      worker.postMessage({ kind, task: taskOf(share) })
    }
  }

  return {
    count,
    ended: Promise.all(ended),
    checkRoll: (archive, place, take) => {
      const answers: (BadCredential | undefined)[] = []
      const add = (bad: BadCredential | undefined): void => {
        answers.push(bad)
        if (answers.length === count) take(sortBy(compact(answers), ({ piece }) => piece)[0])
      }
      order('roll', (share) => ({ archive, place, share, of: count }), add)
    },
    examine: (task, take) => order('ballots', () => task, take),
    makeHints: (task, take) => order('hints', () => task, take),
    stop: () => {
      for (const worker of workers) void worker.terminate()
    },
  }
}

/** Allocates memory that all threads share. An archive that is read into it need not be copied later. */
export function allocateShared(length: number): Uint8Array {
  return new Uint8Array(new SharedArrayBuffer(length))
}
