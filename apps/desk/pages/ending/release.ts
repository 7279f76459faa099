/** The pages on which registrars compare ballots and voters, and release the count: of all ballot papers, or some. */

import { isRegistrarOf, type Member, memberOf } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { mapAsync, unique } from '../../../../core/base/lists.ts'
import { awaitsCount, hasCountBegun, hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { planSignature } from '../../../office/acts/cosign.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { hashOfPlan } from '../../../office/acts/plan.ts'
import {
  awaitsTotals,
  loadReleaseFacts,
  needsAcceptance,
  planRelease,
  type ReleaseFacts,
  type ReleasePlan,
} from '../../../office/acts/release/release.ts'
import {
  findPriorCancellation,
  planCountOfOthers,
  wordShortages,
} from '../../../office/acts/release/short-papers.ts'
import { listChecks } from '../../../office/acts/release/view.ts'
import { announcingNothing } from '../../../office/acts/requests/announcement.ts'
import { wordCourse } from '../../../office/acts/requests/overview.ts'
import type { AnyPlan } from '../../../office/acts/requests/plan.ts'
import { reasonError } from '../../../office/acts/requests/requests.ts'
import { takesUnstrikes } from '../../../office/acts/strike/unstrike.ts'
import { mergeProblems } from '../../../office/base/diagnostics/problem.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import { idOf } from '../../../office/network/queries/request-status.ts'
import { requestsOf } from '../../../office/network/queries/requests.ts'
import { readGroupAt } from '../../model/ending.ts'
import { type DeskElection, loadElection, whyNoRecord } from '../../model/load-election.ts'
import { registersOf } from '../../model/paper/carried.ts'
import { isPlain } from '../../model/paper/joined-acts.ts'
import { fetchLapsed } from '../../model/paper/late.ts'
import { needsOwnSignature } from '../../model/paper/status.ts'
import { fetchVotersHome } from '../../model/spares.ts'
import { findTask } from '../../model/tasks/index.ts'
import { leavesOutPapers } from '../../model/tasks/requests.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import type { KnownVoter } from '../../store/paper.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { actPage } from '../elections/election-page.ts'
import { taskLink } from '../elections/task-parts.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, heading, list, type PageContent, paragraph, subheading } from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { electionForm, hiddenFields, postForm } from '../frame/fields.ts'
import {
  answerButtons,
  buttonLine,
  goToPage,
  linkLine,
  linkToPage,
  messageScreen,
  paragraphs,
  submitRow,
} from '../frame/patterns.ts'
import { type ActSigning, addConsequences, refuseStalePlan, signAct } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph, listIfAny } from '../parts.ts'
import { recordName } from '../phrases.ts'
import { drawLapsed } from '../polling/retract.ts'
import { drawCheckedName } from '../polling/search.ts'
import { pendingRequestsFor, signedHtml, signingAt } from './parts.ts'

export const releasePage: DeskPage = actPage('release', answerRelease)

export const countOthersPage: DeskPage = actPage('count-others', answerForOthers)

