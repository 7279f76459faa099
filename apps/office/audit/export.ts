/** Fetches the Belenios archives of elections. A quorum has certified the last event of each archive. */

import { join } from 'node:path'
import { archivedElectorate } from '../../../client/archive/audit-figures.ts'
import type { ArchiveSink, CertifiedExport } from '../../../client/archive/export.ts'
import { proofsFileOf } from '../../../client/archive/proofs.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { allRecords, type ElectionGroup, type GroupMember } from '../../../client/queries/group.ts'
import { archiveStatusOf, statusFileOf } from '../../../client/records/archive-status.ts'
import { compareArchives } from '../../../core/election/archive/compare.ts'
import { isNumbers } from '../../../core/election/question-types.ts'
import { countLeftOutBallots } from '../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../core/ledger/record/group.ts'
import { isRoster } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { pathExists } from '../../../node/home/home.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { type Reporter, throttleProgress } from '../base/diagnostics/reporter.ts'
import { isFailure, OfficeError, orFail } from '../base/error.ts'
import { fileName, makePrivateDirectory, replaceFileBy } from '../base/files/read-write.ts'
import { oneLine } from '../base/format/text.ts'
import { fetchPublished, savePublished } from '../importing/drafts/appearance/published.ts'
import type { ConnectionOptions } from '../network/connection.ts'
import { statusText } from '../network/queries/request-status.ts'
import { writeCompanion } from './companion.ts'
import { withFile } from './file-source.ts'
import { writePollSize } from './poll-size.ts'
import { writeProofs } from './proofs.ts'
import { pathBeside, writeBeside } from './sidecar-files.ts'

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
  readonly record: ElectionRecord
  /** Whether the file already held an archive of this election, which the new archive extends. */
  readonly isUpdate: boolean
}

/**
 * Writes the archive of an election into a file, or the archives of a poll or series into a directory.
 */
export async function exportArchives(
  client: Client,
  group: ElectionGroup,
  out: string,
  reporter: Reporter,
): Promise<readonly ExportedArchive[]> {
  const { id, kind, members } = group
  if (kind === 'election') return [await exportTo(client, id, out, reporter)]
  const poll = kind === 'poll' ? group : undefined
  await makePrivateDirectory(out)
  for (const name of group.missing) reporter.warn(`${oneLine(name)} has no archive: it is not drafted`)

  const archives: ExportedArchive[] = []
  for (const { name, record, prefix } of members.flatMap((member) => listArchives(group, member))) {
    const path = join(out, `${prefix}-${fileName(name)}.bel`)
    if (record.board === undefined) {
      reporter.warn(`${oneLine(name)} has no archive: it is ${statusText(record)}`)
      continue
    }
    const archive = await exportTo(client, record.draft.uuid, path, reporter, poll)
    archives.push(poll ? { electorate: name, ...archive } : archive)
  }

  if (archives.length > 0) return archives
  const part = poll ? `electorate of ${oneLine(group.name)}` : `part of ${id}`
  throw new OfficeError('not-open', `no ${part} has opened yet`)
}

/** Names the files of a member. A copy gets its own, because its archive does not extend that of its original. */
function listArchives(
  { kind, members }: ElectionGroup,
  member: GroupMember,
): readonly { readonly name: string; readonly record: ElectionRecord; readonly prefix: string }[] {
  const records = allRecords({ members: [member] }).filter((record) => !isRoster(record))
  const position = String(member.number + 1).padStart(String(members.length).length, '0')
  return records.map((record, copy) => {
    const { uuid, name } = record.draft
    // A series can grow, so its files are named by uuids and not by positions.
    if (kind !== 'poll') return { name, record, prefix: uuid }
    return { name: member.name, record, prefix: copy === 0 ? position : `${position}-${uuid}` }
  })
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
  poll?: ElectionGroup,
): Promise<ExportedArchive> {
  const isUpdate = await pathExists(out)
  const { record, bytes, limitProofs } = await replaceFileBy(out, async (draft) => {
    const exported = await fetchArchive(client, uuid, draft, reporter)
    if (isUpdate) checkExtends(out, draft.path, exported.record)
    return exported
  })

  const proofs = await writeProofs(out, proofsFileOf(record, limitProofs))
  const companion = await writeCompanion(out, record)
  const files = await writeFiles(client, out, record, reporter)
  const pollSize = await notePollSize(client, out, record, poll)

  const { isVoided, hasPaper } = archiveStatusOf(record)
  const isStated = pollSize !== undefined && !isVoided && !hasPaper
  const statusFile = await writeBeside(pathBeside(out, 'status'), isStated ? undefined : statusFileOf(record))
  return { archive: out, proofs, companion, files, pollSize, statusFile, bytes, record, isUpdate }
}

