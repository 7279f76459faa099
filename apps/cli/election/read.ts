/**
 * Implements `psephos election list`, `show` and `result`. They print certified information about an
 * election, a poll or a series.
 */

import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { allRecords, contestsIn, currentRecords } from '../../../client/queries/group.ts'
import type { GroupResult } from '../../../client/queries/group-result.ts'
import { pollsAmong, seriesAmong } from '../../../client/queries/listed-groups.ts'
import { recordFigures } from '../../../client/queries/record-figures.ts'
import { countGroup } from '../../../client/queries/results.ts'
import { groupTable } from '../../../client/records/result-rows.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { shownCounts } from '../../../client/result/projects.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { shell } from '../../../core/base/shell.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { checkedExchangesAmong } from '../../../core/election/exchange/find-exchanges.ts'
import { addCounts } from '../../../core/election/tally/result.ts'
import { isRoster } from '../../../core/ledger/record/series.ts'
import { hasEnded, hasEndedWithoutResult, statusOf } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { readHome } from '../../../node/home/home.ts'
import { disposalFields, viewDisposalState } from '../../office/acts/disposal/view.ts'
import { paperText, paperView } from '../../office/acts/paper/paper-text.ts'
import { selectedRecords } from '../../office/acts/requests/subjects.ts'
import { englishLines } from '../../office/acts/view-lines.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { oneLine, table, toIntegers } from '../../office/base/format/text.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import { resultFields, resultText } from '../../office/base/terminal/result-text.ts'
import { fetchOrganiserField } from '../../office/documents/letters/organiser.ts'
import type { SaveOptions } from '../../office/documents/results/result-file.ts'
import { changedFields, changedLines, courseFields } from '../../office/documents/text/course.ts'
import {
  ballotsText,
  electionJson,
  electionText,
  whyNoResult,
} from '../../office/documents/text/election-text.ts'
import {
  pollJson,
  pollResultJson,
  pollResultText,
  pollText,
  seriesText,
  talliedFigures,
} from '../../office/documents/text/group-text.ts'
import { widgetLines } from '../../office/hosting/widget.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { statusText } from '../../office/network/queries/request-status.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, type OutputPassage } from '../layout/layout.ts'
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
      : table([
          ['uuid', 'phase', 'name'],
          ...elections.map((election) => [election.uuid, statusText(election), election.name]),
        ]),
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

  const names = new Map(elections.map(({ uuid, name }) => [uuid, name]))
  const series = seriesAmong({ elections }).map(({ id, members }) => [id, names.get(members[0]!)!])
  if (series.length > 0)
    context.say(
      atTerminal('\nSeries of ballot papers, and meetings:\n', table([['id', 'first part'], ...series])),
    )
  context.say(
    omitted === 0
      ? `\nThis list is complete, as certified at height ${height}.`
      : `\nThis list leaves out ${omitted} older elections that have ended. Add --all to see them.`,
  )

  const views = elections.map((election) => {
    const { uuid, name, phase, roll, course, ballots, voted } = election

    const voters = (course?.eligible ?? roll)?.voters ?? 0
    return {
      uuid,
      name,
      phase,
      status: statusOf(election),
      voters,
      ballots,
      voted,
      ...courseFields(election),
      exchangeFor: exchanges.get(uuid),
    }
  })
  context.end({ height, elections: views, polls, omitted: omitted || undefined })
}

export async function runShow(
  id: string,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  await withNetwork(options, context, async ({ client, trust }) => {
    const group = await client.group(id)
    const genesis = await client.genesis()
    const widget = widgetLines(trust, genesis, group, await readSitesOf(options))
    const records = allRecords(group)
    const end = (fields: object): void => {
      const disposal = englishLines(viewDisposalState(records, genesis))
      if (disposal.length > 0) context.say('', ...disposal)
      if (widget)
        context.say(
          '',
          'To show this on a web site, paste these two lines. The servers of the scripts can then run code on that site, ' +
            'unless it has its own copy of them (see the guide for programmers).',
          { verbatim: widget },
        )
      context.end({ ...fields, ...disposalFields(records, genesis), widget })
    }
    if (group.kind === 'poll') {
      const poll = await countGroup(group)
      context.say(pollText(poll, genesis, context))
      return end(pollJson(poll, genesis))
    }

    const { read } = group.members[0]!
    let fields: object
    if (group.kind === 'election') {
      const exchanges = await client.exchanges(read)
      context.say(electionText(read, genesis, exchanges, context))
      fields = electionJson(read, genesis, exchanges)
    } else {
      const members = group.members.map((member) => electionJson(member.read, genesis))
      const { papersJson, requirePapers } = await import('../../office/network/queries/papers.ts')
      fields =
        group.kind === 'papers'
          ? papersJson(requirePapers(group))
          : { election: id, name: group.name, members }
      context.say(seriesText(group, genesis))
    }

    // The code for letters is large, and only the JSON has their texts.
    if (context.isJson) {
      const { sheetsField } = await import('../../office/documents/letters/sheets.ts')
      fields = { ...fields, ...sheetsField(trust.networkId, currentRecords(group)) }
    }
    end({ ...fields, ...(await fetchOrganiserField(client, read.record, context)) })
  })
}

/** Returns the web addresses that a node's settings name. The cards of a test network have none. */
async function readSitesOf({ home }: ConnectionOptions): Promise<readonly string[]> {
  const pages = home === undefined ? undefined : (await readHome(home)).settings.pages
  return pages ? [pages.address ?? `http://${pages.listen}/`, ...(pages.hosts ?? [])] : []
}

export type ResultOptions = ConnectionOptions & SaveOptions & { readonly wait?: boolean }

