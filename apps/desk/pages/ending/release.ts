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
  type ReleaseOptions,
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
import { mergeProblems, type Problem } from '../../../office/base/diagnostics/problem.ts'
import { html, userText } from '../../../office/base/format/html.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { idOf } from '../../../office/network/queries/request-status.ts'
import { requestsOf, requestsOfKind } from '../../../office/network/queries/requests.ts'
import { readGroupAt } from '../../model/ending.ts'
import { type DeskElection, loadElection } from '../../model/load-election.ts'
import { registersOf } from '../../model/paper/carried.ts'
import { isPlain } from '../../model/paper/joined-acts.ts'
import { fetchLapsed } from '../../model/paper/late.ts'
import { needsOwnSignature } from '../../model/paper/status.ts'
import { fetchVotersHome } from '../../model/spares.ts'
import { findTask } from '../../model/tasks/index.ts'
import { leavesOutPapers } from '../../model/tasks/requests.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { oneOf } from '../../store/lists.ts'
import type { KnownVoter } from '../../store/paper.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import { groupActPage, nameTask, signRequest, type Visit } from '../changes/visit.ts'
import { taskLink } from '../elections/task-parts.ts'
import { details, heading, list, type PageContent, paragraph, subheading } from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { electionForm, hiddenFields } from '../frame/fields.ts'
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
import { addConsequences, refuseStalePlan } from '../frame/signing.ts'
import { showPart } from '../frame/view.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { linkParagraph, listIfAny } from '../parts.ts'
import { recordName } from '../phrases.ts'
import { drawLapsed } from '../polling/retract.ts'
import { drawCheckedName } from '../polling/search.ts'
import { pendingRequestsFor, signedHtml } from './parts.ts'

export const releasePage: DeskPage = groupActPage('release', nameTask('release'), answerRelease)

export const countOthersPage: DeskPage = groupActPage(
  'count-others',
  nameTask('count-others'),
  answerForOthers,
)

async function answerRelease(visit: Visit): Promise<PageResponse> {
  const { election, group, form, query, title, signer, now } = visit
  const { members } = group
  // Sealed ballots, and too few for a count, are released only at the clerk's wish.
  const isOpening = (query.open ?? form?.text('open')) === 'yes'
  const sealed = members.filter((member) => isOpening && needsAcceptance(member, now))
  const waiting = [...listDue(members, now), ...members.filter(awaitsTotals), ...sealed]
  if (!waiting.some((member) => isRegistrarOf(member, signer.publicKey))) return showStanding(visit)

  const asked = pendingRequestsFor('release', members, election)
  const [open] = asked.open
  if (!open && asked.signed.length > 0) return { title, body: await signedHtml(visit, election, asked) }

  if (!open && sealed.length > 0) {
    const named = sealed.filter(({ uuid }) => group.addsUp || uuid === (query.paper ?? form?.text('paper')))
    const chosen = named.length > 0 ? named : sealed
    const plan: Planner = (facts) => planRelease(chosen, signer, { ...facts, acceptDisclosure: true })
    const fields = { open: 'yes', paper: named[0]?.uuid ?? '' }
    if (chosen.every(hasCountBegun)) return signRequest(visit, plan({ now }), fields)
    return planWithChecks(visit, plan, (opening, all) => signRequest(visit, opening, all), fields)
  }

  const prior = findPriorCancellation(group, signer, now)
  if (prior !== undefined)
    return leavesOutPapers(prior, group)
      ? goToPage('count-others', group.id)
      : goToPage('request', group.id, { request: prior.id, does: 'sign' })

  return planWithChecks(
    visit,
    (facts) =>
      open ? planSignature(group, idOf(open[0]!), signer, facts) : planRelease(members, signer, facts),
    async (plan, fields) => showSigning(visit, await addConsequences(visit, plan), fields),
  )
}

