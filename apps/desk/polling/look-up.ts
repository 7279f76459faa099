/**
 * Help on the telephone: whether a person is on the roll, whether a ballot has arrived, and what to say. It
 * reveals whether somebody has voted, so the clerk first chooses one person, and the desk asks the network
 * about this person only. Names are sent as forms, so that the browser's history does not keep them.
 */
import { fromHex } from '../../../core/base/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { Form } from '../forms.ts'
import { actions, button, field, form, hidden } from '../frame/parts.ts'
import { linkTo, type Mistakes, type Visit } from '../page.ts'
import { caseOf } from './case.ts'
import { paperFileOf } from './paper-file.ts'
import { type DeskElectorate, peopleOf } from './people.ts'
import { aboutOf, findPeople, type KnownVoter, looksLikeCode } from './search.ts'

/** People that a search shows. */
export const FOUND_MAX = 20

/** What a form of the help leads to: a part of the page, or a mistake. */
interface Help {
  readonly found?: Html
  readonly mistakes?: Mistakes
}

/** The form that begins the search, and what was found. */
export async function helpHtml(visit: Visit, election: ElectionVisit, help: Help): Promise<Html> {
  const t = visit.texts.voting
  const { uuid } = election
  if ((await peopleOf(election)) === undefined)
    return html`<h2>${t.help}</h2><p class="panel">${t.noRegister}</p>`
  return html`<section id="help" tabindex="-1"><h2>${t.help}</h2><p>${t.helpStory}</p>
<p class="panel">${t.reveals}</p>
${form(
  'voting#help',
  html`${hidden('election', uuid)}${field({ name: 'name', label: t.name, hint: t.nameHint, type: 'search', more: { autocomplete: 'off' } }, help.mistakes)}
${actions(button(t.find, 'find', 'secondary'))}`,
)}
${help.found}</section>`
}

/** Takes a name, or the choice of a person. */
export async function takeHelp(visit: Visit, election: ElectionVisit, sent: Form): Promise<Help> {
  const t = visit.texts.voting
  const { people = [], absent = [] } = (await peopleOf(election)) ?? {}
  const credential = sent.text('voter')
  const chosen = people.find((one) => one.credential === credential)
  if (chosen !== undefined) return { found: await standingHtml(visit, election, chosen) }
  const name = sent.text('name')
  if (name === '') return { mistakes: { name: t.noName } }
  if (looksLikeCode(name)) return { mistakes: { name: t.isCode } }
  const found = findPeople(people, name)
  const others = absentHtml(visit, absent, name)
  if (found.length === 0 && others !== undefined) return { found: others }
  if (found.length === 0) return { found: html`<h3>${t.nobody}</h3>${sayHtml(visit, t.sayNobody)}` }
  const count =
    found.length > FOUND_MAX
      ? t.foundMany({ count: found.length, shown: FOUND_MAX })
      : t.found({ count: found.length })
  return {
    found: html`<p role="status">${count}</p>
${form(
  'voting#help',
  html`${hidden('election', election.uuid)}
<ul class="rows">${found.slice(0, FOUND_MAX).map((voter) => html`<li>${voterButton(voter)}</li>`)}</ul>`,
)}
${others}`,
  }
}

/**
 * Shows the voters who fit a search but are in no register, so that the clerk does not choose another of that
 * name.
 */
export function absentHtml(
  { texts }: Visit,
  absent: DeskElectorate['absent'],
  text: string,
): Html | undefined {
  const all = absent.map((voter) => ({ name: voter.name, about: aboutOf(voter) }))
  const found = findPeople(all, text)
  if (found.length === 0) return undefined
  const rows = found
    .slice(0, FOUND_MAX)
    .map(({ name, about }) => html`<li>${foreign(name)} <span class="quiet">${foreign(about)}</span></li>`)
  const more =
    found.length > FOUND_MAX
      ? html`<p>${texts.voting.foundMany({ count: found.length, shown: FOUND_MAX })}</p>`
      : undefined
  return html`<p class="panel" role="status">${texts.paper.absentStory}</p>${more}<ul class="rows">${rows}</ul>`
}

/** A person as a button that chooses them. */
export function voterButton({ name, about, credential }: KnownVoter): Html {
  return html`<button type="submit" name="voter" value="${credential}" class="plain">${foreign(name)}</button> <span class="quiet">${foreign(about)}</span>`
}

async function standingHtml(visit: Visit, election: ElectionVisit, voter: KnownVoter): Promise<Html> {
  const { texts, town } = visit
  const { uuid, folder } = election
  const t = texts.voting
  const reading = await town!.voter(uuid, fromHex(voter.credential)!)
  const heading = html`<h3>${foreign(voter.name)} <span class="quiet">${foreign(voter.about)}</span></h3>`
  // An older answer could be wrong by now.
  if (reading.value === undefined || reading.problem !== undefined)
    return html`${heading}<p class="panel">${texts.errors['no-peer']}</p>`
  const { waiting, sent } = await paperFileOf(folder).read()
  const isTicked = [...waiting, ...sent].some(({ credential }) => credential === voter.credential)
  const standing = caseOf(reading.value, isTicked)
  return html`${heading}<p class="lead">${t.cases[standing]}</p>${sayHtml(visit, t.say[standing])}
${standing === 'not-voted' ? html`<p><a class="button secondary" href="${linkTo('letters', { election: uuid })}">${t.printAgain}</a></p>` : undefined}`
}

function sayHtml({ texts }: Visit, sentences: readonly string[]): Html {
  return html`<p>${texts.voting.whatToSay}</p><ul>${sentences.map((one) => html`<li>${one}</li>`)}</ul>`
}
