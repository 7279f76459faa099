/** The form and the signing page with which a registrar or the administrator places or lifts a hold. */

import type { Member } from '../../../../client/group/member.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { fetchHeldMembers, HOLD_ACT, isHolding, planHold } from '../../../office/acts/disposal/hold.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { listHolderOffices } from '../../model/tasks/ending.ts'
import { wordReasonError } from '../changes/parts.ts'
import { groupActPage, nameTask, type Visit } from '../changes/visit.ts'
import { pickFields, type SubmittedForm } from '../forms.ts'
import { heading, type PageContent, paragraph } from '../frame/components.ts'
import { electionForm, field, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { submitRow } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { type DeskPage, type FieldErrors, hasErrors, linkTo, type PageResponse } from '../page.ts'
import { errorsIn } from '../refusals.ts'

export const holdPage: DeskPage = groupActPage('disposal-hold', nameTask('disposal'), answerHold, [
  'disposal',
])

async function answerHold(visit: Visit): Promise<PageResponse> {
  const { texts, network, election, form, path, title } = visit
  const { uuid, snapshot } = election
  const next = linkTo('disposal', uuid)
  const members = await fetchHeldMembers(await network!.client(), uuid)
  const office = findHolder(election, members)?.office
  if (!form || !office) return { goTo: next }

  const back = [next, title] as const
  const reason = form.text('why')
  const errors = errorsIn({ why: wordReasonError(texts, reason) })
  if (hasErrors(errors)) return { title, back, errors, body: drawHoldForm(visit, members, errors) }

  const plan = planHold(
    members,
    { publicKey: snapshot[office]! },
    { office, reason, isLifting: form.isYes('lift') },
  )
  const fields = pickFields(form, ['election', 'why', 'lift'])
  return plan.isSettled
    ? { goTo: next }
    : signAct(visit, { act: HOLD_ACT, plan, path, fields, back, next }, form)
}

/** Chooses this desk's key whose hold stands, or else the first that can hold. */
function findHolder({ snapshot }: DeskElection, members: readonly Member[]) {
  const holders = listHolderOffices(snapshot).map((office) => ({
    office,
    isHolding: isHolding(members, snapshot[office]!),
  }))
  return holders.find((holder) => holder.isHolding) ?? holders[0]
}

/** Offers to lift this desk's hold, or else to place one. */
export function drawHoldForm(
  { texts, election, form }: Visit,
  members: readonly Member[],
  errors: FieldErrors = {},
): PageContent {
  const holder = findHolder(election, members)
  if (holder === undefined) return undefined
  const name = translate(say.disposal.hold[holder.isHolding ? 'lift' : 'place'], texts.tag)
  return [
    heading(name),
    !holder.isHolding && paragraph(texts.disposal.holdStory),
    electionForm('disposal-hold', election.uuid, [
      hidden('lift', holder.isHolding ? 'yes' : 'no'),
      reasonField(texts, 'why', errors, form),
      submitRow(name, undefined, 'secondary'),
    ]),
  ]
}

export function reasonField(
  { tag, plans }: Texts,
  name: string,
  errors: FieldErrors,
  form?: SubmittedForm,
): Html {
  const label = translate(say.request.reason, tag)
  return field({ name, label, hint: plans.reasonHint, value: form?.text(name) ?? '' }, errors)
}
