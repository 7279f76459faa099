/** Converts certified elections to the plain form that the public API of `psephos/client` returns. */
import { present } from '../../core/base/present.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { isLists } from '../../core/election/question-types.ts'
import { splitDescription } from '../../core/election/rules/companion.ts'
import { agreedTotals } from '../../core/ledger/paper/paper-totals.ts'
import type { ElectionSummary } from '../../core/ledger/proofs/outline.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import {
  cancellationOf,
  closingOf,
  eligibleOf,
  latestCountStartOf,
  madeChanges,
  openingOf,
} from '../../core/ledger/record/course.ts'
import { pollIdIn } from '../../core/ledger/record/poll-id.ts'
import { resultOf } from '../../core/ledger/record/result.ts'
import { countsEveryBallot } from '../../core/ledger/record/secrecy.ts'
import { membershipOf, seriesIdIn } from '../../core/ledger/record/series.ts'
import { hasResult, statusOf } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { ChangedPlans, Election, ListedElection, Votes, WithdrawnAnswer } from '../api.ts'
import type { CertifiedElection } from '../types.ts'
import type { ProjectFields } from './api-projects.ts'
import { toApiQuestion } from './api-question.ts'
import { paperOf, votesOf } from './api-votes.ts'
import { type ChainReader, electionWithoutVotes } from './certified-reads.ts'
import { splitTelephone } from './telephone.ts'

const records = new WeakMap<Election, ElectionRecord>()

/** Returns the record from which the client made an election. The voters' page needs it for verdicts. */
export function recordBehind(election: Election): ElectionRecord | undefined {
  return records.get(election)
}

/** Returns the decrypted rankings or grades of each ballot, for each question. */
function numbersIn(record: ElectionRecord): readonly Votes[] {
  return (resultOf(record) ?? []).map((row) => row.filter((entry) => typeof entry !== 'bigint'))
}

export function toApiElection({ record, height, time }: CertifiedElection): Election {
  const { draft, phase, reason, voted, ballots, result } = record
  const { uuid, name, description, questions } = draft
  const paper = agreedTotals(record)

  const election: Election = present({
    uuid,
    name,
    ...splitTelephone(splitDescription(description).text),
    ...companionOf(record),
    phase,
    status: statusOf(record),
    reason,
    questions: questions.map(toApiQuestion),
    opensAt: openingOf(record),
    closesAt: closingOf(record),
    ...describeChangedPlans(record),
    ...endingOf(record),
    voters: eligibleOf(record)?.voters ?? 0,
    voted,
    ballots,
    struckOff: record.paper?.struck ?? 0,
    result: result && votesOf(result),
    numbers: (record.review ?? record.mixing)?.votes && numbersIn(record),
    paper: paper && paperOf(paper),
    countsEveryBallot: (countsEveryBallot(record) && !exchangeIn(questions)) || undefined,
    exchangeFor: exchangeIn(questions)?.election,
    poll: pollIdIn(record.ending?.electorates === undefined ? uuid : (companionOf(record).corrects ?? uuid)),
    seriesId: membershipOf(record)?.id,
    height,
    time,
  })

  records.set(election, record)
  return election
}

/** Converts an election, also with the field that needs a further read. */
export async function fetchApiElection(reader: ChainReader, read: CertifiedElection): Promise<Election> {
  return Object.assign(await loadApiElection(read), await correctionOf(reader, read.record))
}

/** Converts an election, with the fields whose code a plain vote's page does not load. */
export async function loadApiElection(read: CertifiedElection): Promise<Election> {
  const { record } = read
  const disposal = record.disposal && (await import('./api-disposal.ts')).describeDisposal(record, Number)
  return Object.assign(toApiElection(read), present({ disposal }), await loadProjectFields([record]))
}

