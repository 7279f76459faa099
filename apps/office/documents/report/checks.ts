/** Describes each check of the audit, and its outcome, for people who know no cryptography. */

import { compact, countDistinct } from '../../../../core/base/lists.ts'
import {
  type AuditCheck,
  type AuditReport,
  isIncomplete,
  isNotYet,
  isPending,
} from '../../../../core/election/audit/report.ts'
import { type Html, html } from '../../base/format/html.ts'
import { inEnglish, type ReportLocale } from './locale.ts'
import { bold, headedTable, shortCell } from './markup.ts'

export function checksSection(audit: AuditReport, locale: ReportLocale): Html {
  const t = locale.texts.checks
  const { what, outcome } = locale.results.recount
  const rows = audit.checks.map((check) => checkRow(check, isIncomplete(audit), locale))
  return html`<p>${bold(outcomeText(audit, locale))} ${t.story}</p>
${headedTable('checks', t.caption, [t.number, what, outcome], rows)}`
}

export function outcomeText(audit: AuditReport, locale: ReportLocale): string {
  const { checks, ok, result, unproven, limitsNeed } = audit
  const t = locale.texts.checks
  const { incomplete, limitsUnchecked } = locale.results.recount
  if (isIncomplete(audit)) return `${incomplete} ${limitsUnchecked}`
  const numberOf = (subset: readonly AuditCheck[]): number => countDistinct(subset, ({ id }) => id)
  const all = numberOf(checks)
  if (!ok) return t.someFailed({ failed: numberOf(checks.filter((check) => !check.ok)), all })
  const passed = result === undefined ? t.passedSoFar : t.allPassed({ all })
  return compact([passed, unproven && t.unproven, limitsNeed && limitsUnchecked]).join(' ')
}

export function auditErrorHtml(problem: string, locale: ReportLocale): Html {
  return bold([locale.texts.notSound, ' ', inEnglish(locale, problem), '.'])
}

function checkRow(check: AuditCheck, lacksFile: boolean, locale: ReportLocale): Html {
  const { id, name, ok, detail } = check
  const t = locale.results.recount
  const sentences: Readonly<Record<string, string>> = t.words

  const passed = isPending(check) ? t.notYet : t.passed
  const outcome = ok ? passed : bold(lacksFile ? t.notYet : t.failed)
  // A translated report says in its own words that steps are still to come.
  const isTold = detail === undefined || (ok && isNotYet(detail) && locale.texts.tag !== 'en')
  const more = isTold ? undefined : html`<br><small>${inEnglish(locale, detail)}</small>`
  return html`<tr><th scope="row" class="short">${id}</th><td>${sentences[id] ?? name}${more}</td>${shortCell(outcome)}</tr>`
}
