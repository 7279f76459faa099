/**
 * Renders the parts of a report that say which rules were set before voting began, who set them, and what
 * state the election is in.
 */

import { storedCause } from '../../../../client/causes/stored-cause.ts'
import { storedCauseText } from '../../../../client/causes/text.ts'
import { courseLines } from '../../../../client/changes/lines.ts'
import { originLines } from '../../../../client/changes/provisions.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { lacksPaperVotes, recordFigures } from '../../../../client/queries/record-figures.ts'
import { thresholdText } from '../../../../client/records/trustees.ts'
import type { ElectionRecords } from '../../../../client/records/types.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { finalityLines } from '../../../../client/verdict/view.ts'
import { hasFields } from '../../../../core/base/collections.ts'
import { registrarsOf } from '../../../../core/ledger/record/registrars.ts'
import type { Office } from '../../../../core/ledger/state/measure.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { type Html, type HtmlPart, html, listed, userText } from '../../base/format/html.ts'
import { namesOf } from '../../network/party-names.ts'
import { changesHtml } from './changes.ts'
import { holderNames } from './course.ts'
import { lineHtml } from './custody.ts'
import { provisionsIn, type ReportContent } from './figures.ts'
import { isolated, type ReportLocale, timeText } from './locale.ts'
import { code, pairsTable, paragraph, row, subheading } from './markup.ts'

export function rulesSection(content: ReportContent, { uuid }: ElectionFigures, locale: ReportLocale): Html {
  const { chain, board } = content
  const hasProvisions = hasFields(provisionsIn(content))
  const t = locale.texts.rules
  const rows = chain === undefined ? archiveRows(board?.facts ?? {}, locale) : chainRows(chain, locale)
  return html`<p>${hasProvisions ? locale.texts.changes.story : t.story}</p>
    ${pairsTable([row(t.identifier, code(uuid)), rows])}
    ${chain && [changesHtml(chain.records, locale), signersTable(chain.records, locale)]}`
}

function chainRows(
  { records, trust }: NonNullable<ReportContent['chain']>,
  locale: ReportLocale,
): readonly HtmlPart[] {
  const t = locale.texts.rules
  const { read, genesis } = records
  const { draft, administrator, roll } = read.record
  const period = periodOf(read.record, locale)
  const named = (office: Office, keys: readonly Uint8Array[]): Html => listed(namesOf(genesis, office, keys))

  return [
    row(t.network, userText(trust.genesis.network)),
    row(t.draftedBy, named('administrator', [administrator])),
    row(t.voting, period === undefined ? locale.texts.changes.notOpened : t.period(period)),
    row(t.registrars, named('registrar', registrarsOf(read.record))),
    row(t.mustSign, t.someOf({ needed: draft.registrarThreshold, all: draft.registrars.length })),
    roll && row(t.signed, named('registrar', roll.signers)),
    row(t.needed, userText(neededText(records, locale))),
  ]
}

/** Names the institutions that certify the record. Unlike the rules, they can change. */
function signersTable({ read, genesis }: ElectionRecords, locale: ReportLocale): HtmlPart {
  const t = locale.texts.rules
  const { validators } = genesis.at(read.height)
  const rows = [
    row(t.institutions, listed(validators.map(({ name }) => name))),
    row(t.certified, t.atHeight({ height: read.height, time: timeText(locale, read.time) })),
  ]
  return [subheading(t.now), pairsTable(rows)]
}

/** Says which trustees are needed to decrypt. English reports use the same sentence as the commands. */
function neededText({ read, genesis }: ElectionRecords, locale: ReportLocale): string {
  if (locale.texts.tag === 'en') return thresholdText(read, genesis)

  const t = locale.texts.rules
  const { mandatoryTrustees, trustees, trusteeThreshold } = read.record.draft
  const first = locale.custody.all(holderNames(mandatoryTrustees, genesis, locale))
  if (trustees.length === 0) return first
  const second = t.any({ needed: trusteeThreshold, all: read.ceremony.members.length })
  return mandatoryTrustees.length === 0 ? second : t.both({ first, second })
}

