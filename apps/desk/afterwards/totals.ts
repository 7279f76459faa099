/**
 * The totals of the paper ballots: two people type them independently, then the registrar signs them. All
 * registrars must state the same.
 */

import type { PaperTotals } from '../../../core/ledger/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { statePaperTotals } from '../../office/records/paper-count.ts'
import { doubtsAbout, fateOf, lastTotals } from '../../office/records/paper-standing.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection, whyNoRecord } from '../elections/situation.ts'
import { awaitedHtml, unknownElection } from '../elections/tasks-page.ts'
import { versionOf } from '../folder/json-file.ts'
import type { Form } from '../forms.ts'
import { actions, button, field, form, hidden } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase, keyPath } from '../keys/offices.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { tasksOf } from '../tasks/index.ts'
import { isRegistrar } from '../tasks/task.ts'
import { type Counting, labelOf, placeOf, signing, standing } from './totals-parts.ts'
import {
  type Numbers,
  numberIn,
  type Row,
  rowsLeft,
  rowsOf,
  stepOf,
  takeNumbers,
  totalsOf,
  typedFile,
} from './typed.ts'

export const totalsPage: Page = {
  path: 'totals',
  show: shown('totals', screenOf),
  take,
}

async function countingOf({ folder, situation }: ElectionVisit): Promise<Counting | undefined> {
  const { registrar, election } = situation
  const task = tasksOf(situation).find(({ id }) => id === 'totals')
  if (task === undefined || task.state === 'blocked' || !isRegistrar(situation)) return undefined
  const typed = await typedFile(folder).read()
  const { record } = election!
  const stated = lastTotals(record, registrar!)
  const overruled = stated && fateOf(record, stated) === 'overruled' ? stated.number : undefined
  return {
    record,
    registrar: registrar!,
    typed,
    step: stepOf(record.draft.questions, typed, stated?.totals, overruled),
  }
}

async function screenOf(
  visit: Visit,
  election: ElectionVisit,
  mistakes: Mistakes = {},
  sent?: Form,
): Promise<Screen> {
  const { texts } = visit
  const { uuid, situation } = election
  const t = texts.afterwards.totals
  const back = [linkTo('election', { election: uuid }), texts.draft.toTasks] as const
  const counting = await countingOf(election)
  if (counting === undefined) {
    const task = tasksOf(situation).find(({ id }) => id === 'totals')
    const other = task?.obstacle === undefined ? t.ofOthers : texts.elections.obstacles[task.obstacle]
    const why = election.reading.value === undefined ? whyNoRecord(visit, election) : other
    return {
      title: t.title,
      back,
      body: html`<p class="panel">${why}</p>${task && awaitedHtml(visit, election, task)}`,
    }
  }
  const { step } = counting
  const parts = { first: typing, second: typing, sign: signing, stated: standing }
  return {
    title: step === 'second' ? t.secondTitle : t.title,
    back,
    mistakes,
    body: html`${workReport(visit, linkTo('totals', { election: uuid }))}
${parts[step](visit, election, counting, mistakes, sent)}
${step === 'first' && Object.keys(counting.typed.settled).length === 0 ? undefined : form('totals', html`${hidden('election', uuid)}${button(t.restart, 'restart', 'plain')}`)}`,
  }
}

