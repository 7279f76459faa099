/**
 * After the voting: what is left of the voters on paper. Who was not struck off in time can have voted twice.
 */
import { fromHex } from '../../../core/base/index.ts'
import { type ElectionRecord, undecidedStrikes } from '../../../core/ledger/index.ts'
import { OfficeError } from '../../office/error.ts'
import { type Html, html } from '../../office/html.ts'
import { withNetwork } from '../../office/network.ts'
import { type StruckKeys, struckKeys, votedTwice } from '../../office/voters/double-votes.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { actions, button, form, hidden } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { linkTo, type Visit } from '../page.ts'
import { nameHtml, uncheckedAmong } from './checked.ts'
import { type PaperFile, paperFileOf, waitingIn } from './paper-file.ts'
import { paperPeopleOf } from './people.ts'
import type { KnownVoter } from './search.ts'

/**
 * Returns the voters of this desk who are not struck off. The registrars' lists decide, because others strike
 * off, too.
 */
async function lateIn(
  { town, work }: Visit,
  file: PaperFile,
  record: ElectionRecord,
): Promise<readonly KnownVoter[]> {
  const waiting = waitingIn(file)
  const doubtful = undecidedStrikes(record) > 0 ? [...waiting, ...file.sent] : waiting
  if (doubtful.length === 0 || (record.paper ?? record.tickets) === undefined) return doubtful
  const struck = await withNetwork(town!.options, work.person, ({ client }) =>
    struckKeys(client, record.draft.uuid),
  )
  return doubtful.filter((voter) => !isAmong(struck, voter))
}

/** A credential and a ticket can have the same key, and then belong to two voters. */
export function isAmong(
  { credentials, tickets }: StruckKeys,
  { credential, code, isTicket }: KnownVoter,
): boolean {
  if (isTicket) return tickets.has(credential)
  // Earlier releases did not store whether a name has a ticket.
  return credentials.has(credential) || (code === undefined && tickets.has(credential))
}

/** Says what remains to be done. */
export async function lateHtml(
  visit: Visit,
  election: ElectionVisit,
  record: ElectionRecord,
  file: PaperFile,
): Promise<Html> {
  const { uuid } = election
  const t = visit.texts.paper
  const { waiting, sent, twice } = file
  const heading = html`<h2>${t.lateTitle}</h2>${workReport(visit, linkTo('paper', { election: uuid }))}`
  const late = await lateIn(visit, file, record).catch((error: unknown) => {
    if (!(error instanceof OfficeError)) throw error
    return undefined
  })
  if (late === undefined) return html`${heading}<p class="panel">${visit.texts.errors['no-peer']}</p>`
  if (waiting.length + sent.length === 0) return html`${heading}<p>${t.noneTicked}</p>`
  if (late.length === 0) {
    // No voter is left to look up, so the task is done.
    if (twice === undefined) await paperFileOf(election.folder).change((before) => ({ ...before, twice: [] }))
    return html`${heading}<p>${t.allDone}</p>`
  }
  if (twice === undefined)
    return html`${heading}<p class="panel">${t.late({ count: late.length })}</p>
${form('paper', html`${hidden('election', uuid)}${actions(button(t.lookTwice, 'twice'))}`)}`
  if (twice.length === 0) return html`${heading}<p>${t.noneTwice}</p>`
  const unchecked = new Set(uncheckedAmong(twice, await paperPeopleOf(election)))
  return html`${heading}<p class="panel">${t.twice({ count: twice.length })}</p>
<ul>${twice.map((voter) => html`<li>${nameHtml(visit.texts, voter, unchecked.has(voter))}</li>`)}</ul>
<ol>${t.twiceSteps.map((one) => html`<li>${one}</li>`)}</ol>`
}

/** Finds out who has voted twice, and keeps the answer. */
export async function lookForTwice(
  visit: Visit,
  { uuid, folder }: ElectionVisit,
  record: ElectionRecord,
): Promise<void> {
  const paper = paperFileOf(folder)
  await visit.work.begin(linkTo('paper', { election: uuid }), async (person) => {
    const late = await lateIn(visit, await paper.read(), record)
    const voters = late.map(({ name, credential, isTicket }) => ({
      name,
      credential: fromHex(credential)!,
      isTicket,
    }))
    const found = new Set(await votedTwice(uuid, voters, visit.town!.options, person))
    await paper.change((before) => ({ ...before, twice: late.filter((_, i) => found.has(voters[i]!)) }))
  })
}
