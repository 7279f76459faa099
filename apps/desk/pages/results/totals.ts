/**
 * The page for the totals of the paper ballots, with all ballot papers on one form. All registrars must state
 * the same totals. A registrar sees the figures of the others only after typing its own.
 *
 * The handlers take turns, because two windows can send the form at the same time.
 */

import { hasFields, objectFrom } from '../../../../core/base/collections.ts'
import { mapAsync, without } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { inTurn } from '../../../office/base/files/change-file.ts'
import { linesOf } from '../../../office/counting/paper/typed-lines.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import {
  loadCountings,
  papersToType,
  type TotalsProgress,
  versionOfStep,
} from '../../model/paper/counting.ts'
import {
  areBlank,
  hasEntries,
  listOpenKeys,
  rankedForFiles,
  reopened,
  restarted,
  takeFields,
  takeOnce,
  withDraft,
} from '../../model/paper/double-entry.ts'
import { hasNoPaper } from '../../model/paper/strike.ts'
import { findTask } from '../../model/tasks/index.ts'
import type { BroughtFile, TotalsFields } from '../../store/totals.ts'
import { electionPage, type FormOutcome } from '../elections/election-page.ts'
import { awaitedHtml } from '../elections/task-parts.ts'
import type { SubmittedForm } from '../forms.ts'
import { actions, link, paragraph } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { translate } from '../frame/message.ts'
import { linkToPage } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type FieldErrors,
  hasErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { describeObstacle, translateAll } from '../phrases.ts'
import { drawTypingForm, fileKey, typingErrors } from './totals-form.ts'
import { restartForm, totalsStatusHtml } from './totals-parts.ts'
import { answerSigning } from './totals-signing.ts'

/** The pages that can show the progress of a signature under the totals. */
const OUTCOMES = ['totals', 'paper', 'release']

export const totalsPage: DeskPage = electionPage({
  path: 'totals',
  show: showTotals,
  actions: { restart, sign },
  submit: takeTyped,
  waitsFor: OUTCOMES,
})

async function showTotals(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { texts } = request
  const { uuid, name, snapshot, slowest } = election
  const t = texts.paperTotals
  const title = texts.elections.tasks.totals
  const papers = await loadCountings(request, snapshot)
  if (papers.length === 0) {
    const task = findTask(snapshot, 'totals')
    let why = describeObstacle(texts, task) ?? t.ofOthers
    if (slowest === undefined) why = whyNoRecord(request, election)
    else if (hasNoPaper(election)) why = translate(say.striking.noPaper({ name }), texts.tag)
    else if (slowest.status === 'declared') why = texts.ending.isDeclared
    return { title, body: [paragraph(why), task && awaitedHtml(request, election, task)] }
  }

  const open = papersToType(papers)
  if (open.length === 0 && papers.some(({ step }) => step === 'sign'))
    return answerSigning(request, election, papers)
  const stated = papers.filter(({ step }) => step === 'stated')
  const count = snapshot.files.paper?.waiting ?? 0
  const areAgreed = open.length > 0 && open.every(({ member }) => member.hasPaperTotals)
  return {
    title: open[0]?.step === 'second' ? t.secondTitle : title,
    errors,
    notices: [{ rank: 'know', when: areAgreed, content: paragraph(t.agreed) }],
    body: [
      open.length > 0 && [
        drawTypingForm(texts, uuid, open, errors),
        open.map((paper) => hasEntries(paper.typed) && restartForm(texts, election, paper)),
        actions(
          link(linkTo('paper-forms', uuid, { sheet: 'yes' }), t.printSheet),
          // The id keeps a second main button, for the task of striking off, from the page.
          count > 0 && paragraph(linkToPage('strike', uuid, texts.paper.goOn({ count })), { id: 'due' }),
        ),
      ],
      stated.length > 0 && (await totalsStatusHtml(request, election, stated)),
    ],
  }
}

function restart(request: DeskPageRequest, { snapshot }: DeskElection, form: SubmittedForm): FormOutcome {
  return inTurn(request.folder.path, async () => {
    for (const { prefix, file, isOnce, stated } of await loadCountings(request, snapshot))
      if (prefix === form.text('paper'))
        await file.change((typed) => (isOnce ? reopened : restarted)(typed, stated?.number))
    return undefined
  })
}

