/** Asks whether the paper ballots of a copy's original still count, before a registrar signs the roll. */

import { type ActPlan, earlierPaperVoters } from '../../../office/acts/index.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { ownRecord } from '../../model/members.ts'
import { settleEarlierPaper } from '../../model/paper/earlier-paper.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { hiddenFields, postForm } from '../frame/fields.ts'
import { answerButtons } from '../frame/patterns.ts'
import { type SigningView, signingPage } from '../frame/signing.ts'
import type { DeskPageRequest, PageResponse } from '../page.ts'

/** Shows the question if it is open, and otherwise the signing page, whose act then includes the answer. */
export async function signAfterPaperQuestion<P extends ActPlan>(
  request: DeskPageRequest,
  election: DeskElection,
  signing: SigningView<P>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const copy = ownRecord(election)
  const isOwnRoll = copy !== undefined && !election.snapshot.exchanges?.length
  const count = isOwnRoll ? earlierPaperVoters(copy, election.lineage) : 0
  if (count === 0) return signingPage(request, signing, form)

  const carry = form?.text('carry')
  if (carry !== 'yes' && carry !== 'no') return askAboutEarlierPaper(request, signing, count)

  const isCarried = carry === 'yes'
  const page: SigningView<P> = {
    ...signing,
    summary: [paragraph(texts.ending.carries({ isCarried })), signing.summary],
    fields: { ...signing.fields, carry },
    sign: async (plan, session) => {
      await signing.sign(plan, session)
      await settleEarlierPaper(request, election.uuid, isCarried, session)
    },
  }
  return signingPage(request, page, form)
}

/** Asks about `count` earlier paper ballots. The answer comes in the field `carry`. */
export function askAboutEarlierPaper(
  { texts }: DeskPageRequest,
  { title, path, fields }: Pick<SigningView<ActPlan>, 'title' | 'path' | 'fields'>,
  count: number,
): PageResponse {
  const body = postForm(path, [
    hiddenFields(fields),
    paragraph(texts.ending.carryQuestion({ count })),
    answerButtons('carry', [
      [texts.paper.carry, 'yes'],
      [texts.paper.noCarry, 'no'],
    ]),
  ])
  return { title, body }
}
