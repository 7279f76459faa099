/** The page "Changes and corrections": the waiting requests, the changes that are possible, and those that were made. */

import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { compact, without } from '../../../../core/base/lists.ts'
import { awaitsCount, hasEndedWithoutResult, isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import { takesVoterChanges } from '../../../office/acts/code-change/code-change.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { awaitsTotals } from '../../../office/acts/release/release.ts'
import { CHANGE_ACTS, reopeningProblems } from '../../../office/acts/requests/changes.ts'
import { signerNames } from '../../../office/acts/requests/outcome.ts'
import { listMadeChanges, wordCourse } from '../../../office/acts/requests/overview.ts'
import { affectedBy } from '../../../office/acts/requests/subjects.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { requestsOfKind } from '../../../office/network/queries/requests.ts'
import { readGroupAt } from '../../model/ending.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { loadVote } from '../../model/vote.ts'
import { electionPage } from '../elections/election-page.ts'
import { correctionsHtml, papersHtml } from '../elections/papers.ts'
import { shortageChoices, waitHtml } from '../elections/standing.ts'
import { taskLink } from '../elections/task-parts.ts'
import {
  details,
  heading,
  link,
  list,
  type PageContent,
  paragraph,
  withDetailBelow,
} from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { translate } from '../frame/message.ts'
import { linkToPage, messageScreen } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { listBelow } from '../parts.ts'
import { actName, recordName, timeText } from '../phrases.ts'
import { copyHtml } from './copy.ts'
import { courseHtml, loadChangeLocale } from './parts.ts'
import { requestHtml, requestsIn } from './request.ts'

export const changesPage: DeskPage = electionPage({ path: 'changes', show })

async function show(request: DeskPageRequest, election: DeskElection): Promise<DeskScreen> {
  const { texts, now } = request
  const { slowest } = election
  const t = texts.plans
  if (slowest === undefined) return messageScreen(t.title, whyNoRecord(request, election))

  const group = await readGroupAt(request, election)
  const members = affectedBy('close', group, now)
  const words = await loadChangeLocale(texts, slowest)
  // A change of one voter has another id on each ballot paper.
  const wholes = groupBy(requestsIn(members, now), ([id, [first]]) =>
    first!.whole ? toHex(first!.whole.id) : id,
  )
  const requests = Array.from(wholes.values(), (parts) =>
    requestHtml(
      request,
      election,
      words,
      parts.flatMap(([, parts]) => parts),
    ),
  )

  const offers = await drawOffers(request, election, group, group.roster ? members : group.selected)
  const offices = await request.network!.knownOffices()
  const drawChange = (made: ReturnType<typeof listMadeChanges>[number]): Html => {
    const names = words.format.names(signerNames(made, offices))
    const line = lineHtml(made.text)
    return names === ''
      ? line
      : withDetailBelow(line, `${translate(say.signing.signed, texts.tag)}: ${names}`)
  }
  const history = members
    .filter(({ changes }) => changes.length > 0)
    .map((member) => [
      members.length > 1 && paragraph(recordName(member)),
      list(listMadeChanges(member, words).map(drawChange), 'rows'),
    ])
  const { outages } = wordCourse(slowest, words)

  return {
    title: t.title,
    statesDeadline: slowest.countBeginsBy !== undefined,
    body: [
      awaitsCount(slowest) ? await waitHtml(request, election, slowest) : await courseHtml(request, slowest),
      members.some(({ lacksPaperTotals }) => lacksPaperTotals) &&
        reopeningProblems(members, now).map(({ message }) => drawMessage(texts, message)),
      requests.length > 0 && [heading(t.requests), requests],
      listBelow(heading(t.offers), offers, 'rows'),
      hasEndedWithoutResult(slowest)
        ? await copyHtml(request, election, slowest)
        : offers.length === 0 && paragraph(t.nothing),
      await papersHtml(request, election),
      history.length > 0 && details(words.changes.headings.history, history),
      outages.length > 0 && details(words.changes.headings.outages, list(outages)),
    ],
  }
}

/** Links to the acts that this clerk can do with the selected members. */
async function drawOffers(
  request: DeskPageRequest,
  election: DeskElection,
  group: GroupModel,
  selected: readonly Member[],
): Promise<readonly PageContent[]> {
  const { texts, now } = request
  const { uuid, snapshot, slowest } = election
  const hasSeat = isRegistrar(snapshot)
  const offered = without(CHANGE_ACTS, ['correct', 'reopen']).filter(
    (act) => findOffer(act, group, snapshot).ok,
  )
  // The withdrawal of a draft needs fewer signatures than its cancellation.
  const changes = without(offered, offered.includes('draft') ? ['cancel'] : [])

  const { terms, isVotedOn, planned, voted } = slowest!
  const { earliest = Infinity, leastVoters = 0 } = terms.closing ?? {}
  const canEndEarly = isVotedOn && isBeforeClosing(slowest!) && earliest < planned.closesAt
  const closingNeeds = compact([
    canEndEarly && voted < leastVoters && texts.meeting.tooFew({ count: leastVoters }),
    canEndEarly &&
      now < earliest &&
      `${translate(say.terms.earliest, texts.tag)}: ${timeText(texts, earliest)}`,
  ])

  return compact<PageContent>([
    ...shortageChoices(texts, election, group).map(([address, name]) => link(address, name)),
    hasSeat && selected.some(takesVoterChanges) && linkToPage('spares', uuid, texts.spares.title),
    ...changes.map((act) => link(linkTo('change', uuid, { act }), actName(texts, act))),
    hasSeat && awaitsTotals(slowest!) && taskLink(texts, 'totals', uuid),
    hasSeat && requestsOfKind('release', selected, now).length > 0 && taskLink(texts, 'release', uuid),
    correctionsHtml(request, election, (await loadVote(request, uuid))?.corrections),
    closingNeeds.length > 0 && withDetailBelow(actName(texts, 'close'), closingNeeds.join(' · ')),
  ])
}
