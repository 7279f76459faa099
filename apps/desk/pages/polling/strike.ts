/**
 * The page that signs the strikes of all voters who wait on the page `paper.ts`, and with `again=yes` the unfinished
 * ones. `showStrikes` answers the GET and each form, and plans anew every time. `signAct` shows the plan or signs it.
 */

import { listVoters, STRIKE } from '../../../office/acts/strike/strike.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { planWaitingStrikes, removeUnchecked } from '../../model/paper/strike.ts'
import { loadPaperFile } from '../../store/paper.ts'
import { actPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { heading, paragraph } from '../frame/components.ts'
import { hiddenFields, postForm } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { answerButtons } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'

export const strikePage: DeskPage = actPage('strike', showStrikes, ['paper'])

async function showStrikes(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const t = texts.paper
  const isAgain = (form?.text('again') ?? request.query.again) === 'yes'
  const trust = form?.text('trust')
  const fields = {
    election: election.uuid,
    ...(isAgain && { again: 'yes' }),
    ...(trust === 'yes' && { trust }),
  }
  const next = linkTo('paper', election.uuid)
  const back = [next, t.title] as const

  if (trust === 'no') await removeUnchecked(election)
  const plan = await planWaitingStrikes(request, election, isAgain)
  if (plan === undefined) return { goTo: next }

  if (plan.needsTrust && trust !== 'yes') {
    const names = await showPart(texts, [listVoters(plan.voters), say.uncheckedNames])
    const answers = answerButtons('trust', [
      [t.noTrust, 'no'],
      [t.trust, 'yes'],
    ])
    const question = postForm('strike', [hiddenFields(fields), heading(t.trustQuestion), answers])
    return { title: translate(say.strike.title, texts.tag), back, body: [names, question] }
  }

  const { unclear } = await loadPaperFile(election)
  return signAct(
    request,
    {
      act: STRIKE,
      plan,
      path: 'strike',
      fields,
      next,
      back,
      more: unclear.length > 0 && paragraph(t.unclearLeft({ count: unclear.length })),
    },
    form,
  )
}