async function answerRelease(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, now } = request
  const title = texts.elections.tasks.release
  if (election.slowest === undefined) return messageScreen(title, whyNoRecord(request, election))

  const group = await readGroupAt(request, election)
  const all = group.members
  const { registrar: publicKey } = election.snapshot
  const uncounted = all.filter(awaitsTotals)
  // Sealed ballots, and too few for a count, are released only at the clerk's wish.
  const isOpening = (request.query.open ?? form?.text('open')) === 'yes'
  const sealed = all.filter((member) => isOpening && needsAcceptance(member, now))
  const due = requestsOf(all, now).flatMap(({ kind, member }) => (kind === 'release' ? [member] : []))
  if (
    publicKey === undefined ||
    ![...due, ...uncounted, ...sealed].some((member) => isRegistrarOf(member, publicKey))
  )
    return hasReleased(request, election)
      ? goToPage('election', election.uuid)
      : { title, body: await standingHtml(request, election, all) }

  const asked = pendingRequestsFor('release', all, election)
  const [open] = asked.open
  if (!open && asked.signed.length > 0) return { title, body: await signedHtml(request, election, asked) }

  const earlier = readEarlierPaper(form)
  if (!open && sealed.length > 0) {
    const named = sealed.filter(
      (member) => group.addsUp || member.uuid === (request.query.paper ?? form?.text('paper')),
    )
    const chosen = named.length > 0 ? named : sealed
    const facts = chosen.every(hasCountBegun) ? { group: all } : await loadFacts(request, group)
    if ('obstacle' in facts) return { title, body: facts.obstacle }
    const opening = planRelease(chosen, { publicKey }, { ...facts, ...earlier, acceptDisclosure: true, now })
    const fields = { open: 'yes', paper: named[0]?.uuid ?? '' }
    const bar = await showBar(request, title, signingAt('release', election, opening, fields), facts)
    return bar ?? signAct(request, signingAt('release', election, opening, { ...fields, ...earlier }), form)
  }

  const prior = findPriorCancellation(group, { publicKey }, now)
  if (prior !== undefined)
    return {
      goTo: leavesOutPapers(prior, group)
        ? linkTo('count-others', group.id)
        : linkTo('request', group.id, { request: prior.id, does: 'sign' }),
    }

  const releaseFacts = await loadFacts(request, group)
  if ('obstacle' in releaseFacts) return { title, body: releaseFacts.obstacle }
  const plan = open
    ? planSignature(group, idOf(open[0]!), { publicKey }, { ...releaseFacts, ...earlier, now })
    : planRelease(all, { publicKey }, { ...releaseFacts, ...earlier, now })
  if (plan.revocation) return showRevocation(request, election, 'release', plan, plan.revocation, form)
  const bar = await showBar(request, title, signingAt('release', election, plan), releaseFacts)
  return bar ?? showSigning(request, election, await addConsequences(request, plan), all, form)
}

/** Reads the answer to the question of {@link showBar}. The result fits a plan's options, and a form's fields. */
function readEarlierPaper(form?: SubmittedForm): { readonly earlierPaper?: 'struck' | 'void' } {
  const earlierPaper = form?.text('earlierPaper')
  return earlierPaper === 'struck' || earlierPaper === 'void' ? { earlierPaper } : {}
}

/** Asks about the paper voters from before a correction, if they bar a release. */
async function showBar(
  request: DeskPageRequest,
  title: string,
  { plan, path, fields }: ActSigning<AnyPlan>,
  { uncarried }: Partial<ReleaseFacts<KnownVoter>>,
): Promise<PageResponse | undefined> {
  const { texts } = request
  const bars = plan.problems.filter(({ isBarring }) => isBarring)
  if (bars.length === 0) return undefined

  const copies = plan.requests
    .map(memberOf)
    .filter(({ uuid }) => bars.some(({ field }) => field?.[0] === uuid))
  const voters = copies.flatMap(({ uuid }) => uncarried?.get(uuid) ?? [])
  const homes = unique(await mapAsync(copies, (copy) => fetchVotersHome(request, copy)))
  const body = [
    bars.map(({ code, message }) => drawMessage(texts, message, code)),
    listIfAny(voters.map((voter) => drawCheckedName(texts, voter, false))),
    list(homes.map((home) => taskLink(texts, 'paper', home))),
    postForm(path, [
      hiddenFields(fields),
      answerButtons('earlierPaper', [
        voters.length === 0 && [texts.ending.allStruck, 'struck'],
        [texts.ending.allVoid, 'void'],
      ]),
    ]),
  ]
  return { title, body }
}

/** Cancels the ballot papers with too few ballots and releases the others, with one signature. */
async function answerForOthers(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, now } = request
  const { uuid, snapshot } = election
  const next = linkTo('election', uuid)
  const group = election.papers && (await readGroupAt(request, election))
  const offer = group && findOffer('count-others', group, snapshot)
  if (!group || !offer?.ok) return { goTo: next }

  const papers = offer.value
  const publicKey = snapshot.registrar!
  const title = texts.elections.tasks['count-others']
  const releaseFacts = await loadFacts(request, group)
  if ('obstacle' in releaseFacts) return { title, body: releaseFacts.obstacle }
  const figures = wordShortages(group, papers, await loadChangeLocale(texts, group.slowest))
  const newReason = reasonError(figures) ? texts.elections.obstacles['too-few'] : announcingNothing(figures)
  const reason =
    requestsOf(papers.short, now).find((one) => leavesOutPapers(one, group))?.asked?.reason ?? newReason
  const earlier = readEarlierPaper(form)
  const plan = planCountOfOthers(group, reason, { publicKey }, { ...releaseFacts, ...earlier, now })
  if (plan.revocation) return showRevocation(request, election, 'count-others', plan, plan.revocation, form)
  const bar = await showBar(request, title, signingAt('count-others', election, plan), releaseFacts)
  return bar ?? signAct(request, { ...signingAt('count-others', election, plan, earlier), next }, form)
}

