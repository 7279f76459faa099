/** Leads any change, or the retraction from any request, to the signing page. */

import { actOf, REQUEST_ACT } from '../../../office/acts/requests/act.ts'
import type { AnyPlan } from '../../../office/acts/requests/plan.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { seatIn } from '../../model/meeting.ts'
import type { SubmittedForm } from '../forms.ts'
import { type ActSigning, signAct } from '../frame/signing.ts'
import { type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'

export async function changeSigningPage(
  request: DeskPageRequest,
  election: DeskElection,
  signing: Pick<ActSigning<AnyPlan>, 'plan' | 'path' | 'fields' | 'more'>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { plan, path, fields } = signing
  const isDisposal = plan.requests[0]?.request.change.kind === 'dispose'
  const page = path === 'spares' ? path : isDisposal ? 'disposal' : 'changes'
  const { spares, plans, elections } = request.texts
  const back = [
    linkTo(page, election.uuid),
    { spares: spares.title, changes: plans.title, disposal: elections.tasks.disposal }[page],
  ] as const

  // The task list has the next step of a correction, and the ways on from a cancelled ballot paper.
  const isOfPaper = election.group?.kind === 'papers' && election.papers === undefined
  const isCorrection = plan.act === 'change' && actOf(plan.requests[0]!) === 'correct'
  const next = isCorrection || isOfPaper ? linkTo('election', election.voteId) : back[0]

  // A key that is unlocked for a meeting also signs its end. Changes of voters need the codes, which it does not open.
  const seat = election.group?.kind === 'meeting' && page === 'changes' && seatIn(request, election.group)
  const keyring = seat && (await seat.keyring.key(plan.office)) ? seat.keyring : request.keyring
  return signAct(
    { ...request, keyring },
    { ...signing, act: REQUEST_ACT, fields: { ...fields, election: election.uuid }, back, next },
    form,
  )
}
