/** Words a group and its results for `psephos election show` and `result`, with the fields of `--json`. */

import type { Client } from '../../../../client/connection/client.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { contestsIn } from '../../../../client/queries/group.ts'
import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { countGroup } from '../../../../client/queries/results.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { shownCounts } from '../../../../client/result/projects.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { addCounts } from '../../../../core/election/tally/result.ts'
import { hasEndedWithoutResult, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { paperText, paperView } from '../../acts/paper/paper-text.ts'
import { OfficeError } from '../../base/error.ts'
import { oneLine, toIntegers } from '../../base/format/text.ts'
import type { Wording } from '../../base/format/wording.ts'
import { resultFields, resultText } from '../../base/terminal/result-text.ts'
import { changedFields, changedLines } from '../../documents/text/course.ts'
import { ballotsText, electionJson, electionText, whyNoResult } from '../../documents/text/election-text.ts'
import {
  pollJson,
  pollResultJson,
  pollResultText,
  pollText,
  seriesText,
  talliedFigures,
} from '../../documents/text/group-text.ts'
import { electronicVotes } from './course.ts'

type Line = string | false | undefined

/** Words how a group stands. */
export async function showGroup(
  client: Client,
  group: GroupModel,
  genesis: CertifiedGenesis,
  wording: Wording,
): Promise<{ readonly text: string; readonly json: object }> {
  const { id, name, members, only } = group
  if (group.addsUp) {
    const poll = await countGroup(group)
    return { text: pollText(poll, genesis, wording), json: pollJson(poll, genesis) }
  }
  if (only) {
    const exchanges = await client.exchanges(only)
    return {
      text: electionText(only.read, genesis, exchanges, wording),
      json: electionJson(only.read, genesis, exchanges),
    }
  }
  const { papersJson, requirePapers } = await import('../../network/queries/papers.ts')
  const json = group.sharedId
    ? papersJson(requirePapers(group))
    : { election: id, name, members: members.map(({ read }) => electionJson(read, genesis)) }
  return { text: seriesText(group, genesis), json }
}

/** A result for a terminal and as JSON, and the figures of each verdict that the registrars can declare. */
export interface ShownResult {
  readonly lines: readonly Line[]
  readonly json: object
  readonly figures: readonly ElectionFigures[]
}

/** Words the results of a group. Fails with `not-tallied` if it has none. */
export function showResult(group: GroupResult, genesis: CertifiedGenesis, wording: Wording): ShownResult {
  if (group.kind === 'election') return showElectionResult(group, genesis, wording)
  if (group.kind !== 'poll') return showSeriesResult(group, wording)
  return {
    figures: [talliedFigures(group)],
    lines: [pollResultText(group, genesis, wording)],
    json: pollResultJson(group),
  }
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
function ballotLine(record: ElectionRecord, wording: Wording): Line {
  const text = ballotsText(record, wording)
  const isPlain = text === `Electronic ballots: ${record.voted}.` && paperText(record, wording) === undefined
  return !(wording.isForPerson && isPlain) && `\n${text}`
}

function showSeriesResult(group: GroupResult, wording: Wording): ShownResult {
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
  const lines: Line[] = [oneLine(group.name)]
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

  const result = votes.map(({ record }) => electronicVotes(record) ?? null)
  const missing = group.missing.length > 0 && { missing: group.missing }
  return {
    lines,
    json: { election: group.id, result, [isPapers ? 'papers' : 'motions']: views, ...missing },
    figures,
  }
}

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