/** Writes the number of electorates beside an archive of a poll whose ballots `psephos count` can read. */
async function notePollSize(
  client: Client,
  archive: string,
  record: ElectionRecord,
  poll: ElectionGroup | undefined,
): Promise<string | undefined> {
  const { draft } = record
  const mayBePart = isCorrectedElectionCopy(record) || archivedElectorate(draft) !== undefined
  if (!draft.questions.some(isNumbers) || !mayBePart) return undefined

  const { id, kind, members } = poll ?? (await client.wholeGroup(draft.uuid))
  const holders = members.map((member) => allRecords({ members: [member] }).map((held) => held.draft.uuid))
  const [electorate] = holders.find((uuids) => uuids.includes(draft.uuid)) ?? []
  if (kind !== 'poll' || electorate === undefined) return undefined
  return writePollSize(archive, { poll: id, electorates: members.length, electorate })
}

/**
 * How long to wait, after an election has closed, for the ballots of paper voters to be removed from the
 * board. The removal takes a few blocks, once the trustees have opened the last tickets.
 */
const SORTING_TIMEOUT_MS = 60_000

/**
 * Writes the certified archive to a file as it arrives, and reports progress from time to time. Waits for the
 * end of the phase `sorting`, because the board is incomplete until then.
 */
export async function fetchArchive(
  client: Client,
  uuid: string,
  sink: ArchiveSink,
  reporter: Reporter,
): Promise<CertifiedExport> {
  const first = await fetchBoard(client, uuid, sink, reporter)
  if (statusOf(first.record) !== 'sorting') return first
  await waitForSortedBoard(client, uuid, reporter)
  await sink.restart()
  return fetchArchive(client, uuid, sink, reporter)
}

async function waitForSortedBoard(client: Client, uuid: string, reporter: Reporter): Promise<void> {
  reporter.progress('export: waiting until the ballots that do not count are off the board')
  const signal = reporter.signal()
  const read = await asResult(
    client.waitFor(uuid, (record) => signal.aborted || statusOf(record) !== 'sorting', SORTING_TIMEOUT_MS),
  )
  if (signal.aborted) throw interrupted()
  if (!read.ok && read.error.code === 'not-final-in-time')
    throw new Refusal(
      'not-final-in-time',
      'the ballots that do not count were not off the board within a minute, so nothing was checked or written. Try again later',
      'show-election',
      { election: uuid },
    )
  orFail(read)
}

function interrupted(): OfficeError {
  return new OfficeError('interrupted', 'stopped on request; no archive was written')
}

async function fetchBoard(
  client: Client,
  uuid: string,
  sink: ArchiveSink,
  reporter: Reporter,
): Promise<CertifiedExport> {
  const signal = reporter.signal()
  const tell = throttleProgress(reporter)
  const exported = client.exportTo(uuid, sink, {
    signal,
    onProgress: ({ events, of, bytes }) =>
      tell(() => `export: ${events} of ${of} events, ${Math.round(bytes / 1e6)} MB`, events / of),
    onBusy: () =>
      reporter.progress('export: the peers are busy with other archives; asking again in a moment'),
  })
  return exported.catch((error: unknown) => {
    throw signal.aborted && !isFailure(error) ? interrupted() : error
  })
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
    throw new Refusal(
      'file-exists',
      `when the election closed, ${leftOut} ballots of ${describeLeftOut(record)} ` +
        `were removed from the board, so it no longer extends ${path}; name another file`,
      'verify-board',
    )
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
