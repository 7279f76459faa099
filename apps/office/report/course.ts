/** The report's sections about the trustees and about the course of events. */

import { holderText } from '../../../client/custody/index.ts'
import type { Act, ElectionRecords } from '../../../client/index.ts'
import {
  actsForPeople,
  custodyOf,
  keyHolder,
  partText,
  roleText,
  type TrusteeRole,
  trusteeViews,
} from '../../../client/index.ts'
import { allTrustees } from '../../../core/ledger/index.ts'
import { foreign, type Html, html } from '../html.ts'
import { clockTime, machineTimeZone } from '../local-time.ts'
import { daysText, placeText } from '../records/records-text.ts'
import { custodyHtml } from './custody.ts'
import { FORMAT } from './style.ts'

export function trusteesSection({ read, genesis }: ElectionRecords): Html {
  const isMade = read.ceremony.step === 'done'
  const names = allTrustees(read.record.draft).map((party) => holderText(keyHolder(party, genesis)))
  const custody = custodyOf(read, genesis)
  const roles = custody.alone.length === 0 ? ROLES : { ...ROLES, member: 'holds the whole key' }
  const rows = trusteeViews(read).map(({ role }, place) => {
    const part = (isMade ? roles[role] : undefined) ?? roleText(read, place)
    const name = foreign(names[place] ?? '')
    return html`<tr><th scope="row">${name}</th><td>${part}</td><td>${partText(read, place)}</td></tr>`
  })
  const story = read.record.mixing === undefined ? SUM : MIXED
  return html`<p>${isMade ? story : 'The election has no key: its trustees have not completed it.'}</p>
    ${custodyHtml(custody)}
    <table class="people"><caption>Trustees</caption>
    <thead><tr><th scope="col">Trustee</th><th scope="col">Part in the key</th><th scope="col">Part in the count</th></tr></thead>
    <tbody>${rows}</tbody></table>`
}

const SUM = 'Ballots are encrypted. By the rules, the trustees decrypt only the sum of all ballots.'
const MIXED =
  'Ballots are encrypted. Rankings and grades cannot be added up, so the trustees shuffle the ballots in secret, ' +
  'and then decrypt each one. The public record does not say whose they are.'

const ROLES: Readonly<Partial<Record<TrusteeRole, string>>> = {
  mandatory: 'has its own key, and is always needed',
  member: 'holds a share',
}

export function courseSection({ acts, blocks, days }: ElectionRecords): Html {
  const times = new Map(blocks.map(({ height, time }) => [height, time]))
  const rows = actsForPeople(acts).map((act) => {
    const time = times.get(act.height)
    const transaction = act.transaction && html`<br><code>${act.transaction}</code>`
    return html`<tr><td class="short">${time === undefined ? '' : clockTime(time)}</td><td>${sentence(act)}${transaction}</td>
      <td class="short">${placeText(act).replace('block ', '')}</td></tr>`
  })
  return html`<table class="course"><caption>Every act of the election, in order</caption>
    <thead><tr><th scope="col">Time (${machineTimeZone()})</th><th scope="col">What happened, and the transaction that did it</th><th scope="col">Block</th></tr></thead>
    <tbody>${rows}</tbody></table>${days.length === 0 ? undefined : daysTable(days)}
    <p class="note">Openings, closings and results have no transaction, because they follow from the rules and nobody announces them. Ballots are counted but not
    listed, so that this report does not show when somebody voted.</p>`
}

function daysTable(days: ElectionRecords['days']): Html {
  const rows = days.map(
    (row) =>
      html`<tr><th scope="row">${daysText(row)}</th><td class="number">${FORMAT.number(row.ballots)}</td></tr>`,
  )
  return html`<table class="pairs"><caption>Ballots by days (UTC)</caption><tbody>${rows}</tbody></table>`
}

function sentence({ by, text }: Act): Html {
  return by === undefined ? foreign(text) : html`<b>${foreign(by.name)}</b> (${by.office}) ${foreign(text)}`
}
