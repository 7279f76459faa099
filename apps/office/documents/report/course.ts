/** Renders the report's sections about the trustees and about the election's history. */

import { causeText } from '../../../../client/causes/index.ts'
import { holderText } from '../../../../client/custody/index.ts'
import {
  actSentence,
  condenseActs,
  custodyOf,
  type ElectionRecords,
  keyHolder,
  type RecordedAct,
  roleText,
  trusteeParts,
  trusteeViews,
} from '../../../../client/index.ts'
import { allTrustees, buildFaultCause } from '../../../../core/ledger/index.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { clockTime } from '../../base/format/local-time.ts'
import { daysText } from '../text/records-text.ts'
import { custodyHtml, lineHtml } from './custody.ts'
import { type ReportLocale, zoneOf } from './locale.ts'

export function trusteesSection({ read, genesis }: ElectionRecords, locale: ReportLocale): Html {
  const t = locale.texts.key
  const isMade = read.ceremony.step === 'done'
  const plain = { ...locale.custody, name: (name: string) => name }
  const names = allTrustees(read.record.draft).map((party) => holderText(keyHolder(party, genesis), plain))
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
    return html`<tr><th scope="row">${userText(names[index] ?? '')}</th><td>${inKey}</td><td>${inCount}</td></tr>`
  })

  const story = read.record.mixing === undefined ? t.sum : t.mixed
  return html`<p>${isMade ? story : t.none}</p>
    ${custodyHtml(custody, locale.custody)}
    <table class="people"><caption>${t.trustees}</caption>
    <thead><tr><th scope="col">${locale.results.trustee}</th><th scope="col">${t.inKey}</th><th scope="col">${t.inCount}</th></tr></thead>
    <tbody>${rows}</tbody></table>`
}

export function courseSection({ acts, blocks, days }: ElectionRecords, locale: ReportLocale): Html {
  const t = locale.texts.course
  const times = new Map(blocks.map(({ height, time }) => [height, time]))
  const rows = condenseActs(acts).map((act) => {
    const time = times.get(act.height)
    const transaction = act.transaction && html`<br><code>${act.transaction}</code>`
    const clock = time === undefined ? '' : clockTime(time, zoneOf(locale))
    return html`<tr><td class="short">${clock}</td><td>${drawAct(act, locale)}${transaction}</td>
      <td class="short">${t.place({ height: act.height, bound: act.bound ?? 'exact' })}</td></tr>`
  })

  return html`<table class="course"><caption>${t.caption}</caption>
    <thead><tr>
      <th scope="col">${t.time({ zone: zoneOf(locale) })}</th>
      <th scope="col">${t.what}</th>
      <th scope="col">${locale.results.records.block}</th>
    </tr></thead>
    <tbody>${rows}</tbody></table>${days.length === 0 ? undefined : daysTable(days, locale)}
    <p class="note">${t.note}</p>`
}

function daysTable(days: ElectionRecords['days'], locale: ReportLocale): Html {
  const { texts, format } = locale
  const rows = days.map((row) => {
    const name =
      locale.texts.tag === 'en'
        ? daysText(row)
        : format.days(row.from, row.to).replace(/\p{Bidi_Control}/gu, '')
    return html`<tr><th scope="row">${name}</th><td class="number">${format.number(row.ballots)}</td></tr>`
  })
  return html`<table class="pairs"><caption>${texts.course.days}</caption><tbody>${rows}</tbody></table>`
}

function drawAct(act: RecordedAct, locale: ReportLocale): Html {
  const text = html`<bdi>${lineHtml(actSentence(act, locale.changes))}</bdi>`
  const { by } = act
  return by === undefined ? text : html`<b>${userText(by.name)}</b> (${officeText(by, locale)}) ${text}`
}

export function officeText({ office }: NonNullable<RecordedAct['by']>, locale: ReportLocale): string {
  return locale.texts.tag === 'en' ? office : locale.results.records.offices[office]
}
