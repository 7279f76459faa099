/** Refuses an archive that failed its audit. */
import { type AuditReport, isIncomplete } from '../../../core/election/audit/report.ts'
import { OfficeError } from '../base/error.ts'
import { count, oneLine } from '../base/format/text.ts'

/** Throws `audit-failed` if a check has failed, or `archive-malformed` if the file is not an archive. */
export function requireSound(file: string, report: AuditReport): void {
  const { ok, election, checks, limitsNeed } = report
  if (ok) return
  if (isIncomplete(report))
    throw new OfficeError(
      'audit-failed',
      `the budget's limits in ${file} were not checked, because its .${limitsNeed} file is missing or is not the right one. ` +
        'Nothing else failed. Get that file, or export the election again',
    )

  const failed = checks.filter((check) => !check.ok)
  const [first] = failed
  const detail =
    first === undefined
      ? 'no check could be made'
      : `${first.id} ${first.name}: ${oneLine(first.detail ?? '')}`
  if (election === '') throw new OfficeError('archive-malformed', `${file} is not a sound archive: ${detail}`)
  throw new OfficeError(
    'audit-failed',
    `${count(failed.length, 'failure')} in ${file}, the first is ${detail}; ` +
      'this archive does not prove its result',
  )
}
