/** The page that adds up the results of several groups of voters who answered the same questions. */

import { asResult } from '../../../../client/error.ts'
import { type ModelOf, modelOf } from '../../../../client/group/model.ts'
import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { countGroup } from '../../../../client/queries/results.ts'
import { maxOf } from '../../../../core/base/collections.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { otherQuestionsMessage } from '../../../office/network/queries/polls.ts'
import { votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import { electionZone } from '../../model/load-election.ts'
import { loneWarnings } from '../elections/custody.ts'
import { unknownElection } from '../elections/election-page.ts'
import { panelOf } from '../frame/components.ts'
import { errorHtml } from '../frame/errors.ts'
import { translate } from '../frame/message.ts'
import { messageScreen } from '../frame/patterns.ts'
import { about } from '../frame/subject.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { timeText } from '../phrases.ts'
import { loadPollFigures } from './downloads.ts'
import { announcementHtml } from './result.ts'
import { describeGaps, noticeText, summaryHtml } from './tables.ts'

export const pollResultPage: DeskPage = { path: 'poll-result', show }

async function show(request: DeskPageRequest): Promise<PageResponse> {
  const { texts, network, query } = request
  const t = texts.afterwards.result
  const id = query.poll ?? ''
  const { value: poll, problem } = isUuid(id) ? await network!.group(id) : {}
  const back = [linkTo('election', id), poll?.name ?? texts.elections.title] as const
  if (poll === undefined && problem !== undefined)
    return { title: t.ofAll, back, body: errorHtml(texts, problem) }
  if (!poll?.addsUp) return unknownElection(request)

  const counted = await asResult(countGroup(poll))
  if (!counted.ok) return { title: t.ofAll, back, body: errorHtml(texts, counted.error) }

  const first = poll.members[0]!
  const subject = { name: poll.name, timeZone: await electionZone(request, first.uuid, first) }
  return about(request, subject, async (local) => ({
    back,
    ...(await drawSum(local, modelOf(counted.value))),
  }))
}

async function drawSum(request: DeskPageRequest, poll: ModelOf<GroupResult>): Promise<PageResponse> {
  const { members } = poll
  const { texts } = request
  const t = texts.afterwards.result
  if (poll.otherQuestions !== undefined)
    return {
      title: t.ofAll,
      body: panelOf([translate(otherQuestionsMessage(poll.otherQuestions), texts.tag)]),
    }

  const figures = await loadPollFigures(request, poll)
  if (figures === undefined) return messageScreen(t.ofAll, t.notYet)

  const { page } = await presentSettings(request)
  const voterTexts = await votersTexts(request)
  const notice = await noticeText(
    voterTexts,
    figures,
    timeText(
      voterTexts,
      maxOf(members, ({ closesAt }) => closesAt),
    ),
    page[0],
  )
  const warnings = [
    ...describeGaps(voterTexts, poll),
    ...(await loneWarnings(request, voterTexts, poll.selected)),
  ]

  const parts = [notice, ...warnings]
  const table = linkTo('kept', members[0]!.uuid, { file: 'result.xlsx' })
  return {
    title: t.ofAll,
    body: [
      panelOf(describeGaps(texts, poll)),
      await summaryHtml(texts, figures),
      buttonParagraph(table, t.saveTable, 'secondary'),
      announcementHtml(request, voterTexts, { parts, page: 'poll-result', query: { poll: poll.id } }),
    ],
  }
}
