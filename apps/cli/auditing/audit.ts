/**
 * Implements `psephos audit FILE`. This file imports as little as possible until the audit's threads have
 * started.
 */

import { statSync } from 'node:fs'
import { countWhere } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { openArchives, requireKind, withFile } from '../../office/audit/named-files.ts'
import { requireSound } from '../../office/audit/require-sound.ts'
import type { TimedAudit } from '../../office/audit/timed-audit.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { type AuditOptions, auditFile } from '../../office/documents/report/audit-file.ts'
import type { CommandContext } from '../context.ts'
import { inPipe } from '../layout/layout.ts'

/** Audits an archive, or each one of a dossier; fails with `audit-failed` if a check fails. */
export async function runAudit(file: string, options: AuditOptions, context: CommandContext): Promise<void> {
  // A pipe can be read only once.
  const isDossier =
    statSync(file, { throwIfNoEntry: false })?.isFile() &&
    withFile(file, (source) => requireKind(file, source, 'dossier', 'archive')) === 'dossier'
  const archives = isDossier ? await openArchives(file) : [undefined]
  if (archives.length === 0)
    throw new OfficeError('wrong-file', `${file} has no archive; name the .bel file that came with it`)
  if (archives.length > 1 && (options.html ?? options.hints ?? options.proofs) !== undefined)
    throw usageError(
      `--html, --hints and --proofs need one archive, but ${file} has ${archives.length}; unpack it`,
    )

  const audits: TimedAudit[] = []
  for (const archive of archives) {
    const audit = await auditFile(file, options, context, archive)
    const { auditText } = await import('../../office/audit/timed-audit.ts')
    const { election, checks } = audit.report
    if (audits.length > 0) context.say('')
    // If no election can be read, the error tells a person all that the table would.
    if (election !== '') context.say(auditText(audit, undefined, context))
    else if (countWhere(checks, ({ ok }) => !ok) > 1) context.say(inPipe(auditText(audit)))
    audits.push(audit)
  }

  if (isDossier)
    context.say(
      '',
      "Only the archives were checked, and not the dossier's reports, tables or declaration.",
      `To check the declaration: ${shell`psephos verify ${file} --genesis genesis.json`}`,
    )

  const members = audits.map(({ summary }) => summary)
  context.end(members.length > 1 ? { ok: members.every(({ ok }) => ok), members } : members[0]!)
  for (const [i, { report }] of audits.entries()) requireSound(archives[i]?.name ?? file, report)
}
