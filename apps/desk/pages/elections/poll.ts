/** The page of a poll, which links to the tasks of each electorate, and the parts that each vote's page has. */

import type { Schedule } from '../../../../client/group/member.ts'
import type { GroupModel, ModelMember } from '../../../../client/group/model.ts'
import { mapAsync } from '../../../../core/base/lists.ts'
import {
  awaitsCount,
  hasResult,
  isBeforeCount,
  isUpcoming,
  takesBallots,
} from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { widgetLines } from '../../../office/hosting/widget.ts'
import { voteTasks } from '../../model/tasks/vote.ts'
import { loadVote } from '../../model/vote.ts'
import { drawCopyLink } from '../draft/links.ts'
import { details, list, type PageContent, paragraph, rowLink } from '../frame/components.ts'
import { readyText } from '../frame/fields.ts'
import { buttonLine } from '../frame/patterns.ts'
import { about, fetchZone } from '../frame/subject.ts'
import { type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { timeText } from '../phrases.ts'

/**
 * Maximum number of groups for which a poll's page shows the next task. A larger poll shows only each group's
 * status.
 */
const GROUPS_READ_MAX = 24

/** Says when voting begins, ends or ended, or that the election was abandoned. */
export function statusText(texts: Texts, election: Schedule): string {
  const t = texts.elections
  const { status } = election

  if (status === 'cancelled' || status === 'abandoned' || status === 'failed') return t[status]
  if (awaitsCount(election)) return t.obstacles.held
  if (election.awaitsOpening) return t.byHand
  if (isUpcoming(election)) return t.from({ time: timeText(texts, election.opensAt) })
  const time = timeText(texts, election.closesAt)
  return takesBallots(election) ? t.until({ time }) : t.ended({ time })
}

export async function drawPoll(request: DeskPageRequest, poll: GroupModel): Promise<DeskScreen> {
  const { id, name, members } = poll
  // The page of changes needs an electorate that can still change.
  const leading = members.find(takesBallots) ?? members.find(isBeforeCount) ?? members[0]!
  const firstId = leading.first.uuid
  const { value: listed = [] } = await request.network!.elections()
  const isRead = members.length <= GROUPS_READ_MAX

  return about(request, { name, timeZone: await fetchZone(request, firstId) }, async (local) => {
    const { texts } = local
    const drawRow = async (member: ModelMember): Promise<Html> => {
      const { uuid } = member.first
      const state =
        (isRead && (await describeNextTask(local, uuid))) || statusText(texts, member.looseCopy ?? member)
      return rowLink(linkTo('election', uuid), userText(member.name), state)
    }
    return {
      title: name,
      back: ['elections', texts.elections.title],
      body: [
        paragraph(texts.elections.pollStory({ count: members.length })),
        list(await mapAsync(members, drawRow), 'tasks'),
        listed.some(({ hasSafeguards }) => hasSafeguards) &&
          buttonLine('changes', firstId, texts.plans.title, 'secondary'),
        members.some(hasResult) &&
          buttonParagraph(linkTo('poll-result', { poll: id }), texts.afterwards.result.ofAll),
        await drawWidgetLines(local, id),
        paragraph(drawCopyLink(texts, id)),
      ],
    }
  })
}

async function describeNextTask(request: DeskPageRequest, uuid: string): Promise<string | undefined> {
  const vote = await loadVote(request, uuid)
  const [next] = vote ? voteTasks(vote).due : []
  const t = request.texts.elections
  return next && `${next.state === 'todo' ? t.next : t.states.awaited}: ${t.tasks[next.id]}`
}

/** Draws the lines for an election, a poll or a series, if the validators have web addresses. */
export async function drawWidgetLines({ texts, network }: DeskPageRequest, id: string): Promise<PageContent> {
  const { value: group } = await network!.group(id)
  const lines = group && widgetLines(network!.trust, await network!.knownOffices(), group)
  return (
    lines !== undefined && details(texts.widget.title, readyText(texts, 'widget', texts.widget.label, lines))
  )
}