/** Cancels the ballot papers with too few ballots and releases the others, with one signature. */
async function answerForOthers(visit: Visit): Promise<PageResponse> {
  const { texts, election, group, signer, now } = visit
  const next = linkTo('election', election.uuid)
  const offer = findOffer('count-others', group, election.snapshot)
  if (!election.papers || !offer.ok) return { goTo: next }

  const figures = wordShortages(group, offer.value, await loadChangeLocale(texts, group.slowest))
  const reason =
    requestsOf(offer.value.short, now).find((one) => leavesOutPapers(one, group))?.asked?.reason ??
    (reasonError(figures) ? texts.elections.obstacles['too-few'] : announcingNothing(figures))
  return planWithChecks(
    visit,
    (facts) => planCountOfOthers(group, reason, signer, facts),
    (plan, fields) => signRequest(visit, plan, fields, { next }),
  )
}

function listDue(members: readonly Member[], now: number): readonly Member[] {
  return requestsOfKind('release', members, now).map(({ member }) => member)
}

type Planner = (facts: ReleaseOptions) => ReleasePlan
type Fields = Readonly<Record<string, string>>

/**
 * Shows what must come before a release: other work, a revocation, or the question about the paper voters from
 * before a correction. If nothing must, passes the plan to `show`, with the answer among the fields.
 */
async function planWithChecks(
  visit: Visit,
  makePlan: Planner,
  show: (plan: AnyPlan, fields: Fields) => Promise<PageResponse>,
  fields: Fields = {},
): Promise<PageResponse> {
  const { texts, election, group, form, path, title, now } = visit
  const facts = await loadFacts(visit, group)
  if ('obstacle' in facts) return { title, body: facts.obstacle }

  const earlierPaper = oneOf(['struck', 'void'] as const, form?.text('earlierPaper'))
  const plan = makePlan({ ...facts, earlierPaper, now })
  const { revocation } = plan
  if (revocation?.isSigned)
    return {
      title,
      body: await signedHtml(visit, election, pendingRequestsFor('remove', [memberOf(revocation)], election)),
    }
  if (revocation) return signRequest(visit, plan, fields)

  const bars = plan.problems.filter(({ isBarring }) => isBarring)
  if (bars.length === 0) return show(plan, { ...fields, ...(earlierPaper && { earlierPaper }) })

  const copies = selectNamed(plan, bars)
  const voters = copies.flatMap(({ uuid }) => facts.uncarried.get(uuid) ?? [])
  const body = [
    bars.map(({ code, message }) => drawMessage(texts, message, code)),
    listIfAny(voters.map((voter) => drawCheckedName(texts, voter, false))),
    list(unique(await fetchHomes(visit, copies)).map((home) => taskLink(texts, 'paper', home))),
    electionForm(path, election.uuid, [
      hiddenFields(fields),
      answerButtons('earlierPaper', [
        voters.length === 0 && [texts.ending.allStruck, 'struck'],
        [texts.ending.allVoid, 'void'],
      ]),
    ]),
  ]
  return { title, body }
}

/** Returns the elections of a plan that these problems are about. */
function selectNamed({ requests }: AnyPlan, problems: readonly Problem[]): readonly Member[] {
  return requests.map(memberOf).filter(({ uuid }) => problems.some(({ field }) => field?.[0] === uuid))
}

/** Ballot papers share their pages for strikes and totals. Each electorate of a poll has its own. */
function fetchHomes(request: DeskPageRequest, members: readonly Member[]): Promise<readonly string[]> {
  return mapAsync(members, (member) => fetchVotersHome(request, member))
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
  const members = group.members.map(prior.expect)
  const isDue = listDue(members, now).some((member) => isRegistrarOf(member, signer.publicKey))
  if (!isDue || findPriorCancellation(group, signer, now)) return undefined

  const facts = await loadFacts(request, group, prior)
  if ('obstacle' in facts) return undefined
  const plan = await addConsequences(request, planRelease(members, signer, { ...facts, group: members, now }))
  return isPlain(plan) && plan.requests.length > 0 ? plan : undefined
}