/** What the registrar signs just before a release, with the same click. */
interface PriorActs {
  /** Returns an election as it will be after these acts. */
  readonly expect: (member: Member) => Member
  /** The id of the election whose ticked voters they strike off. */
  readonly strikesIn?: string | undefined
}

const NO_ACTS: PriorActs = { expect: (member) => member }

/** Plans a release with all checks of its page. Returns undefined unless that page would show only the figures. */
export async function planPlainRelease(
  request: DeskPageRequest,
  election: DeskElection,
  prior: PriorActs = NO_ACTS,
): Promise<AnyPlan | undefined> {
  const { now } = request
  const group = await readGroupAt(request, election)
  const signer = { publicKey: election.snapshot.registrar! }
  const all = group.members.map(prior.expect)
  const isDue = requestsOf(all, now).some(
    ({ kind, member }) => kind === 'release' && isRegistrarOf(member, signer.publicKey),
  )
  if (!isDue || findPriorCancellation(group, signer, now)) return undefined

  const releaseFacts = await loadFacts(request, group, prior)
  if ('obstacle' in releaseFacts) return undefined
  const plan = await addConsequences(request, planRelease(all, signer, { ...releaseFacts, group: all, now }))
  return isPlain(plan) && plan.requests.length > 0 ? plan : undefined
}

/** Loads what the checks of a release need, or else draws the work that must come first. */
async function loadFacts(
  request: DeskPageRequest,
  group: GroupModel,
  { expect, strikesIn }: PriorActs = NO_ACTS,
): Promise<ReleaseFacts<KnownVoter> | { readonly obstacle: PageContent }> {
  const all = group.members
  const closed = all.filter(awaitsCount)
  const homes: DeskElection[] = []
  for (const id of new Set(await mapAsync(closed, (one) => fetchVotersHome(request, one)))) {
    const home = await loadElection(request, id)
    if (home === undefined || !isRegistrar(home.snapshot)) continue
    const obstacle = await strikesHtml(request, home, home.uuid === strikesIn)
    if (obstacle) return { obstacle }
    homes.push(home)
  }

  const client = await request.network!.client()
  const releaseFacts = await loadReleaseFacts(client, group, registersOf(request, homes))
  const uncounted = all.map(expect).filter(awaitsTotals)
  return uncounted.length > 0 && releaseFacts.missed.length === 0
    ? { obstacle: totalsHtml(request, uncounted) }
    : releaseFacts
}

/** Whether this page has signed, and has nothing to report about that. */
function hasReleased({ work }: DeskPageRequest, { uuid }: DeskElection): boolean {
  const last = work.at(linkTo('release', uuid))
  return last?.state === 'done' && last.warnings.length === 0
}

