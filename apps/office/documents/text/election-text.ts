/**
 * Describes a certified election as text and as JSON, including the parties that the election is waiting for.
 */

import { awaitedLines } from '../../../../client/changes/count.ts'
import { isPastMeeting } from '../../../../client/changes/status.ts'
import { custodyOf, keyHolder } from '../../../../client/custody/holders.ts'
import { custodyLines, holderText } from '../../../../client/custody/lines.ts'
import { votesText } from '../../../../client/format/votes.ts'
import { memberOf } from '../../../../client/group/member.ts'
import type { CertifiedExchange } from '../../../../client/queries/exchanges.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import {
  ceremonyView,
  partText,
  roleText,
  thresholdText,
  trusteeViews,
} from '../../../../client/records/trustees.ts'
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import type { CertifiedElection, CertifiedGenesis } from '../../../../client/types.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { finalityLines, turnoutShare } from '../../../../client/verdict/view.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { compact } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { shell } from '../../../../core/base/shell.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { lacksRequiredPaperTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { publishesBallots } from '../../../../core/ledger/record/companion.ts'
import { cancellationOf, eligibleOf, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { findFatalBallotShortage, missingPieces } from '../../../../core/ledger/record/preconditions.ts'
import { countsEveryBallot, isDistrict } from '../../../../core/ledger/record/secrecy.ts'
import {
  type ElectionStatus,
  isCancelledAfterCount,
  isDraft,
  statusOf,
} from '../../../../core/ledger/record/status.ts'
import { ceremonyText, missingNames, waitingText } from '../../../../core/ledger/trustee/waiting-text.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { electionCard } from '../../acts/draft/card.ts'
import {
  answerLines,
  provisionsPreview,
  quorumPreview,
  rulePreview,
  ruleText,
  tieLines,
} from '../../acts/draft/preview.ts'
import { paperText, paperView } from '../../acts/paper/paper-text.ts'
import { ENGLISH_CHANGES, ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { briefTime, localTime, machineTimeZone } from '../../base/format/local-time.ts'
import { count, indent, oneLine, pairs, table } from '../../base/format/text.ts'
import { FOR_SCRIPTS, type Wording } from '../../base/format/wording.ts'
import { joinLines } from '../../base/lists.ts'
import { resultFields, verdictLines } from '../../base/terminal/result-text.ts'
import { statedScale } from '../../importing/voters/scale.ts'
import { namesOf } from '../../network/party-names.ts'
import { statusText } from '../../network/queries/request-status.ts'
import { requestsOf } from '../../network/queries/requests.ts'
import {
  exchangeStatusView,
  exchangesTable,
  exchangeText,
  exchangeView,
} from '../../register/rolls/exchange/view.ts'
import { changedFields, changedLines, electronicVotes, hasRevokedBallot, openingText } from './course.ts'
import { requestJson, requestsText } from './requests.ts'

/** Says how many voters have voted, and how many electronic ballots count. */
function describeTurnout(record: ElectionRecord, decision: DecidedElection, wording: Wording): string {
  if (exchangeIn(record.draft.questions) !== undefined) return ballotsText(record)
  const { eligible = 0, voters } = decision.turnout
  const { offRoll } = turnoutShare(decision, ENGLISH_VERDICTS.format)
  // The turnout of a result already includes the voters of sealed ballots.
  const sealed = decision.uncertain ? 0n : BigInt(record.reconciliation?.sealed?.ballots ?? 0)
  const electronic = voters.electronic + sealed
  const paper = voters.paper ?? 0n
  const sum = voters.sum + sealed

  const ways = paper > offRoll ? `: ${paper - offRoll} on paper, and ${electronic} electronically` : ''
  return compact([
    `${sum - offRoll} of ${eligible} voters voted${ways}.`,
    offRoll > 0n && ENGLISH_VERDICTS.verdict.offRoll({ voters: String(offRoll) }),
    ballotsText(record, wording),
  ]).join(' ')
}

/** Says how many electronic ballots were cast, and why some of them do not count. */
export function ballotsText(record: ElectionRecord, { isForPerson }: Wording = FOR_SCRIPTS): string {
  const { ballots, voted, roll, draft } = record
  if (exchangeIn(draft.questions) !== undefined)
    return `${voted} of ${count(roll?.voters ?? 0, 'ticket')} were exchanged, with ${count(ballots, 'ballot')}.`
  if (isCancelledAfterCount(record))
    return `Electronic ballots: ${ballots} cast, ${voted} in the voided result.`
  if (['cancelled', 'failed'].includes(statusOf(record)))
    return `Electronic ballots: ${ballots} cast, none counting.`

  const { sealed } = record.reconciliation ?? {}
  if (sealed)
    return `Electronic ballots: ${ballots} cast, none counting, ${sealed.ballots} sealed because they are too few.`
  if (ballots === voted) return `Electronic ballots: ${ballots}.`

  const { leftOut = 0 } = recordFigures(record).paper ?? {}
  const later = leftOut > 0 ? 'a later ballot or a vote on paper' : 'a later ballot'
  const why = hasRevokedBallot(record)
    ? `${isForPerson || leftOut > 0 ? `by ${later}, ` : ''}or cast with a revoked code`
    : `by ${later}`
  return `Electronic ballots: ${ballots} cast, ${voted} counting, ${ballots - voted} replaced ${why}.`
}

/** Returns the JSON of an election. `exchanges` are the exchanges that make its roll. */
export function electionJson(
  read: CertifiedElection,
  genesis: CertifiedGenesis,
  exchanges: readonly CertifiedExchange[] = [],
): object {
  const member = memberOf(read)
  const { record, height, time, roll, rules, timeZone, appearance } = member
  const { draft, board } = record
  const exchange = exchangeIn(draft.questions)
  const registrars = (keys: readonly Uint8Array[]): readonly string[] => namesOf(genesis, 'registrar', keys)

  return {
    ...(genesis.next.practice && { practice: true }),
    election: draft.uuid,
    name: draft.name,
    description: member.description,
    exchange: exchange && { election: exchange.election, ...exchangeView(exchange) },
    phase: record.phase,
    status: member.status,
    reason: member.reason,
    waiting: waitingText(read),
    missing: missingNames(read),
    requests: requestsOf([record], time).map((request) => requestJson(request, genesis)),
    height,
    time: isoTime(time),
    opensAt: isoTime(member.opensAt),
    closesAt: isoTime(member.closesAt),
    ...changedFields(record),
    ...(countsEveryBallot(record) && !exchange && { countsEveryBallot: true }),
    ...(isDistrict(record) && { isDistrict: true }),
    ...(publishesBallots(record) && { publicBallots: true }),
    questions: member.questions,
    rules,
    ...present({ timeZone }),
    ...(appearance && { appearance, missingPieces: missingPieces(record) }),
    ceremony: ceremonyView(read),
    trustees: trusteeViews(read),
    trusteeThreshold: draft.trusteeThreshold,
    custody: custodyOf(read, genesis),
    registrars: registrars(member.registrars),
    registrarThreshold: draft.registrarThreshold,
    rolls: record.rolls.map(({ hash, chunks, received, signers }) => ({
      hash: toHex(hash),
      chunks,
      received,
      signers: registrars(signers),
    })),
    paper: paperView(record, genesis, time),
    ...(roll && {
      roll: {
        hash: toHex(roll.hash),
        voters: roll.voters,
        totalWeight: roll.totalWeight,
        signers: registrars(roll.signers),
      },
    }),
    electionHash: record.electionHash && toHex(record.electionHash),
    board: board && { height: board.height, hash: toHex(board.hash) },
    ballots: record.ballots,
    voted: record.voted,
    votedWeight: record.votedWeight,
    weightScale: statedScale(record),
    result: electronicVotes(record),
    ...resultFields(decide(recordFigures(record))),
    ...(exchanges.length > 0 && { exchanges: exchanges.map(exchangeStatusView) }),
  }
}

/**
 * A hint for an election that was abandoned without a roll. The cause may be a trustee that decrypted an
 * exchange late, but the reason that the ledger records does not say so.
 */
const LATE_EXCHANGE =
  'Registrars cannot make the roll before the exchanges are decrypted. ' +
  'psephos records EXCHANGE shows when each trustee decrypted.'

/** The rows that an election's card gets in addition to its terms. */
const ROWS_OF_STATE = ['uuid', 'phase', 'waiting', 'files', 'exchange', 'roll', 'ballots', 'paper', 'result']

/** Describes an election. A person gets its card. */
export function electionText(
  read: CertifiedElection,
  genesis: CertifiedGenesis,
  exchanges: readonly CertifiedExchange[] = [],
  wording: Wording = FOR_SCRIPTS,
): string {
  const member = memberOf(read)
  const { record, height, time, ceremony, status, closesAt } = member
  const { draft, reason } = record
  const roll = eligibleOf(record)
  const registrars = namesOf(genesis, 'registrar', member.registrars).join(', ')
  // Show the row `ceremony` only after the key ceremony. Until then, the row `waiting` describes it.
  const isMade = draft.trustees.length > 0 && ceremony.step === 'done'
  const pendingRolls = record.rolls.map(
    ({ received, chunks, signers }) => `${received} of ${chunks} chunks, ${signers.length} signatures`,
  )
  const custody = custodyOf(read, genesis)
  const { dangers, facts } = custodyLines(custody)
  const decision = decide(recordFigures(record))

  const rows: readonly (readonly [string, string | undefined])[] = [
    ['uuid', draft.uuid],
    ['name', draft.name],
    ['organiser', member.appearance?.organiser?.name],
    [
      'phase',
      isPastMeeting(record)
        ? 'ended'
        : `${statusText(record)}${reason === undefined || status === 'cancelled' ? '' : `: ${reason}`}`,
    ],
    ['waiting', waitingText(read)],
    ['files', filesText(record)],
    ['exchange', exchangeText(draft)],
    ['opens', openingText(record)],
    ['closes', localTime(closesAt)],
    ['ceremony', isMade ? ceremonyText(read) : undefined],
    ['key', `${thresholdText(read, genesis)} can decrypt ${custody.alone.length > 0 ? 'alone' : 'together'}`],
    ['registrars', `${registrars} (${draft.registrarThreshold} must sign)`],
    [
      'roll',
      roll
        ? `${wording.count(roll.voters, 'voter')}, total weight ${votesText(roll.totalWeight, statedScale(record))}`
        : isDraft(record)
          ? pendingRolls.join('; ') || 'not published yet'
          : 'none was accepted',
    ],
    ['ballots', isPastMeeting(record) ? undefined : describeTurnout(record, decision, wording)],
    ['paper', paperText(record, wording, time)],
    ['result', finalityLines(decision, ENGLISH_VERDICTS).join(' ') || undefined],
    ['certified', `at height ${height}, ${localTime(time)}`],
  ]

  const trustees = member.trustees.map((party, i) => [
    holderText(keyHolder(party, genesis)),
    roleText(read, i),
    partText(read, i),
  ])

  const people = table([['trustee', 'role', 'what it has published'], ...trustees])
  const known = rows.filter((row): row is readonly [string, string] => row[1] !== undefined)

  const before =
    exchanges.length === 0
      ? []
      : compact([
          '',
          'These exchanges make the roll, ' +
            'so that registrars do not learn who votes unless the trustees help them (psephos roll exchange).',
          indent(exchangesTable(exchanges)),
          status === 'abandoned' && roll === undefined && LATE_EXCHANGE,
        ])
  const changed = [...requestsText(read, genesis), ...changedLines(record, time)]

  if (wording.isForPerson) {
    const timeZone = machineTimeZone()
    const isMoved = member.awaitsOpening || member.opensAt !== draft.opensAt
    const state = known.filter(([name]) => ROWS_OF_STATE.includes(name) || (name === 'opens' && isMoved))
    const closes = ['closes', briefTime(closesAt, timeZone)] as const
    const { companion, reconciliation } = record
    const card = electionCard({ ...draft, ...present({ companion, reconciliation }) }, custody, {
      timeZone,
      rows: [closes, ...state],
    })

    // The trustees' steps matter only while one of them is awaited, or has failed.
    const isAboutTrustees = waitingText(read) !== undefined || ['abandoned', 'failed'].includes(status)
    const steps = isAboutTrustees ? ['', indent(people)] : []
    const verdicts = verdictLines(decision).flatMap((lines, i) =>
      lines.length === 0 ? [] : ['', oneLine(decision.questions[i]?.question.question ?? ''), ...lines],
    )
    return [...card, ...changed, ...before, ...steps, ...verdicts, '', `Verified at height ${height}.`].join(
      '\n',
    )
  }

  return joinLines(
    pairs(known),
    changed.length > 0 && '',
    ...changed,
    ...provisionsPreview(record, machineTimeZone()),
    ...before,
    '',
    indent(people),
    '',
    ...dangers,
    ...facts,
    '',
    questionsText(draft.uuid, decision),
  )
}

/** Lists each question with any verdict, its answers and its rule, and then the quorum. */
export function questionsText(uuid: string, decision: DecidedElection): string {
  const verdicts = verdictLines(decision)
  const questions = decision.questions.map(({ question, rule }, i) => [
    `${i + 1}. ${oneLine(question.question)} (${ruleText(question, rule)})`,
    ...verdicts[i]!,
    ...answerLines(question, rule),
    ...tieLines(question),
    ...rulePreview(question, decision.rules, i),
  ])
  return [...questions, quorumPreview(uuid, decision.rules)]
    .map((lines) => lines.join('\n'))
    .join('\n\n')
    .trimEnd()
}

function filesText(record: ElectionRecord): string | undefined {
  const missing = missingPieces(record)
  if (missing === 0) return record.pieces && 'complete; psephos election files saves them'
  const advice = isDraft(record) ? '; the administrator must repeat psephos election draft' : ''
  return `${count(missing, 'piece')} missing${advice}`
}

/** Says why an election has no result, and what can be done about it. */
export function whyNoResult(read: CertifiedElection): string {
  const { record, uuid, status, reason, successor, isVoided, awaitsOpening, planned, closesAt } =
    memberOf(read)
  const cancelled = cancellationOf(record)
  const copy = successor === undefined ? '' : ` (its corrected copy is ${successor})`
  const ended = isVoided ? 'was counted, but its result is voided' : 'was cancelled and is not counted'
  const when = awaitsOpening ? 'by hand' : `on ${localTime(planned.opensAt)}`
  const waiting = waitingText(read)
  const opening = `opens ${when}${waiting === undefined ? '' : `; ${waiting}`}`

  const reasons: Readonly<Record<ElectionStatus, string>> = {
    draft: opening,
    frozen: opening,
    open: `is open until ${localTime(closesAt)}; there is no result before then`,
    'on-hold': `is closed, but its count is on hold until ${localTime(record.course?.heldUntil ?? 0)}`,
    closed: `is closed. ${waitText(record)}`,
    sorting:
      waiting !== undefined
        ? `is closed and ${waiting}`
        : `is closed, and the ballots of voters who voted on paper are being removed from its board`,
    decrypting: `is closed and ${waiting}`,
    cancelled: `${ended}${copy}: ${oneLine(cancelled?.request.reason ?? '')}`,
    abandoned: `was abandoned: ${reason ?? 'no reason is given'}`,
    failed: `has failed and has no result${copy}: ${oneLine(reason ?? '')}`,
    tallied: 'has no result',
    declared: 'has no result',
  }
  return `election ${uuid} ${reasons[status]}`
}

/** Says why the count of a closed election waits, until when, and how registrars can end the wait. */
function waitText(record: ElectionRecord): string {
  const { awaits, release } = record.ending ?? {}
  const lines = awaitedLines(reconciliationOf(record), ENGLISH_CHANGES)
  const command = shell`psephos election release ${record.draft.uuid} --key REGISTRAR.key --home DIR`
  if (release !== undefined && awaits !== 'voting' && awaits !== 'others') return 'Its count is released.'
  const canRelease =
    release === undefined && findFatalBallotShortage(record) === undefined && awaits !== 'others'
  const needsTotals = provisionsOf(record).reconcile && lacksRequiredPaperTotals(record)
  const first = needsTotals ? 'state the paper totals (psephos election paper), and then ' : ''
  return compact([...lines, canRelease && `Registrars ${first}release it with: ${command}`]).join(' ')
}