async function takeTyped(request: DeskPageRequest, election: DeskElection, form: SubmittedForm): FormOutcome {
  const errors = await inTurn(request.folder.path, async () => {
    const open = papersToType(await loadCountings(request, election.snapshot))
    // Another window can have taken a step since the form was drawn.
    return form.text('seen') === versionOfStep(open) ? saveForm(request.texts, open, form) : {}
  })
  return hasErrors(errors) ? showTotals(request, election, errors) : undefined
}

/** Saves the form. Then reads its files if it has any, or ends the person's turn. Returns the mistakes. */
async function saveForm(
  texts: Texts,
  open: readonly TotalsProgress[],
  form: SubmittedForm,
): Promise<FieldErrors> {
  const parts = await mapAsync(open, async (paper) => ({
    ...paper,
    fields: objectFrom(listOpenKeys(paper.sheet, paper.typed), (key) => form.exact(paper.prefix + key)),
    ...(await takeFiles(texts, paper, form)),
  }))
  const hasFiles = parts.some(({ files, refused }) => hasFields({ ...files, ...refused }))
  const isDone = form.does !== 'save' && !hasFiles

  // An empty paper is not counted yet, which differs from zeros. A form that changes nothing is a mistake.
  const empty = parts.filter(({ typed, fields }) => areBlank(fields) && !hasEntries(typed))
  const skipped = empty.length < parts.length || empty.some(({ typed }) => typed.isAgain) ? empty : []
  const errors: Record<string, string> = {}
  for (const part of without(parts, skipped)) {
    const { prefix, member, fields, refused } = part
    for (const [key, text] of Object.entries(isDone ? typingErrors(texts, part, fields) : refused))
      errors[key && prefix + key] ??= prefix === '' ? text : `${member.title}: ${text}`
  }

  const endsTurn = isDone && !hasErrors(errors)
  for (const part of parts) {
    const { sheet, fields, piles, files, isOnce } = part
    await part.file.change((now) => {
      const saved = withDraft(now, fields)
      if (endsTurn && skipped.includes(part)) return { ...saved, isAgain: false }
      if (endsTurn) return (isOnce ? takeOnce : takeFields)(sheet, now, fields)
      if (!hasFields(files)) return saved
      return { ...saved, piles: { ...now.piles, ...piles }, files: { ...now.files, ...files } }
    })
  }
  return errors
}

/** Reads the ballot files of a form. */
async function takeFiles(
  texts: Texts,
  { readRankings, sheet, typed, prefix }: TotalsProgress,
  form: SubmittedForm,
): Promise<{ piles: TotalsFields; files: Record<string, BroughtFile>; refused: FieldErrors }> {
  const refused: Record<string, string> = {}
  const piles: Record<string, string> = {}
  const files: Record<string, BroughtFile> = {}

  for (const ranked of rankedForFiles(sheet, typed)) {
    const name = fileKey(ranked)
    const file = await form.file(prefix + name)
    if (file === undefined) continue
    const read = readRankings(file.bytes, ranked.index)
    if (read.ok) {
      const { spoiled, account, warnings, faults } = read.value
      piles[ranked.key] = linesOf(read.value.piles)
      files[ranked.key] = {
        name: file.name,
        spoiled,
        account: [...warnings, ...account],
        faults: faults && translateAll(texts, faults),
      }
    } else refused[name] = texts.paperTotals.fileRefused({ reason: errorText(texts, read.error) })
  }
  return { refused, piles, files }
}

async function sign(request: DeskPageRequest, election: DeskElection, form: SubmittedForm): FormOutcome {
  // A second click can come between two acts, when the plan has changed.
  const goTo = OUTCOMES.map((path) => linkTo(path, election.uuid)).find((page) =>
    request.work.isRunningAt(page),
  )
  if (goTo !== undefined) return { goTo }

  const papers = await loadCountings(request, election.snapshot)
  return papers.some(({ step }) => step === 'sign')
    ? answerSigning(request, election, papers, form)
    : undefined
}
