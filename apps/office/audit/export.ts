/** Writes the Belenios archives of elections, with the files that belong beside them. */

import { join } from 'node:path'
import { archivedElectorate } from '../../../client/archive/audit-figures.ts'
import type { Client } from '../../../client/connection/client.ts'
import { type Member, memberFor } from '../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../client/group/model.ts'
import { recordFigures } from '../../../client/queries/record-figures.ts'
import { archiveStatusOf, type PollPlace, statusFileOf } from '../../../client/records/archive-status.ts'
import { ballotsOnBoard } from '../../../client/records/compare-audit.ts'
import { hasPaperBallots } from '../../../client/result/figures.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { compact } from '../../../core/base/lists.ts'
import { compareArchives } from '../../../core/election/archive/compare.ts'
import { isNumbers } from '../../../core/election/question-types.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { countLeftOutBallots } from '../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { pathExists } from '../../../node/home/home.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { isFailure, OfficeError } from '../base/error.ts'
import { fileName, makePrivateDirectory, replaceFileBy } from '../base/files/read-write.ts'
import { oneLine } from '../base/format/text.ts'
import { fetchPublished, savePublished } from '../importing/drafts/appearance/published.ts'
import type { ConnectionOptions } from '../network/connection.ts'
import { statusText } from '../network/queries/request-status.ts'
import { fetchArchive, listAuditFiles } from './fetch-archive.ts'
import { withFile } from './named-files.ts'
import { pathBeside, writeAuditFiles, writeBeside } from './sidecar-files.ts'

export interface ArchiveExportOptions extends ConnectionOptions {
  readonly out: string
}

export interface ExportedArchive {
  /** The name of the electorate, if the archive belongs to a poll. */
  readonly electorate?: string
  readonly archive: string
  /**
   * The path of the file with the trustees' factor proofs (`factor-proof.ts`), which is beside the archive.
   * Undefined if the election has no such proofs.
   */
  readonly proofs: string | undefined
  /** The path of the companion's file beside the archive. Undefined if the election has no companion. */
  readonly companion: string | undefined
  /** The directory with the election's logo, booklet and documents. Undefined if it has none. */
  readonly files: string | undefined
  /** The file with the number of electorates. Undefined unless a poll has ranked or graded questions. */
  readonly pollSize: string | undefined
  /** The file with the `ArchiveStatus`. Undefined if a count does not need it. */
  readonly statusFile: string | undefined
  readonly bytes: number
  readonly member: Member
  readonly events: number
  readonly ballots: number
  /** Whether people voted on paper, and whether there are spare codes or withdrawals. An archive shows neither. */
  readonly hasPaper: boolean
  readonly hasChanges: boolean
  /** Whether the file already held an archive of this election, which the new archive extends. */
  readonly isUpdate: boolean
}

/** Writes the archive of an election into a file, or the archives of a poll or series into a directory. */
export async function exportArchives(
  client: Client,
  group: GroupModel,
  out: string,
  reporter: Reporter,
): Promise<readonly ExportedArchive[]> {
  const { id, addsUp, votes } = group
  if (group.only) return [await exportTo(client, id, out, reporter)]
  await makePrivateDirectory(out)
  for (const name of group.missing) reporter.warn(`${oneLine(name)} has no archive: it is not drafted`)

  const archives: ExportedArchive[] = []
  for (const place of votes) {
    const position = String(place.number + 1).padStart(String(votes.length).length, '0')
    // A copy gets its own file, because its archive does not extend that of its original.
    for (const [copy, member] of [...place.corrected, place].entries()) {
      const { uuid, record } = member
      const name = addsUp ? place.name : member.title
      if (record.board === undefined) {
        reporter.warn(`${oneLine(name)} has no archive: it is ${statusText(member)}`)
        continue
      }

      // A series can grow, so its files are named by uuids and not by positions.
      const prefix = compact([addsUp && position, (!addsUp || copy > 0) && uuid]).join('-')
      const archive = await exportTo(
        client,
        uuid,
        join(out, `${prefix}-${fileName(name)}.bel`),
        reporter,
        group,
      )
      archives.push(addsUp ? { electorate: name, ...archive } : archive)
    }
  }

  if (archives.length > 0) return archives
  const part = addsUp ? `electorate of ${oneLine(group.name)}` : `part of ${id}`
  throw new OfficeError('not-open', `no ${part} has opened yet`)
}

/**
 * Writes an archive, its factor proofs and its companion. If `out` already holds an archive, the new archive
 * must extend it (T25).
 */
