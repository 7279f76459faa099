/** Builds the JSON responses of the HTTP API (`api/`). `types.ts` describes their fields. */

import {
  type CertifiedElection,
  type CountedMember,
  factorProofsOf,
  type GroupResult,
  missingNames,
  publishedPollFigures,
  recordFigures,
  turnoutFigures,
  turnoutOf,
  type VoteAmounts,
  waitingText,
} from '../../../client/index.ts'
import { groupDecision } from '../../../client/records/index.ts'
import { countJson, type DecidedElection, decide } from '../../../client/verdict/index.ts'
import { assert, isoTime, toBase64 } from '../../../core/base/index.ts'
import { proofsJson } from '../../../core/election/index.ts'
import { exchangesAmong } from '../../../core/election/internal.ts'
import { splitDescription } from '../../../core/election/rules/index.ts'
import {
  companionOf,
  type ElectionRecord,
  type ElectionSummary,
  electorateUuid,
  eligibleOf,
  pollIdIn,
  seriesIdIn,
  statusOf,
} from '../../../core/ledger/index.ts'
import { encodeElectionsRequest, encodeUuid } from '../../../network/index.ts'
import { certificateIn } from './chain.ts'
import { ApiError, type ProvenValue } from './chain-reader.ts'
import type { ApiCertificate } from './chain-types.ts'
import { courseView, plansView } from './changes.ts'
import type {
  ApiElectionList,
  ApiElectionResult,
  ApiListedElection,
  ApiMember,
  ApiTurnout,
  ApiVotes,
  CountedPoll,
  ElectionDetails,
  ListCertificate,
  PollResult,
  QuestionVotes,
  SeriesResult,
} from './types.ts'

/** Lists all elections, in the order in which their drafts were submitted. */
export function electionsView(
  read: ProvenValue<{
    readonly elections: readonly ElectionSummary[]
    readonly administrators?: readonly string[]
    readonly omitted?: number
    readonly height: number
    readonly time: number
  }>,
): ApiElectionList {
  const { elections, administrators, omitted = 0, height, time } = read.value
  return {
    elections: summaryViews(elections, administrators),
    height,
    time: isoTime(time),
    // If the list omits elections, it has no certificates. Each election's own URL still has a certificate.
    certificates: omitted > 0 ? [] : listCertificates(read, elections.length),
    ...(omitted > 0 && { omitted }),
  }
}

/**
 * Summarises each election. An entry that is really an exchange of credentials (docs/guides/exchange.md) has
 * the field `exchangeFor`, with the uuid of the election that the exchange belongs to.
 */
function summaryViews(
  elections: readonly ElectionSummary[],
  administrators?: readonly string[],
): readonly ApiListedElection[] {
  const exchanges = exchangesAmong(
    elections.map(({ uuid }) => uuid),
    administrators,
  )
  return elections.map((election) => {
    const { uuid, name, phase, voted, ballots, paper } = election
    // A summary lacks the voters on paper who are not on the roll.
    const paperOnRoll = paper?.struck ?? 0
    const [poll, series, exchangeFor] = [pollIdIn(uuid), seriesIdIn(uuid), exchanges.get(uuid)]
    return {
      uuid,
      name,
      phase,
      status: statusOf(election),
      ...(poll !== undefined && { poll }),
      ...(exchangeFor !== undefined && { exchangeFor }),
      ...(series !== undefined && { series }),
      ...courseView(election),
      voters: eligibleOf(election)?.voters ?? 0,
      voted,
      ballots,
      paperOnRoll,
      totalOnRoll: voted + paperOnRoll,
    }
  })
}

/** The columns of the CSV table of elections. */
export const ELECTIONS_HEADING: readonly (keyof ApiListedElection)[] = [
  'uuid',
  'name',
  'phase',
  'poll',
  'opensAt',
  'closesAt',
  'voters',
  'voted',
  'ballots',
  'paperOnRoll',
  'totalOnRoll',
  'status',
]

/** Returns the rows of the CSV table of elections. */
export function electionRows(elections: readonly ElectionSummary[]): readonly (readonly string[])[] {
  return summaryViews(elections).map((view) => ELECTIONS_HEADING.map((name) => String(view[name] ?? '')))
}

/** Describes one election, without its result. */
export function electionView(read: ProvenValue<CertifiedElection>): ElectionDetails {
  const { record, height, time } = read.value
  const { uuid, name, description, questions } = record.draft
  const { rules, timeZone } = companionOf(record)
  const waiting = waitingText(read.value)
  return {
    uuid,
    name,
    description: splitDescription(description).text,
    phase: record.phase,
    status: statusOf(record),
    ...(record.reason !== undefined && { reason: record.reason }),
    ...(waiting !== undefined && { waiting }),
    missing: missingNames(read.value),
    ...plansView(record),
    questions,
    ...(rules && { rules }),
    ...(timeZone !== undefined && { timeZone }),
    ...turnoutView(record),
    height,
    time: isoTime(time),
    certificate: electionCertificate(read, uuid),
  }
}

