/**
 * The page for voters on paper: ticks them off by name or by list, and collects them until they are struck
 * off together (`strike.ts`).
 */
import { undecidedStrikes } from '../../../core/ledger/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import { otherListHtml } from '../enrolment/agreement.ts'
import { formatOf, leftText } from '../format.ts'
import type { Form } from '../forms.ts'
import { actions, attributesOf, button, facts, field, form, hidden } from '../frame/parts.ts'
import { workingScreen } from '../frame/working.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { CLOSED, isRegistrar } from '../tasks/task.ts'
import { comparingOf } from '../voters/compare.ts'
import { nameHtml, uncheckedAmong } from './checked.ts'
import { lateHtml, lookForTwice } from './late.ts'
import { absentHtml, FOUND_MAX, voterButton } from './look-up.ts'
import { othersHtml, sourceHtml, sourcesHtml, takeOver, takeOverHtml } from './others.ts'
import { hasNamelessCodes, paperCodesLink } from './paper-codes.ts'
import {
  type PaperFile,
  paperFileOf,
  sourcesIn,
  ticked,
  tickedIn,
  tickOf,
  unticked,
  waitingIn,
  withoutSource,
} from './paper-file.ts'
import { bringHtml, previewScreen, takeList } from './paper-list.ts'
import { type DeskElectorate, paperElectorateOf } from './people.ts'
import { findPeople, looksLikeCode, type RegisteredVoter } from './search.ts'
import { rankingsHtml } from './strike.ts'

/**
 * Minutes between the end of the voting on paper and the end of the electronic voting: time to tick off the
 * last voters, and for a second registrar.
 */
const MARGIN_MINUTES = 30
/** From when on the page shows the time that is left. */
const COUNTDOWN_MS = 48 * 3_600_000
/** Voters that the page shows of those who were ticked last. */
const LATEST = 5

export const paperPage: Page = {
  path: 'paper',
  show: async (visit) => {
    const uuid = visit.query.election ?? ''
    const working = workingOf(visit, uuid)
    if (working !== undefined) return working
    const election = await visitElection(visit, uuid)
    return election === undefined ? unknownElection(visit) : screenOf(visit, election)
  },
  take,
}

/** The page while voters are being struck off or looked up. */
function workingOf(visit: Visit, uuid: string): Screen | undefined {
  return (
    workingScreen(visit, linkTo('strike', { election: uuid })) ??
    workingScreen(visit, linkTo('paper', { election: uuid }))
  )
}

/** What a form has led to. */
interface Outcome {
  readonly found?: Html
  readonly mistakes?: Mistakes
}

async function screenOf(visit: Visit, election: ElectionVisit, outcome: Outcome = {}): Promise<Screen> {
  const { texts, now } = visit
  const { uuid, reading, situation, folder } = election
  const { mistakes = {} } = outcome
  const t = texts.paper
  const common = {
    title: t.title,
    back: [linkTo('election', { election: uuid }), texts.draft.toTasks] as const,
    mistakes,
  }
  const record = reading.value?.record
  const obstacle =
    record === undefined
      ? texts.errors['no-peer']
      : record.phase === 'draft' || record.phase === 'abandoned'
        ? texts.elections.obstacles['not-ready']
        : isRegistrar(situation)
          ? undefined
          : t.notRegistrar
  if (record === undefined || obstacle !== undefined)
    return { ...common, body: html`<p class="panel">${obstacle}</p>` }
  const file = await paperFileOf(folder).read()
  if (CLOSED.includes(record.phase)) return { ...common, body: await lateHtml(visit, election, record, file) }
  const electorate = await paperElectorateOf(election)
  if (electorate !== undefined && file.offered !== undefined)
    return previewScreen(visit, election, electorate, file)
  const people = electorate?.people
  const { closesAt } = record.draft
  const left = closesAt - now
  const undecided = undecidedStrikes(record)
  return {
    ...common,
    body: html`${reading.problem && html`<p class="panel">${texts.elections.asOf({ time: formatOf(texts).recentTime(reading.readAt!, now) })}</p>`}
<p>${t.story}</p>${rankingsHtml(texts, record)}
${facts([
  [t.until, formatOf(texts).time(closesAt)],
  ...(left < COUNTDOWN_MS
    ? [[t.left, html`<span${attributesOf({ 'data-until': closesAt })}>${leftText(left)}</span>`] as const]
    : []),
])}
<p class="quiet">${t.margin({ minutes: MARGIN_MINUTES })}</p>
${file.sent.length < undecided ? html`<p class="panel">${t.youAreAwaited({ count: undecided })}</p>` : undefined}
${await otherListHtml(visit, election)}
${
  people === undefined
    ? await noRegisterHtml(visit, election)
    : html`${searchHtml(visit, uuid, outcome)}${unclearHtml(visit, uuid, file)}${bringHtml(visit, uuid, mistakes)}`
}
${people === undefined || record.draft.registrars.length > 1 ? takeOverHtml(visit, uuid, mistakes) : undefined}
${paperCodesLink(visit, uuid)}
${waitingHtml(visit, uuid, file, people)}${sourcesHtml(visit, uuid, file)}
${othersHtml(visit, election, record, file)}`,
  }
}

