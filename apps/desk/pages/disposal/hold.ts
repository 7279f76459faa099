/** The form and the signing page with which a registrar or the administrator places or lifts a hold. */

import type { Member } from '../../../../client/group/member.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { fetchHeldMembers, HOLD_ACT, isHolding, planHold } from '../../../office/acts/disposal/hold.ts'
import { reasonError } from '../../../office/acts/requests/requests.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { isFailure } from '../../../office/base/error.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { listHolderOffices } from '../../model/tasks/disposal.ts'
import { actPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { heading, type PageContent, paragraph } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { electionForm, field, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { goToPage, submitRow } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo } from '../page.ts'

export const holdPage: DeskPage = actPage(
  'disposal-hold',
  async (request, election, form) => {
    const { texts, network } = request
    const { uuid, snapshot } = election
    if (form === undefined || !election.slowest) return goToPage('disposal', uuid)
    const members = await fetchHeldMembers(await network!.client(), uuid)
    const office = findHolder(election, members)?.office
    if (office === undefined) return goToPage('disposal', uuid)

    const title = texts.elections.tasks.disposal
    const back = [linkTo('disposal', uuid), title] as const
    const reason = form.text('why')
    const fault = wordReasonError(texts, reason)
    if (fault) {
      const errors = { why: fault }
      return { title, back, errors, body: drawHoldForm(request, election, members, errors, form) }
    }

    try {
      const plan = planHold(
        members,
        { publicKey: snapshot[office]! },
        { office, reason, isLifting: form.isYes('lift') },
      )
      if (plan.isSettled) return goToPage('disposal', uuid)
      const fields = { election: uuid, why: reason, lift: form.text('lift') }
      return await signAct(
        request,
        { act: HOLD_ACT, plan, path: 'disposal-hold', fields, back, next: back[0] },
        form,
      )
    } catch (error) {
      if (!isFailure(error)) throw error
      return { title, back, body: errorHtml(texts, error) }
    }
  },
  ['disposal'],
)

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
  { texts }: DeskPageRequest,
  election: DeskElection,
  members: readonly Member[],
  errors: FieldErrors = {},
  form?: SubmittedForm,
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

export function wordReasonError({ plans }: Texts, reason: string): string | undefined {
  const fault = reasonError(reason)
  return fault && plans[fault]
}
