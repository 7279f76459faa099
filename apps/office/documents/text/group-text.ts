/** Describes the members of a poll or series and their results, for a terminal and as JSON. */

import { courseLines, withdrawalLines } from '../../../../client/changes/lines.ts'
import { isPastMeeting } from '../../../../client/changes/status.ts'
import { custodyOf } from '../../../../client/custody/holders.ts'
import { loneRegistrarLines } from '../../../../client/custody/lines.ts'
import type { CertifiedMember, Member } from '../../../../client/group/member.ts'
import { type GroupModel, modelOf } from '../../../../client/group/model.ts'
import type { ElectionGroup } from '../../../../client/queries/group.ts'
import type { CountedMember, GroupResult } from '../../../../client/queries/group-result.ts'
import {
  pollFigures,
  publishedPollFigures,
  recordFigures,
  summariseTurnout,
} from '../../../../client/queries/record-figures.ts'
import { gapOf } from '../../../../client/queries/results.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { shownCounts } from '../../../../client/result/projects.ts'
import type { VoteAmounts } from '../../../../client/result/rows.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { compact, unique } from '../../../../core/base/lists.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import { addCounts } from '../../../../core/election/tally/result.ts'
import type { Counts } from '../../../../core/election/types.ts'
import { waitingText } from '../../../../core/ledger/trustee/waiting-text.ts'
import type { PaperTotals } from '../../../../core/ledger/types.ts'
import { custodyText } from '../../acts/draft/custody.ts'
import { provisionsPreview } from '../../acts/draft/preview.ts'
import { paperText } from '../../acts/paper/paper-text.ts'
import { textOf } from '../../base/diagnostics/message.ts'
import { OfficeError } from '../../base/error.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { clockTime, localTime, machineTimeZone } from '../../base/format/local-time.ts'
import { count, oneLine, pairs, table, toIntegers } from '../../base/format/text.ts'
import type { Wording } from '../../base/format/wording.ts'
import { resultFields, resultText } from '../../base/terminal/result-text.ts'
import { descriptionMessages, requireAddable } from '../../network/queries/polls.ts'
import { statusText } from '../../network/queries/request-status.ts'
import { audienceOf, audienceText } from '../../register/rolls/series/allot.ts'
import { changedLines, statusFields } from './course.ts'
import { ballotsText, electionJson, questionsText, whyNoResult } from './election-text.ts'
import { requestsText } from './requests.ts'

/** Returns the field that has the id of a poll or series in the JSON of `export`, `records` and `verify`. */
export function groupField({ id, addsUp }: GroupModel): object {
  return addsUp ? { poll: id } : { series: id }
}

function descriptionWarnings(poll: GroupResult): readonly string[] {
  return descriptionMessages(poll).map((message) => textOf(message))
}

export function pollText(counted: GroupResult, genesis: CertifiedGenesis, { isForPerson }: Wording): string {
  const poll = modelOf(counted)
  const { members } = poll
  const first = members[0]!
  const closings = setOf(members, ({ closesAt }) => localTime(closesAt))
  const termsOf = ({ record }: Member): readonly string[] => provisionsPreview(record, machineTimeZone())
  // A corrected copy has times and terms of its own.
  const openings = byElectorate(poll, ({ planned }) => [localTime(planned.opensAt)])
  const provisions = new Set(isForPerson ? byElectorate(poll, termsOf) : members.flatMap(termsOf))

  const rows = members.map(({ name, uuid, record }) => {
    const { electronic, paper, voters } = summariseTurnout(record)
    return [name, uuid, statusText(record), voters, electronic + paper]
  })
  const waiting = members.flatMap((member) => {
    const { name, status, reason, record, time } = member
    const awaited = status !== 'cancelled' && (reason ?? waitingText(member))
    return compact([awaited, ...requestsText(member, genesis), ...changedLines(record, time)]).map(
      (line) => `${oneLine(name)}: ${line}`,
    )
  })

  return compact([
    pairs([
      ['poll', poll.id],
      ['name', poll.name],
      ['opens', openings.join('; ')],
      ['closes', [...closings].join(', or ')],
    ]),
    table([['electorate', 'uuid', 'phase', 'voters', 'voted'], ...rows]),
    ...descriptionWarnings(poll),
    waiting.length > 0 && waiting.join('\n'),
    provisions.size > 0 && [...provisions].join('\n').trim(),
    !poll.otherQuestions &&
      questionsText(first.uuid, decide(pollFigures(poll) ?? recordFigures(first.record))),
    byElectorate(poll, (read) => custodyText(custodyOf(read, genesis))).join('\n'),
  ]).join('\n\n')
}

/** Lists the ballot papers of a series, or the roster and motions of a meeting. */
export function seriesText(group: ElectionGroup, genesis: CertifiedGenesis): string {
  const { name, series, members, votes, roster } = modelOf(group)
  return [
    `${oneLine(name)}: ${roster ? count(votes.length, 'motion') : `${votes.length} ballot papers`}\n`,
    ...members.flatMap((member) => [
      oneLine(member.name) +
        (roster ? '' : `, for ${audienceText(audienceOf(series as PaperSeries, member.number))}`),
      ...standingLines(member).map((line) => `  ${line}`),
    ]),
    '',
    ...custodyText(custodyOf(members[0]!, genesis)),
    roster
      ? 'psephos election show UUID has the details of a motion.'
      : 'psephos election show UUID has the details of a paper.',
  ].join('\n')
}