/** Says that this desk cannot check names, and leads to the comparison while a register can still be kept. */
async function noRegisterHtml({ texts }: Visit, election: ElectionVisit): Promise<Html> {
  const compare = html`<p><a href="${linkTo('compare', { election: election.uuid })}">${texts.compare.keep}</a></p>`
  const canKeep = (await comparingOf(election)) === 'keep'
  return html`<p class="panel">${texts.paper.noRegister}</p>${canKeep ? compare : undefined}`
}

function searchHtml({ texts }: Visit, uuid: string, { found, mistakes }: Outcome): Html {
  const t = texts.paper
  return html`<section id="tick" tabindex="-1"><h2>${t.tick}</h2>
${form(
  'paper#tick',
  html`${hidden('election', uuid)}${field({ name: 'name', label: texts.voting.name, hint: texts.voting.nameHint, type: 'search', more: { autocomplete: 'off' } }, mistakes)}
${actions(button(t.find, 'find'))}`,
)}
${found}</section>`
}

/** Names of lists that the clerk must look for. */
function unclearHtml({ texts }: Visit, uuid: string, { unclear }: PaperFile): Html | undefined {
  if (unclear.length === 0) return undefined
  const t = texts.paper
  return html`<h2>${t.stillUnclear}</h2><p>${t.stillUnclearStory}</p>
<ul class="rows">${unclear.map(
    (name) => html`<li class="batch">${foreign(name)}
${form(
  'paper#tick',
  html`${hidden('election', uuid)}${hidden('name', bareName(name))}${hidden('unclear', name)}
${namedButton(t.find, t.lookFor({ name }), 'find')} ${namedButton(t.dropShort, t.drop({ name }), 'drop')}`,
)}</li>`,
  )}</ul>`
}

/** Leaves out the number or address, so that a search shows all people of the name. */
function bareName(label: string): string {
  return label.replace(/ \([^()]*\)$/, '')
}

/** A small button whose whole text is for people who listen to the page. */
function namedButton(text: string, label: string, does: string): Html {
  return html`<button type="submit"${attributesOf({ name: 'does', value: does, class: 'plain', 'aria-label': label })}>${text}</button>`
}

