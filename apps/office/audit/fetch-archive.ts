/** Fetches the certified archive of an election, into a file that stays or into a temporary one. */

import { mkdtempDisposable, open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { companionFileOf } from '../../../client/archive/companion.ts'
import type { ArchiveSink, CertifiedExport } from '../../../client/archive/export.ts'
import { proofsFileOf } from '../../../client/archive/proofs.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { Member } from '../../../client/group/member.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { createSequentialFileWriter } from '../../../node/system/files/durable-writes.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { type Reporter, throttleProgress } from '../base/diagnostics/reporter.ts'
import { isFailure, orFail } from '../base/error.ts'
import type { SharedFile } from './file-source.ts'
import type { BesideArchive } from './timed-audit.ts'

export interface TemporaryFile extends ArchiveSink {
  /** Returns the file in a form that all threads of this process can read. */
  readonly shared: () => SharedFile
}

/**
 * Runs `use` with an empty file in the system's temporary directory. On most systems the file is unlinked right
 * after it is opened, so it disappears even if the process is killed.
 */
export async function withTemporaryFile<T>(use: (file: TemporaryFile) => Promise<T>): Promise<T> {
  const failed = (error: unknown): never => {
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR'
    throw new Refusal(
      'file-unwritable',
      say.audit.noSpace({ directory: tmpdir(), reason: reasonOf(error), variable }),
    )
  }

  await using directory = await mkdtempDisposable(join(tmpdir(), 'psephos-')).catch(failed)
  await using file = await open(join(directory.path, 'archive.bel'), 'wx+', 0o600).catch(failed)
  // Windows cannot remove an open file. On Windows, this call fails and the file is removed at the end.
  await directory.remove().catch(ignoreError)
  const { length, ...sink } = createSequentialFileWriter(file, failed)
  return await use({ ...sink, shared: () => ({ path: 'the archive', file: file.fd, length: length() }) })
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
  const signal = reporter.signal()
  const interrupted = (): Refusal => new Refusal('interrupted', say.audit.notFetched)
  const tell = throttleProgress(reporter)
  const exported = await client
    .exportTo(uuid, sink, {
      signal,
      onProgress: ({ events, of, bytes }) =>
        tell(() => `export: ${events} of ${of} events, ${Math.round(bytes / 1e6)} MB`, events / of),
      onBusy: () =>
        reporter.progress('export: the peers are busy with other archives; asking again in a moment'),
    })
    .catch((error: unknown) => {
      throw signal.aborted && !isFailure(error) ? interrupted() : error
    })
  if (statusOf(exported.record) !== 'sorting') return exported

  reporter.progress('export: waiting until the ballots that do not count are off the board')
  const read = await asResult(
    client.waitFor(uuid, (record) => signal.aborted || statusOf(record) !== 'sorting', SORTING_TIMEOUT_MS),
  )
  if (signal.aborted) throw interrupted()
  if (!read.ok && read.error.code === 'not-final-in-time')
    throw new Refusal('not-final-in-time', say.audit.stillSorting, 'show-election', { election: uuid })
  orFail(read)
  await sink.restart()
  return fetchArchive(client, uuid, sink, reporter)
}

/** Returns what an audit needs besides the archive of a certified election. */
export function listAuditFiles({
  record,
  limitProofs,
}: Pick<Member, 'record'> & { readonly limitProofs?: Uint8Array | undefined }): BesideArchive {
  return { proofs: proofsFileOf(record, limitProofs), companion: companionFileOf(record), record }
}
