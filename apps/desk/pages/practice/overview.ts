/** The first page of the practice. For each election, it leads from the clerk's own ballot to the result. */

import type { Member } from '../../../../client/group/member.ts'
import { writeLink } from '../../../../client/links.ts'
import { letterLink } from '../../../../client/voting/letter-link.ts'
import { mapAsync, sortDescending } from '../../../../core/base/lists.ts'
import { awaitsCount, hasResult, takesBallots } from '../../../../core/ledger/record/status.ts'
import { canClosePractice, countPracticeVoters } from '../../../office/acts/practice.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { folderOf } from '../../model/desk.ts'
import { loadElection } from '../../model/load-election.ts'
import { liveAmong } from '../../model/members.ts'
import { NEIGHBOURS_MAX } from '../../model/practice/limits.ts'
import { hasClerkVoted, loadCodeHolders, neighboursVote } from '../../model/practice/neighbours.ts'
import { closeAndCount, holdSample } from '../../model/practice/sample.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import {
  actions,
  block,
  heading,
  link,
  linkButton,
  list,
  NEW_TAB,
  type PageContent,
  paragraph,
  remark,
  section,
  subheading,
} from '../frame/components.ts'
import { button, electionForm, postForm } from '../frame/fields.ts'
import { buttonLine, linkToPage, submitRow } from '../frame/patterns.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { buttonParagraph, sideButton } from '../parts.ts'
import { beginRecount } from '../results/result.ts'

export const OVERVIEW = 'overview'

export const overviewPage: DeskPage = {
  path: OVERVIEW,
  show: async (request) => workingScreen(request, OVERVIEW) ?? drawOverview(request),
  submit: async (request, form) => {
    const { work } = request
    const { does } = form
    const uuid = form.text('election')
    if (does === 'sample') await beginSample(request)
    if (does === 'neighbours')
      await work.begin(OVERVIEW, () => neighboursVote(request, folderOf(request, uuid)))
    if (does === 'close')
      await work.begin(OVERVIEW, async (reporter) => {
        await closeAndCount(request, uuid, reporter)
        // The page of the result leads on to the declaration only after a recount.
        const election = await loadElection(request, uuid)
        if (election) await beginRecount(request, election, 'result')
      })
    return { goTo: OVERVIEW }
  },
}

/** Starts the work on a new sample election, whose progress this page shows. */
export function beginSample(request: DeskPageRequest): Promise<void> {
  return request.work.begin(OVERVIEW, (reporter) => holdSample(request, reporter))
}

async function drawOverview(request: DeskPageRequest): Promise<DeskScreen> {
  const { texts, folder, network } = request
  const t = texts.practice
  const live = liveAmong(await network!.knownMembers(await electionsIn(folder)))
  const members = sortDescending(live, ({ planned }) => planned.opensAt)
  const ownBallots = await mapAsync(members, (member) => hasClerkVoted(request, member))
  const version = [...members.map(({ status }) => status), ...ownBallots].join()

  return {
    title: t.title,
    body: [
      workReport(request, OVERVIEW),
      block(
        { id: 'elections', 'data-follows': OVERVIEW, 'data-version': version },
        await mapAsync(members, (member, i) => electionSection(request, member, ownBallots[i])),
      ),
      heading(t.real),
      paragraph(t.realStory),
      buttonParagraph('../operator', t.operator.title, 'secondary'),
      heading(t.more),
      list([
        link('new', t.own),
        link('sample-voters', t.voters),
        link('../try', t.afresh),
        link('../elections', t.leave),
      ]),
      postForm(OVERVIEW, submitRow(t.another, 'sample', 'secondary')),
    ],
  }
}

/** Draws one election: how many people have voted, and the clerk's next step. */
export async function electionSection(
  request: DeskPageRequest,
  member: Member,
  hasVoted = false,
): Promise<Html> {
  const t = request.texts.practice
  const election = member.uuid
  const [page = ''] = (await request.folder.settings.read()).page
  const steps = takesBallots(member)
    ? [await votingStep(request, member, page, hasVoted), closingStep(request, member, hasVoted)]
    : []

  return section({}, [
    heading(userText(member.title)),
    member.isVotedOn &&
      paragraph(t.voted({ count: countPracticeVoters(member) }), {
        id: `voted-${election}`,
        'data-live': true,
      }),
    hasVoted ? steps.toReversed() : steps,
    awaitsCount(member) && buttonLine('election', election, request.texts.continue),
    hasResult(member) && resultStep(request, member),
    list([
      linkToPage('election', election, t.tasks),
      link(writeLink({ page: 'results', id: election }, page), t.observe, NEW_TAB),
    ]),
  ])
}

async function votingStep(
  { texts, folder: desk }: DeskPageRequest,
  { uuid, voted }: Member,
  page: string,
  hasVoted: boolean,
): Promise<PageContent> {
  const t = texts.practice
  const folder = new ElectionFolder(desk, uuid)
  const [clerk, ...neighbours] = await loadCodeHolders(folder)
  if (clerk === undefined) return undefined

  const voting = letterLink(page, uuid, clerk.credential)
  const { letters } = await folder.progress.read()
  return [
    hasVoted
      ? paragraph(t.hasVoted({ name: clerk.name }))
      : [subheading(t.first), paragraph(t.voteStory({ name: clerk.name }))],
    actions(
      linkButton(voting, hasVoted ? t.voteAgain : t.vote, hasVoted ? 'secondary' : 'primary', NEW_TAB),
      letters && linkButton(linkTo('letters-file', uuid, { letter: 0 }), t.letter, 'secondary', NEW_TAB),
      voted < Math.min(neighbours.length, NEIGHBOURS_MAX) &&
        electionForm(OVERVIEW, uuid, button(t.neighbours, 'neighbours', 'secondary')),
    ),
  ]
}

/** Leads to the result, and once that is declared, to its declaration. */
function resultStep({ texts }: DeskPageRequest, { uuid, status, waitsFor }: Member): Html {
  const { result } = texts.practice
  const { declare, declaration } = texts.elections.tasks
  if (status === 'declared')
    return actions(linkButton(linkTo('declaration', uuid), declaration), sideButton('result', uuid, result))
  return actions(linkButton(linkTo('result', uuid), result), waitsFor && sideButton('declare', uuid, declare))
}

function closingStep(
  { texts: { practice: t }, now }: DeskPageRequest,
  member: Member,
  isNext: boolean,
): PageContent {
  if (!canClosePractice(member, now)) return remark(t.cannotClose)
  return electionForm(OVERVIEW, member.uuid, [
    subheading(isNext ? t.now : t.second),
    paragraph(t.closeStory),
    submitRow(t.close, 'close', isNext ? undefined : 'secondary'),
  ])
}
