/** Finishes an interrupted publication, whose draft is final but whose files are not all on the network. */

import type { PublicationPlan } from '../../../office/acts/draft/plan.ts'
import { planFilesOf } from '../../../office/acts/draft/publish.ts'
import { RESUMPTION } from '../../../office/acts/draft/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { planContext } from '../../model/draft-context.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { planDraft } from '../../model/publication.ts'
import { lacksFiles } from '../../model/tasks/before.ts'
import { organiserFile } from '../../store/profile.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { drawMessage } from '../frame/errors.ts'
import { goToPage } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { workReport } from '../frame/working.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { findPollDraft } from './source.ts'

export const resumePage: DeskPage = electionPage({
  path: 'publish-files',
  show: showResumption,
  submit: showResumption,
})

async function showResumption(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const fields = { election: election.uuid }
  if (!lacksFiles(election.snapshot)) return goToPage('election', fields)

  const input =
    !request.work.at(linkTo('publish-files', fields)) && workReport(request, linkTo('publish', fields))
  const plan = election.snapshot.administrator && (await planAgain(request, election))
  if (plan === undefined)
    return {
      title: request.texts.look.resume,
      body: [input, drawMessage(request.texts, say.publication.filesMissing)],
    }
  return signAct(request, { act: RESUMPTION, plan, input, path: 'publish-files', fields }, form)
}

/** Returns the plan that was interrupted; undefined if this desk does not have its files. */
async function planAgain(
  request: DeskPageRequest,
  { uuid, members }: DeskElection,
): Promise<PublicationPlan | undefined> {
  const first = members[0]!
  const { folder } = request
  // A meeting has no draft file. Its only file is the desk's logo.
  if (!first.isVotedOn)
    return planFilesOf(first, await planContext(request, await organiserFile(folder).read(), folder.path))

  const origin = await loadElection(request, (await findPollDraft(request, uuid)) ?? uuid)
  if (!origin?.snapshot.files.hasDraft) return undefined
  const { plan } = await planDraft(request, origin)
  return plan.ok && plan.value.elections.includes(first.uuid) ? plan.value : undefined
}
