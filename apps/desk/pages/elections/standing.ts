/** Says how a published vote stands: its state, its turnout, and what keeps it from being counted. */

import { shortageText } from '../../../../client/changes/count.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import { votesText } from '../../../../client/format/votes.ts'
import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { awaitsCount, isUpcoming, takesBallots } from '../../../../core/ledger/record/status.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import { hasTooFewBallots } from '../../../office/acts/release/release.ts'
import { findHeldUpPapers } from '../../../office/acts/release/short-papers.ts'
import {
  describeStanding,
  findQuorum,
  lacksBallotsLate,
  turnoutOfMember,
} from '../../../office/acts/standing.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, html } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { isolated } from '../../../office/documents/report/locale.ts'
import { meetingStanding } from '../../model/listing.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { liveAmong } from '../../model/members.ts'
import { type ClerkTask, isRegistrar } from '../../model/tasks/task.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import {
  block,
  details,
  facts,
  type LabelledValue,
  type PageContent,
  paragraph,
  strong,
} from '../frame/components.ts'
import { formatOf, type LocalTexts } from '../frame/format.ts'
import { translate } from '../frame/message.ts'
import { type DeskPageRequest, linkTo } from '../page.ts'
import { actName, namesText, recordName } from '../phrases.ts'
import { formatTurnout } from '../polling/turnout.ts'
import { statusText } from './poll.ts'

/** Maximum number of ballot papers whose turnout is not folded, so that the next step stays in sight. */
const TURNOUTS_SHOWN_MAX = 4

/** Draws the state, the turnout and the wait for the count. */
export async function standingHtml(
  request: DeskPageRequest,
  election: DeskElection,
  member: Member,
): Promise<PageContent> {
  const { texts } = request
  const { state } = describeStanding(member, await loadChangeLocale(texts, member))
  const date = !awaitsCount(member) && statusText(texts, withMotions(election, member))
  return [
    paragraph(html`${strong(state)} ${date || undefined}`, { id: 'state' }),
    turnoutHtml(texts, election),
    await waitHtml(request, election, member),
  ]
}

function withMotions({ joint }: DeskElection, member: Member): Member {
  return joint?.roster ? meetingStanding(member, joint.votes) : member
}

/** Returns the time that {@link standingHtml} names. */
export function standingTime(election: DeskElection, shown: Member): number | undefined {
  const member = withMotions(election, shown)
  if (awaitsCount(member)) return waitingMember(election, member).countBeginsBy
  if (member.awaitsOpening) return undefined
  return isUpcoming(member) ? member.opensAt : member.closesAt
}

/** Draws each paper's turnout, or its number of voters until voting begins. A sum would count people twice. */
function turnoutHtml(texts: LocalTexts, election: DeskElection): PageContent {
  const members = liveAmong(election.members).filter(({ roll, isVotedOn }) => roll !== undefined && isVotedOn)
  const rows = members.map((member): LabelledValue => {
    const turnout = turnoutOfMember(member)
    const { hasBegun, voters } = turnout
    const figure = hasBegun ? formatTurnout(texts, turnout) : texts.papers.voters({ count: voters })
    const quorum = quorumText(texts, election, member)
    const value = quorum === undefined ? figure : html`${figure}<br>${strong(quorum)}`
    if (election.papers) return [recordName(member), value]
    return [hasBegun ? texts.voting.voted : texts.elections.mayVote, value]
  })

  const further = rows.slice(TURNOUTS_SHOWN_MAX)
  return (
    rows.length > 0 &&
    block({ id: 'turnout' }, [
      facts(rows.slice(0, TURNOUTS_SHOWN_MAX)),
      further.length > 0 && details(texts.elections.furtherPapers, facts(further)),
    ])
  )
}

export function quorumText(
  texts: LocalTexts,
  { joint }: Pick<DeskElection, 'joint'>,
  member: Member,
): string | undefined {
  const quorum = findQuorum(joint, member)
  if (quorum === undefined) return undefined

  const { counts, needed, reached, lacksPaper } = quorum
  const scale = counts === 'weights' ? member.rules?.weightScale : 1
  const format = (votes: bigint): string => votesText(votes, scale, formatOf(texts))
  const t = texts.elections.quorum
  return joinSentences([
    t.needs({
      needed: format(needed),
      isByWeight: counts === 'weights',
      isForAll: joint?.addsUp === true,
    }),
    reached >= needed ? t.reached : t.missing({ missing: format(needed - reached), hasPaper: lacksPaper }),
  ])
}

function waitingMember(election: DeskElection, member: Member): Member {
  return election.members.find(hasTooFewBallots) ?? member
}

/** Names the papers with too few ballots. After the closing, also says why the count waits, and until when. */
export async function waitHtml(
  { texts, now }: DeskPageRequest,
  election: DeskElection,
  member: Member,
): Promise<PageContent> {
  const t = texts.shortage
  const words = { ...(await loadChangeLocale(texts, member)), format: formatOf(texts) }
  const members = election.members.filter(({ isVotedOn }) => isVotedOn)
  const shortages = members.flatMap(({ shortage, title }) =>
    shortage ? shortageText(election.papers && title, shortage, words) : [],
  )

  const waiting = waitingMember(election, member)
  const held = findHeldUpPapers(election.joint)
  const deadline = waiting.countBeginsBy
  const lines =
    held && deadline
      ? [t.why, t.othersLater({ names: namesOf(texts, held.short), time: words.format.time(deadline) })]
      : describeStanding(waiting, words, election.papers && members).wait

  if (shortages.length === 0) return lines.length > 0 && paragraph(sentencesHtml(lines))
  // Every vote begins with too few ballots, so that is no warning yet.
  if (takesBallots(member) && !members.some((one) => lacksBallotsLate(one, now)))
    return paragraph(sentencesHtml(shortages))
  const sentences = strong(sentencesHtml(shortages))
  return paragraph(html`${sentences} ${sentencesHtml(takesBallots(member) ? [t.why] : lines)}`, {
    id: 'shortage',
  })
}

/**
 * Returns the address and name of each way to a result that this clerk has with too few ballots. Leaves out a way
 * to which one of `tasks` leads.
 */
export function shortageChoices(
  texts: LocalTexts,
  { uuid, snapshot }: DeskElection,
  group: GroupModel,
  tasks: readonly ClerkTask[] = [],
): readonly (readonly [address: string, name: Html])[] {
  const held = isRegistrar(snapshot) && findHeldUpPapers(group)
  const choices: (readonly [string, string])[] = []

  const isMoveAsked = tasks.some(({ request }) => request?.waiting?.request.change.kind === 'move')
  if (!isMoveAsked && findOffer('reopen', group, snapshot).ok)
    choices.push([linkTo('change', uuid, { act: 'reopen' }), actName(texts, 'reopen')])
  if (held && !tasks.some(({ id }) => id === 'count-others'))
    choices.push([
      linkTo('count-others', uuid),
      translate(say.release.countOthers({ names: () => namesOf(texts, held.short) }), texts.tag),
    ])
  return choices.map(([address, name]) => [address, html`<span>${lineHtml(name)}</span>`])
}

/** Lists the names of ballot papers, for a sentence that `lineHtml` draws. */
export function namesOf(texts: LocalTexts, members: readonly Member[]): string {
  return namesText(
    texts,
    members.map(({ title }) => isolated(title)),
  )
}

function sentencesHtml(sentences: readonly string[]): Html {
  return lineHtml(joinSentences(sentences))
}
