/**
 * Generates the specification's table of refusals: a row for each place in the ledger that refuses. It reads
 * every file of the ledger, and fails at a place that has no subject or no code here.
 */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../build/settings.ts'
import { LIMIT_VALUES } from './limits.ts'
import { code, page, paragraph, table } from './markdown.ts'
import { rejectionSites } from './rejection-sites.ts'

// The patterns below match FILE#DECLARATION, and the first match counts.

/** Code that judges no transaction, block or genesis file. */
const ELSEWHERE = [
  /^(loading|proofs|snapshot|trees|trustee)\/|^reasons#|^count\/recount|^blocks\/election-index|ticket-evidence|#parseDraftFields$/,
  /^record\/(annex|ending-ssz|exchange|poll|record|trustees|verify-poll)#|#AMENDMENT$|#WHOLE_ACT$|#DISCLOSURE_ACCEPTED$/,
]

/** Texts that are only a part of another place's sentence. */
const FRAGMENTS = [
  /^((question|choice|proof|a weight of) …|… ballots|from … on|one of … bytes|only if the closing is moved)$/,
  /^(\w+ trustee$|key share(, |$)|,? (registrars )?and |the administrator must withdraw |election …: …$)/,
]

const SUBJECTS: readonly (readonly [title: string, rules: string, places: RegExp])[] = [
  ['All transactions', 'transactions', /^(kinds|transactions)\/|-ssz#|^state\/measure|#decodePiles/],
  ['Drafts', 'drafts', /^drafts\/|^record\/(companion|series)|^changes\/copy/],
  ['Ceremonies', 'ceremony', /^dkg\//],
  ['Rolls', 'rolls', /^roll\/|pending-roll|#checkSpareRollIndexes/],
  ['Ballots', 'checks', /^ballots\//],
  ['Requests and changes', 'requests', /^(requests|changes)\/|^record\/group|^checks#/],
  ['Disposal', 'disposal', /^disposal\/|^record\/disposal#/],
  ['Paper and tickets', 'paper', /^(paper|tickets)\/|^record\/(paper-details|piles)/],
  ['Counting', 'counting', /^(count|mixing)\//],
  ['Governance', 'governance', /^governance\//],
  ['Blocks', 'blocks', /^blocks\//],
  ['The genesis file', 'genesis', /^genesis#/],
]

const BY_ACT = 'change-invalid roll-invalid totals-invalid wrong-phase'

/** The codes that callers give to the sentences of a rule. */
const CODES: readonly (readonly [places: RegExp, codes: string])[] = [
  [/-ssz#|^state\/measure|#decodePiles|^blocks\/block#/, 'malformed'],
  [/#checkKeyNotRemoved/, 'unknown-administrator unknown-registrar unknown-trustee'],
  [/#findCopyError$/, 'draft-invalid roll-invalid'],
  [/#findCompanionVersionError$/, 'wrong-version'],
  [/^drafts\/|^record\/(companion|series)|^changes\/copy/, 'draft-invalid'],
  [/#findMandatoryKeyError/, 'key-invalid'],
  [/#createCeremonyProofVerifier/, 'ceremony-invalid key-invalid'],
  [/^dkg\//, 'ceremony-invalid'],
  [/^roll\//, 'roll-invalid'],
  [/#findDisposedError$/, `draft-invalid too-late ${BY_ACT}`],
  [/#findLiftingError$/, 'hold-invalid measure-invalid'],
  [/#findReasonError$/, 'change-invalid hold-invalid measure-invalid'],
  [/^disposal\//, 'change-invalid'],
  [/#INCOMPLETE_POLL/, `draft-invalid ${BY_ACT}`],
  [/#(STATUS_ERRORS|findActFault|checkActIsPossible)$/, BY_ACT],
  [/#findSignatureLimitError$/, 'change-invalid roll-invalid'],
  [/#NO_PAPER/, 'totals-invalid wrong-phase'],
  [/#findNewTotalsError|(paper|budget)-totals|paper-details|piles#/, 'totals-invalid'],
  [/^(requests|changes)\/|#find\w+UnstrikeError/, 'change-invalid'],
  [/#NO_FACTOR_PROOF/, 'decryption-invalid'],
  [/#verifyTicketWork/, 'shuffle-invalid decryption-invalid'],
  [/^governance\//, 'measure-invalid'],
  [/^genesis#/, 'genesis-invalid'],
]

/** Reads the ledger's source files, by their paths in its folder without the ending. */
export function ledgerSources(): ReadonlyMap<string, string> {
  const folder = join(ROOT, 'core/ledger')
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => path.replaceAll('\\', '/'))
  return new Map(paths.sort().map((path) => [path.slice(0, -3), readFileSync(join(folder, path), 'utf8')]))
}

/** Returns the page for these sources. */
export function rejectionsPage(sources: ReadonlyMap<string, string> = ledgerSources()): string {
  const rows = SUBJECTS.map((): string[][] => [])
  for (const [file, source] of sources) {
    for (const site of rejectionSites(source)) {
      const place = `${file}#${site.owner}`
      const detail = withValues(site.detail)
      if (ELSEWHERE.some((one) => one.test(place)) || FRAGMENTS.some((one) => one.test(detail))) continue
      const codes = site.code?.match(/^[a-z-]+$/)?.[0] ?? CODES.find(([places]) => places.test(place))?.[1]
      const subject = rows[SUBJECTS.findIndex(([, , places]) => places.test(place))]
      assert.ok(subject && codes, `${place} says "${detail}": give it a subject and a code, or exclude it`)
      subject.push([codes.split(' ').map(code).join(', '), /[a-z]{3}/.test(detail) ? detail : '*passed on*'])
    }
  }
  return page(
    'Refusals',
    paragraph(`Each row is one place at which the ledger refuses, in any protocol version.
      [The order of checks](checks.md) says which comes first, and which of several codes applies.
      A detail is for people and may change; … stands for a value. A detail that is *passed on* comes from
      another row, or from the check of a proof, a question or a [companion](drafts.md#the-companion).`),
    SUBJECTS.flatMap(([title, rules], index) => [
      `## ${title}`,
      `See [the rules](${rules}.md).`,
      table(['code', 'detail'], rows[index]!),
    ]),
  )
}

function withValues(detail: string): string {
  return detail.replace(/\$\{(?:limits\.)?([^}]*)\}/g, (_, name) => LIMIT_VALUES.get(name) ?? '…')
}
