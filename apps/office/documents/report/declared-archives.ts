/** Checks that archives are those of certified records, and audits their counts. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createBoardCheck } from '../../../../client/archive/board-check.ts'
import { companionFileOf } from '../../../../client/archive/companion.ts'
import { archiveParts } from '../../../../core/election/archive/read-archive.ts'
import type { ByteSource } from '../../../../core/election/archive/read-tar.ts'
import { archiveTimestamp } from '../../../../core/ledger/count/board.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { startAuditThreads } from '../../audit/audit-threads.ts'
import { type NamedArchive, sourceOfShared } from '../../audit/file-source.ts'
import { requireSound } from '../../audit/require-sound.ts'
import { runTimedAudit } from '../../audit/timed-audit.ts'
import { auditFailure, describeFailure } from '../../audit/verify.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { loadArchiveFacts } from './archive.ts'
import type { ReportContent } from './figures.ts'

export interface MatchedArchive extends NamedArchive {
  /** Undefined if the archive is that of none of the records. */
  readonly record: ElectionRecord | undefined
}

export function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
}

/** Returns the record of the election with this uuid, if it is among `records`. */
export function findRecord(
  records: readonly ElectionRecord[],
  uuid: string | undefined,
): ElectionRecord | undefined {
  return records.find(({ draft }) => draft.uuid === uuid)
}

/** Returns the archives in a directory, or else the path itself. */
export function listArchivePaths(path: string): readonly string[] {
  if (!isDirectory(path)) return [path]
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.bel'))
    .sort()
    .map((name) => join(path, name))
}

/** Says how an archive differs from the certified board; undefined if it does not. */
export function findBoardFault(archive: ByteSource, record: ElectionRecord): string | undefined {
  const check = createBoardCheck(record.board!, archiveTimestamp(record))
  for (const part of archiveParts(archive)) {
    const taken = part.ok ? check.take(part.value) : part
    if (!taken.ok) return taken.error.detail
  }
  const end = check.end()
  return end.ok ? undefined : end.error.detail
}

/** Audits each archive, with the companion that came with it or else that of its record. */
export async function auditArchives(
  archives: readonly MatchedArchive[],
  reporter: Reporter,
  threads?: number,
): Promise<ReadonlyMap<string, ReportContent['board']>> {
  const boards = new Map<string, ReportContent['board']>()
  for (const { name, archive, record, ...own } of archives) {
    const { proofs, companion = record && companionFileOf(record) } = own
    const workers = startAuditThreads(archive.length, threads)
    const audit = await runTimedAudit(archive, reporter, workers, reporter.signal(), {
      proofs,
      companion,
      ...(record && { record }),
    })
    requireSound(name, audit.report)
    if (audit.companion.status === 'wrong')
      throw new Refusal('audit-failed', say.audit.otherCompanion({ file: name }))
    const problem = record && describeFailure({ record }, audit)
    if (problem !== undefined) throw auditFailure(problem)
    boards.set(audit.report.election, {
      facts: loadArchiveFacts(sourceOfShared(archive)),
      audit: audit.report,
    })
  }
  return boards
}
