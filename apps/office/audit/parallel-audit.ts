/**
 * Runs an audit on several cores. The main thread opens the archive while the workers check the roll. Then
 * all threads examine ballots. Each thread takes the next small batch when it is free, so all threads end at
 * about the same time, even if one started late.
 */

import { setImmediate } from 'node:timers/promises'
import { type AuditProgress, type OpenAudit, openAudit } from '../../../core/election/audit/audit.ts'
import type { ExaminedBallots } from '../../../core/election/audit/examine.ts'
import type { AuditFiles } from '../../../core/election/audit/limits.ts'
import type { AuditReport } from '../../../core/election/audit/report.ts'
import { findBadCredential, findRoll, rollAt } from '../../../core/election/audit/roll.ts'
import { BALLOTS_AT_ONCE, ballotCount } from '../../../core/election/audit/work.ts'
import { claimBallots, createTaskExaminer } from './audit-task.ts'
import { type AuditThreads, allocateShared } from './audit-threads.ts'
import { type SharedArchive, type SharedFile, sourceOfShared } from './file-source.ts'

/** The optional files that are published beside an archive. */
export interface FilesBeside extends AuditFiles {
  readonly hints?: SharedFile | undefined
}

/**
 * Audits an archive with the help of `threads`, and stops them at the end. If a worker fails, the main thread
 * takes over its work.
 */
export async function auditWith(
  threads: AuditThreads,
  archive: SharedArchive,
  onProgress: AuditProgress,
  signal?: AbortSignal,
  { hints, proofs, companion }: FilesBeside = {},
): Promise<AuditReport> {
  const sharedArchive = threads.count > 0 ? share(archive) : archive
  const source = sourceOfShared(sharedArchive)
  const taken = new Int32Array(new SharedArrayBuffer(4))
  const { promise: allSeen, resolve: onEnd } = Promise.withResolvers<void>()

  /** Holds the workers' findings about ballots until the check of the roll has finished. */
  let early: ExaminedBallots[] | undefined = []
  const take = (seen: ExaminedBallots): void => {
    if (early !== undefined) {
      early.push(seen)
      return
    }
    audit.take(seen)
    onProgress(audit.done, ballots)
    if (audit.done === ballots) onEnd()
  }
  const judgeRoll = (bad: Parameters<OpenAudit['judgeRoll']>[0]): void => {
    if (early === undefined) return
    audit.judgeRoll(bad)
    const waiting = early
    early = undefined
    for (const seen of waiting) take(seen)
  }
  const judgeRollHere = (): void => {
    if (early !== undefined) judgeRoll(audit.roll && findBadCredential(rollAt(source, audit.roll)))
  }

  const roll = threads.count > 0 ? findRoll(source) : undefined
  if (roll !== undefined) threads.checkRoll(sharedArchive, roll, judgeRoll)
  const audit = openAudit(source, {
    proofs,
    companion,
    rollElsewhere: true,
    onWork: ({ archive: _, ...work }) =>
      threads.examine({ archive: sharedArchive, work, taken, hints }, take),
  })
  // If the archive is damaged, the data that the workers checked might not be the real roll. In that case,
  // check the roll on this thread.
  if (roll === undefined || audit.roll?.at !== roll.at) judgeRollHere()

  const stopIfAsked = (): void => {
    if (signal?.aborted) threads.stop()
    signal?.throwIfAborted()
  }
  const ballots = ballotCount(audit.work)
  const { archive: _, ...work } = audit.work
  const task = { archive: sharedArchive, work, taken, hints }
  const examine = createTaskExaminer(task)
  for (const batch of claimBallots(task)) {
    take(examine(...batch))
    // Yield to the event loop, so that the findings of the other threads can arrive.
    await setImmediate()
    stopIfAsked()
  }

  if (early !== undefined || audit.done < ballots) await Promise.race([allSeen, threads.ended])
  judgeRollHere()
  stopIfAsked()
  while (audit.done < ballots) take(examine(audit.done, Math.min(audit.done + BALLOTS_AT_ONCE, ballots)))

  threads.stop()
  return audit.report()
}

function share(archive: SharedArchive): SharedArchive {
  if (!(archive instanceof Uint8Array) || archive.buffer instanceof SharedArrayBuffer) return archive
  const bytes = allocateShared(archive.length)
  bytes.set(archive)
  return bytes
}