/** Shows the figures for signing. If they are in doubt, first asks whether the clerk can put them right. */
async function showSigning(
  request: DeskPageRequest,
  election: DeskElection,
  plan: AnyPlan,
  all: readonly Member[],
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const t = texts.ending
  const title = texts.elections.tasks.release
  const members = plan.requests.map(memberOf)
  const hasPaper = election.snapshot.files.allowsPaper !== false
  const despite = hashOfPlan(plan)
  const fields = { ...readEarlierPaper(form), despite }
  const doubtful = members.filter(({ uuid }) =>
    plan.problems.some(({ code, field }) => code !== 'request-waits' && field?.[0] === uuid),
  )
  const lacksCopy = plan.problems.some(({ code }) => code === 'paper-cancelled')
  if ((doubtful.length > 0 || lacksCopy) && form?.text('despite') !== despite) {
    // Ballot papers share their pages for strikes and totals. Each electorate of a poll has its own.
    const homes = await mapAsync(members, (one) => fetchVotersHome(request, one))
    const body = [
      await showPart(texts, listChecks(members, all)),
      mergeProblems(plan.problems).map(({ code, message }) => drawMessage(texts, message, code)),
      heading(t.canMend),
      [...groupBy(doubtful, (one) => homes[members.indexOf(one)]!)].map(([home, papers]) => [
        new Set(homes).size > 1 && subheading(recordName(papers[0]!)),
        mendsHtml(request, home, papers),
      ]),
      lacksCopy && linkLine('election', election.uuid, texts.draft.toTasks),
      doubtful.length > 0 && paragraph(t.despiteStory),
      electionForm('release', election.uuid, [
        hiddenFields(fields),
        submitRow(t.despite, undefined, 'secondary'),
      ]),
    ]
    return { title, body, errors: refuseStalePlan(request, form) }
  }

  const more = hasPaper && details(t.mend, mendsHtml(request, election.uuid, [election.slowest!]))
  return signAct(
    request,
    { ...signingAt('release', election, plan, fields), more, statesDeadline: true },
    form,
  )
}

/** Links to the pages that correct an election's strikes and totals. */
function mendsHtml({ texts }: DeskPageRequest, election: string, members: readonly Member[]): PageContent {
  return list([
    taskLink(texts, 'paper', election),
    members.some(takesUnstrikes) && linkToPage('unstrike', election, texts.unstrike.agreed),
    members.some(({ hasPaperTotals }) => hasPaperTotals) && taskLink(texts, 'totals', election),
  ])
}

/** Leads to the strikes that this registrar must still sign; undefined if there are none. */
async function strikesHtml(
  request: DeskPageRequest,
  home: DeskElection,
  signsTicks: boolean,
): Promise<PageContent> {
  const { texts } = request

  if (!signsTicks && needsOwnSignature(home.snapshot.files.paper))
    return [
      paragraph(texts.elections.obstacles['not-struck']),
      buttonLine('paper', home.uuid, texts.elections.tasks.paper),
    ]
  return (await fetchLapsed(request, home)).length > 0 ? drawLapsed(texts, home.uuid) : undefined
}

function totalsHtml({ texts: { elections: t } }: DeskPageRequest, members: readonly Member[]): PageContent {
  const links = members.map(({ uuid, title }) =>
    linkToPage('totals', uuid, html`${t.tasks.totals}: ${userText(title)}`),
  )
  return [paragraph(t.obstacles['no-totals']), list(links)]
}

/** Shows the revocation that must come before the release. */
async function showRevocation(
  request: DeskPageRequest,
  election: DeskElection,
  path: string,
  plan: AnyPlan,
  revocation: NonNullable<ReleasePlan['revocation']>,
  form?: SubmittedForm,
): Promise<PageResponse> {
  if (revocation.isSigned)
    return {
      title: request.texts.elections.tasks.release,
      body: await signedHtml(
        request,
        election,
        pendingRequestsFor('remove', [memberOf(revocation)], election),
      ),
    }
  return signAct(request, signingAt(path, election, plan), form)
}

/** Says why there is nothing to sign. */
async function standingHtml(
  request: DeskPageRequest,
  { uuid, slowest, snapshot }: DeskElection,
  all: readonly Member[],
): Promise<PageContent> {
  const { texts } = request
  const lines = wordCourse(all.find(awaitsCount) ?? slowest!, await loadChangeLocale(texts, slowest!)).wait
  const obstacle =
    findTask(snapshot, 'release')?.obstacle ?? (hasEndedWithoutResult(slowest) ? 'abandoned' : 'not-closed')
  if (lines.length === 0 && !all.some(hasCountBegun)) return paragraph(texts.elections.obstacles[obstacle])
  return [
    paragraphs(lines.length > 0 ? lines : [texts.ending.begun]),
    all.some((one) => needsAcceptance(one, request.now)) &&
      linkParagraph(linkTo('release', uuid, { open: 'yes' }), texts.disclosure.optional),
    buttonLine('election', uuid, texts.continue),
  ]
}
