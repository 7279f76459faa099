/** Describes each check of the audit, and its outcome, for people who know no cryptography. */
import { PLAIN_WORDS } from '../../../client/index.ts'
import { type AuditCheck, type AuditReport, isNotYet } from '../../../core/election/audit/index.ts'
import { type Html, html } from '../html.ts'

export function checksSection(audit: AuditReport): Html {
  const { checks, ballots } = audit
  return html`<p><strong>${outcomeText(audit)}</strong> \
For this report the whole public record was recounted, with all of its ${ballots} ballots and without
    trusting the machines that kept it. \
The recount itself decrypts nothing: it checks the proofs that come with each ballot and each decryption.</p>
    <table class="checks"><caption>Checks of the public record</caption>
    <thead><tr><th scope="col">No.</th><th scope="col">What was checked</th><th scope="col">Outcome</th></tr></thead>
    <tbody>${checks.map(checkRow)}</tbody></table>`
}

export function outcomeText({ checks, ok, result, unproven }: AuditReport): string {
  const numberOf = (some: readonly AuditCheck[]): number => new Set(some.map(({ id }) => id)).size
  if (!ok)
    return `${numberOf(checks.filter((check) => !check.ok))} of ${numberOf(checks)} checks FAILED: this record does not prove its result.`
  const limit = unproven === undefined ? '' : ' Not every decryption is fully proven: see check A16.'
  if (result !== undefined) return `All ${numberOf(checks)} checks passed.${limit}`
  return `All checks passed that can be made before there is a result.${limit}`
}

function checkRow({ id, name, ok, detail }: AuditCheck): Html {
  const passed = detail !== undefined && isNotYet(detail) ? 'not yet' : 'passed'
  const outcome = ok ? passed : html`<strong>FAILED</strong>`
  const more = detail === undefined ? undefined : html`<br><small>${detail}</small>`
  return html`<tr><th scope="row" class="short">${id}</th><td>${PLAIN_WORDS[id] ?? name}${more}</td><td class="short">${outcome}</td></tr>`
}
