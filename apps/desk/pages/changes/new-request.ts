/** The page on which a clerk asks for a change: a form, then a preview with the signature. */

import { memberOf } from '../../../../client/group/member.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { announcing, announcingNothing } from '../../../office/acts/requests/announcement.ts'
import {
  CHANGE_ACTS,
  CHANGE_KINDS,
  type ChangeAct,
  type ChangeIntent,
  type ChangeScope,
  planOfferedChange,
} from '../../../office/acts/requests/changes.ts'
import { zoneOfElection } from '../../../office/acts/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { userText } from '../../../office/base/format/html.ts'
import { fieldTime } from '../../../office/base/format/local-time.ts'
import { readTime } from '../../../office/importing/tables/times.ts'
import { oneOf } from '../../store/lists.ts'
import { pickFields, type SubmittedForm } from '../forms.ts'
import { details, link, list, type PageContent } from '../frame/components.ts'
import { drawMessage, errorHtml, errorText } from '../frame/errors.ts'
import { button, choices, electionForm, field, hidden, hiddenFields, PROPOSED } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { messageScreen, submitRow } from '../frame/patterns.ts'
import { timeFields, timeFrom } from '../frame/time-fields.ts'
import { type DeskPage, type DeskScreen, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { actName } from '../phrases.ts'
import { lettersOfCopyHtml } from './copy.ts'
import { wordReasonError } from './parts.ts'
import { changeSigningPage } from './request.ts'
import { groupActPage, type Visit } from './visit.ts'

export const newRequestPage: DeskPage = groupActPage('change', (texts) => texts.plans.title, answerChange, [
  'changes',
])

interface Asking extends ChangeScope, Visit {
  readonly act: ChangeAct
}

/** The fields that the signing page passes on. */
const TYPED = ['act', 'reason', 'end-date', 'end-time', 'candidate']

async function answerChange(visit: Visit): Promise<PageResponse> {
  const { texts, election, group, form, query } = visit
  const { uuid, snapshot } = election
  const t = texts.plans
  const back = [linkTo('changes', uuid), t.title] as const
  const act = oneOf(CHANGE_ACTS, form?.text('act') ?? query.act)
  if (act === undefined) return messageScreen({ title: t.title, back }, t.refused)

  const frame = { title: actName(texts, act), back }
  const offer = findOffer(act, group, snapshot)
  if (!offer.ok) return { ...frame, body: errorHtml(texts, offer.error) }

  const { members } = offer.value
  const links = members.map((member) => link(linkTo('change', member.uuid, { act }), userText(member.title)))
  const papers = group.selected.length > 1 && list(links, 'tasks')
  if (papers && (act === 'correct' || act === 'void')) return { ...frame, body: papers }

  const asking = { ...visit, ...offer.value, act }
  const isCancellation = CHANGE_KINDS[act] === 'cancel'
  const drawForm = (errors: FieldErrors): DeskScreen => ({
    ...frame,
    errors,
    body: electionForm('change', uuid, [
      hidden('act', act),
      drawMessage(texts, say.request.effects[act === 'shorten' ? 'move' : act]),
      act === 'correct' && lettersOfCopyHtml(texts, snapshot, members[0]!),
      drawFields(asking, errors),
      election.papers && isCancellation && details(texts.correction.onePaper, papers),
    ]),
  })
  if (form === undefined || form.does === 'edit') return drawForm({})

  const typed = form.text('reason')
  const plain = isCancellation ? announcingNothing(typed) : typed
  const reason = act === 'correct' && typed !== '' ? announcing(typed, texts.correction.outcome) : plain
  const intent = takeIntent(asking, form)
  const fault = wordReasonError(texts, reason)
  if ('errors' in intent || fault)
    return drawForm({ ...('errors' in intent && intent.errors), ...(fault && { reason: fault }) })

  const plan = offerOf(() => planOfferedChange(offer.value, reason, snapshot, intent))
  if (!plan.ok) return drawForm({ '': errorText(texts, plan.error) })

  const fields = pickFields(form, TYPED)
  const more = electionForm('change', uuid, [hiddenFields(fields), button(texts.back, 'edit', 'plain')])
  return changeSigningPage(visit, election, { plan: plan.value, path: 'change', fields, more }, form)
}

function drawFields(asking: Asking, errors: FieldErrors): PageContent {
  const { texts, form, act, members, range, candidates } = asking
  const t = texts.plans
  const end = form ? timeFrom(form, 'end') : proposeEnd(asking)
  const reason = form?.text('reason') ?? (act === 'end' ? texts.meeting.reasons.usual : '')
  const options = candidates?.map(({ id, fullName, wishes }) => {
    const { title, questions, change } = memberOf(wishes[0]!)
    const { question } = questions[change.question]!
    const hint = wishes.length < members.length ? `${title}: ${question}` : question
    return { value: id, text: userText(fullName), hint: userText(hint) }
  })
  const value = form?.text('candidate') ?? ''

  return [
    range && timeFields(texts, { name: 'end', label: t.newEnd, hint: rangeText(asking), value: end }, errors),
    options && choices({ name: 'candidate', legend: t.candidate, value, options }, errors),
    field({ name: 'reason', label: t.reason, hint: t.reasonHint, value: reason, ...PROPOSED }, errors),
    submitRow(texts.continue, 'check'),
  ]
}

/** The clerk must choose an earlier end unaided. */
function proposeEnd({ act, members, suggested }: Asking): string {
  return suggested.kind === 'move' && act !== 'shorten'
    ? fieldTime(suggested.to, zoneOfElection(members[0]!))
    : ''
}

function rangeText({ texts, members, range }: Asking): string {
  const at = (time: number): string => formatOf(texts).timeWithZone(time, zoneOfElection(members[0]!))
  return texts.plans.range({ from: at(range!.from), to: at(range!.to) })
}

function takeIntent(asking: Asking, form: SubmittedForm): ChangeIntent | { readonly errors: FieldErrors } {
  const { texts, now, members, suggested, range, candidates } = asking
  if (candidates) {
    const candidate = candidates.find(({ id }) => id === form.text('candidate'))
    return candidate ? { kind: 'withdraw', candidate } : { errors: { candidate: texts.plans.candidate } }
  }

  // The fields cannot tell apart the two hours that are alike when summer time ends.
  const typed = timeFrom(form, 'end')
  if (range === undefined || (typed === proposeEnd(asking) && typed !== '')) return suggested

  const end = readTime(typed, now, zoneOfElection(members[0]!))
  const fits = end.ok && end.value >= range.from && end.value <= range.to
  return fits ? { kind: 'move', to: end.value } : { errors: { 'end-date': rangeText(asking) } }
}