/** The fields that are still open, for the first or the second person. */
function typing(
  { texts }: Visit,
  { uuid }: ElectionVisit,
  { record, typed, step }: Counting,
  mistakes: Mistakes,
  sent?: Form,
): Html {
  const t = texts.afterwards.totals
  const { questions } = record.draft
  const rows = rowsLeft(rowsOf(questions), typed)
  const differs = Object.keys(typed.settled).length > 0
  const fieldOf = (row: Row): Html =>
    html`<div class="count">${field(
      {
        name: row.key,
        label: labelOf(t.blank, t.ballots, record, row),
        value: sent?.text(row.key) ?? '',
        // Browsers must not offer what the other person has typed.
        more: { class: 'short', inputmode: 'numeric', autocomplete: 'off' },
      },
      mistakes,
    )}</div>`
  const groups = questions.map((question, i) => {
    const own = rows.filter((row) => row.question === i)
    return own.length === 0
      ? undefined
      : html`<fieldset class="part"><legend><strong>${foreign(question.question)}</strong></legend>${own.map(fieldOf)}</fieldset>`
  })
  return html`${differs ? html`<div class="panel"><p>${t.differ}</p><ul>${rows.map((row) => html`<li>${placeOf(t.blank, t.ballots, record, row)}</li>`)}</ul></div>` : undefined}
<p>${step === 'first' ? t.firstStory : t.secondStory}</p>
${form(
  'totals',
  html`${hidden('election', uuid)}${hidden('seen', versionOf(typed))}
${rows.filter(({ question }) => question === undefined).map(fieldOf)}${groups}
${actions(button(step === 'first' ? t.firstDone : t.secondDone, 'type'))}`,
  { autocomplete: 'off' },
)}`
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts } = visit
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const goTo = linkTo('totals', { election: election.uuid })
  const counting = await countingOf(election)
  if (counting === undefined) return { goTo }
  const file = typedFile(election.folder)
  const does = sent.text('does')
  if (does === 'restart') {
    const after = lastTotals(counting.record, counting.registrar)?.number
    await file.change(() => ({ version: 1, settled: {}, isAgain: true, after }))
    return { goTo }
  }
  const { typed, record, step } = counting
  // Another window may have gone on meanwhile.
  const seen = sent.text('seen')
  if (seen !== versionOf(typed)) return { goTo }
  if (does === 'sign') {
    if (step !== 'sign') return { goTo }
    const passphrase = sent.exact('passphrase')
    if (!(await isPassphrase(visit.folder, 'registrar', passphrase)))
      return screenOf(visit, election, { passphrase: texts.errors['passphrase-wrong'] })
    await sign(visit, election, totalsOf(record.draft.questions, typed.settled)!, passphrase)
    return { goTo }
  }
  if (step !== 'first' && step !== 'second') return { goTo }
  const { numbers, mistakes } = numbersFrom(visit, counting, sent)
  if (Object.keys(mistakes).length > 0) return screenOf(visit, election, mistakes, sent)
  await file.change((now) => (versionOf(now) === seen ? takeNumbers(now, numbers) : now))
  return { goTo }
}

/** Reads the numbers of one person, and says which ones cannot be right. */
function numbersFrom(
  { texts }: Visit,
  { record, typed }: Counting,
  sent: Form,
): { readonly numbers: Numbers; readonly mistakes: Mistakes } {
  const t = texts.afterwards.totals
  const rows = rowsLeft(rowsOf(record.draft.questions), typed)
  const read = rows.map(({ key }) => [key, numberIn(sent.text(key))] as const)
  const numbers = Object.fromEntries(
    read.flatMap(([key, number]) => (number === undefined ? [] : [[key, number]])),
  )
  const missing = Object.fromEntries(
    read.flatMap(([key, number]) => (number === undefined ? [[key, t.noNumber]] : [])),
  )
  const totals = totalsOf(record.draft.questions, { ...typed.settled, ...numbers })
  const impossible = (totals === undefined ? [] : doubtsAbout(record, totals)).flatMap((doubt) => {
    if (doubt.kind === 'over-roll') return [[rows[0]!.key, t.overRoll]]
    if (doubt.kind !== 'impossible') return []
    const row = rows.find(({ question }) => question === doubt.question) ?? rows[0]!
    return [[row.key, t.doubts.impossible]]
  })
  return { numbers, mistakes: { ...missing, ...Object.fromEntries(impossible) } }
}

async function sign(
  { folder: desk, town, work }: Visit,
  { uuid }: ElectionVisit,
  totals: PaperTotals,
  passphrase: string,
): Promise<void> {
  const options = { ...town!.options, key: keyPath(desk, 'registrar'), timeout: FINALITY_TIMEOUT_S }
  await work.begin(
    linkTo('totals', { election: uuid }),
    async (person) => {
      try {
        await statePaperTotals(uuid, totals, options, person)
      } finally {
        town!.forget(uuid)
      }
    },
    passphrase,
  )
}
