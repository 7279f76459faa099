/** Refuses an archive that failed its audit. */
import type { AuditReport } from '../../../core/election/audit/index.ts'
import { OfficeError } from '../base/error.ts'
import { count, oneLine } from '../base/format/text.ts'

/** Throws `audit-failed` if a check has failed, or `archive-malformed` if the file is not an archive. */
export function requireSound(file: string, { ok, election, checks }: AuditReport): void {
  if (ok) return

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