function standingLines(member: CertifiedMember): readonly string[] {
  const { record, uuid, status, roll, voted, voters } = member
  const course = courseLines(record, ENGLISH_CHANGES)
  if (!member.isVotedOn) return [`${uuid}, the list of members`, ...(isPastMeeting(record) ? course : [])]

  const turnout = roll === undefined ? 'no accepted roll' : `${voted} of ${voters} have voted electronically`
  return compact([
    `${uuid}, from ${clockTime(member.opensAt)} to ${clockTime(member.closesAt)} (${machineTimeZone()})`,
    status !== 'cancelled' && `${statusText(member)}; ${turnout}`,
    status === 'decrypting' && waitingText(member),
    ...course,
    ...withdrawalLines(record, ENGLISH_CHANGES),
  ])
}

/** Returns each line once. A line that applies to only some electorates begins with their names. */
function byElectorate(
  { members }: GroupModel,
  linesOf: (member: CertifiedMember) => readonly string[],
): readonly string[] {
  const electorates = members.map((member) => ({ name: member.name, lines: linesOf(member) }))
  return unique(electorates.flatMap(({ lines }) => lines)).map((line) => {
    const names = electorates.flatMap(({ name, lines }) => (lines.includes(line) ? [name] : []))
    return names.length === electorates.length ? line : `${oneLine(names.join(', '))}: ${line}`
  })
}

export function pollJson(poll: GroupResult, genesis: CertifiedGenesis): object {
  const { id, name, members, sum, otherDescriptions, otherQuestions } = poll
  return {
    poll: id,
    name,
    ...(otherDescriptions && { otherDescriptions }),
    ...(otherQuestions && { otherQuestions }),
    ...(sum && { complete: poll.isComplete, ...sumJson(poll) }),
    electorates: members.map(({ name, read }) => ({ electorate: name, ...electionJson(read, genesis) })),
  }
}

/** Returns the sum of a poll's electorates, with the poll's id and name. Fails if there is no sum. */
export function talliedFigures(poll: GroupResult): ElectionFigures {
  requireAddable(poll)
  const sum = pollFigures(poll)
  if (sum !== undefined) return { ...sum, uuid: poll.id, name: poll.name }
  throw new OfficeError('not-tallied', poll.members.map(({ read }) => whyNoResult(read)).join('; '))
}

/**
 * Describes a poll's overall result, lists the results that are still missing from it, and shows the result
 * of each electorate. Fails if no electorate has a result.
 */
export function pollResultText(poll: GroupResult, genesis: CertifiedGenesis, wording: Wording): string {
  const { name, members: electorates } = poll
  const custodies = electorates.map(({ name, read }) => ({ name, custody: custodyOf(read, genesis) }))
  const warnings = [...descriptionWarnings(poll), ...loneRegistrarLines(custodies).map(oneLine)]
  return [
    [oneLine(name), ...warnings, sumText(poll), resultText(decide(talliedFigures(poll)), wording)].join(
      '\n\n',
    ),
    ...electorates.map(
      (electorate) => `${oneLine(electorate.name)}\n\n${electorateText(electorate, wording)}`,
    ),
  ].join('\n\n\n')
}

export function pollResultJson(poll: GroupResult): object {
  return {
    poll: poll.id,
    complete: poll.isComplete,
    ...(poll.otherDescriptions && { otherDescriptions: poll.otherDescriptions }),
    ...sumJson(poll),
    electorates: modelOf(poll).members.map((member) => {
      const { name, uuid, ballots, voted, result, paper } = member
      const figures = recordFigures(member.record)
      return {
        name,
        election: uuid,
        ...statusFields(member),
        ballots,
        voted,
        ...resultJson(figures, result, paper),
        ...resultFields(decide(figures)),
      }
    }),
  }
}

/** Returns the combined result of all electorates as JSON. Their rankings and grades are counted together. */
function sumJson(poll: GroupResult): object {
  const figures = pollFigures(poll)
  return {
    ...resultJson(publishedPollFigures(poll), poll.sum, poll.paper),
    ...(figures && resultFields(decide(figures))),
  }
}

function electorateText({ read, result }: CountedMember, wording: Wording): string {
  if (result === undefined) return `${whyNoResult(read)}.`
  const { record } = read
  return [
    resultText(decide(recordFigures(record)), wording),
    ballotsText(record, wording),
    ...changedLines(record, read.time),
    paperText(record, wording, read.time) ?? '',
  ]
    .join('\n')
    .trimEnd()
}

function resultJson(
  figures: ElectionFigures | undefined,
  result: Counts | undefined,
  paper: PaperTotals | undefined,
): object {
  if (result === undefined) return {}
  const show = (counts: Counts, column: keyof VoteAmounts): unknown =>
    toIntegers(figures ? shownCounts(figures, counts, column) : counts)
  return {
    result: show(result, 'electronic'),
    ...(paper && {
      paper: { ballots: paper.ballots, result: show(paper.counts, 'paper') },
      sum: show(addCounts(result, paper.counts), 'sum'),
    }),
  }
}

/** Says how many electorates are in the sum, and which electorates or paper ballots are missing from it. */
function sumText({ members: electorates }: GroupResult): string {
  const { result: silent = [], paper = [] } = Object.groupBy(
    electorates,
    (electorate) => gapOf(electorate) ?? 'none',
  )
  const missing = [
    ...silent.map(({ name, read }) => `${oneLine(name)} (${statusText(read.record)})`),
    ...paper.map(({ name }) => `the paper ballots of ${oneLine(name)} (not counted yet)`),
  ]
  const total = electorates.length
  const counted = silent.length === 0 ? `All ${total}` : `${total - silent.length} of ${total}`
  return `${counted} electorates together${missing.length === 0 ? '' : `, without ${missing.join(', ')}`}:`
}
