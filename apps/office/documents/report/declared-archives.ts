/** Checks that archives are those of certified records. An audit then shows whether their counts are right. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createBoardCheck } from '../../../../client/index.ts'
import { flatMapAsync } from '../../../../core/base/index.ts'
import { archiveParts, type ByteSource } from '../../../../core/election/index.ts'
import { archiveTimestamp, type ElectionRecord } from '../../../../core/ledger/index.ts'
import { type NamedArchive, openArchives, sourceOfShared } from '../../audit/file-source.ts'
import { OfficeError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { loadArchiveFacts } from './archive.ts'

export interface MatchedArchive extends NamedArchive {
  /** Undefined if the archive is that of none of the records. */
  readonly record: ElectionRecord | undefined
}

export function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
}

/** Opens an archive, or those of a dossier or directory. */
export async function openArchivesAt(path: string): Promise<readonly NamedArchive[]> {
  if (!isDirectory(path)) return openArchives(path)
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.bel'),
  )
  return await flatMapAsync(names.sort(), (name) => openArchives(join(path, name)))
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

function findBoardFault(archive: ByteSource, record: ElectionRecord): string | undefined {
  const check = createBoardCheck(record.board!, archiveTimestamp(record))
  for (const part of archiveParts(archive)) {
    const taken = part.ok ? check.take(part.value) : part
    if (!taken.ok) return taken.error.detail
  }
  const end = check.end()
  return end.ok ? undefined : end.error.detail
}