/** Loads what the checks of a release need, or else draws the strikes or totals that must come first. */
async function loadFacts(
  request: DeskPageRequest,
  group: GroupModel,
  { expect, strikesIn }: PriorActs = NO_ACTS,
): Promise<ReleaseFacts<KnownVoter> | { readonly obstacle: PageContent }> {
  const { texts, network } = request
  const { obstacles, tasks } = texts.elections
  const homes: DeskElection[] = []
  for (const id of unique(await fetchHomes(request, group.members.filter(awaitsCount)))) {
    const home = await loadElection(request, id)
    if (home === undefined || !isRegistrar(home.snapshot)) continue
    if (id !== strikesIn && needsOwnSignature(home.snapshot.files.paper))
      return { obstacle: [paragraph(obstacles['not-struck']), buttonLine('paper', id, tasks.paper)] }
    if ((await fetchLapsed(request, home)).length > 0) return { obstacle: drawLapsed(texts, id) }
    homes.push(home)
  }

  const facts = await loadReleaseFacts(await network!.client(), group, registersOf(request, homes))
  const links = group.members
    .map(expect)
    .filter(awaitsTotals)
    .map(({ uuid, title }) => linkToPage('totals', uuid, html`${tasks.totals}: ${userText(title)}`))
  return links.length > 0 && facts.missed.length === 0
    ? { obstacle: [paragraph(obstacles['no-totals']), list(links)] }
    : facts
}

/** Shows the figures for signing. If they are in doubt, first asks whether the clerk can put them right. */
async function showSigning(visit: Visit, plan: AnyPlan, answers: Fields): Promise<PageResponse> {
  const { texts, election, group, form, title } = visit
  const { uuid, slowest, snapshot } = election
  const t = texts.ending
  const fields = { ...answers, despite: hashOfPlan(plan) }
  const doubtful = selectNamed(
    plan,
    plan.problems.filter(({ code }) => code !== 'request-waits'),
  )
  const lacksCopy = plan.problems.some(({ code }) => code === 'paper-cancelled')
  if ((doubtful.length === 0 && !lacksCopy) || form?.text('despite') === fields.despite) {
    const more = snapshot.files.allowsPaper !== false && details(t.mend, mendsHtml(visit, uuid, [slowest!]))
    return signRequest(visit, plan, fields, { more, statesDeadline: true })
  }

  const released = plan.requests.map(memberOf)
  const homes = await fetchHomes(visit, released)
  const body = [
    await showPart(texts, listChecks(released, group.members)),
    mergeProblems(plan.problems).map(({ code, message }) => drawMessage(texts, message, code)),
    heading(t.canMend),
    [...groupBy(doubtful, (one) => homes[uuidsOf(released).indexOf(one.uuid)]!)].map(([home, papers]) => [
      new Set(homes).size > 1 && subheading(recordName(papers[0]!)),
      mendsHtml(visit, home, papers),
    ]),
    lacksCopy && linkLine('election', uuid, texts.draft.toTasks),
    doubtful.length > 0 && paragraph(t.despiteStory),
    electionForm('release', uuid, [hiddenFields(fields), submitRow(t.despite, undefined, 'secondary')]),
  ]
  return { title, body, errors: refuseStalePlan(visit, form) }
}

/** Links to the pages that correct an election's strikes and totals. */
function mendsHtml({ texts }: DeskPageRequest, election: string, members: readonly Member[]): PageContent {
  return list([
    taskLink(texts, 'paper', election),
    members.some(takesUnstrikes) && linkToPage('unstrike', election, texts.unstrike.agreed),
    members.some(({ hasPaperTotals }) => hasPaperTotals) && taskLink(texts, 'totals', election),
  ])
}

/** Says why there is nothing to sign. If this page has signed, and has nothing to report, leads to the tasks. */
async function showStanding({
  texts,
  work,
  election,
  group: { members },
  title,
  now,
}: Visit): Promise<PageResponse> {
  const { uuid, slowest, snapshot } = election
  const last = work.at(linkTo('release', uuid))
  if (last?.state === 'done' && last.warnings.length === 0) return goToPage('election', uuid)

  const { wait } = wordCourse(members.find(awaitsCount) ?? slowest!, await loadChangeLocale(texts, slowest!))
  const obstacle =
    findTask(snapshot, 'release')?.obstacle ?? (hasEndedWithoutResult(slowest) ? 'abandoned' : 'not-closed')
  if (wait.length === 0 && !members.some(hasCountBegun))
    return messageScreen(title, texts.elections.obstacles[obstacle])
  const body = [
    paragraphs(wait.length > 0 ? wait : [texts.ending.begun]),
    members.some((one) => needsAcceptance(one, now)) &&
      linkParagraph(linkTo('release', uuid, { open: 'yes' }), texts.disclosure.optional),
    buttonLine('election', uuid, texts.continue),
  ]
  return { title, body }
}
