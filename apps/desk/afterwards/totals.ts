/**
 * The page for the totals of the paper ballots. Two people type the totals independently, and then the
 * registrar signs them. All registrars must state the same totals.
 */

import { foreign, type Html, html } from '../../office/html.ts'
import { statePaperTotals } from '../../office/records/paper-count.ts'
import { doubtsAbout, fateOf, lastTotals } from '../../office/records/paper-standing.ts'
import { electionPage } from '../elections/election-page.ts'
import { type ElectionVisit, whyNoRecord } from '../elections/situation.ts'
import { awaitedHtml } from '../elections/tasks-page.ts'
import { versionOf } from '../folder/json-file.ts'
import type { Form } from '../forms.ts'
import { actions, block, largePanel, list, panel, paragraph, stack } from '../frame/components.ts'
import { button, electionForm, field, fieldGroup, hidden } from '../frame/fields.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase, signingOptions } from '../keys/offices.ts'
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

export const totalsPage: Page = electionPage({
  path: 'totals',
  show: screenOf,
  actions: { restart, sign },
  take: takeTyped,
})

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
  const t = texts.paperTotals
  const counting = await countingOf(election)
  if (counting === undefined) {
    const task = tasksOf(situation).find(({ id }) => id === 'totals')
    const other = task?.obstacle === undefined ? t.ofOthers : texts.elections.obstacles[task.obstacle]
    const why = election.reading.value === undefined ? whyNoRecord(visit, election) : other
    return {
      title: t.title,
      body: [panel(why), task && awaitedHtml(visit, election, task)],
    }
  }
  const { step } = counting
  const parts = { first: typing, second: typing, sign: signing, stated: standing }
  return {
    title: step === 'second' ? t.secondTitle : t.title,
    mistakes,
    body: [
      workReport(visit, linkTo('totals', { election: uuid })),
      parts[step](visit, election, counting, mistakes, sent),
      (step !== 'first' || Object.keys(counting.typed.settled).length > 0) &&
        electionForm('totals', uuid, button(t.restart, 'restart', 'plain')),
    ],
  }
}

/**
 * Draws the form in which the first or the second person types the totals. It omits the numbers on which the
 * two people already agree.
 */
function typing(
  { texts }: Visit,
  { uuid }: ElectionVisit,
  { record, typed, step }: Counting,
  mistakes: Mistakes,
  sent?: Form,
): Html {
  const t = texts.paperTotals
  const { questions } = record.draft
  const rows = rowsLeft(rowsOf(questions), typed)
  const differs = Object.keys(typed.settled).length > 0
  const fieldOf = (row: Row): Html =>
    block(
      { class: 'count' },
      field(
        {
          name: row.key,
          label: labelOf(t.blank, t.ballots, record, row),
          value: sent?.text(row.key) ?? '',
          // Turn off autocomplete, so that the browser does not suggest what the other person typed.
          more: { class: 'short', inputmode: 'numeric', autocomplete: 'off' },
        },
        mistakes,
      ),
    )
  const groups = questions.map((question, i) => {
    const own = rows.filter((row) => row.question === i)
    return own.length === 0
      ? undefined
      : fieldGroup(html`<strong>${foreign(question.question)}</strong>`, own.map(fieldOf))
  })
  return stack([
    differs &&
      largePanel([paragraph(t.differ), list(rows.map((row) => placeOf(t.blank, t.ballots, record, row)))]),
    paragraph(step === 'first' ? t.firstStory : t.secondStory),
    electionForm(
      'totals',
      uuid,
      [
        hidden('seen', versionOf(typed)),
        rows.filter(({ question }) => question === undefined).map(fieldOf),
        groups,
        actions(button(step === 'first' ? t.firstDone : t.secondDone, 'type')),
      ],
      { autocomplete: 'off' },
    ),
  ])
}

async function restart(_visit: Visit, election: ElectionVisit): Promise<undefined> {
  const counting = await countingOf(election)
  if (counting === undefined) return
  const after = lastTotals(counting.record, counting.registrar)?.number
  await typedFile(election.folder).change(() => ({ version: 1, settled: {}, isAgain: true, after }))
}

/**
 * Returns this registrar's progress with the paper totals. Undefined if another window has changed the typed
 * numbers since the form was drawn.
 */
async function countingSeen(election: ElectionVisit, sent: Form): Promise<Counting | undefined> {
  const counting = await countingOf(election)
  return counting && versionOf(counting.typed) === sent.text('seen') ? counting : undefined
}

async function takeTyped(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer | undefined> {
  const counting = await countingSeen(election, sent)
  if (counting?.step !== 'first' && counting?.step !== 'second') return undefined
  const { numbers, mistakes } = numbersFrom(visit, counting, sent)
  if (Object.keys(mistakes).length > 0) return screenOf(visit, election, mistakes, sent)
  const seen = sent.text('seen')
  await typedFile(election.folder).change((now) =>
    versionOf(now) === seen ? takeNumbers(now, numbers) : now,
  )
  return undefined
}

/**
 * Reads the totals that one person has typed, and returns error messages for invalid or impossible numbers.
 */
function numbersFrom(
  { texts }: Visit,
  { record, typed }: Counting,
  sent: Form,
): { readonly numbers: Numbers; readonly mistakes: Mistakes } {
  const t = texts.paperTotals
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

async function sign(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer | undefined> {
  const { texts, network, work } = visit
  const { uuid } = election
  const counting = await countingSeen(election, sent)
  if (counting?.step !== 'sign') return undefined
  const passphrase = sent.exact('passphrase')
  if (!(await isPassphrase(visit.folder, 'registrar', passphrase)))
    return screenOf(visit, election, { passphrase: texts.errors['passphrase-wrong'] })
  const totals = totalsOf(counting.record.draft.questions, counting.typed.settled)!
  const options = signingOptions(visit, 'registrar')
  await work.begin(
    linkTo('totals', { election: uuid }),
    (prompter) => statePaperTotals(uuid, totals, options, prompter).finally(() => network!.forget(uuid)),
    passphrase,
  )
  return undefined
}
