/**
 * Fetches the whole public record of an election and audits it. Peers can lie, so the record's last event is
 * first compared with the event that a quorum of the validators signed.
 */

import type { CertifiedExport } from '../../../client/archive/export.ts'
import { factorProofsOf, proofsFileOf } from '../../../client/archive/proofs.ts'
import type { UrnCounts } from '../../../client/archive/urn.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { Member } from '../../../client/group/member.ts'
import { differenceOf } from '../../../client/records/compare-audit.ts'
import { splitProofsFile } from '../../../core/election/audit/proofs-file.ts'
import { isNumbers } from '../../../core/election/question-types.ts'
import { provedLimitsOf } from '../../../core/ledger/record/ballot-limits.ts'
import type { ElectionRecord, Genesis } from '../../../core/ledger/types.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { type OfficeError, orFail } from '../base/error.ts'
import { oneLine } from '../base/format/text.ts'
import type { ConnectionOptions } from '../network/connection.ts'
import { startAuditThreads } from './audit-threads.ts'
import { fetchArchive, listAuditFiles, withTemporaryFile } from './fetch-archive.ts'
import { sourceOfShared } from './file-source.ts'
import { readProofs } from './sidecar-files.ts'
import { runTimedAudit, type TimedAudit } from './timed-audit.ts'

export interface VerifyOptions extends ConnectionOptions {
  readonly threads?: number
}

export interface VerifiedElection {
  readonly certified: CertifiedExport
  /** The validators and parameters at the height where the record was certified. */
  readonly genesis: Genesis
  /**
   * The number of ballots and the number of struck-off voters. Undefined if no ballot was left out of the
   * archive because its voter was struck off.
   */
  readonly urn: UrnCounts | undefined
  readonly audit: TimedAudit
  readonly problem: string | undefined
}

/** `withClient` lends a connection only for the download, because the audit can take hours. */
export function verifyElection(
  withClient: <T>(use: (connection: { readonly client: Client }) => Promise<T>) => Promise<T>,
  uuid: string,
  options: VerifyOptions,
  reporter: Reporter,
): Promise<VerifiedElection> {
  return withTemporaryFile(async (file) => {
    const { certified, genesis, urn } = await withClient(async ({ client }) => {
      reporter.progress('fetching the record of the election, and the head that certifies it')
      const certified = await fetchArchive(client, uuid, file, reporter)
      const read = await asResult(client.urn({ ...certified, archive: sourceOfShared(file.shared()) }))
      if (!read.ok && read.error.code === 'urn-wrong') throw auditFailure(read.error.detail)
      return { certified, urn: orFail(read), genesis: await client.genesis() }
    })

    const { bytes, height } = certified
    reporter.progress(`${bytes} bytes, certified at height ${height}; verifying`)
    const threads = startAuditThreads(bytes, options.threads)
    const audit = await runTimedAudit(
      file.shared(),
      reporter,
      threads,
      reporter.signal(),
      listAuditFiles(certified),
    )
    return { certified, genesis: genesis.at(height), urn, audit, problem: describeFailure(certified, audit) }
  })
}

/** Returns the error for a record that a quorum certified although it fails the audit. */
export function auditFailure(problem: string): OfficeError {
  return new Refusal('audit-failed', say.network.unsound({ problem }), 'save-evidence')
}

/**
 * Describes the first failed check. If all checks passed, describes any difference between the archive and
 * the certified record.
 */
export function describeFailure(
  { record }: Pick<CertifiedExport, 'record'>,
  { report }: Pick<TimedAudit, 'report'>,
): string | undefined {
  const failed = report.checks.find(({ ok }) => !ok)
  if (failed === undefined) return differenceOf(record, report)
  const doubt =
    failed.id === 'A21' ? ' (a peer can change these proofs, so repeat this with other peers first)' : ''
  return `${failed.id} ${failed.name}: ${oneLine(failed.detail ?? '')}${doubt}`
}

/** Returns the file of proofs of a certified record. The record has no limit proofs, so these come from beside the archive. */
export async function loadRecordProofs(
  archive: string,
  record: ElectionRecord,
): Promise<Uint8Array | undefined> {
  const beside = provedLimitsOf(record).length > 0 ? await readProofs(archive, undefined) : undefined
  return proofsFileOf(record, beside && splitProofsFile(beside).lines)
}

/**
 * Whether rankings or grades lack factor proofs (docs/specification/counting.md), so that one trustee could
 * have falsified them. Votes that are simply added up are not affected.
 */
export function isUnproven({ record }: Member): boolean {
  const proven = factorProofsOf(record)?.proofs.length ?? 0
  return proven < record.decryptions.length && record.draft.questions.some(isNumbers)
}
