/** Builds the JSON responses of the HTTP API (`api/`). `types.ts` describes their fields. */

import { factorProofsOf } from '../../../client/archive/proofs.ts'
import { groupDecision } from '../../../client/queries/group-decision.ts'
import type { CountedMember, GroupResult } from '../../../client/queries/group-result.ts'
import {
  publishedPollFigures,
  recordFigures,
  turnoutFigures,
} from '../../../client/queries/record-figures.ts'
import { turnoutOf } from '../../../client/result/model.ts'
import type { VoteAmounts } from '../../../client/result/rows.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { countJson } from '../../../client/verdict/json.ts'
import type { DecidedElection } from '../../../client/verdict/types.ts'
import { assert } from '../../../core/base/assert.ts'
import { toBase64 } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { present } from '../../../core/base/present.ts'
import { proofsJson } from '../../../core/election/audit/proofs-file.ts'
import { exchangesAmong } from '../../../core/election/exchange/find-exchanges.ts'
import { splitDescription } from '../../../core/election/rules/companion.ts'
import type { ElectionSummary } from '../../../core/ledger/proofs/outline.ts'
import { companionOf, shownDraft } from '../../../core/ledger/record/companion.ts'
import { eligibleOf } from '../../../core/ledger/record/course.ts'
import { electorateUuid } from '../../../core/ledger/record/poll.ts'
import { pollIdIn } from '../../../core/ledger/record/poll-id.ts'
import { seriesIdIn } from '../../../core/ledger/record/series.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { missingNames, waitingText } from '../../../core/ledger/trustee/waiting-text.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { encodeElectionsRequest, encodeUuid } from '../../../network/messages/queries.ts'
import { buildCertifiedProofJson, certifiedHeightOf } from './chain.ts'
import { ApiError, type ProvenValue } from './chain-reader.ts'
import type { ApiCertificate } from './chain-types.ts'
import { buildElectionTimesJson, buildPlansJson } from './changes.ts'
import type {
  ApiElectionList,
  ApiElectionResult,
  ApiListedElection,
  ApiMember,
  ApiTurnout,
  ApiVotes,
  CountedPoll,
  CsvRows,
  ElectionDetails,
  ListCertificate,
  PollResult,
  QuestionVotes,
  SeriesResult,
} from './types.ts'

/** Lists all elections, in the order in which their drafts were submitted. */
export function buildElectionListJson(
  proven: ProvenValue<{
    readonly elections: readonly ElectionSummary[]
    readonly administrators?: readonly string[]
    readonly omitted?: number
    readonly height: number
    readonly time: number
  }>,
): ApiElectionList {
  const { elections, administrators, omitted = 0, height, time } = proven.value
  const list = {
    elections: buildElectionSummariesJson(elections, administrators),
    height,
    time: isoTime(time),
  }

  // If the list omits elections, it has no certificates. Each election's own URL still has a certificate.
  if (omitted > 0) return { ...list, certificates: [], omitted }
  return { ...list, certificates: collectElectionListProofs(proven, elections.length) }
}

/**
 * An entry that is really an exchange of credentials (docs/guides/exchange.md) has the field `exchangeFor`,
 * with the uuid of the election that the exchange belongs to.
 */
function buildElectionSummariesJson(
  elections: readonly ElectionSummary[],
  administrators?: readonly string[],
): readonly ApiListedElection[] {
  const uuids = elections.map(({ uuid }) => uuid)
  const exchanges = exchangesAmong(uuids, administrators)

  return elections.map((election) => {
    const { uuid, name, phase, voted, ballots, paper } = election
    // A summary lacks the voters on paper who are not on the roll.
    const paperOnRoll = paper?.struck ?? 0
    return {
      uuid,
      name,
      phase,
      status: statusOf(election),
      ...present({ poll: pollIdIn(uuid), exchangeFor: exchanges.get(uuid), series: seriesIdIn(uuid) }),
      ...buildElectionTimesJson(election),
      voters: eligibleOf(election)?.voters ?? 0,
      voted,
      ballots,
      paperOnRoll,
      totalOnRoll: voted + paperOnRoll,
    }
  })
}

