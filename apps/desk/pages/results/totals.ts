/**
 * The page for the totals of the paper ballots. Two people type the totals independently, and then the
 * registrar signs them. All registrars must state the same totals.
 */

import { agreedTotals, statusOf } from '../../../../core/ledger/index.ts'
import { sheetOf } from '../../../office/reading/ballots/paper-figures.ts'
import { readPaperRankings } from '../../../office/reading/ballots/paper-files.ts'
import { fateOf, lastTotals } from '../../../office/reading/chain/paper-standing.ts'
import { ownRecord } from '../../model/members.ts'
import { hasNoPaper } from '../../model/paper/strike.ts'
import {
  personOf,
  progressOf,
  rankedLeft,
  rankedOf,
  restarted,
  rowsLeft,
  stepOf,
  takeFields,
  takesFiles,
  withDraft,
} from '../../model/paper/typed.ts'
import { linesOf } from '../../model/paper/typed-lines.ts'
import { type DeskElection, whyNoRecord } from '../../model/situation.ts'
import { findTask } from '../../model/tasks/index.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { versionOf } from '../../store/json-file.ts'
import { type BroughtFile, type Fields, type Typed, typedFile } from '../../store/totals.ts'
import { electionPage, type Handled } from '../elections/election-page.ts'
import { awaitedHtml } from '../elections/task-parts.ts'
import type { Form } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { quietAnswer } from '../frame/downloads.ts'
import type { FieldErrors, Page, PageRequest, PageResponse } from '../page.ts'
import { fileKey, mistakesIn, typing } from './totals-form.ts'
import { type Counting, restartForm, signing, standing } from './totals-parts.ts'

export const totalsPage: Page = electionPage({
  path: 'totals',
  show: screenOf,
  actions: { restart, sign, quietly },
  submit: takeTyped,
})

async function countingOf({ folder, situation }: DeskElection): Promise<Counting | undefined> {
  const { registrar } = situation
  const record = ownRecord(situation)
  const task = findTask(situation, 'totals')
  if (!record || !task || task.state === 'blocked' || !isRegistrar(situation)) return undefined
  if (statusOf(record) === 'declared') return undefined
  const typed = await typedFile(folder).read()
  const stated = lastTotals(record, registrar!, situation.now)
  const overruled = stated && fateOf(record, stated) === 'overruled' ? stated.number : undefined
  const sheet = sheetOf(record)
  return {
    record,
    sheet,
    registrar: registrar!,
    typed,
    step: stepOf(sheet, typed, stated?.totals, overruled),
  }
}

async function screenOf(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { texts } = request
  const { situation } = election
  const t = texts.paperTotals
  const counting = await countingOf(election)
  if (counting === undefined) {
    const task = findTask(situation, 'totals')
    const other = task?.obstacle === undefined ? t.ofOthers : texts.elections.obstacles[task.obstacle]
    const record = election.slowest?.record
    const final = record && statusOf(record) === 'declared' && texts.ending.isDeclared
    const why =
      record === undefined
        ? whyNoRecord(request, election)
        : hasNoPaper(election)
          ? texts.ending.noPaper
          : final || other
    return {
      title: texts.elections.tasks.totals,
      body: [paragraph(why), task && awaitedHtml(request, election, task)],
    }
  }
  const { step, typed, record } = counting
  if (step === 'sign') return signing(request, election, counting)
  const isBegun =
    step !== 'first' || Object.keys({ ...typed.settled, ...typed.piles, ...typed.compared }).length > 0
  return {
    title: step === 'second' ? t.secondTitle : texts.elections.tasks.totals,
    errors,
    notices: [
      {
        rank: 'know',
        when: step !== 'stated' && agreedTotals(record) !== undefined,
        content: paragraph(t.agreed),
      },
    ],
    body: [
      step === 'stated' ? standing(request, election, counting) : typing(request, election, counting, errors),
      isBegun && restartForm(texts, election),
    ],
  }
}

