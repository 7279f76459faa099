/** Ticks off voters who give up their credential with a code on their telephone (`election/paper-code.ts`). A scanner types the code into the field, one voter after the other. */
import { toHex } from '../../base/index.ts'
import { foreign, type Html, html } from '../../office/report/html.ts'
import { readPaperCode } from '../../office/voters/paper-codes.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { Form } from '../forms.ts'
import { actions, button, field, form, hidden } from '../frame/parts.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { paperFileOf, ticked } from './paper-file.ts'
import { paperPeopleOf } from './people.ts'
import { isStrikeable } from './strike.ts'

export const paperCodesPage: Page = {
  path: 'paper-codes',
  show: shown('paper-codes', (visit, election) => screenOf(visit, election)),
  take,
}

/** Leads to this page from that of all voters on paper. */
export function paperCodesLink({ texts }: Visit, uuid: string): Html {
  return html`<p><a href="${linkTo('paper-codes', { election: uuid })}">${texts.paperCodes.title}</a></p>`
}

async function screenOf(
  visit: Visit,
  { uuid, folder, situation }: ElectionVisit,
  mistakes: Mistakes = {},
  station = visit.query.station ?? '',
): Promise<Answer> {
  const t = visit.texts.paperCodes
  const back = linkTo('paper', { election: uuid })
  if (!isStrikeable(situation)) return { goTo: back }
  const { waiting } = await paperFileOf(folder).read()
  const last = visit.query.taken === undefined ? undefined : waiting.at(-1)
  return {
    title: t.title,
    back: [back, visit.texts.paper.title],
    mistakes,
    body: html`${last && html`<p class="panel" role="status">${t.taken} ${foreign(last.name)}</p>`}
<p>${t.story}</p>
${form(
  'paper-codes',
  html`${hidden('election', uuid)}${field({ name: 'station', label: t.station, hint: t.stationHint, value: station }, mistakes)}
${field({ name: 'code', label: t.code, hint: t.codeHint, more: { autocomplete: 'off', spellcheck: 'false' } }, mistakes)}
${actions(button(t.take))}`,
)}
<p>${t.ballotThen}</p>`,
  }
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, situation } = election
  const t = visit.texts.paperCodes
  const station = sent.text('station').trim()
  const refuse = (mistakes: Mistakes): Promise<Answer> => screenOf(visit, election, mistakes, station)
  if (!isStrikeable(situation)) return { goTo: linkTo('paper', { election: uuid }) }
  if (station === '') return refuse({ station: t.noStation })
  const read = readPaperCode(sent.text('code'), { uuid, station })
  if (read === undefined) return refuse({ code: t.noCode })
  if ('fault' in read) return refuse({ code: t.wrong })
  // Anybody can make a code for a credential that is on no roll, and the owner of one can show codes at several stations.
  const { value, problem } = await visit.town!.voter(uuid, read.credential)
  if (value === undefined || problem !== undefined) return refuse({ code: visit.texts.errors['no-peer']! })
  if (!value.isOnRoll) return refuse({ code: t.notOnRoll })
  if (value.isStruckOff) return refuse({ code: t.again })
  const credential = toHex(read.credential)
  const paper = paperFileOf(folder)
  const { waiting, sent: struck } = await paper.read()
  if ([...waiting, ...struck].some((one) => one.credential === credential)) return refuse({ code: t.again })
  const known = (await paperPeopleOf(election))?.find((one) => one.credential === credential)
  const code = sent.text('code')
  const voter = known ?? { name: t.voter(credential.slice(0, 8)), about: station, credential, code }
  await paper.change((file) => ticked(file, [voter]))
  return { goTo: `${linkTo('paper-codes', { election: uuid, station, taken: '1' })}#code` }
}