const ELECTION_COLUMNS: readonly (keyof ApiListedElection)[] = [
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

/** Returns the CSV table of elections, with its heading. */
export function buildElectionListCsv(elections: readonly ElectionSummary[]): CsvRows {
  const rows = buildElectionSummariesJson(elections).map((summary) =>
    ELECTION_COLUMNS.map((column) => String(summary[column] ?? '')),
  )
  return [ELECTION_COLUMNS, ...rows]
}

/** Describes one election, without its result. */
export function buildElectionDetailsJson(proven: ProvenValue<CertifiedElection>): ElectionDetails {
  const { record, height, time } = proven.value
  const { uuid, name, description, questions } = shownDraft(record)
  const { rules, timeZone } = companionOf(record)
  return {
    uuid,
    name,
    description: splitDescription(description).text,
    phase: record.phase,
    status: statusOf(record),
    ...present({ reason: record.reason, waiting: waitingText(proven.value) }),
    missing: missingNames(proven.value),
    ...buildPlansJson(record),
    questions,
    ...present({ rules, timeZone }),
    ...buildTurnoutJson(record),
    height,
    time: isoTime(time),
    certificate: findElectionCertificate(proven, uuid),
  }
}

/** Describes the result of an election, a poll or a series. */
export function buildElectionResultJson(
  proven: ProvenValue<GroupResult>,
): ApiElectionResult | CountedPoll | SeriesResult {
  const group = proven.value
  const { id, name, kind, isComplete, missing } = group
  if (kind === 'poll') return { questions: [], ...buildPollResultJson(proven) }

  const members = group.members.map((member) => ({
    name: member.name,
    ...buildMemberElectionJson(proven, member),
  }))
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
export function buildFactorProofsJson(record: ElectionRecord): ReturnType<typeof proofsJson> {
  const proofs = factorProofsOf(record)
  if (proofs === undefined)
    throw new ApiError(
      'no-proofs',
      'this election was decrypted before protocol version 4 and has no factor proofs',
    )
  return proofsJson(proofs)
}

/** Returns the election's companion byte for byte, because the election names its hash. */
export function requireElectionCompanion({ companion }: ElectionRecord): string {
  if (companion !== undefined) return companion
  throw new ApiError('no-companion', 'the network has no rules, translations or time zone for this election')
}

/** Describes a poll (elections with the same questions): each electorate, and the sum of their results. */
export function buildPollResultJson(proven: ProvenValue<GroupResult>): PollResult {
  const { id, name, members, isComplete, otherDescriptions, otherQuestions } = proven.value
  const figures = publishedPollFigures(proven.value)
  const questions = figures && buildQuestionVotesJson(decide(figures))
  return {
    id,
    name,
    isComplete,
    ...present({ otherDescriptions, otherQuestions, questions }),
    ...groupDecision(proven.value),
    electorates: members.map((member) => ({
      electorate: member.name,
      ...buildMemberElectionJson(proven, member),
    })),
    end: findElectionCertificate(proven, electorateUuid(id, members.length)),
  }
}

function buildMemberElectionJson(proven: ProvenValue<unknown>, member: CountedMember): ApiMember {
  const { record, height, time } = member.read
  const { uuid } = record.draft
  const questions = member.result && buildQuestionVotesJson(decide(recordFigures(record)))
  const description = {
    uuid,
    phase: record.phase,
    status: statusOf(record),
    ...buildPlansJson(record),
    ...present({ questions }),
    ...buildTurnoutJson(record),
    height,
    time: isoTime(time),
    certificate: findElectionCertificate(proven, uuid, height),
  }
  if (member.corrected.length === 0) return description

  // The group's id covers the original of a copy, so a reader needs its certificate, too.
  const corrected = member.corrected.map(({ record: { draft } }) => {
    return { uuid: draft.uuid, certificate: findElectionCertificate(proven, draft.uuid) }
  })
  return { ...description, corrected }
}

/** The record may lack the votes of a large count. */
function buildTurnoutJson(record: ElectionRecord): ApiTurnout {
  const { roll = 0, voters, cast } = turnoutOf(turnoutFigures(record))
  return { voters: roll, voted: record.voted, votedOnPaper: Number(voters.paper ?? 0n), ballots: cast }
}

/**
 * Returns the votes for each answer. Rankings and grades are counted by the method that their question
 * specifies.
 */
function buildQuestionVotesJson({ questions }: DecidedElection): readonly QuestionVotes[] {
  return questions.map((decided) => {
    const { question } = decided.question
    if (decided.kind === 'numbers') {
      const answers = decided.question.answers.map((answer) => ({ answer }))
      return { question, answers, count: countJson(decided) }
    }

    const answers = decided.rows.flatMap((row) =>
      row.kind === 'blank' ? [] : [{ answer: row.name, ...buildVoteAmountsJson(row) }],
    )
    const blank = decided.rows.find(({ kind }) => kind === 'blank')
    return present({ question, answers, blank: blank && buildVoteAmountsJson(blank) })
  })
}

function buildVoteAmountsJson({ electronic, paper, sum }: VoteAmounts): ApiVotes {
  return present({
    electronic: Number(electronic),
    paper: paper === undefined ? undefined : Number(paper),
    sum: Number(sum),
  })
}

/** A verdict can read an election a second time, so `height` chooses the proof of the read that is shown. */
function findElectionCertificate(
  proven: ProvenValue<unknown>,
  uuid: string,
  height?: number,
): ApiCertificate | undefined {
  const isShown = (chunks: readonly Uint8Array[]): boolean =>
    height === undefined || chunks.some((chunk) => certifiedHeightOf(chunk) === height)
  const [chunk] = proven.answerTo('election', encodeUuid(uuid), isShown)
  return chunk && buildCertifiedProofJson(chunk)
}

/**
 * Returns a certificate for each page of the list of elections, because each page is proved against its own
 * block header.
 */
function collectElectionListProofs(
  proven: ProvenValue<unknown>,
  electionCount: number,
): readonly ListCertificate[] {
  const certificates: ListCertificate[] = []
  let from = 0
  while (from < electionCount) {
    const [first, ...others] = proven.answerTo('elections', encodeElectionsRequest({ from }))
    if (first === undefined) break

    const { proof, ...head } = buildCertifiedProofJson(first)
    certificates.push({ from, ...head, proofs: [proof, ...others.map(toBase64)] })
    from += 1 + others.length
  }
  return certificates
}
