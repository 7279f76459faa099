/** Plans the declaration of a result, with the lots for its ties. `signChange` signs the plan. */

import {
  addFigures,
  contestsIn,
  currentRecords,
  type ElectionFigures,
  type ElectionGroup,
  recordFigures,
} from '../../../../client/index.ts'
import {
  type DecidedElection,
  decide,
  type OpenTie,
  openTies,
  uncertainLines,
  withLot,
} from '../../../../client/verdict/index.ts'
import { optionArgs, shell } from '../../../../core/base/index.ts'
import {
  agreedTotals,
  canResultBeVoided,
  countUnmatchedAndSealedBallots,
  type DeclarationAct,
  type ElectionRecord,
  hasEndedWithoutResult,
  isRoster,
  type Lot,
  resultFigures,
  statusOf,
} from '../../../../core/ledger/index.ts'
import { quotedList } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { OfficeError, usageError } from '../../base/error.ts'
import { ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { oneLine } from '../../base/format/text.ts'
import { requireSameQuestions } from '../../network/queries/other-questions.ts'
import { obstacleTo, waitingActs } from '../../network/queries/request-status.ts'
import { type ChangePlan, changePlan, withLeftOut } from '../requests/plan.ts'
import { electionName, planRequests, type RequestSigner, rejectionError } from '../requests/requests.ts'
import { narrowGroup } from '../requests/subjects.ts'

/** The elections that have one verdict: the electorates of a poll, or else a single election. */
export interface DeclaredContest {
  /** The uuid of the first of them. It names the contest. */
  readonly election: string
  readonly records: readonly ElectionRecord[]
  readonly lots: readonly Lot[]
  /** What the votes and `lots` decide. */
  readonly decision: DecidedElection
  /** The ties that `lots` leave open. */
  readonly ties: readonly OpenTie[]
  /** Whether uncertain ballots could change a verdict, so that it needs their acceptance. */
  readonly isUncertain: boolean
}

/** The drawn lots of each contest, by its `election`. `withLot` adds one. */
export type DrawnLots = Readonly<Record<string, readonly Lot[]>>

export interface DeclarationInput {
  readonly lots?: DrawnLots
  /** Whether the ties without a lot are to stay open for ever. */
  readonly leavesTies?: boolean
  /** Whether verdicts are to stand although uncertain ballots could change them. It needs a reason. */
  readonly acceptsDifference?: boolean
  /** A public remark. Default: that of a waiting request, or else none. */
  readonly reason?: string | undefined
  /** Set if voters have not been told in time that their ballots are cast. Only a desk sends that mailing. */
  readonly castMail?: Problem | undefined
  readonly now?: number
}

export interface DeclarationPlan extends ChangePlan<DeclarationAct> {
  /** The results that the plan declares. */
  readonly contests: readonly DeclaredContest[]
}

/**
 * Returns the contests whose results are provisional, as if the uncertain ballots of the elections `accepted`
 * were accepted. Fails if a lot fits no tie, or a poll has no sum.
 */
export function contestsOf(
  group: ElectionGroup,
  drawn: DrawnLots = {},
  accepted: readonly ElectionRecord[] = [],
): readonly DeclaredContest[] {
  if (group.kind === 'poll') requireSameQuestions(currentRecords(group))
  return contestsIn(group).flatMap((members) => {
    const electorates = currentRecords({ members })
    const records = electorates.filter((record) => statusOf(record) === 'tallied')
    const [first] = records
    if (first === undefined) return []

    const election = first.draft.uuid
    const counted = group.kind === 'poll' ? addFigures(electorates.map(recordFigures))! : recordFigures(first)
    const figures: ElectionFigures = records.some((record) => accepted.includes(record))
      ? { ...counted, isAccepted: true }
      : counted

    const lots = drawn[election] ?? []
    const unfit = lots.find((lot) => !fitsTies(figures, lot))
    if (unfit !== undefined)
      throw new OfficeError(
        'lot-unfit',
        `${electionName(first)}: the lot for question ${unfit.question + 1} must order exactly the tied answers`,
      )

    const decided = decide({ ...figures, lots })
    const isUncertain = decided.questions.some((question) => question.isUncertain)
    // A declaration accepts no ballots that cannot change a verdict.
    const harmless = !isUncertain && decided.uncertain
    const decision = harmless ? { ...decided, uncertain: { ...harmless, isAccepted: false } } : decided
    return { election, records, lots, decision, ties: openTies(decision), isUncertain }
  })
}

/** Whether a lot orders all answers of a tie and no others. In a budget, it may go on with the next ties. */
function fitsTies(figures: ElectionFigures, { question, order }: Lot): boolean {
  let used: readonly Lot[] = []
  for (const _ of order) {
    const tie = openTies(decide({ ...figures, lots: used })).find((open) => open.question === question)
    if (!tie?.answers.every((answer) => order.includes(answer))) break
    used = withLot(used, { question, order: order.filter((answer) => tie.answers.includes(answer)) })
  }
  return used[0]?.order.length === order.length
}

/**
 * Plans to declare all provisional results of a group, or of some of its ballot papers or motions. A poll is
 * declared only as a whole. The plan has no requests if all results are declared already.
 */
export function planDeclaration(
  group: ElectionGroup,
  signer: RequestSigner,
  input: DeclarationInput = {},
): DeclarationPlan {
  const { lots, leavesTies = false, acceptsDifference = false, reason, now = Date.now() } = input
  const current = currentRecords(group)
  const members = current.filter(
    (record) => current.length === 1 || !(isRoster(record) || hasEndedWithoutResult(record)),
  )
  const open = members.filter((record) => statusOf(record) !== 'declared')

  const leftOut = open.flatMap((record) => {
    const why = obstacleTo(record, buildDeclaration(record, []), now)
    return why === undefined ? [] : [{ record, why }]
  })
  const [first] = leftOut
  if (members.length === 0) throw rejectionError(current[0]!, 'there is no result to declare')
  if (first !== undefined && (group.kind === 'poll' || leftOut.length === open.length))
    throw rejectionError(first.record, first.why)

  const ready = current.filter((record) => !leftOut.some((omitted) => omitted.record === record))
  const contests = contestsOf(narrowGroup(group, ready), lots, ready)
  const uncertain = contests.find(({ isUncertain }) => isUncertain)
  if (uncertain !== undefined && !acceptsDifference) throw differenceError(uncertain, group)
  const tied = contests.find(({ ties }) => ties.length > 0)
  if (tied !== undefined && !leavesTies) throw tieError(tied)

  const wishes = contests.flatMap(({ records, lots: drawn, isUncertain }) =>
    records.map((record) => ({ record, change: buildDeclaration(record, drawn, isUncertain) })),
  )
  const requests = planRequests(wishes, reason, signer, now)
  if (uncertain !== undefined && requests.some(({ request }) => request.reason === ''))
    throw usageError('accepting the difference needs a public reason; give a --reason')

  return withLeftOut(
    { ...changePlan(requests), contests, problems: declarationProblems(contests, input) },
    leftOut,
  )
}

function buildDeclaration(
  record: ElectionRecord,
  lots: readonly Lot[],
  acceptsDifference = false,
): DeclarationAct {
  return {
    kind: 'declare',
    figures: resultFigures(record),
    lots,
    ...(acceptsDifference && { acceptsDifference }),
  }
}

/** Whether an election needs a declaration, or has one. */
export function isDeclarable(record: ElectionRecord): boolean {
  return !isRoster(record) && !hasEndedWithoutResult(record)
}

/** Whether the registrars can void a contest instead of accepting its difference. */
export function isVoidable({ records, isUncertain }: DeclaredContest): boolean {
  return isUncertain && records.every(canResultBeVoided)
}

/** Returns the elections of a contest that have more struck-off voters than counted paper ballots. */
export function lackingBallots({ records }: DeclaredContest): readonly ElectionRecord[] {
  return records.filter((record) => countUnmatchedAndSealedBallots(record).missing > 0)
}

function differenceError(contest: DeclaredContest, group: ElectionGroup): OfficeError {
  const { election, records, decision } = contest
  const isPoll = group.kind === 'poll'
  const id = isPoll ? group.id : election
  const [lacking] = lackingBallots(contest)
  const voiding = shell`psephos change cancel ${id} --reason TEXT --key REGISTRAR.key --home DIR`
  return new OfficeError(
    'difference-open',
    `${isPoll ? `poll ${id}` : electionName(records[0]!)}: uncertain ballots could change the verdict. ` +
      `${uncertainLines(decision, ENGLISH_VERDICTS).join(' ')} ` +
      (records.some(agreedTotals) ? 'Correct any wrong paper totals. ' : '') +
      (lacking === undefined
        ? 'To declare'
        : 'First count the missing paper ballots, such as a late letter, and sign new totals: ' +
          shell`psephos election paper ${lacking.draft.uuid} FILE --accept-disclosure --reason TEXT --key REGISTRAR.key --home DIR` +
          '. If the ballots cannot be found, and you want to declare') +
      ' the result as it was counted, add --accept-difference and a public --reason' +
      (isVoidable(contest) ? `. To void it and vote again: ${voiding}` : ''),
  )
}

function tieError({ records, ties: [tie] }: DeclaredContest): OfficeError {
  const lot = shell`"${optionArgs('--lot', tie!.names)}"`
  return new OfficeError(
    'tie-open',
    `${electionName(records[0]!)}: question ${tie!.question + 1} has a tie. To declare it as it is, add ` +
      `--leave-tie. Otherwise draw a lot, and give the names in the order in which they win, such as ${lot}`,
  )
}

/** Lists what a declaration would fix for ever, although it is unfinished. */
export function declarationProblems(
  contests: readonly DeclaredContest[],
  { castMail, now = Date.now() }: DeclarationInput,
): readonly Problem[] {
  const problems = contests.flatMap(({ election, records, decision, ties, isUncertain }) => {
    const name = oneLine(records[0]!.draft.name)
    const facts = {
      withheld: decision.questions.some(({ verdict }) => verdict.status === 'withheld'),
      difference: isUncertain && decision.uncertain?.isAccepted,
      tie: ties.length > 0,
      totals: waitingActs(records, now).some(({ request }) => request.change.kind === 'totals'),
    }

    return (['withheld', 'difference', 'tie', 'totals'] as const)
      .filter((fact) => facts[fact])
      .map(
        (fact): Problem => ({
          code: `declares-${fact}`,
          field: [election],
          message: (t) => t.ending[fact]({ names: quotedList(t, [name]) }),
          shared: { name, message: (names) => (t) => t.ending[fact]({ names }) },
        }),
      )
  })
  return castMail ? [...problems, castMail] : problems
}