async function exportTo(
  client: Client,
  uuid: string,
  out: string,
  reporter: Reporter,
  group?: GroupModel,
): Promise<ExportedArchive> {
  const isUpdate = await pathExists(out)
  const { record, bytes, limitProofs } = await replaceFileBy(out, async (draft) => {
    const exported = await fetchArchive(client, uuid, draft, reporter)
    if (isUpdate) checkExtends(out, draft.path, exported.record)
    return exported
  })

  const auditFiles = await writeAuditFiles(out, listAuditFiles({ record, limitProofs }))
  const files = await writeFiles(client, out, record, reporter)
  const pollSize = await notePollSize(client, out, record, group)

  const { isVoided, hasPaper } = archiveStatusOf(record)
  const isStated = pollSize !== undefined && !isVoided && !hasPaper
  const statusFile = await writeBeside(pathBeside(out, 'status'), isStated ? undefined : statusFileOf(record))
  const member = memberFor(record)
  return {
    archive: out,
    ...auditFiles,
    files,
    pollSize,
    statusFile,
    bytes,
    member,
    isUpdate,
    events: (record.board?.height ?? -1) + 1,
    ballots: ballotsOnBoard(record),
    hasPaper: hasPaperBallots(recordFigures(record)),
    hasChanges: Boolean(member.terms.spares || member.terms.withdrawals || record.course?.eligible),
  }
}

/** Writes the number of electorates beside an archive of a poll whose ballots `psephos count` can read. */
async function notePollSize(
  client: Client,
  archive: string,
  record: ElectionRecord,
  group: GroupModel | undefined,
): Promise<string | undefined> {
  const { draft } = record
  const mayBePart = companionOf(record).corrects !== undefined || archivedElectorate(draft) !== undefined
  if (!draft.questions.some(isNumbers) || !mayBePart) return undefined

  const { id, addsUp, members } = group ?? modelOf(await client.wholeGroup(draft.uuid))
  const holders = members.map((member) => [...member.corrected, member].map(({ uuid }) => uuid))
  const [electorate] = holders.find((uuids) => uuids.includes(draft.uuid)) ?? []
  if (!addsUp || electorate === undefined) return undefined
  const place: PollPlace = { poll: id, electorates: members.length, electorate }
  return writeBeside(pathBeside(archive, 'poll'), utf8(`${JSON.stringify(place)}\n`))
}

function describeLeftOut({ paper, changes, reconciliation }: ElectionRecord): string {
  if (reconciliation?.sealed) return 'too few voters for a secret count'
  if (!changes?.leftOut) return 'voters who voted on paper'
  return changes.leftOut === paper?.leftOut ? 'revoked codes' : 'revoked codes and voters who voted on paper'
}

function checkExtends(path: string, draft: string, record: ElectionRecord): void {
  const leftOut = countLeftOutBallots(record)
  const compared = withFile(path, (earlier) => withFile(draft, (later) => compareArchives(earlier, later)))
  if (!compared.ok)
    throw new OfficeError(
      'file-exists',
      `${path} exists, but it is not an earlier archive of this election (${compared.error.detail}); ` +
        'name another file',
    )

  const [first, ...more] = compared.value
  if (first === undefined) return
  if (leftOut > 0)
    throw new OfficeError(
      'file-exists',
      `when the election closed, ${leftOut} ballots of ${describeLeftOut(record)} ` +
        `were removed from the board, so it no longer extends ${path}; name another file`,
    ).withRemedy('verify-board')
  const others = more.length === 0 ? '' : `, and ${more.length} more`
  throw new OfficeError(
    'board-changed',
    `the board does not extend the archive in ${path}: ${first}${others}; ` +
      'keep that file: if it is from this election, it is evidence that the board was changed',
  )
}

/**
 * Saves an election's files beside its archive, and returns the directory; undefined if there are none. A
 * malformed file only causes a warning, because the administrator must not be able to prevent a recount.
 */
async function writeFiles(
  client: Client,
  archive: string,
  record: ElectionRecord,
  reporter: Reporter,
): Promise<string | undefined> {
  if (record.pieces === undefined) return undefined
  const directory = pathBeside(archive, 'files')
  try {
    await savePublished(directory, await fetchPublished(client, record))
    return directory
  } catch (error) {
    if (!isFailure(error, 'file-invalid')) throw error
    reporter.warn(`the election's files are not saved, because one is malformed: ${oneLine(error.message)}`)
    return undefined
  }
}
