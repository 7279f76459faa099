/** Runs an audit on all cores, times it, and formats the findings for people and for scripts. */

import type { CheckedCompanion } from '../../../client/archive/companion.ts'
import { compact } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { type AuditProgress, auditArchive } from '../../../core/election/audit/audit.ts'
import {
  type AuditCheck,
  type AuditReport,
  isIncomplete,
  isNotYet,
  isPending,
} from '../../../core/election/audit/report.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { type Reporter, throttleProgress } from '../base/diagnostics/reporter.ts'
import { count, oneLine, table } from '../base/format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../base/format/wording.ts'
import { type AuditThreads, startAuditThreads } from './audit-threads.ts'
import { type SharedArchive, sourceOfShared } from './file-source.ts'
import { auditWith, type FilesBeside } from './parallel-audit.ts'
import type { ResultFields } from './results.ts'
import { companionNote } from './sidecar-files.ts'

/** The output of `psephos audit --json`. */
export interface AuditSummary extends ResultFields {
  readonly ok: boolean
  readonly election: string
  readonly ballots: number
  readonly checks: readonly { readonly name: string; readonly ok: boolean; readonly detail?: string }[]
  /** The trustees whose decryptions came without a factor proof. Absent if there are none. */
  readonly unproven?: readonly number[]
  /**
   * The number of decrypted rankings and grades that an honest device would not produce. Set only if a
   * decryption lacks a factor proof.
   */
  readonly irregular?: number
  /** Whether the companion is `found`, `missing` or `wrong`. Absent if the election names none. */
  readonly companion?: CheckedCompanion['status']
  readonly seconds: number
  readonly ballotsPerSecond: number
}

/** The files and facts about an election that its archive lacks. */
export interface BesideArchive extends FilesBeside {
  /** The certified record, which has the paper ballots. */
  readonly record?: ElectionRecord
}

export interface TimedAudit {
  readonly report: AuditReport
  readonly summary: AuditSummary
  readonly companion: CheckedCompanion
  /** The result for a terminal. Undefined if a check failed or there is no result yet. */
  readonly resultText: string | undefined
}

/** Audits an archive, and reports progress if that takes long. Stops `threads` at the end. */
export async function runTimedAudit(
  archive: SharedArchive,
  reporter: Pick<Reporter, 'progress'>,
  threads: AuditThreads = startAuditThreads(archive.length),
  signal?: AbortSignal,
  beside: BesideArchive = {},
): Promise<TimedAudit> {
  const start = process.uptime()
  const tell = throttleProgress(reporter)
  const onProgress: AuditProgress = (verified, ballots) =>
    tell(() => `audit: ${verified} of ${ballots} ballots verified`, verified / ballots)
  const report =
    threads.count > 0 || signal !== undefined || beside.hints !== undefined
      ? await auditWith(threads, archive, onProgress, signal, beside).catch((error: unknown) => {
          if (!signal?.aborted) throw error
          throw new Refusal('interrupted', say.audit.stopped)
        })
      : auditArchive(sourceOfShared(archive), onProgress, undefined, beside.proofs, beside.companion)
  const seconds = process.uptime() - start

  const { ok, election, ballots, unproven, irregular } = report
  const checks = report.checks.map(({ id, name, ok, detail }) =>
    present({ name: `${id} ${name}`, ok, detail }),
  )
  const ballotsPerSecond = seconds > 0 ? Math.round((10 * ballots) / seconds) / 10 : 0
  const { decideAudited } = await import('./results.ts')
  const { companion, fields, text } = await decideAudited(report, beside.companion, beside.record)
  const { status } = companion

  const summary = {
    ok,
    election,
    ballots,
    checks,
    ...present({ unproven, irregular }),
    ...(status !== 'none' && { companion: status }),
    ...fields,
    seconds: Math.round(seconds * 1000) / 1000,
    ballotsPerSecond,
  }
  return { report, summary, companion, resultText: text }
}

const UNPROVEN = 'Not every decryption is fully proven: read the note on A16.'

/** Formats an audit's findings as text. `counted` replaces the archive's number of ballots that count. */
export function auditText(
  { report, summary, companion, resultText }: TimedAudit,
  counted: number | 'void' = report.counted,
  wording: Wording = FOR_SCRIPTS,
): string {
  const { ok, result } = report
  // A note that merely says that a part of the election does not exist yet is left out.
  const notes = report.checks
    .filter(({ ok, detail }) => ok && detail !== undefined && !isNotYet(detail))
    .map(({ id, detail }) => oneLine(`Note on ${id}: ${detail}`))
  const verdict = ok ? 'All checks passed' : wording.stress(isIncomplete(report) ? 'Incomplete' : 'Not sound')
  const pending = result === undefined ? ', no result yet' : ''
  const outcome = counted === 'void' ? 'none counted' : `${counted} counted${pending}`

  return compact([
    `${oneLine(report.name)} (${report.election})`,
    checksTable(report.checks, wording),
    notes.length > 0 && notes.join('\n'),
    resultText,
    companionNote(companion.status),
    `${verdict}: ${count(report.ballots, 'ballot')}, ${outcome}; ` +
      `${summary.seconds} s, ${summary.ballotsPerSecond} ballots/s`,
    ok && report.unproven && UNPROVEN,
  ]).join('\n\n')
}

export function checksTable(checks: readonly AuditCheck[], { stress }: Wording = FOR_SCRIPTS): string {
  const rows = checks.map((check) => {
    const { id, name, ok, detail } = check
    const passed = isPending(check) ? 'not yet' : 'yes'
    return [id, ok ? passed : stress('no'), ok || detail === undefined ? name : `${name}: ${detail}`]
  })
  return table([['check', 'ok', 'what'], ...rows])
}