/** Returns the fields that replace a budget's encoded votes in an election or a poll. Others have none. */
export async function loadProjectFields(records: readonly ElectionRecord[]): Promise<ProjectFields> {
  const isEncoded = (record: ElectionRecord): boolean =>
    (record.result ?? agreedTotals(record)) !== undefined &&
    !!companionOf(record).rules?.questions.some((rule) => 'ballot' in rule)
  return records.some(isEncoded) ? (await import('./api-projects.ts')).buildProjectFields(records) : {}
}

function endingOf(
  record: ElectionRecord,
): Pick<Election, 'awaits' | 'releasedAt' | 'finality' | 'declaration'> {
  if (record.ending === undefined) return {}
  const { awaits, release, declaration } = record.ending
  return present({
    awaits,
    releasedAt: release?.time,
    ...(hasResult(record) && { finality: declaration ? ('declared' as const) : ('provisional' as const) }),
    declaration: declaration && {
      time: declaration.time,
      remark: declaration.reason,
      lots: declaration.lots,
    },
  })
}

function describeChangedPlans(record: ElectionRecord): ChangedPlans {
  const { awaitsOpening, successor } = record.course ?? {}

  const cancellation = cancellationOf(record)
  const move = madeChanges(record).findLast(({ request: { change } }) =>
    ['move', 'close'].includes(change.kind),
  )
  const from = record.draft.closesAt
  const withdrawn = withdrawnAnswers(record)

  return present({
    awaitsOpening,
    heldUntil: latestCountStartOf(record),
    cancelled: cancellation && { time: cancellation.time, reason: cancellation.request.reason },
    successor,
    ...(move && closingOf(record) !== from && { moved: { from, reason: move.request.reason } }),
    ...(withdrawn.length > 0 && { withdrawn }),
  })
}

function withdrawnAnswers(record: ElectionRecord): readonly WithdrawnAnswer[] {
  const inherited = (record.ending?.withdrawals ?? []).map((change) => ({ change, reason: '' }))
  return [...inherited, ...madeChanges(record).map(({ request }) => request)].flatMap(
    ({ change, reason }) => {
      if (change.kind !== 'withdraw') return []
      const { question, answer, candidate } = change
      const asked = record.draft.questions[question]!
      if (!isLists(asked)) return { question, answer, reason }
      const list = asked.answers.slice(0, answer).flat().length
      return { question, answer: candidate === undefined ? list : list + 1 + candidate, reason }
    },
  )
}

/**
 * Reads why the election that this one replaces has ended. Empty unless the registrars accepted this copy.
 */
async function correctionOf(
  reader: ChainReader,
  copy: ElectionRecord,
): Promise<Pick<Election, 'correction'>> {
  const { corrects } = companionOf(copy)
  if (corrects === undefined || copy.roll === undefined) return {}

  const { record } = await electionWithoutVotes(reader, corrects)
  const reason = cancellationOf(record)?.request.reason ?? record.reason ?? ''
  const hasLostBallots = record.ballots > 0 || (await correctionOf(reader, record)).correction?.hasLostBallots
  return { correction: { reason, ...(hasLostBallots && { hasLostBallots }) } }
}

/** Converts the list of elections. `exchanges` has the election of each exchange. */
export function listedElections(
  summaries: readonly ElectionSummary[],
  exchanges: ReadonlyMap<string, string>,
): readonly ListedElection[] {
  // A corrected copy comes after its original, and belongs to the same series or poll.
  const origins = new Map<string, string>()
  return summaries.map((summary) => {
    const { uuid, name, phase, roll } = summary
    const { cancelledAt, successor } = summary.course ?? {}
    const origin = origins.get(uuid) ?? uuid
    if (successor !== undefined) origins.set(successor, origin)
    return present({
      uuid,
      name,
      phase,
      status: statusOf(summary),
      poll: pollIdIn(summary.ending?.electorates === undefined ? uuid : origin),
      exchangeFor: exchanges.get(uuid),
      seriesId: seriesIdIn(uuid) ?? seriesIdIn(origin),
      cancelledAt: roll && cancelledAt,
      successor,
    })
  })
}