/** Describes the result of an election, a poll or a series. */
export function resultView(read: ProvenValue<GroupResult>): ApiElectionResult | CountedPoll | SeriesResult {
  const group = read.value
  const { id, name, kind, isComplete, missing } = group
  if (kind === 'poll') return { questions: [], ...pollView(read) }
  const members = group.members.map((member) => ({ name: member.name, ...memberView(read, member) }))
  if (kind !== 'election') {
    const questions = members.flatMap((member) => member.questions ?? [])
    return { id, name, kind, isComplete, missing, questions, ...groupDecision(group), members }
  }

  const [election] = members
  assert(election?.questions !== undefined, 'the election has a result')
  return { ...election, questions: election.questions, ...groupDecision(group) }
}

/**
 * Returns the proofs that the trustees' decryption factors are correct. The response is the file that
 * `psephos audit` reads together with the election's archive.
 */
export function proofsView(record: ElectionRecord): ReturnType<typeof proofsJson> {
  const proofs = factorProofsOf(record)
  if (proofs === undefined)
    throw new ApiError(
      'no-proofs',
      'this election was decrypted before protocol version 4 and has no factor proofs',
    )
  return proofsJson(proofs)
}

/** Returns the election's companion byte for byte, because the election names its hash. */
export function companionView({ companion }: ElectionRecord): string {
  if (companion !== undefined) return companion
  throw new ApiError('no-companion', 'the network has no rules, translations or time zone for this election')
}

/** Describes a poll (elections with the same questions): each electorate, and the sum of their results. */
export function pollView(read: ProvenValue<GroupResult>): PollResult {
  const { id, name, members, isComplete, otherDescriptions, otherQuestions } = read.value
  const figures = publishedPollFigures(read.value)
  return {
    id,
    name,
    isComplete,
    ...(otherDescriptions && { otherDescriptions }),
    ...(otherQuestions && { otherQuestions }),
    ...(figures && { questions: votesView(decide(figures)) }),
    ...groupDecision(read.value),
    electorates: members.map((member) => ({ electorate: member.name, ...memberView(read, member) })),
    end: electionCertificate(read, electorateUuid(id, members.length)),
  }
}

function memberView(read: ProvenValue<unknown>, member: CountedMember): ApiMember {
  const { record, height, time } = member.read
  const { uuid } = record.draft
  // The group's id covers the original of a copy, so a reader needs its certificate, too.
  const corrected = member.corrected.map(({ record: { draft } }) => {
    return { uuid: draft.uuid, certificate: electionCertificate(read, draft.uuid) }
  })
  return {
    uuid,
    phase: record.phase,
    status: statusOf(record),
    ...plansView(record),
    ...(member.result && { questions: votesView(decide(recordFigures(record))) }),
    ...turnoutView(record),
    height,
    time: isoTime(time),
    certificate: electionCertificate(read, uuid),
    ...(corrected.length > 0 && { corrected }),
  }
}

/** Describes the turnout. The record may lack the votes of a large count. */
function turnoutView(record: ElectionRecord): ApiTurnout {
  const { roll = 0, voters, cast } = turnoutOf(turnoutFigures(record))
  return { voters: roll, voted: record.voted, votedOnPaper: Number(voters.paper ?? 0n), ballots: cast }
}

/**
 * Returns the votes for each answer. Rankings and grades are counted by the method that their question
 * specifies.
 */
function votesView({ questions }: DecidedElection): readonly QuestionVotes[] {
  return questions.map((one) => {
    const { question } = one.question
    if (one.kind === 'numbers') {
      const answers = one.question.answers.map((answer) => ({ answer }))
      return { question, answers, count: countJson(one) }
    }
    const answers = one.rows.flatMap((row) =>
      row.kind === 'blank' ? [] : [{ answer: row.name, ...amountsView(row) }],
    )
    const blank = one.rows.find(({ kind }) => kind === 'blank')
    return { question, answers, ...(blank && { blank: amountsView(blank) }) }
  })
}

function amountsView({ electronic, paper, sum }: VoteAmounts): ApiVotes {
  return {
    electronic: Number(electronic),
    ...(paper !== undefined && { paper: Number(paper) }),
    sum: Number(sum),
  }
}

function electionCertificate(read: ProvenValue<unknown>, uuid: string): ApiCertificate | undefined {
  const [chunk] = read.answerTo('election', encodeUuid(uuid))
  return chunk && certificateIn(chunk)
}

/**
 * Returns a certificate for each page of the list of elections, because each page is proved against its own
 * block header.
 */
function listCertificates(read: ProvenValue<unknown>, length: number): readonly ListCertificate[] {
  const found: ListCertificate[] = []
  let from = 0
  while (from < length) {
    const [first, ...others] = read.answerTo('elections', encodeElectionsRequest({ from }))
    if (first === undefined) break
    const { proof, ...head } = certificateIn(first)
    found.push({ from, ...head, proofs: [proof, ...others.map(toBase64)] })
    from += 1 + others.length
  }
  return found
}
