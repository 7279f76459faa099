/** Reads polls that span several electorates. Describes each electorate and the sum of their results. */

import { loneRegistrarLines } from '../../../client/custody/index.ts'
import {
  asResult,
  type CertifiedGenesis,
  type CertifiedPoll,
  type Client,
  custodyOf,
  type Electorate,
  type Figures,
  gapOf,
  pollFigures,
  recordFigures,
  waitingText,
} from '../../../client/index.ts'
import { decide } from '../../../client/verdict/index.ts'
import { assert } from '../../../core/base/index.ts'
import { addCounts, type Counts } from '../../../core/election/index.ts'
import {
  closingOf,
  type ElectionRecord,
  type ElectionSummary,
  electorateUuid,
  eligibleOf,
  isIdTaken,
  isPollId,
  type PaperTotals,
  pollIdIn,
  statusOf,
} from '../../../core/ledger/index.ts'
import { changedLines, courseFields, statusText } from '../changes/course.ts'
import { provisionsPreview } from '../drafts/preview.ts'
import { OfficeError, orFail } from '../error.ts'
import { localTime, machineTimeZone } from '../local-time.ts'
import { type Message, textOf, warn } from '../message.ts'
import type { Reporter } from '../reporter.ts'
import { requestsText } from '../requests/text.ts'
import { oneLine, pairs, table, toIntegers } from '../text.ts'
import { ballotsText, electionJson, questionsText, whyNoResult } from './election-text.ts'
import { otherQuestionsMessage, requireAddable } from './other-questions.ts'
import { paperText } from './paper-text.ts'
import { resultFields, resultText } from './result-text.ts'

/**
 * Reads the poll with this id. Returns undefined if the id belongs to an election instead. An election's uuid
 * can look like a poll's id.
 */
export async function pollOf(client: Client, id: string): Promise<CertifiedPoll | undefined> {
  if (!isPollId(id)) return undefined
  const poll = await asResult(client.poll(id))
  if (!poll.ok && poll.error.code === 'unknown-election' && (await asResult(client.election(id))).ok)
    return undefined
  return orFail(poll)
}

/**
 * Groups elections into polls by their uuids, keeping the order of the list. This does not verify that a poll
 * is genuine; only {@link pollOf} does.
 */
export function pollsAmong(
  elections: readonly ElectionSummary[],
  administrators: readonly string[],
): readonly { readonly poll: string; readonly elections: readonly string[] }[] {
  const polls = new Map<string, string[]>()
  const owners = new Map(elections.map(({ uuid }, i) => [uuid, administrators[i]]))
  for (const [uuid, owner] of owners) {
    const id = pollIdIn(uuid)
    // Any administrator can draft an election with a uuid that looks like part of this poll. So include an
    // election only if it has the same administrator as the poll's first electorate.
    if (id === undefined || owners.get(electorateUuid(id, 0)) !== owner) continue
    polls.set(id, [...(polls.get(id) ?? []), uuid])
  }
  const places = new Map(elections.map(({ uuid }, place) => [uuid, place]))
  return [...polls].flatMap(([poll, uuids]) => {
    const own = uuids.map((uuid) => places.get(uuid)!)
    return uuids.length > 1 && !isIdTaken(places.get(poll), own) ? [{ poll, elections: uuids }] : []
  })
}

/**
 * Returns a warning if the electorates have different questions or descriptions. That can happen because a
 * poll's id covers neither copies nor descriptions.
 */
function descriptionMessages({ otherDescriptions, otherQuestions }: CertifiedPoll): readonly Message[] {
  if (otherQuestions !== undefined) return [otherQuestionsMessage(otherQuestions)]
  if (otherDescriptions === undefined) return []
  return [(t) => t.otherDescriptions({ names: oneLine(otherDescriptions.join(', ')) })]
}

function descriptionWarnings(poll: CertifiedPoll): readonly string[] {
  return descriptionMessages(poll).map((message) => textOf(message))
}

/** Warns a registrar if this election is part of a poll whose electorates have different descriptions. */
export async function warnOfDescriptions(client: Client, uuid: string, reporter: Reporter): Promise<void> {
  const id = pollIdIn(uuid)
  const poll = id === undefined ? undefined : await asResult(client.poll(id))
  if (poll?.ok && poll.value.electorates.some(({ read }) => read.record.draft.uuid === uuid))
    for (const message of descriptionMessages(poll.value)) warn(reporter, message)
}

export function pollText(poll: CertifiedPoll, genesis: CertifiedGenesis): string {
  const first = firstRecord(poll)
  const { uuid, opensAt } = first.draft
  const closings = new Set(poll.electorates.map(({ read }) => localTime(closingOf(read.record))))
  const provisions = new Set(
    poll.electorates.flatMap(({ read }) => provisionsPreview(read.record, machineTimeZone())),
  )
  const rows = poll.electorates.map(({ name, read: { record } }) => {
    const voted = record.voted + (record.paper?.struck ?? 0)
    return [name, record.draft.uuid, statusText(record), eligibleOf(record)?.voters ?? 0, voted]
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
export function talliedFigures(poll: CertifiedPoll): Figures {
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

function electorateText({ read, result }: Electorate): string {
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
