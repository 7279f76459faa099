/** Describes each electorate of a poll, and the sum of their results. */

import { loneRegistrarLines } from '../../../../client/custody/index.ts'
import {
  type CertifiedElectorate,
  type CertifiedGenesis,
  type CertifiedPoll,
  custodyOf,
  type ElectionFigures,
  gapOf,
  pollFigures,
  recordFigures,
  summariseTurnout,
  waitingText,
} from '../../../../client/index.ts'
import { decide } from '../../../../client/verdict/index.ts'
import { assert } from '../../../../core/base/index.ts'
import { addCounts, type Counts } from '../../../../core/election/index.ts'
import { closingOf, type ElectionRecord, type PaperTotals, statusOf } from '../../../../core/ledger/index.ts'
import { textOf } from '../../diagnostics/message.ts'
import { OfficeError } from '../../error.ts'
import { localTime, machineTimeZone } from '../../format/local-time.ts'
import { oneLine, pairs, table, toIntegers } from '../../format/text.ts'
import { provisionsPreview } from '../../plans/drafts/preview.ts'
import { requireAddable } from '../../reading/chain/other-questions.ts'
import { descriptionMessages } from '../../reading/chain/polls.ts'
import { statusText } from '../../reading/chain/request-status.ts'
import { changedLines, courseFields } from './course.ts'
import { ballotsText, electionJson, questionsText, whyNoResult } from './election-text.ts'
import { paperText } from './paper-text.ts'
import { requestsText } from './requests.ts'
import { resultFields, resultText } from './result-text.ts'

function descriptionWarnings(poll: CertifiedPoll): readonly string[] {
  return descriptionMessages(poll).map((message) => textOf(message))
}

export function pollText(poll: CertifiedPoll, genesis: CertifiedGenesis): string {
  const first = firstRecord(poll)
  const { uuid, opensAt } = first.draft
  const closings = new Set(poll.electorates.map(({ read }) => localTime(closingOf(read.record))))
  const provisions = new Set(
    poll.electorates.flatMap(({ read }) => provisionsPreview(read.record, machineTimeZone())),
  )
  const rows = poll.electorates.map(({ name, read: { record } }) => {
    const { electronic, paper, voters } = summariseTurnout(record)
    return [name, record.draft.uuid, statusText(record), voters, electronic + paper]
  })
  const waiting = poll.electorates.flatMap(({ name, read }) => {
    const text = read.record.reason ?? waitingText(read)
    const awaited = text === undefined || statusOf(read.record) === 'cancelled' ? [] : [text]
    return [...awaited, ...requestsText(read, genesis), ...changedLines(read.record, read.time)].map(
      (line) => `${oneLine(name)}: ${line}`,
    )
  })
  return [
    pairs([
      ['poll', poll.id],
      ['name', poll.name],
      ['opens', localTime(opensAt)],
      ['closes', [...closings].join(', or ')],
    ]),
    table([['electorate', 'uuid', 'phase', 'voters', 'voted'], ...rows]),
    ...descriptionWarnings(poll),
    ...(waiting.length > 0 ? [waiting.join('\n')] : []),
    ...(provisions.size > 0 ? [[...provisions].join('\n').trim()] : []),
    ...(poll.otherQuestions ? [] : [questionsText(uuid, decide(pollFigures(poll) ?? recordFigures(first)))]),
  ].join('\n\n')
}

export function pollJson(poll: CertifiedPoll, genesis: CertifiedGenesis): object {
  const { id, name, electorates, sum, otherDescriptions, otherQuestions } = poll
  return {
    poll: id,
    name,
    ...(otherDescriptions && { otherDescriptions }),
    ...(otherQuestions && { otherQuestions }),
    ...(sum && { complete: poll.isComplete, ...sumJson(poll) }),
    electorates: electorates.map(({ name, read }) => ({ electorate: name, ...electionJson(read, genesis) })),
  }
}

