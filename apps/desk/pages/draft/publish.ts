/** The last step of a draft, in which the clerk reviews it and publishes it. */

import { findNamedCodeMaker, provisionsOf } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { PublicationPlan } from '../../../office/acts/index.ts'
import { listed, type Problem, userText } from '../../../office/base/index.ts'
import type { ExchangePlanRejection } from '../../../office/importing/index.ts'
import { nameOf } from '../../../office/network/index.ts'
import { allot } from '../../../office/register/index.ts'
import { correctedBy } from '../../model/changes/copies.ts'
import { draftProblems, lacksEligible } from '../../model/draft.ts'
import { fetchDraftContext } from '../../model/draft-context.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { planDraft, sendDraft } from '../../model/publication.ts'
import { lacksFiles } from '../../model/tasks/before.ts'
import { isToDo } from '../../model/tasks/index.ts'
import { loadAcceptedList } from '../../model/voters/list.ts'
import { loadProofreader, saveProofreader } from '../../store/checks.ts'
import { accessOf, type DraftContent, profilesOf } from '../../store/draft.ts'
import { draftDocumentLink, plannedAppearance } from '../appearance/shown.ts'
import { electionPage } from '../elections/election-page.ts'
import { ballotsHtml, rulesLink, termsHtml } from '../elections/terms.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, IN_ENGLISH, list, type PageContent, paragraph } from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { electionForm, field } from '../frame/fields.ts'
import { formatOf, type LocalTexts } from '../frame/format.ts'
import { goToPage, linkLine, linkToPage, submitRow } from '../frame/patterns.ts'
import { reasonHtml } from '../frame/reason.ts'
import { drawProblems, type SigningView, signingPage } from '../frame/signing.ts'
import type { DeskPage, DeskPageRequest, PageResponse, RedirectResponse } from '../page.ts'
import { allotmentHtml } from '../series/parts.ts'
import { loadDraftLocale } from './preview.ts'
import { drawSteps } from './steps.ts'

export const publishPage: DeskPage = electionPage({ path: 'publish', show: showReview, submit: showReview })

async function showReview(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, now } = request
  const t = texts.publish
  const { uuid, folder, progress, snapshot } = election
  if (election.poll !== undefined) return leadOnward((await loadElection(request, election.poll)) ?? election)
  if (election.members.length > 0) return leadOnward(election)
  if (await correctedBy(folder)) return goToPage('correction', uuid)

  if (form?.names.includes('proofreader')) await saveProofreader(folder, form.text('proofreader'))
  const { draft, plan } = await planDraft(request, election)
  // An interrupted publication must go on with the same draft, even if an earlier desk checked less.
  const problems = draftProblems(draft, now, (await fetchDraftContext(request)).genesis)
  if (problems.some(({ code }) => !['paper-missing', 'group-alone'].includes(code) || !progress.isPublishing))
    return goToPage('draft', uuid, { check: 'yes' })

  const title = texts.draft.steps.review
  const steps = drawSteps(texts, uuid, 'review')
  if (lacksEligible(draft) && !progress.isPublishing)
    return { title, body: [steps, drawMessage(texts, (words) => words.draft['eligible-missing'])] }
  if (!plan.ok) return { title, body: [steps, drawRejection(texts, plan.error)] }

  const series = plan.value.papers?.series
  const voters = series && !progress.isPublishing ? await loadAcceptedList(folder, progress) : undefined
  const allotment = series && voters && allot(series, voters)
  const wards = allotment && allotmentHtml(texts, series, { ...allotment, doubts: [] })
  if (allotment?.faults.length) return { title, body: [steps, wards] }
  const summary = [steps, wards, await drawPlan(request, election, draft, plan.value)]
  if (snapshot.administrator === undefined) {
    const obstacle = paragraph(texts.elections.obstacles['not-administrator'])
    return { title, body: [summary, drawProblems(request, plan.value), obstacle, rulesLink(texts, uuid)] }
  }

  const { poll } = plan.value
  const shortList = checkMinimum(plan.value, progress.voters?.voters)
  const signing: SigningView<PublicationPlan> = {
    title,
    plan: { ...plan.value, warnings: [...(plan.value.warnings ?? []), ...shortList] },
    summary,
    more: await drawMore(texts, election, plan.value),
    button: poll ? t.publishGroups({ count: poll.names.length }) : t.publish,
    path: 'publish',
    fields: { election: uuid },
    sign: (approved, session) => sendDraft(request, folder, draft, approved, session),
    // The terms have all times, each with its meaning.
    statesDeadline: true,
  }
  return signingPage(request, signing, form)
}

