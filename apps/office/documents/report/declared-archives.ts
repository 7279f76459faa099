/** Checks that archives are those of a declaration. An audit then shows whether their counts are right. */
import { createReadStream, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createBoardCheck } from '../../../../client/index.ts'
import { arrivingParts } from '../../../../core/election/index.ts'
import { archiveTimestamp, type ElectionRecord } from '../../../../core/ledger/index.ts'
import { withArchiveFile } from '../../audit/file-source.ts'
import { OfficeError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { loadArchiveFacts } from './archive.ts'

export interface DeclaredArchive {
  readonly election: string
  readonly archive: string
}

/**
 * Checks that the file at `path` is the archive of one of the records, or that the directory has an archive of
 * each. Fails with `other-board`.
 */
export async function checkArchives(
  path: string,
  records: readonly ElectionRecord[],
): Promise<readonly DeclaredArchive[]> {
  const isDirectory = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
  const names = isDirectory ? readdirSync(path).filter((name) => name.endsWith('.bel')) : []

  const matched: DeclaredArchive[] = []
  for (const archive of isDirectory ? names.sort().map((name) => join(path, name)) : [path]) {
    const uuid = withArchiveFile(archive, loadArchiveFacts).election?.uuid
    const record = records.find(({ draft }) => draft.uuid === uuid)
    if (record === undefined) continue
    const fault = await findBoardFault(archive, record)
    if (fault !== undefined) throw otherBoard(`${archive} is not the archive of this declaration: ${fault}`)
    matched.push({ election: record.draft.uuid, archive })
  }

  if (!isDirectory && matched.length === 0)
    throw otherBoard(`${path} is not the archive of an election in this declaration`)
  const missing = records.find(({ draft }) => !matched.some(({ election }) => election === draft.uuid))
  if (isDirectory && missing !== undefined)
    throw otherBoard(`${path} has no archive of ${oneLine(missing.draft.name)} (${missing.draft.uuid})`)
  return matched
}

function otherBoard(message: string): OfficeError {
  return new OfficeError('other-board', message)
}

async function findBoardFault(archive: string, record: ElectionRecord): Promise<string | undefined> {
  const check = createBoardCheck(record.board!, archiveTimestamp(record))
  for await (const part of arrivingParts(createReadStream(archive))) {
    const taken = part.ok ? check.take(part.value) : part
    if (!taken.ok) return taken.error.detail
  }
  const end = check.end()
  return end.ok ? undefined : end.error.detail
}
