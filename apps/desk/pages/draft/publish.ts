/** The last step of a draft, in which the clerk reviews it and publishes it. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { PublicationPlan } from '../../../office/acts/draft/plan.ts'
import { canSealParts, countsAll, PUBLICATION, viewDrafts } from '../../../office/acts/draft/view.ts'
import { minimumWarnings } from '../../../office/acts/draft/warnings.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { RefusalData } from '../../../office/base/diagnostics/refusal.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { allot } from '../../../office/register/rolls/series/allot.ts'
import { correctedBy } from '../../model/changes/copies.ts'
import { lacksEligible } from '../../model/draft.ts'
import { fetchDraftProblems } from '../../model/draft-context.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { beginSending, endFailedSending, planDraft } from '../../model/publication.ts'
import { lacksFiles } from '../../model/tasks/before.ts'
import { isToDo } from '../../model/tasks/index.ts'
import { loadAcceptedList } from '../../model/voters/list.ts'
import { loadProofreader, saveProofreader } from '../../store/checks.ts'
import type { DraftContent } from '../../store/draft.ts'
import { draftDocumentLink } from '../appearance/shown.ts'
import { electionPage } from '../elections/election-page.ts'
import { rulesLink } from '../elections/rules.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, IN_ENGLISH, largePanel, list, type PageContent, paragraph } from '../frame/components.ts'
import { drawMessage, errorText } from '../frame/errors.ts'
import { checkbox, electionForm, field } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { goToPage, linkLine, linkToPage, submitRow } from '../frame/patterns.ts'
import { reasonHtml } from '../frame/reason.ts'
import { drawProblems, signAct } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import type { DeskPage, DeskPageRequest, PageResponse, RedirectResponse } from '../page.ts'
import { allotmentHtml } from '../series/parts.ts'
import { drawSteps } from './steps.ts'

export const publishPage: DeskPage = electionPage({ path: 'publish', show: showReview, submit: showReview })

async function showReview(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const { uuid, folder, progress, snapshot } = election
  const isEditable = !progress.isPublishing
  if (election.poll) return leadOnward((await loadElection(request, election.poll)) ?? election)
  if (election.members.length > 0) return leadOnward(election)
  if (await correctedBy(folder)) return goToPage('correction', uuid)

  if (form?.names.includes('proofreader')) await saveProofreader(folder, form.text('proofreader'))
  if (form?.does === 'secrecy' && isEditable) {
    const countEveryBallot = form.isYes('countEveryBallot') || undefined
    await folder.draft.change((draft) => ({ ...draft, countEveryBallot, leastBallots: undefined }))
    return goToPage('publish', uuid)
  }
  const { draft, plan } = await planDraft(request, election)
  // An interrupted publication must go on with the same draft, even if an earlier desk checked less.
  const problems = await fetchDraftProblems(request, draft)
  if (problems.some(({ code }) => isEditable || !['paper-missing', 'group-alone'].includes(code)))
    return goToPage('draft', uuid, { check: 'yes' })

  const title = texts.draft.steps.review
  const steps = drawSteps(texts, uuid, 'review')
  const refusal = (...body: PageContent[]): PageResponse => ({ title, body: [steps, body] })
  if (lacksEligible(draft) && isEditable) return refusal(drawMessage(texts, say.draft['eligible-missing']))
  if (!plan.ok) return refusal(drawRejection(texts, plan.error))

  const series = plan.value.papers?.series
  const voters = series && isEditable ? await loadAcceptedList(folder, progress) : undefined
  const allotment = series && voters && allot(series, voters)
  if (allotment?.faults.length) return refusal(allotmentHtml(texts, series!, { ...allotment, doubts: [] }))
  const shown = withDeskFacts(plan.value, uuid, draft)
  if (snapshot.administrator === undefined) {
    return refusal(
      await showPart(texts, viewDrafts(shown)),
      drawProblems(request, shown),
      paragraph(texts.elections.obstacles['not-administrator']),
      rulesLink(texts, uuid),
    )
  }

  const shortList = minimumWarnings(shown.content.drafts[0]!, progress.voters?.voters)
  return signAct(
    request,
    {
      act: PUBLICATION,
      onApproved: (approved, session) => beginSending(request, folder, draft, approved, session),
      onFailed: (error, session) => endFailedSending(request, folder, shown, error, session),
      plan: { ...shown, warnings: [...(shown.warnings ?? []), ...shortList] } as PublicationPlan,
      input: steps,
      more: await drawMore(texts, election, shown),
      path: 'publish',
      fields: { election: uuid },
      // The terms have all times, each with its meaning.
      statesDeadline: true,
    },
    form,
  )
}

export function drawRejection(texts: Texts, error: RefusalData<string>): PageContent {
  const text = paragraph(errorText(texts, error))
  if (error.words) return largePanel(text)
  const exact = paragraph(error.detail, { ...IN_ENGLISH, class: 'exact' })
  return [paragraph(texts.publish.refused), reasonHtml(texts, text, exact)]
}

/** Leads to the files that are still missing, or else to the codes if this desk can make them now. */
function leadOnward({ uuid, progress, snapshot }: DeskElection): RedirectResponse {
  const makesCodes = progress.voters && isToDo(snapshot, 'codes')
  return goToPage(makesCodes && !lacksFiles(snapshot) ? 'codes' : 'publish-files', uuid)
}

export function withDeskFacts(
  plan: PublicationPlan,
  uuid: string,
  { paperPlace }: DraftContent,
): PublicationPlan {
  return {
    ...plan,
    paperPlace,
    documentAt: (question) => draftDocumentLink(uuid, question),
    offersEveryBallot: true,
  }
}

async function drawMore(
  texts: Texts,
  { uuid, folder, snapshot, progress }: DeskElection,
  plan: PublicationPlan,
): Promise<PageContent> {
  const links = plan.namesakes.map(({ uuid, name }) => linkToPage('election', uuid, userText(name)))
  const value = await loadProofreader(folder)
  const name = field({ name: 'proofreader', label: texts.draft.wasProofRead, value })
  const drawFold = (title: string, content: PageContent, isOpen: boolean, does?: string): Html =>
    details(title, electionForm('publish', uuid, [content, submitRow(texts.save, does, 'secondary')]), isOpen)

  // The clerk can have every ballot counted if some could stay sealed, and can take that back.
  const isChosen = countsAll(plan)
  const isUrged = isChosen || plan.problems.some(({ code }) => code === 'weights' || code === 'few-voters')
  const secrecy = [
    paragraph(translate(say.publication.sealing({ isNamed: false }), texts.tag)),
    checkbox('countEveryBallot', texts.publish.everyBallot, isChosen),
  ]

  return [
    !progress.isPublishing &&
      (isUrged || canSealParts(plan)) &&
      drawFold(texts.publish.secrecy, secrecy, isUrged, 'secrecy'),
    links.length > 0 && details(texts.editor.sameName, list(links)),
    !snapshot.files.isTried && linkLine('trial', uuid, texts.elections.tasks.trial),
    drawFold(texts.publish.proofreader, name, value !== ''),
    rulesLink(texts, uuid),
  ]
}
