/** Shows any change, or the retraction from any request, on the signing page. */

import { changeText } from '../../../../client/changes/index.ts'
import {
  type AnyPlan,
  affectedBy,
  isChangeable,
  requireInTime,
  signChange,
} from '../../../office/acts/index.ts'
import { listed, userText } from '../../../office/base/index.ts'
import { lineHtml } from '../../../office/documents/index.ts'
import { signaturesUnder } from '../../../office/network/index.ts'
import { actOf } from '../../model/changes/acts.ts'
import { readGroupAt } from '../../model/ending.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsIn } from '../../model/members.ts'
import type { SubmittedForm } from '../forms.ts'
import { facts, lead, type PageContent, paragraph } from '../frame/components.ts'
import { type SigningView, signingPage } from '../frame/signing.ts'
import { type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { loadChangeLocale } from './parts.ts'

type ChangeSigning = Pick<SigningView<AnyPlan>, 'plan' | 'path' | 'fields' | 'more'> & {
  /** Stands in for the public name of the change. */
  readonly about?: PageContent
  readonly note?: PageContent
}

export async function changeSigningPage(
  request: DeskPageRequest,
  election: DeskElection,
  signing: ChangeSigning,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, now } = request
  const { plan, path, fields, about, note } = signing
  const t = texts.plans
  const isRetraction = plan.act === 'retraction'
  const first = plan.requests[0]!
  const act = plan.act === 'draft-withdrawal' ? 'draft' : isRetraction ? undefined : actOf(first)

  const words = await loadChangeLocale(texts, first.record)
  const names = plan.requests.map(({ record, request }) => changeText(request.change, record.draft, words))
  const records = recordsIn(plan.requests)
  const group = await readGroupAt(request, election)
  const live = affectedBy('close', group, now).filter((record) => isChangeable(record, now))
  // A sum would count a voter once for each ballot paper.
  const turnouts = records.map(({ draft, voted }) =>
    records.length > 1 ? `${draft.name}: ${words.format.number(voted)}` : words.format.number(voted),
  )

  const pageUrl = linkTo(path === 'spares' ? path : 'changes', election.uuid)
  // The task list has the next step of a correction, and the ways on from a cancelled ballot paper.
  const isOfPaper = election.group?.kind === 'papers' && election.papers === undefined
  const next = act === 'correct' || isOfPaper ? linkTo('election', election.voteId) : pageUrl
  const button = isRetraction ? t.retract : t.sign
  const isOfVoting = act !== 'draft' && act !== 'void'

  const page: SigningView<AnyPlan> = {
    ...signing,
    title: act === undefined ? button : t.acts[act],
    back: [pageUrl, path === 'spares' ? texts.spares.title : t.title],
    summary: [
      about ?? (isOfVoting && act !== 'correct' && [...new Set(names)].map((name) => lead(lineHtml(name)))),
      act && paragraph(t.effects[act === 'shorten' ? 'move' : act]),
      facts([
        first.request.reason !== '' && [t.reason, userText(first.request.reason)],
        live.length > 1 && [t.appliesTo, listed(records.map(({ draft }) => draft.name))],
        act !== undefined && isOfVoting && [t.voted, listed(turnouts)],
      ]),
      act && records.length < live.length && paragraph(t.someParts),
      note,
    ],
    signatures: plan.act === 'change' ? signaturesUnder(plan.requests, now) : undefined,
    canBeUndone: isRetraction,
    button,
    fields: { ...fields, election: election.uuid },
    sign: async (approved, session) => requireInTime(approved, await signChange(approved, session)),
    next,
  }
  return signingPage(request, page, form)
}