/** Returns the sum of a poll's electorates, with the poll's id and name. Fails if there is no sum. */
export function talliedFigures(poll: CertifiedPoll): ElectionFigures {
  requireAddable(poll)
  const sum = pollFigures(poll)
  if (sum !== undefined) return { ...sum, uuid: poll.id, name: poll.name }
  throw new OfficeError('not-tallied', poll.electorates.map(({ read }) => whyNoResult(read)).join('; '))
}

/**
 * Describes a poll's overall result, lists the results that are still missing from it, and shows the result
 * of each electorate. Fails if no electorate has a result.
 */
export function pollResultText(poll: CertifiedPoll, genesis: CertifiedGenesis): string {
  const { name, electorates } = poll
  const custodies = electorates.map(({ name, read }) => ({ name, custody: custodyOf(read, genesis) }))
  const warnings = [...descriptionWarnings(poll), ...loneRegistrarLines(custodies).map(oneLine)]
  return [
    [oneLine(name), ...warnings, sumText(poll), resultText(decide(talliedFigures(poll)))].join('\n\n'),
    ...electorates.map((one) => `${oneLine(one.name)}\n\n${electorateText(one)}`),
  ].join('\n\n\n')
}

export function pollResultJson(poll: CertifiedPoll): object {
  return {
    poll: poll.id,
    complete: poll.isComplete,
    ...(poll.otherDescriptions && { otherDescriptions: poll.otherDescriptions }),
    ...sumJson(poll),
    electorates: poll.electorates.map(({ name, read: { record }, result, paper }) => {
      const { draft, phase, ballots, voted } = record
      const counted = { ...resultJson(result, paper), ...resultFields(decide(recordFigures(record))) }
      return {
        name,
        election: draft.uuid,
        phase,
        status: statusOf(record),
        ...courseFields(record),
        ballots,
        voted,
        ...counted,
      }
    }),
  }
}

/** Returns the combined result of all electorates as JSON. Their rankings and grades are counted together. */
function sumJson(poll: CertifiedPoll): object {
  const figures = pollFigures(poll)
  return { ...resultJson(poll.sum, poll.paper), ...(figures && resultFields(decide(figures))) }
}

function electorateText({ read, result }: CertifiedElectorate): string {
  if (result === undefined) return `${whyNoResult(read)}.`
  const { record } = read
  return [
    resultText(decide(recordFigures(record))),
    ballotsText(record),
    ...changedLines(record, read.time),
    paperText(record, read.time) ?? '',
  ]
    .join('\n')
    .trimEnd()
}

function resultJson(result: Counts | undefined, paper: PaperTotals | undefined): object {
  if (result === undefined) return {}
  if (paper === undefined) return { result: toIntegers(result) }
  const { ballots, counts } = paper
  return {
    result: toIntegers(result),
    paper: { ballots, result: toIntegers(counts) },
    sum: toIntegers(addCounts(result, counts)),
  }
}

/** Says how many electorates are in the sum, and which electorates or paper ballots are missing from it. */
function sumText({ electorates }: CertifiedPoll): string {
  const silent = electorates.filter((one) => gapOf(one) === 'result')
  const missing = [
    ...silent.map(({ name, read }) => `${oneLine(name)} (${statusText(read.record)})`),
    ...electorates
      .filter((one) => gapOf(one) === 'paper')
      .map(({ name }) => `the paper ballots of ${oneLine(name)} (not counted yet)`),
  ]
  const all = electorates.length
  const counted = silent.length === 0 ? `All ${all}` : `${all - silent.length} of ${all}`
  return `${counted} electorates together${missing.length === 0 ? '' : `, without ${missing.join(', ')}`}:`
}

function firstRecord({ electorates }: CertifiedPoll): ElectionRecord {
  const [first] = electorates
  assert(first !== undefined, 'a poll has electorates')
  return first.read.record
}