/** Warns if the imported list has fewer voters than the count or an early end needs ballots. */
function checkMinimum({ content }: PublicationPlan, voters = Infinity): readonly Problem[] {
  const draft = content.drafts[0]!
  const { leastBallots = 0, closing } = provisionsOf({ ...draft, draft })
  const isEarly = voters >= leastBallots && closing !== undefined && closing.earliest < draft.closesAt
  const least = isEarly ? closing.leastVoters : leastBallots
  if (voters >= least) return []
  return [{ code: 'roll-too-short', message: (t) => t.ending.belowMinimum({ voters, least, isEarly }) }]
}

export function drawRejection(
  texts: Texts,
  { obstacle, detail }: Pick<ExchangePlanRejection, 'obstacle' | 'detail'>,
): PageContent {
  const reason = paragraph(texts.reasons.draft[obstacle ?? 'other'])
  const exact = paragraph(detail, { ...IN_ENGLISH, class: 'exact' })
  return [paragraph(texts.publish.refused), reasonHtml(texts, reason, exact)]
}

/** Leads to the files that are still missing, or else to the codes if this desk can make them now. */
function leadOnward({ uuid, progress, snapshot }: DeskElection): RedirectResponse {
  const makesCodes = progress.voters && isToDo(snapshot, 'codes')
  return goToPage(makesCodes && !lacksFiles(snapshot) ? 'codes' : 'publish-files', uuid)
}

export async function drawPlan(
  request: DeskPageRequest,
  election: DeskElection,
  content: DraftContent,
  plan: PublicationPlan,
): Promise<PageContent> {
  const { texts } = request
  const { papers, poll } = plan
  const draft = plan.content.drafts[0]!
  const words = await loadDraftLocale(texts)
  const ballots = (papers?.drafts ?? [{ ...draft, name: content.name }]).map((ballot, paper, drafts) => {
    const before = drafts.slice(0, paper).flatMap(({ questions }) => questions).length
    const documentAt = (question: number): string => draftDocumentLink(election.uuid, before + question)
    return { election: { ...ballot, draft: ballot }, look: { ...plannedAppearance(ballot), documentAt } }
  })

  const offices = await request.network!.knownOffices()
  const makers = plan.content.drafts
    .flatMap((paper) => findNamedCodeMaker({ ...paper, draft: paper }) ?? [])
    .map((key) => nameOf(offices, 'registrar', key))
  const terms = [
    ballotsHtml(words, ballots, papers?.series),
    termsHtml(texts, { ...draft, draft }, [
      poll !== undefined && [texts.publish.groups, listed(poll.names)],
      makers.length > 0 && [texts.publish.maker, listed([...new Set(makers)])],
      content.paperPlace !== undefined && [texts.publish.paperPlace, userText(content.paperPlace)],
    ]),
  ]

  const hasProfiles = content.questions
    .flatMap(profilesOf)
    .some((profile) => profile.statement || profile.picture)
  return [terms, drawAccess(texts, content, plan), hasProfiles && paragraph(texts.look.forever)]
}

/** Says that voters log in, and lists the steps before the opening with their deadlines. */
function drawAccess(texts: LocalTexts, content: DraftContent, plan: PublicationPlan): PageContent {
  const t = texts.enrolment
  const access = accessOf(content)
  if (access === 'letters') return undefined

  const { time } = formatOf(texts)
  const { opensAt } = plan.content.drafts[0]!
  const { first, reserve } = plan.schedules?.[0] ?? {}
  const steps = [
    t.enrolBefore({ time: time(first?.opensAt ?? opensAt) }),
    first && t.exchangeAt({ from: time(first.opensAt), to: time(first.closesAt) }),
    reserve && t.reserveAt({ time: time(reserve.opensAt) }),
    first && t.listBefore({ time: time(opensAt) }),
  ]
  const hint = plan.poll && first ? t.oneVoteEach : t.access[access].hint
  return [
    paragraph(t.access[access].text),
    details(texts.elections.parts.before, [paragraph(hint), list(steps)]),
  ]
}

async function drawMore(
  texts: Texts,
  { uuid, folder, snapshot }: DeskElection,
  { namesakes }: PublicationPlan,
): Promise<PageContent> {
  const links = namesakes.map((namesake) => linkToPage('election', namesake.uuid, userText(namesake.name)))
  const value = await loadProofreader(folder)
  const name = field({ name: 'proofreader', label: texts.draft.wasProofRead, value })
  const form = electionForm('publish', uuid, [name, submitRow(texts.save, undefined, 'secondary')])

  return [
    links.length > 0 && details(texts.editor.sameName, list(links)),
    !snapshot.files.isTried && linkLine('trial', uuid, texts.elections.tasks.trial),
    details(texts.publish.proofreader, form, value !== ''),
    rulesLink(texts, uuid),
  ]
}
