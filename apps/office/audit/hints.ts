/**
 * Computes the hints for an archive. Hints are precomputed values that make later audits faster. The
 * computation uses all cores, and takes about as long as an audit without hints.
 */

import { setImmediate } from 'node:timers/promises'
import { openAudit } from '../../../core/election/audit/audit.ts'
import { createHintMaker } from '../../../core/election/audit/hints.ts'
import { BALLOTS_AT_ONCE, ballotCount } from '../../../core/election/audit/work.ts'
import type { PendingFile } from '../../../node/system/files/durable-writes.ts'
import { type Reporter, throttleProgress } from '../base/diagnostics/reporter.ts'
import { replaceFileBy } from '../base/files/read-write.ts'
import { claimBallots, type MadeHints } from './audit-task.ts'
import { startAuditThreads } from './audit-threads.ts'
import { openShared, sourceOfShared } from './file-source.ts'
import { pathBeside } from './sidecar-files.ts'

/** Returns the path for the hints of an archive: `election.hints` beside `election.bel`. */
export function hintsPath(archive: string): string {
  return pathBeside(archive, 'hints')
}

/**
 * Writes the hints into a file beside the archive, and returns the file's path. Returns undefined if the
 * election's question types do not support hints.
 */
export async function writeHints(
  archive: string,
  reporter: Pick<Reporter, 'progress' | 'signal'>,
): Promise<string | undefined> {
  const file = await openShared(archive)
  const { work } = openAudit(sourceOfShared(file))
  const maker = createHintMaker(work)
  if (maker === undefined) return undefined

  const ballots = ballotCount(work)
  const threads = startAuditThreads(file.length)
  const path = hintsPath(archive)
  const tell = throttleProgress(reporter)

  const write = async (draft: PendingFile): Promise<void> => {
    await draft.write(maker.head)
    const made = new Map<number, MadeHints>()
    let written = 0
    const flush = async (): Promise<void> => {
      for (let next = made.get(written); next !== undefined; next = made.get(written)) {
        made.delete(written)
        await draft.write(next.hints)
        written = next.to
      }
      tell(() => `hints: ${written} of ${ballots} ballots`, written / ballots)
      reporter.signal().throwIfAborted()
    }

    const { archive: _, ...lists } = work
    const task = { archive: file, work: lists, taken: new Int32Array(new SharedArrayBuffer(4)) }
    threads.makeHints(task, (batch) => made.set(batch.from, batch))
    const makeHere = async (from: number, to: number): Promise<void> => {
      made.set(from, { from, to, hints: maker.make(from, to) })
      // Yield to the event loop, so that the hints of the other threads can arrive.
      await setImmediate()
      await flush()
    }
    for (const batch of claimBallots(task)) await makeHere(...batch)

    await threads.ended
    await flush()
    // If a thread has failed, compute its missing hints here.
    while (written < ballots) await makeHere(written, Math.min(written + BALLOTS_AT_ONCE, ballots))
  }

  await replaceFileBy(path, write).finally(threads.stop)
  return path
}
