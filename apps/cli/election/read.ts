/**
 * Implements `psephos election list`, `show` and `result`. They print certified information about an
 * election, or about a poll with several electorates.
 */

import {
  asResult,
  type CertifiedGenesis,
  type CertifiedPoll,
  type Client,
  custodyOf,
  pollsAmong,
  recordFigures,
} from '../../../client/index.ts'
import { POLL_HEADING, pollRows, resultHeading, resultRows } from '../../../client/records/index.ts'
import { decide } from '../../../client/verdict/index.ts'
import { shell } from '../../../core/base/index.ts'
import { addCounts } from '../../../core/election/index.ts'
import { checkedExchangesAmong, exchangeIn } from '../../../core/election/internal.ts'
import {
  agreedTotals,
  type ElectionRecord,
  hasEnded,
  isRoster,
  isSeriesId,
  statusOf,
} from '../../../core/ledger/index.ts'
import { isFailure, OfficeError, orFail } from '../../office/error.ts'
import { oneLine, table, toIntegers } from '../../office/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { organiserField } from '../../office/output/letters/organiser.ts'
import { sheetsField } from '../../office/output/letters/sheets.ts'
import { resultFileOf, type SaveOptions, saveResult } from '../../office/output/results/result-file.ts'
import { changedFields, changedLines, courseFields } from '../../office/output/text/course.ts'
import {
  ballotsText,
  electionJson,
  electionText,
  whyNoResult,
} from '../../office/output/text/election-text.ts'
import { paperText, paperView } from '../../office/output/text/paper-text.ts'
import {
  pollJson,
  pollResultJson,
  pollResultText,
  pollText,
  talliedFigures,
} from '../../office/output/text/poll-text.ts'
import { resultFields, resultText } from '../../office/output/text/result-text.ts'
import { electionsOf } from '../../office/plans/changes/scope.ts'
import { custodyText } from '../../office/plans/drafts/custody.ts'
import { pollOf } from '../../office/reading/chain/polls.ts'
import { statusText } from '../../office/reading/chain/request-status.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { runPapersResult, runShowPapers } from '../series/election.ts'
import { declareAdvice } from './declare-advice.ts'

/** Number of newest elections that the list has, however long ago they ended. */
const LISTED_NEWEST = 50

export async function runList(
  options: ConnectionOptions & { readonly all?: boolean },
  context: CommandContext,
): Promise<void> {
  const newest = options.all ? Number.POSITIVE_INFINITY : LISTED_NEWEST
  const { elections, administrators, height, omitted, exchanges } = await withNetwork(
    options,
    context,
    async ({ client }) => {
      const list = await (context.isJson && !options.all
        ? client.elections()
        : client.currentElections(newest))
      const exchanges = await checkedExchangesAmong(list, async (uuid) => {
        const read = await asResult(client.election(uuid))
        return read.ok ? read.value.record.draft.questions : undefined
      })
      return { ...list, exchanges }
    },
  )
  context.say(
    elections.length === 0
      ? 'No election yet. An administrator drafts one: psephos election draft --help'
      : table([['uuid', 'phase', 'name'], ...elections.map((one) => [one.uuid, statusText(one), one.name])]),
  )
  if (exchanges.size > 0)
    context.say(
      '\nExchanges of credentials. They keep secret who votes, and are not for voting:\n',
      table([['exchange', 'for election'], ...exchanges]),
    )
  const polls = pollsAmong({ elections, administrators }).map(({ id, members }) => ({
    poll: id,
    elections: members,
  }))
  if (polls.length > 0)
    context.say(
      '\nPolls over several electorates (psephos election show POLL has the details):\n',
      table([['poll', 'electorates'], ...polls.map(({ poll, elections }) => [poll, elections.length])]),
    )
  context.say(
    omitted === 0
      ? `\nThis list is complete, as certified at height ${height}.`
      : `\nThis list leaves out ${omitted} older elections that have ended. Add --all to see them.`,
  )
  const views = elections.map((election) => {
    const { uuid, name, phase, roll, course, ballots, voted } = election
    const status = statusOf(election)
    const exchangeFor = exchanges.get(uuid)
    const voters = (course?.eligible ?? roll)?.voters ?? 0
    const common = { uuid, name, phase, status, voters, ballots, voted, ...courseFields(election) }
    return exchangeFor === undefined ? common : { ...common, exchangeFor }
  })
  context.end({ ok: true, height, elections: views, polls, ...(omitted > 0 && { omitted }) })
}

export async function runShow(
  id: string,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  if (isSeriesId(id)) return runShowPapers(id, options, context)
  await withNetwork(options, context, async ({ client, trust }) => {
    const poll = await pollOf(client, id)
    const read = poll === undefined ? await client.election(id) : undefined
    const genesis = await client.genesis()
    if (poll !== undefined) context.say(pollText(poll, genesis), '', ...pollCustody(poll, genesis))
    const exchanges = read && (await client.exchanges(read))
    if (read !== undefined) context.say(electionText(read, genesis, exchanges))
    context.end({
      ok: true,
      ...(poll && pollJson(poll, genesis)),
      ...(read && electionJson(read, genesis, exchanges)),
      ...(read && sheetsField(trust.networkId, [read.record])),
      ...(read && (await organiserField(client, read.record, context))),
    })
  })
}

