/** Refuses an archive that failed its audit. */
import { type AuditReport, isIncomplete } from '../../../core/election/audit/report.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'

/** Throws `audit-failed` if a check has failed, or `archive-malformed` if the file is not an archive. */
export function requireSound(file: string, report: AuditReport): void {
  const { ok, election, checks, limitsNeed } = report
  if (ok) return
  if (isIncomplete(report))
    throw new Refusal('audit-failed', say.audit.limitsUnchecked({ file, ending: limitsNeed! }))

  const failed = checks.filter((check) => !check.ok)
  const [first] = failed
  const fault = first === undefined ? say.audit.noCheck : `${first.id} ${first.name}: ${first.detail ?? ''}`
  if (election === '') throw new Refusal('archive-malformed', say.audit.noArchive({ file, fault }))
  throw new Refusal('audit-failed', say.audit.failed({ count: failed.length, file, fault }))
}