async function restart(_request: PageRequest, election: DeskElection): Promise<undefined> {
  const counting = await countingOf(election)
  if (counting === undefined) return
  const after = lastTotals(counting.record, counting.registrar, election.situation.now)?.number
  await typedFile(election.folder).change((typed) => restarted(typed, after))
}

/**
 * Returns this registrar's progress with the paper totals. Undefined if another window has changed the typed
 * numbers since the form was drawn.
 */
async function countingSeen(election: DeskElection, form: Form): Promise<Counting | undefined> {
  const counting = await countingOf(election)
  return counting && form.text('seen') === progressOf(counting.typed) ? counting : undefined
}

/** Changes the typed totals, unless another window has taken a step since the form was drawn. */
function changeSeen({ folder }: DeskElection, form: Form, update: (typed: Typed) => Typed): Promise<Typed> {
  return typedFile(folder).change((now) => (form.text('seen') === progressOf(now) ? update(now) : now))
}

function fieldsOf({ sheet, typed }: Counting, form: Form): Fields {
  const open = [...rowsLeft(sheet, typed), ...rankedLeft(sheet, typed)]
  return Object.fromEntries(open.map(({ key }) => [key, form.exact(key)]))
}

/** Saves the form while a person types. The answer has no version if another window has saved since. */
async function quietly(_request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const counting = await countingSeen(election, form)
  const draftVersion = (typed: Typed): string => versionOf(typed.drafts?.[personOf(typed)] ?? {})
  let version: string | undefined
  if (counting !== undefined)
    await changeSeen(election, form, (now) => {
      if (draftVersion(now) !== form.text('version')) return now
      const next = withDraft(now, fieldsOf(counting, form))
      version = draftVersion(next)
      return next
    })
  return quietAnswer(version)
}

/** Saves the form. Then reads its files if it has any, or ends the person's turn. */
async function takeTyped(request: PageRequest, election: DeskElection, form: Form): Handled {
  const counting = await countingSeen(election, form)
  if (counting?.step !== 'first' && counting?.step !== 'second') return undefined
  const fields = fieldsOf(counting, form)
  const { refused, piles, files } = await filesIn(request, counting, form)
  const hasFiles = Object.keys(files).length > 0
  const isDone = form.text('does') !== 'save' && !hasFiles && Object.keys(refused).length === 0
  const errors = isDone ? mistakesIn(request.texts, counting, fields) : refused
  const isRight = Object.keys(errors).length === 0
  await changeSeen(election, form, (now) => {
    if (isDone && isRight) return takeFields(counting.sheet, now, fields)
    const saved = withDraft(now, fields)
    return hasFiles
      ? { ...saved, piles: { ...now.piles, ...piles }, files: { ...now.files, ...files } }
      : saved
  })
  return isRight ? undefined : screenOf(request, election, errors)
}

/** Reads the ballot files of a form. */
async function filesIn(
  { texts }: PageRequest,
  { record, sheet, typed }: Counting,
  form: Form,
): Promise<{ piles: Fields; files: Record<string, BroughtFile>; refused: FieldErrors }> {
  const refused: Record<string, string> = {}
  const piles: Record<string, string> = {}
  const files: Record<string, BroughtFile> = {}
  for (const ranked of takesFiles(sheet, typed) ? rankedOf(sheet) : []) {
    const file = await form.file(fileKey(ranked))
    if (file === undefined) continue
    const read = readPaperRankings(file.bytes, record, ranked.index)
    if (read.ok) {
      const { spoiled, account, warnings } = read.value
      piles[ranked.key] = linesOf(read.value.piles)
      files[ranked.key] = { name: file.name, spoiled, account: [...warnings, ...account] }
    } else refused[fileKey(ranked)] = texts.paperTotals.fileRefused({ reason: read.error.detail })
  }
  return { refused, piles, files }
}

async function sign(request: PageRequest, election: DeskElection, form: Form): Handled {
  const counting = await countingOf(election)
  return counting?.step === 'sign' ? signing(request, election, counting, form) : undefined
}
