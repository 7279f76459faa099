/** Checks that archives are those of certified records, and audits their counts. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createBoardCheck } from '../../../../client/archive/board-check.ts'
import { companionFileOf } from '../../../../client/archive/companion.ts'
import { flatMapAsync } from '../../../../core/base/lists.ts'
import { archiveParts } from '../../../../core/election/archive/read-archive.ts'
import type { ByteSource } from '../../../../core/election/archive/read-tar.ts'
import { archiveTimestamp } from '../../../../core/ledger/count/board.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { startAuditThreads } from '../../audit/audit-threads.ts'
import { type NamedArchive, openArchives, sourceOfShared } from '../../audit/file-source.ts'
import { requireSound } from '../../audit/require-sound.ts'
import { runTimedAudit } from '../../audit/timed-audit.ts'
import { auditFailure, describeFailure } from '../../audit/verify.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { loadArchiveFacts } from './archive.ts'
import type { ReportContent } from './figures.ts'

export interface MatchedArchive extends NamedArchive {
  /** Undefined if the archive is that of none of the records. */
  readonly record: ElectionRecord | undefined
}

export function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
}

/** Opens an archive, or those of a dossier or directory. */
export async function openArchivesAt(path: string): Promise<readonly NamedArchive[]> {
  return await flatMapAsync(listArchivePaths(path), (file) => openArchives(file))
}

/** Returns the archives in a directory, or else the path itself. */
export function listArchivePaths(path: string): readonly string[] {
  if (!isDirectory(path)) return [path]
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.bel'),
  )
  return names.sort().map((name) => join(path, name))
}

/** Returns the uuid of an archive's election; undefined if that cannot be read. */
export function readElectionId({ archive }: NamedArchive): string | undefined {
  return loadArchiveFacts(sourceOfShared(archive)).election?.uuid
}

/**
 * Finds each archive's record, and checks that it has the certified board. Fails with `other-board`, also if no
 * archive fits, or if `needsAll` and a record has none. `path` names the archives together.
 */
export function matchArchives(
  path: string,
  archives: readonly NamedArchive[],
  records: readonly ElectionRecord[],
  needsAll: boolean,
): readonly MatchedArchive[] {
  const matched = archives.map((named) => {
    const uuid = readElectionId(named)
    const record = records.find(({ draft }) => draft.uuid === uuid)
    const fault = record && findBoardFault(sourceOfShared(named.archive), record)
    if (fault !== undefined)
      throw otherBoard(`${named.name} is not the certified archive of its election: ${fault}`)
    return { ...named, record }
  })

  const missing = records.filter((record) => !matched.some((archive) => archive.record === record))
  const { name = '', uuid } = missing[0]?.draft ?? {}
  if (needsAll && uuid)
    throw otherBoard(`${path} has no archive of ${oneLine(name)} (${uuid}); name all archives with --archive`)
  if (missing.length === records.length)
    throw otherBoard(`${path} is not the archive of an election in this declaration`)
  return matched
}

function otherBoard(message: string): OfficeError {
  return new OfficeError('other-board', message)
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
      throw new OfficeError('audit-failed', `the companion beside ${name} is not that of its election`)
    const problem = record && describeFailure({ record }, audit)
    if (problem !== undefined) throw auditFailure(problem)
    boards.set(audit.report.election, {
      facts: loadArchiveFacts(sourceOfShared(archive)),
      audit: audit.report,
    })
  }
  return boards
}
