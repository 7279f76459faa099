/** One page says what to do next for an election, what is done, and who is awaited until when. */
import { isPollId } from '../../../core/ledger/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { formatOf } from '../format.ts'
import { button, form, hidden, readyText } from '../frame/parts.ts'
import { linkTo, type Page, type Screen, type Visit } from '../page.ts'
import { problemHtml } from '../problem.ts'
import { mayLogIn } from '../tasks/enrolment.ts'
import { type DeskFiles, type Task, type TaskId, tasksOf } from '../tasks/index.ts'
import { filesHtml } from '../voters/files.ts'
import { outdatedListHtml } from '../voters/outdated-list.ts'
import { newId } from './new.ts'
import { pollScreen } from './poll.ts'
import { type ElectionVisit, takenId, visitElection } from './situation.ts'

export const electionPage: Page = {
  path: 'election',
  show: async (visit) => {
    const uuid = visit.query.election ?? ''
    const poll = isPollId(uuid) ? await pollScreen(visit, uuid) : undefined
    if (poll !== undefined) return poll
    const election = await visitElection(visit, uuid)
    if (election?.poll !== undefined) return { goTo: linkTo('election', { election: election.poll }) }
    if (election === undefined) return unknownElection(visit)
    const screen = screenOf(visit, election)
    const taken = await takenId(visit, election)
    if (taken === undefined) return screen
    return {
      ...screen,
      body: html`<div class="panel">${problemHtml(visit.texts, taken)}</div>${screen.body}`,
    }
  },
}

/** What the pages of an election show if there is none. */
export function unknownElection({ texts }: Visit): Screen {
  const t = texts.elections
  return {
    title: t.unknown,
    body: html`<p>${t.unknownStory}</p><p><a class="button" href="elections">${t.title}</a></p>`,
  }
}

/** The pages on which tasks are done. */
const PAGES: Readonly<Partial<Record<TaskId, string>>> = {
  draft: 'draft',
  trial: 'trial',
  publish: 'publish',
  voters: 'voters',
  codes: 'codes',
  compare: 'compare',
  letters: 'letters',
  enrolment: 'enrolment',
  exchanged: 'exchanged',
  voting: 'voting',
  paper: 'paper',
  attendance: 'attendance',
  totals: 'totals',
  result: 'result',
  'put-away': 'put-away',
  mail: 'mail',
  remind: 'mail',
  unreached: 'unreached',
}

function screenOf(visit: Visit, election: ElectionVisit): Screen {
  const { texts, now } = visit
  const { uuid, name, reading, situation } = election
  const t = texts.elections
  const record = reading.value?.record
  const title = name || t.unnamed
  const back = ['elections', t.title] as const
  if (record?.phase === 'abandoned')
    return { title, back, body: abandoned(visit, uuid, situation.files, record.reason) }
  const tasks = tasksOf(situation)
  const next = tasks.find(({ state, isOptional }) => state === 'todo' && isOptional !== true)
  const to = linkTo('enrolment', { election: uuid })
  const evidence = html`<a href="${to}">${texts.enrolment.bringTitle}</a>`
  const parts = (['before', 'during', 'after'] as const).map(
    (part) =>
      html`<h2>${t.parts[part]}</h2><ul class="rows tasks">${tasks.filter((task) => task.part === part).map((task) => row(visit, election, task))}</ul>`,
  )
  return {
    title,
    back,
    body: html`${reading.problem && html`<p class="panel">${reading.readAt ? t.asOf({ time: formatOf(texts).recentTime(reading.readAt, now) }) : t.ownFiles}</p>`}
${outdatedListHtml(texts, election)}
${next === undefined ? html`<p>${t.nothing}</p>` : html`<p><a class="button" href="${linkTo(PAGES[next.id]!, { election: uuid })}">${t.next}: ${t.tasks[next.id]}</a></p>`}
${mayLogIn(situation) ? html`<p>${texts.enrolment.ifLogIn} ${evidence}</p>` : undefined}
${parts}`,
  }
}

function row(visit: Visit, election: ElectionVisit, task: Task): Html {
  const { texts } = visit
  const t = texts.elections
  const { id, state, obstacle, isOptional } = task
  const page = PAGES[id]
  const isWish = isOptional === true && state === 'todo'
  const name = html`<span>${t.tasks[id]}</span> <span class="state state-${isWish ? 'optional' : state}">${isWish ? t.optional : t.states[state]}</span>`
  const isOpen = page !== undefined && state !== 'blocked'
  return html`<li>${isOpen ? html`<a href="${linkTo(page, { election: election.uuid })}">${name}</a>` : html`<p>${name}</p>`}
${obstacle && html`<p class="quiet">${t.obstacles[obstacle]}</p>`}${awaitedHtml(visit, election, task)}</li>
`
}

/** Who is awaited for a task, with a text to send them. */
export function awaitedHtml(
  { texts }: Visit,
  { uuid, name, situation }: ElectionVisit,
  { id, awaited }: Task,
): Html | undefined {
  if (awaited === undefined) return undefined
  const t = texts.elections
  const { names, needed, mandatory = 0, until } = awaited
  const time = until === 0 ? '' : formatOf(texts).time(until)
  if (names.length === 0) {
    if (id === 'result') return undefined
    if (id === 'exchange') return html`<p class="quiet">${texts.enrolment.exchangeUntil({ time })}</p>`
    const isOpen = situation.election?.record.phase === 'open'
    return html`<p class="quiet">${isOpen ? t.until({ time }) : t.from({ time })}</p>`
  }
  const messages: Partial<Record<TaskId, string>> = {
    codes: t.codesText({ election: name, until: time }),
    signatures: t.signText({ election: name, until: time }),
    enrolment: t.signText({ election: name, until: time }),
    exchanged: t.signText({ election: name, until: time }),
    exchange: t.keyText({ election: name, until: time }),
    key: t.keyText({ election: name, until: time }),
    totals: texts.afterwards.totals.message({ election: name }),
  }
  // Another administrator can draft an election with the same name.
  const text = `${messages[id] ?? t.resultText({ election: name })}\n\n${t.id}: ${uuid}`
  const files = id === 'signatures' && situation.files.roll !== undefined ? filesHtml(texts, uuid) : undefined
  const sentence = (some: readonly string[], count: number): Html | undefined => {
    if (some.length === 0) return undefined
    const who = { names: formatOf(texts).names(some), needed: count, isSome: count < some.length }
    return html`<p class="quiet">${t.awaits({ ...who, until: time, hasUntil: time !== '' })}</p>`
  }
  const apart = needed < names.length ? mandatory : 0
  return html`${sentence(names.slice(0, apart), apart)}${sentence(names.slice(apart), needed - apart)}
<details><summary>${t.askThem}</summary>${readyText(texts, `text-${id}`, t.askThem, text)}${files}</details>`
}

function abandoned({ texts }: Visit, uuid: string, files: DeskFiles, reason?: string): Html {
  const t = texts.elections
  return html`<p class="panel">${t.wasAbandoned}${reason === undefined ? undefined : html` ${t.reason({ reason: '' })}${foreign(reason)}`}</p>
${files.hasDraft ? form('new', html`${newId()}${hidden('from', uuid)}${button(t.again)}`) : undefined}
${files.voters === undefined ? undefined : html`<p><a href="${linkTo('put-away', { election: uuid })}">${t.tasks['put-away']}</a></p>`}`
}
