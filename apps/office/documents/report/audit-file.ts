/**
 * Recounts the election in an archive and checks every proof, without using the network. To save time, the
 * audit's code is loaded in parallel with starting the threads and reading the file.
 *
 * Remaining risks (docs/security/risks.md):
 * - If the file of proofs is missing, one trustee could have altered rankings, grades or exchanged
 *   credentials. The audit notes missing proofs and too few shuffles. If a proof fails, the supplier may have
 *   forged the file. With close to 30 answers, altered rankings may leave no trace in the archive itself.
 * - The supplier of an archive can change replaced ballots, the order of ballots and non-voters' credentials.
 * - An archive does not prove who the validators were, or who shuffled. Records can omit superseded acts, and
 *   the report of an archive has no proof.
 * - Even `psephos verify` trusts the validators about the time of each change, and misses requests that they
 *   ignored.
 */

import { statSync } from 'node:fs'
import { allocateShared, startAuditThreads } from '../../audit/audit-threads.ts'
import { type NamedArchive, openShared, type SharedArchive, sourceOfShared } from '../../audit/file-source.ts'
import { requireKind } from '../../audit/named-files.ts'
import { readCompanion, readProofs } from '../../audit/sidecar-files.ts'
import type { TimedAudit } from '../../audit/timed-audit.ts'
import { type Reporter, reportFact } from '../../base/diagnostics/reporter.ts'
import { readInput, requireFree } from '../../base/files/read-write.ts'
import { ARCHIVE_BYTES_MAX } from '../../base/limits.ts'
import type { Language } from './languages.ts'

export interface AuditOptions {
  readonly threads?: number
  readonly html?: string
  /** The language of the report. */
  readonly language?: Language
  /** The path of a file of hints, as `psephos export --hints` writes it. Hints make the audit faster. */
  readonly hints?: string
  /**
   * The path of the trustees' factor proofs (`factor-proof.ts`). Default: the `.proofs` file beside the
   * archive, if it exists.
   */
  readonly proofs?: string
}

/**
 * Maximum size of an archive that is read into memory in one go, which is faster than reading it in parts.
 * For a larger archive, each thread reads only the parts that it needs.
 */
const READ_WHOLE_BYTES: number = 64 * 1024 * 1024

/** Audits the archive at `file`, or else one that is `unpacked` from that dossier. */
export async function auditFile(
  file: string,
  options: AuditOptions,
  reporter: Reporter,
  unpacked?: NamedArchive,
): Promise<TimedAudit> {
  const { html, hints } = options
  if (html !== undefined) await requireFree(html)
  const helping = hints === undefined ? undefined : await openShared(hints)

  const about = statSync(file, { throwIfNoEntry: false })
  const isLarge = about?.isFile() === true && about.size > READ_WHOLE_BYTES
  const size = unpacked?.archive.length ?? about?.size ?? 0
  const threads = startAuditThreads(size, options.threads)
  const allocate = threads.count > 0 ? allocateShared : undefined

  const readArchive = async (): Promise<SharedArchive> => {
    const read = await (isLarge ? openShared(file) : readInput(file, ARCHIVE_BYTES_MAX, allocate))
    requireKind(file, sourceOfShared(read), 'archive')
    return read
  }
  const [archive, proofs, companion, { runTimedAudit }] = await Promise.all([
    unpacked?.archive ?? readArchive(),
    unpacked && options.proofs === undefined ? unpacked.proofs : readProofs(file, options.proofs),
    unpacked ? unpacked.companion : readCompanion(file),
    import('../../audit/timed-audit.ts'),
  ]).catch((error: unknown) => {
    threads.stop()
    throw error
  })

  // If no worker threads are running, decide again whether to start some. The size of a piped archive is
  // known only now that it has been read.
  const late = threads.count === 0 ? startAuditThreads(archive.length, options.threads) : threads
  const audit = await runTimedAudit(archive, reporter, late, undefined, { hints: helping, proofs, companion })

  if (html !== undefined) {
    const { writeReport } = await import('./page.ts')
    await writeReport(
      html,
      sourceOfShared(archive),
      audit.report,
      options.language,
      audit.companion.companion,
    )
    reportFact(reporter, `the report is in ${html}; open or print it in any browser`)
  }
  return audit
}