function waitingHtml(
  { texts }: Visit,
  uuid: string,
  file: PaperFile,
  people: readonly RegisteredVoter[] | undefined,
): Html {
  const t = texts.paper
  const { sent } = file
  const waiting = waitingIn(file)
  const latest = waiting.slice(-LATEST).toReversed()
  const unchecked = uncheckedAmong(latest, people)
  const rows = latest.map((voter) => {
    const untick = namedButton(t.untick, t.untickName({ name: voter.name }), 'untick')
    const fields = html`${hidden('election', uuid)}${hidden('voter', tickOf(voter))}${untick}`
    return html`<li class="batch"><span>${nameHtml(texts, voter, unchecked.includes(voter))}</span>
${form('paper', fields)}</li>`
  })
  const onlyLatest = waiting.length > LATEST ? html`<p>${t.latest({ count: LATEST })}</p>` : undefined
  const list = html`<p>${t.notStruck}</p>
<p><a class="button" href="${linkTo('strike', { election: uuid })}">${t.goOn({ count: waiting.length })}</a></p>
${onlyLatest}
<ul class="rows">${rows}</ul>`
  return html`<section id="waiting" tabindex="-1"><h2>${waiting.length === 0 ? t.nobodyWaiting : t.waiting({ count: waiting.length })}</h2>
${sent.length === 0 ? undefined : html`<p>${t.struck({ count: sent.length })}</p>`}
${waiting.length === 0 ? undefined : list}</section>`
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, situation } = election
  const goTo = linkTo('paper', { election: uuid })
  const record = situation.election?.record
  if (record === undefined || !isRegistrar(situation)) return { goTo }
  const does = sent.text('does')
  if (CLOSED.includes(record.phase)) {
    if (does === 'twice') await lookForTwice(visit, election, record)
    return { goTo }
  }
  const paper = paperFileOf(folder)
  const electorate = (await paperElectorateOf(election)) ?? { people: [], absent: [] }
  const { people } = electorate
  // An unclear name comes from a list, so that voter already has a ballot and must still be struck off.
  const isBarred = (file: PaperFile): boolean => sent.text('unclear') === '' && hasNamelessCodes(file, people)
  const barred = { mistakes: { name: visit.texts.paperCodes.afterCodes } }
  if (does === 'find' && isBarred(await paper.read())) return screenOf(visit, election, barred)
  if (does === 'find') return screenOf(visit, election, await find(visit, election, electorate, sent))
  // A tick cannot be taken back while it is being struck off.
  if (does.startsWith('untick') && workingOf(visit, uuid) !== undefined) return { goTo }
  if (does === 'untick') await paper.change((file) => unticked(file, [sent.text('voter')]))
  else if (does === 'untick-file') await paper.change((file) => withoutSource(file, sent.text('source')))
  else if (does === 'drop') await paper.change((file) => ticked(file, [], [sent.text('unclear')]))
  else if (sent.text('voter') !== '') {
    const chosen = people.filter(({ credential }) => credential === sent.text('voter'))
    const after = await paper.change((file) =>
      isBarred(file) ? file : ticked(file, chosen, [sent.text('unclear')]),
    )
    if (isBarred(after)) return screenOf(visit, election, barred)
    // The next voter is waiting.
    return { goTo: `${goTo}#name` }
  } else {
    const mistakes =
      does === 'take-over'
        ? await takeOver(visit, election, electorate, sent)
        : await takeList(visit, election, electorate, sent)
    if (Object.keys(mistakes).length > 0) return screenOf(visit, election, { mistakes })
  }
  return { goTo }
}

/** Finds people by a name. The clerk chooses the right one to tick them off. */
async function find(
  visit: Visit,
  { uuid, folder }: ElectionVisit,
  { people, absent }: DeskElectorate,
  sent: Form,
): Promise<Outcome> {
  const { texts } = visit
  const t = texts.paper
  const name = sent.text('name')
  if (name === '') return { mistakes: { name: texts.voting.noName } }
  if (looksLikeCode(name)) return { mistakes: { name: texts.voting.isCode } }
  const found = findPeople(people, name)
  const others = absentHtml(visit, absent, name)
  if (found.length === 0) return others === undefined ? { mistakes: { name: t.nobody } } : { found: others }
  const file = await paperFileOf(folder).read()
  const isTicked = tickedIn(file)
  // A tick from another registrar's file goes when that file is taken back, so the clerk can add this desk's
  // own.
  const files = sourcesIn(file)
  const sources = new Map(waitingIn(file).map((voter) => [tickOf(voter), voter.source]))
  const rows = found.slice(0, FOUND_MAX).map((voter) => {
    if (!isTicked(voter)) return html`<li>${voterButton(voter)}</li>`
    const mark = html`<strong>${t.isTicked}</strong>`
    const source = sources.get(tickOf(voter))
    if (source !== undefined)
      return html`<li>${voterButton(voter)} ${mark} ${sourceHtml(texts, files, source)}</li>`
    return html`<li>${foreign(voter.name)} <span class="quiet">${foreign(voter.about)}</span> ${mark}</li>`
  })
  const count =
    found.length > FOUND_MAX
      ? texts.voting.foundMany({ count: found.length, shown: FOUND_MAX })
      : t.found({ count: found.length })
  return {
    found: html`<p role="status">${count}</p>
${form('paper', html`${hidden('election', uuid)}${hidden('unclear', sent.text('unclear'))}<ul class="rows">${rows}</ul>`)}
${others}`,
  }
}