/** A result for a terminal and as JSON, and the figures of each verdict that the registrars can declare. */
interface ShownResult {
  readonly lines: readonly OutputPassage[]
  readonly json: object
  readonly figures: readonly ElectionFigures[]
}

export async function runResult(id: string, options: ResultOptions, context: CommandContext): Promise<void> {
  const { resultFileOf, saveResult } = await import('../../office/documents/results/result-file.ts')
  const file = await resultFileOf(options)
  await withNetwork(options, context, async ({ client }) => {
    if (options.wait) await waitForEnd(client, id, context)
    const group = await countGroup(await client.group(id))
    const { network } = context.given
    if (file && group.series !== undefined)
      throw usageError(
        `--save writes the result of one ${group.kind === 'papers' ? 'ballot paper' : 'motion'}; ` +
          shell`for their uuids, run psephos election show ${id} ${network}`,
      )

    const { lines, json, figures } = SHOW_RESULT[group.kind](group, await client.genesis(), context)
    const saved = file && (await saveResult(file, figures[0]!, groupTable(group)))
    const isPoll = group.kind === 'poll'
    const canDeclare = !isPoll || currentRecords(group).every(hasEnded)
    const votes = figures.filter(({ questions }) => canDeclare && !exchangeIn(questions))
    const declaring = declareAdvice(id, votes.map(decide), context.given)
    const recounting = shell`To recount the ballots: psephos verify ${id} ${network}`
    context.say(
      ...lines,
      !isPoll && (!context.isForPerson || declaring.length === 0) && recounting,
      ...declaring,
      saved !== undefined && `\n${saved}`,
    )
    context.end(json)
  })
}

const SHOW_RESULT = {
  election: showElectionResult,
  poll: showPollResult,
  papers: showSeriesResult,
  meeting: showSeriesResult,
}

function showElectionResult(
  { id, members }: GroupResult,
  genesis: CertifiedGenesis,
  wording: Wording,
): ShownResult {
  const { read, result, paper } = members[0]!
  if (result === undefined) throw new OfficeError('not-tallied', whyNoResult(read))

  const { record, height, time } = read

  const figures = recordFigures(record)
  const decision = decide(figures)
  const lines = [
    `${oneLine(record.draft.name)}\n`,
    resultText(decision, wording),
    ballotLine(record, wording),
    paperText(record, wording),
    ...changedLines(record, time),
    `Certified at height ${height}. ${proofsText(record)}`,
  ]

  const json = {
    election: id,
    height,
    result: toIntegers(shownCounts(figures, result, 'electronic')),
    ...resultFields(decision),
    ...changedFields(record),
    ballots: record.ballots,
    voted: record.voted,
    paper: record.paper && paperView(record, genesis),
    sum: paper && toIntegers(shownCounts(figures, addCounts(result, paper.counts), 'sum')),
  }
  return { lines, json, figures: [figures] }
}

/** Says how many ballots count. A person gets no line if the turnout says all about them. */
function ballotLine(record: ElectionRecord, wording: Wording): OutputPassage {
  const text = ballotsText(record, wording)
  const isPlain = text === `Electronic ballots: ${record.voted}.` && paperText(record, wording) === undefined
  return !(wording.isForPerson && isPlain) && `\n${text}`
}

function showPollResult(poll: GroupResult, genesis: CertifiedGenesis, wording: Wording): ShownResult {
  return {
    figures: [talliedFigures(poll)],
    lines: [pollResultText(poll, genesis, wording)],
    json: pollResultJson(poll),
  }
}

function showSeriesResult(group: GroupResult, _genesis: CertifiedGenesis, wording: Wording): ShownResult {
  const votes = contestsIn(group)
    .flat()
    .map(({ read }) => read)
  if (votes.every(({ record }) => record.result === undefined)) {
    const awaited = votes.find(({ record }) => !hasEndedWithoutResult(record)) ?? votes[0]
    throw new OfficeError('not-tallied', awaited ? whyNoResult(awaited) : `${group.id} has no motion yet`)
  }

  const isPapers = group.kind === 'papers'
  const headingOf = (name: string): string =>
    `\n${wording.stress(isPapers ? 'Ballot paper' : 'Motion')}: ${oneLine(name)}\n`
  const lines: OutputPassage[] = [oneLine(group.name)]
  const views: object[] = []
  const figures: ElectionFigures[] = []
  for (const read of votes) {
    const { record } = read
    const { uuid, name } = record.draft
    const view = { election: uuid, name, phase: record.phase, status: statusOf(record) }
    lines.push(headingOf(name))
    if (record.result === undefined) {
      lines.push(`No result: ${whyNoResult(read)}`)
      views.push(view)
      continue
    }
    const counted = recordFigures(record)
    const decision = decide(counted)
    figures.push(counted)
    lines.push(resultText(decision, wording), ballotLine(record, wording), paperText(record, wording) ?? '')
    views.push({ ...view, ...resultFields(decision), voted: record.voted })
  }
  for (const name of group.missing) lines.push(headingOf(name), 'No result: it is not drafted')

  const result = votes.map(({ record }) =>
    record.result ? toIntegers(shownCounts(recordFigures(record), record.result, 'electronic')) : null,
  )
  const missing = group.missing.length > 0 && { missing: group.missing }
  return {
    lines,
    json: { election: group.id, result, [isPapers ? 'papers' : 'motions']: views, ...missing },
    figures,
  }
}

/** Waits until each election has a result or will never have one, and says each new cause of the wait. */
async function waitForEnd(client: Client, id: string, context: CommandContext): Promise<void> {
  for (const { draft } of selectedRecords(await client.group(id)).filter((record) => !isRoster(record))) {
    let shownCause = ''
    for (let read = await client.election(draft.uuid); !hasEnded(read.record);) {
      const why = whyNoResult(read)
      if (why !== shownCause) context.progress(why)
      shownCause = why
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