/**
 * Returns the lines that say who can decrypt the ballots of a poll. If a line applies to only some
 * electorates, it is prefixed with their names.
 */
function pollCustody({ electorates }: CertifiedPoll, genesis: CertifiedGenesis): readonly string[] {
  const all = electorates.map(({ name, read }) => ({ name, lines: custodyText(custodyOf(read, genesis)) }))
  return [...new Set(all.flatMap(({ lines }) => lines))].map((line) => {
    const names = all.flatMap(({ name, lines }) => (lines.includes(line) ? [name] : []))
    return names.length === all.length ? line : `${oneLine(names.join(', '))}: ${line}`
  })
}

export type ResultOptions = ConnectionOptions & SaveOptions & { readonly wait?: boolean }

export async function runResult(id: string, options: ResultOptions, context: CommandContext): Promise<void> {
  const file = await resultFileOf(options)
  if (options.wait) await withNetwork(options, context, ({ client }) => waitForEnd(client, id, context))
  if (isSeriesId(id)) return runPapersResult(id, options, context)
  await withNetwork(options, context, async ({ client }) => {
    const poll = await pollOf(client, id)
    if (poll !== undefined) {
      const genesis = await client.genesis()
      const sum = talliedFigures(poll)
      const saved =
        file && (await saveResult(file, sum, [resultHeading(sum.questions, POLL_HEADING), ...pollRows(poll)]))
      const records = poll.electorates.map(({ read }) => read.record)
      context.say(
        pollResultText(poll, genesis),
        ...(records.every(hasEnded) ? declareAdvice(id, [decide(sum)], context.given) : []),
        ...(saved === undefined ? [] : ['', saved]),
      )
      return context.end({ ok: true, ...pollResultJson(poll) })
    }
    const { record, result, height, time } = await client.result(id).catch(async (error: unknown) => {
      if (!isFailure(error, 'not-tallied')) throw error
      throw new OfficeError('not-tallied', whyNoResult(await client.election(id)))
    })
    const genesis = await client.genesis()
    const paper = agreedTotals(record)
    const beside = paperText(record)
    const figures = recordFigures(record)
    const decision = decide(figures)
    const saved =
      file &&
      (await saveResult(file, figures, [resultHeading(figures.questions), ...resultRows(record, result)]))
    context.say(
      `${oneLine(record.draft.name)}\n`,
      resultText(decision),
      `\n${ballotsText(record)}`,
      ...(beside === undefined ? [] : [beside]),
      ...changedLines(record, time),
      `Certified at height ${height}. ${proofsText(record)}`,
      shell`To recount the ballots: psephos verify ${id} ${context.given.network}`,
      ...(exchangeIn(record.draft.questions) ? [] : declareAdvice(id, [decision], context.given)),
      ...(saved === undefined ? [] : ['', saved]),
    )
    context.end({
      ok: true,
      election: id,
      height,
      result: toIntegers(result),
      ...resultFields(decision),
      ...changedFields(record),
      ballots: record.ballots,
      voted: record.voted,
      ...(record.paper && { paper: paperView(record, genesis) }),
      ...(paper && { sum: toIntegers(addCounts(result, paper.counts)) }),
    })
  })
}

/** Waits until each election has a result or will never have one, and says each new cause of the wait. */
async function waitForEnd(client: Client, id: string, context: CommandContext): Promise<void> {
  for (const { draft } of (await electionsOf(client, id)).filter((record) => !isRoster(record))) {
    let said = ''
    for (let read = await client.election(draft.uuid); !hasEnded(read.record); ) {
      const why = whyNoResult(read)
      if (why !== said) context.progress(why)
      said = why
      const status = statusOf(read.record)
      const next = await asResult(
        client.waitFor(draft.uuid, (now) => statusOf(now) !== status, LOOK_AGAIN_MS),
      )
      read =
        next.ok || next.error.code !== 'not-final-in-time' ? orFail(next) : await client.election(draft.uuid)
    }
  }
}

/** How long `--wait` waits for a new status before it looks for a new cause. */
const LOOK_AGAIN_MS = 60_000

function proofsText({ draft, mixing }: ElectionRecord): string {
  if (exchangeIn(draft.questions) !== undefined) return EXCHANGED
  return mixing === undefined ? VERIFIED : MIXED
}

const EXCHANGED =
  'The validators verified every shuffle and decryption. ' +
  '`psephos roll exchange` verifies them again, and writes the roll of the election.'
const VERIFIED = 'This command verified the decryptions and computed the result from them.'
/**
 * The note for elections with shuffled ballots. The command cannot verify shuffles, because their proofs are
 * too large to be part of the election's record.
 */
const MIXED =
  'The validators verified every shuffle and decryption; ' +
  'this command only verified their signatures, and counted the rankings and grades.'
