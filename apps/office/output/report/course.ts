/** Renders the report's sections about the trustees and about the election's history. */

import { causeText } from '../../../../client/causes/index.ts'
import { holderText } from '../../../../client/custody/index.ts'
import {
  type Act,
  actSentence,
  actsForPeople,
  custodyOf,
  type ElectionRecords,
  keyHolder,
  roleText,
  trusteeParts,
  trusteeViews,
} from '../../../../client/index.ts'
import { allTrustees, faultCause } from '../../../../core/ledger/index.ts'
import { type Html, html, userText } from '../../html.ts'
import { clockTime } from '../../local-time.ts'
import { daysText } from '../text/records-text.ts'
import { custodyHtml, lineHtml } from './custody.ts'
import { type Words, zoneOf } from './words.ts'

export function trusteesSection({ read, genesis }: ElectionRecords, words: Words): Html {
  const t = words.texts.key
  const isMade = read.ceremony.step === 'done'
  const plain = { ...words.custody, name: (name: string) => name }
  const names = allTrustees(read.record.draft).map((party) => holderText(keyHolder(party, genesis), plain))
  const custody = custodyOf(read, genesis)
  const roles = {
    mandatory: t.mandatory,
    member: custody.alone.length === 0 ? t.member : words.results.wholeKey,
  }
  const rows = trusteeViews(read).map(({ role }, place) => {
    const exact = roleText(read, place)
    const fault = role === 'left-out' && read.ceremony.faults.find((one) => one.place === place)
    const why = fault && lineHtml(causeText(faultCause(read.record.draft, fault), words.changes))
    const translated = why ? html`${words.results.parts['left-out']} (${why})` : t.making
    const inKey = isMade && role !== 'left-out' ? roles[role] : words.texts.tag === 'en' ? exact : translated
    const inCount = words.format.names(trusteeParts(read, place).map((key) => words.changes.acts.parts[key]))
    return html`<tr><th scope="row">${userText(names[place] ?? '')}</th><td>${inKey}</td><td>${inCount}</td></tr>`
  })
  const story = read.record.mixing === undefined ? t.sum : t.mixed
  return html`<p>${isMade ? story : t.none}</p>
    ${custodyHtml(custody, words.custody)}
    <table class="people"><caption>${t.trustees}</caption>
    <thead><tr><th scope="col">${words.results.trustee}</th><th scope="col">${t.inKey}</th><th scope="col">${t.inCount}</th></tr></thead>
    <tbody>${rows}</tbody></table>`
}

export function courseSection({ acts, blocks, days }: ElectionRecords, words: Words): Html {
  const t = words.texts.course
  const times = new Map(blocks.map(({ height, time }) => [height, time]))
  const rows = actsForPeople(acts).map((act) => {
    const time = times.get(act.height)
    const transaction = act.transaction && html`<br><code>${act.transaction}</code>`
    const clock = time === undefined ? '' : clockTime(time, zoneOf(words))
    return html`<tr><td class="short">${clock}</td><td>${sentence(act, words)}${transaction}</td>
      <td class="short">${t.place({ height: act.height, bound: act.bound ?? 'exact' })}</td></tr>`
  })
  return html`<table class="course"><caption>${t.caption}</caption>
    <thead><tr>
      <th scope="col">${t.time({ zone: zoneOf(words) })}</th>
      <th scope="col">${t.what}</th>
      <th scope="col">${words.results.records.block}</th>
    </tr></thead>
    <tbody>${rows}</tbody></table>${days.length === 0 ? undefined : daysTable(days, words)}
    <p class="note">${t.note}</p>`
}

function daysTable(days: ElectionRecords['days'], words: Words): Html {
  const { texts, format } = words
  const rows = days.map((row) => {
    const name =
      words.texts.tag === 'en'
        ? daysText(row)
        : format.days(row.from, row.to).replace(/\p{Bidi_Control}/gu, '')
    return html`<tr><th scope="row">${name}</th><td class="number">${format.number(row.ballots)}</td></tr>`
  })
  return html`<table class="pairs"><caption>${texts.course.days}</caption><tbody>${rows}</tbody></table>`
}

function sentence(act: Act, words: Words): Html {
  const text = html`<bdi>${lineHtml(actSentence(act, words.changes))}</bdi>`
  const { by } = act
  return by === undefined ? text : html`<b>${userText(by.name)}</b> (${officeText(by, words)}) ${text}`
}

export function officeText({ office }: NonNullable<Act['by']>, words: Words): string {
  return words.texts.tag === 'en' ? office : words.results.records.offices[office]
}
