/** After the voting: what is left of the voters on paper. Who was not struck off in time can have voted twice. */
import { fromHex } from '../../base/index.ts'
import { type ElectionRecord, undecidedStrikes } from '../../ledger/index.ts'
import { type Html, html } from '../../office/report/html.ts'
import { votedTwice } from '../../office/voters/double-votes.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { actions, button, form, hidden } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { linkTo, type Visit } from '../page.ts'
import { nameHtml, uncheckedAmong } from './checked.ts'
import { type PaperFile, paperFileOf } from './paper-file.ts'
import { paperPeopleOf } from './people.ts'
import type { KnownVoter } from './search.ts'

/** The voters of this desk whose strike may be missing. With several registrars, only the network knows whose. */
function lateIn({ waiting, sent }: PaperFile, record: ElectionRecord): readonly KnownVoter[] {
  return undecidedStrikes(record) > 0 ? [...waiting, ...sent] : waiting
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
  const late = waiting.length + Math.min(undecidedStrikes(record), sent.length)
  if (late === 0) return html`${heading}<p>${sent.length === 0 ? t.noneTicked : t.allDone}</p>`
  if (twice === undefined)
    return html`${heading}<p class="panel">${t.late(late)}</p>
${form('paper', html`${hidden('election', uuid)}${actions(button(t.lookTwice, 'twice'))}`)}`
  if (twice.length === 0) return html`${heading}<p>${t.noneTwice}</p>`
  const unchecked = new Set(uncheckedAmong(twice, await paperPeopleOf(election)))
  return html`${heading}<p class="panel">${t.twice(twice.length)}</p>
<ul>${twice.map((voter) => html`<li>${nameHtml(visit.texts, voter, unchecked.has(voter))}</li>`)}</ul>
<ol>${t.twiceSteps.map((one) => html`<li>${one}</li>`)}</ol>`
}

/** Finds out who has voted twice, and keeps the answer. */
export async function lookForTwice(
  { town, work }: Visit,
  { uuid, folder }: ElectionVisit,
  record: ElectionRecord,
): Promise<void> {
  const paper = paperFileOf(folder)
  const late = lateIn(await paper.read(), record)
  const voters = late.map(({ name, credential }) => ({ name, credential: fromHex(credential)! }))
  await work.begin(linkTo('paper', { election: uuid }), async (person) => {
    const found = new Set(await votedTwice(uuid, voters, town!.options, person))
    await paper.change((before) => ({ ...before, twice: late.filter((_, i) => found.has(voters[i]!)) }))
  })
}
