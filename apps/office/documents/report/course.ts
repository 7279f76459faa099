/** Renders the report's sections about the trustees and about the election's history. */

import { causeText } from '../../../../client/causes/text.ts'
import { custodyOf, keyHolder } from '../../../../client/custody/holders.ts'
import { holderText } from '../../../../client/custody/lines.ts'
import { condenseActs } from '../../../../client/records/condense.ts'
import { actSentence } from '../../../../client/records/phrases.ts'
import { roleText, trusteeParts, trusteeViews } from '../../../../client/records/trustees.ts'
import type { ElectionRecords, RecordedAct } from '../../../../client/records/types.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { buildFaultCause } from '../../../../core/ledger/dkg/ceremony.ts'
import { allTrustees } from '../../../../core/ledger/record/trustees.ts'
import type { Party } from '../../../../core/ledger/types.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { clockTime } from '../../base/format/local-time.ts'
import { daysText } from '../text/records-text.ts'
import { custodyHtml, lineHtml } from './custody.ts'
import { type ReportLocale, zoneOf } from './locale.ts'
import { code, headedTable, note, pairsTable, row, shortCell } from './markup.ts'

export function trusteesSection({ read, genesis }: ElectionRecords, locale: ReportLocale): Html {
  const t = locale.texts.key
  const isMade = read.ceremony.step === 'done'
  const names = holderNames(allTrustees(read.record.draft), genesis, locale)
  const custody = custodyOf(read, genesis)
  const roles = {
    mandatory: t.mandatory,
    member: custody.alone.length === 0 ? t.member : locale.results.wholeKey,
  }

  const rows = trusteeViews(read).map(({ role }, index) => {
    const exact = roleText(read, index)
    const fault = role === 'left-out' && read.ceremony.faults.find((candidate) => candidate.place === index)
    const why = fault && lineHtml(causeText(buildFaultCause(read.record.draft, fault), locale.changes))
    const translated = why ? html`${locale.results.parts['left-out']} (${why})` : t.making
    const inKey = isMade && role !== 'left-out' ? roles[role] : locale.texts.tag === 'en' ? exact : translated
    const inCount = locale.format.names(
      trusteeParts(read, index).map((key) => locale.changes.acts.parts[key]),
    )
    return row(userText(names[index] ?? ''), inKey, inCount)
  })

  const story = read.record.mixing === undefined ? t.sum : t.mixed
  return html`<p>${isMade ? story : t.none}</p>
    ${custodyHtml(custody, locale.custody)}
    ${headedTable('people', t.trustees, [locale.results.trustee, t.inKey, t.inCount], rows)}`
}

export function courseSection({ acts, blocks, days }: ElectionRecords, locale: ReportLocale): Html {
  const t = locale.texts.course
  const times = new Map(blocks.map(({ height, time }) => [height, time]))
  const rows = condenseActs(acts).map((act) => {
    const time = times.get(act.height)
    const transaction = act.transaction && html`<br>${code(act.transaction)}`
    const clock = time === undefined ? '' : clockTime(time, zoneOf(locale))
    const text = html`<bdi>${lineHtml(actSentence(act, locale.changes))}</bdi>`
    const { by } = act
    const sentence =
      by === undefined ? text : html`<b>${userText(by.name)}</b> (${officeText(by, locale)}) ${text}`
    return html`<tr>${shortCell(clock)}<td>${sentence}${transaction}</td>
      ${shortCell(t.place({ height: act.height, bound: act.bound ?? 'exact' }))}</tr>`
  })

  const headings = [t.time({ zone: zoneOf(locale) }), t.what, locale.results.records.block]
  return html`${headedTable('course', t.caption, headings, rows)}${days.length === 0 ? undefined : daysTable(days, locale)}
${note(t.note)}`
}

function daysTable(days: ElectionRecords['days'], locale: ReportLocale): Html {
  const { texts, format } = locale
  const rows = days.map((period) => {
    const name =
      texts.tag === 'en'
        ? daysText(period)
        : format.days(period.from, period.to).replace(/\p{Bidi_Control}/gu, '')
    return html`<tr><th scope="row">${name}</th><td class="number">${format.number(period.ballots)}</td></tr>`
  })
  return pairsTable(rows, texts.course.days)
}

export function officeText({ office }: NonNullable<RecordedAct['by']>, locale: ReportLocale): string {
  return locale.texts.tag === 'en' ? office : locale.results.records.offices[office]
}

/** Names the holders of trustees' keys, as plain text. */
export function holderNames(
  trustees: readonly Party[],
  genesis: CertifiedGenesis,
  { custody }: ReportLocale,
): readonly string[] {
  return trustees.map((party) => holderText(keyHolder(party, genesis), { ...custody, name: (name) => name }))
}
