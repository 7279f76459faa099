/** The page on which a clerk asks for a change: a form, then a preview with the signature. */

import { withdrawnName } from '../../../../client/changes/lines.ts'
import { shownDraft } from '../../../../core/ledger/record/companion.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { ChangeAct } from '../../../office/acts/requests/act.ts'
import { announcing, announcingNothing } from '../../../office/acts/requests/announcement.ts'
import { type AnyPlan, planChange, planDraftWithdrawal } from '../../../office/acts/requests/plan.ts'
import { reasonError } from '../../../office/acts/requests/requests.ts'
import type { ChangeIntent, WithdrawableCandidate } from '../../../office/acts/requests/subjects.ts'
import { zoneOfElection } from '../../../office/acts/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { isFailure } from '../../../office/base/error.ts'
import { userText } from '../../../office/base/format/html.ts'
import { fieldTime } from '../../../office/base/format/local-time.ts'
import { readTime } from '../../../office/importing/tables/times.ts'
import {
  ACTS,
  chooseEnding,
  closingRange,
  remainingCandidates,
  selectSubjects,
} from '../../model/changes/acts.ts'
import { readGroupAt } from '../../model/ending.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { actPage } from '../elections/election-page.ts'
import { pickFields, type SubmittedForm } from '../forms.ts'
import { details, link, list, type PageContent } from '../frame/components.ts'
import { drawMessage, errorText } from '../frame/errors.ts'
import { button, choices, electionForm, field, hidden, hiddenFields, PROPOSED } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { messageScreen, submitRow } from '../frame/patterns.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { actName } from '../phrases.ts'
import { lettersOfCopyHtml } from './copy.ts'
import { changeSigningPage } from './signing.ts'

export const newRequestPage: DeskPage = actPage('change', answerChange, ['changes'])

interface Asking {
  readonly request: DeskPageRequest
  readonly act: ChangeAct
  readonly records: readonly ElectionRecord[]
  readonly candidates: readonly WithdrawableCandidate[]
}

const DAY_MS = 86_400_000

/** The fields that the signing page passes on. */
const TYPED = ['act', 'reason', 'end-date', 'end-time', 'candidate']

async function answerChange(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, query, now } = request
  const { uuid, snapshot } = election
  const t = texts.plans
  const back = [linkTo('changes', uuid), t.title] as const
  const act = (form?.text('act') ?? query.act) as ChangeAct
  const group = await readGroupAt(request, election)
  const records = Object.hasOwn(ACTS, act) ? selectSubjects(act, group, snapshot) : []
  if (records.length === 0) return messageScreen({ title: t.title, back }, t.refused)

  const frame = { title: actName(texts, act), back }
  const links = records.map(({ draft }) => link(linkTo('change', draft.uuid, { act }), userText(draft.name)))
  const papers = group.selected.length > 1 && list(links, 'tasks')
  if (papers && (act === 'correct' || act === 'void')) return { ...frame, body: papers }

  const asking = { request, act, records, candidates: remainingCandidates(records, group.kind, now) }
  const drawForm = (errors: FieldErrors): DeskScreen => ({
    ...frame,
    errors,
    body: electionForm('change', uuid, [
      hidden('act', act),
      drawMessage(texts, say.request.effects[act === 'shorten' ? 'move' : act]),
      act === 'correct' && lettersOfCopyHtml(texts, snapshot, records[0]!),
      drawFields(asking, errors, form),
      election.papers && ACTS[act] === 'cancel' && details(texts.correction.onePaper, papers),
    ]),
  })
  if (form === undefined || form.does === 'edit') return drawForm({})

  const typed = form.text('reason')
  const plain = ACTS[act] === 'cancel' ? announcingNothing(typed) : typed
  const reason = act === 'correct' && typed !== '' ? announcing(typed, texts.correction.outcome) : plain
  const intent = takeIntent(asking, form)
  const fault = reasonError(reason)
  if ('errors' in intent || fault)
    return drawForm({ ...('errors' in intent && intent.errors), ...(fault && { reason: t[fault] }) })

  const isWithdrawal = act === 'draft' || (act === 'correct' && chooseEnding(group, snapshot) === 'draft')
  let plan: AnyPlan
  try {
    const lacking = records.filter((record) => intent.kind !== 'move' || closingOf(record) !== intent.to)
    plan = isWithdrawal
      ? planDraftWithdrawal(records, reason, { publicKey: snapshot.administrator! })
      : planChange(lacking, intent, reason, { publicKey: snapshot.registrar! })
  } catch (error) {
    if (isFailure(error, 'change-invalid')) return drawForm({ '': errorText(texts, error) })
    throw error
  }

  const fields = pickFields(form, TYPED)
  const more = electionForm('change', uuid, [hiddenFields(fields), button(texts.back, 'edit', 'plain')])
  return changeSigningPage(request, election, { plan, path: 'change', fields, more }, form)
}

function drawFields(asking: Asking, errors: FieldErrors, form?: SubmittedForm): PageContent {
  const { request, act, records, candidates } = asking
  const { texts } = request
  const t = texts.plans
  const end = form ? timeFrom(form, 'end') : proposeEnd(asking)
  const reason = form?.text('reason') ?? (act === 'end' ? texts.meeting.reasons.usual : '')
  const options = candidates.map(({ id, wishes }) => {
    const { record, change } = wishes[0]!
    const { question } = record.draft.questions[change.question]!
    const hint = wishes.length < records.length ? `${record.draft.name}: ${question}` : question
    return { value: id, text: userText(withdrawnName(change, shownDraft(record))), hint: userText(hint) }
  })
  const value = form?.text('candidate') ?? ''

  return [
    ACTS[act] === 'move' &&
      timeFields(texts, { name: 'end', label: t.newEnd, hint: rangeText(asking), value: end }, errors),
    act === 'withdraw' && choices({ name: 'candidate', legend: t.candidate, value, options }, errors),
    field({ name: 'reason', label: t.reason, hint: t.reasonHint, value: reason, ...PROPOSED }, errors),
    submitRow(texts.continue, 'check'),
  ]
}

/** Proposes a further day, or as much as the draft allows. The clerk must choose an earlier end unaided. */
function proposeEnd({ request: { now }, act, records }: Asking): string {
  if (act === 'shorten') return ''
  const end = Math.max(now, ...records.map(closingOf)) + DAY_MS
  return fieldTime(Math.min(end, closingRange(act, records, now).to), zoneOfElection(records[0]!))
}

function rangeText({ request: { texts, now }, act, records }: Asking): string {
  const { from, to } = closingRange(act, records, now)
  const at = (time: number): string => formatOf(texts).timeWithZone(time, zoneOfElection(records[0]!))
  return texts.plans.range({ from: at(from), to: at(to) })
}

function takeIntent(asking: Asking, form: SubmittedForm): ChangeIntent | { readonly errors: FieldErrors } {
  const { request, act, records, candidates } = asking
  const kind = ACTS[act]
  if (kind === 'withdraw') {
    const candidate = candidates.find(({ id }) => id === form.text('candidate'))
    return candidate ? { kind, candidate } : { errors: { candidate: request.texts.plans.candidate } }
  }
  if (kind !== 'move') return { kind }

  const end = readTime(timeFrom(form, 'end'), request.now, zoneOfElection(records[0]!))
  const { from, to } = closingRange(act, records, request.now)
  const fits = end.ok && end.value >= from && end.value <= to
  return fits ? { kind, to: end.value } : { errors: { 'end-date': rangeText(asking) } }
}
