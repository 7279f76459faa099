/**
 * Implements `psephos audit FILE.bel`. This file imports as little as possible until the audit's threads have
 * started.
 */

import { requireSound } from '../../office/audit/index.ts'
import { type AuditOptions, auditFile } from '../../office/documents/index.ts'
import type { CommandContext } from '../context.ts'
import { inPipe } from '../layout/layout.ts'
import { wordingOf } from '../wording.ts'

/** Audits a file; fails with `audit-failed` if a check fails. */
export async function runAudit(file: string, options: AuditOptions, context: CommandContext): Promise<void> {
  const audit = await auditFile(file, options, context)
  const { report, summary } = audit

  const { auditText } = await import('../../office/audit/index.ts')
  const failed = report.checks.filter((check) => !check.ok)
  // If no election can be read, the error tells a person all that the table would.
  if (report.election !== '') context.say(auditText(audit, undefined, wordingOf(context)))
  else if (failed.length > 1) context.say(inPipe(auditText(audit)))
  context.end(summary)
  requireSound(file, report)
}