function archiveRows(
  facts: Partial<NonNullable<ReportContent['board']>['facts']>,
  locale: ReportLocale,
): readonly HtmlPart[] {
  const t = locale.texts.rules
  const { election, trustees } = facts
  const { administrator, credentialAuthority } = election ?? {}
  const [first = '', ...others] =
    trustees?.map((trustee) => {
      if (trustee.kind === 'single') return t.single
      const { threshold, verificationKeys } = trustee.parameters
      const all = verificationKeys.length
      return all === 1 ? t.single : t.any({ needed: threshold, all })
    }) ?? []
  return [
    administrator && row(t.administrator, userText(administrator)),
    credentialAuthority && row(t.authority, userText(credentialAuthority)),
    trustees &&
      row(
        t.mustDecrypt,
        others.reduce((first, second) => t.both({ first, second }), first),
      ),
  ]
}

/** States when and on which network the election takes place, for the report's first page. */
export function networkAndTime(
  { records, trust }: NonNullable<ReportContent['chain']>,
  locale: ReportLocale,
): Html | undefined {
  const period = periodOf(records.read.record, locale)
  const network = isolated(trust.genesis.network)
  return period && paragraph(lineHtml(locale.texts.placeAndTime({ ...period, network })))
}

/** Returns the times of the voting after all changes; undefined if it has no opening time. */
function periodOf(
  record: ElectionRecord,
  locale: ReportLocale,
): Readonly<Record<'from' | 'to', string>> | undefined {
  const { awaitsOpening, opensAt, closesAt, cancelledAt = Number.POSITIVE_INFINITY } = memberFor(record)
  if (awaitsOpening || cancelledAt < opensAt) return undefined
  const end = Math.min(closesAt, cancelledAt)
  return { from: timeText(locale, opensAt), to: timeText(locale, end) }
}

/** Describes the state of an election. */
export function statusHtml(record: ElectionRecord, locale: ReportLocale): HtmlPart {
  const t = locale.texts.standing
  const { status, isVotedOn, awaitsOpening, planned, closesAt, changes } = memberFor(record)
  const isStopped =
    status === 'cancelled' || status === 'failed' || status === 'on-hold' || status === 'closed'
  if (!isStopped && !isVotedOn) return lineHtml(originLines(record, locale.changes).join(' '))
  if (isStopped || (status === 'frozen' && awaitsOpening))
    return courseLines(record, locale.changes).map((line) => html`${lineHtml(line)}<br>`)

  if (status === 'sorting' && changes.some(({ hadBallot }) => hadBallot)) return locale.texts.changes.sorting
  if (status === 'frozen') return t.frozen({ time: timeText(locale, planned.opensAt) })
  if (status === 'open') return t.open({ time: timeText(locale, closesAt) })
  if (status === 'abandoned')
    return html`${t.abandoned} ${lineHtml(storedCauseText(storedCause(record), locale.changes))}.`
  if (status !== 'tallied' && status !== 'declared') return t[status]
  const figures = recordFigures(record)
  return [resultStanding(figures, locale), finalityHtml(figures, locale)]
}

function resultStanding(figures: ElectionFigures, { texts, results }: ReportLocale): string {
  const hasTotals = figures.paper?.totals !== undefined
  if (lacksPaperVotes(figures))
    return hasTotals ? texts.standing.withoutPaperRankings : texts.standing.withoutPaper
  if (hasTotals) return results.withPaper
  // Only an older election can get paper totals for ever.
  return figures.finality === undefined ? results.standing.tallied : texts.hasResult
}

/** Says that a result is provisional, or when it was declared. Each sentence begins with a blank. */
export function finalityHtml(figures: ElectionFigures, locale: ReportLocale): HtmlPart {
  return finalityLines(figures, locale.verdicts).map((line) => [' ', lineHtml(line)])
}
