/** Plans the declaration of a result, with the lots for its ties. */

import { currentRecords, type ElectionGroup } from '../../../../client/queries/group.ts'
import { uncertainLines } from '../../../../client/verdict/view.ts'
import { compact } from '../../../../core/base/lists.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { canResultBeVoided, countUncertainBallots } from '../../../../core/ledger/paper/uncertain.ts'
import { canOpenSealedBallots } from '../../../../core/ledger/record/secrecy.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, statusOf } from '../../../../core/ledger/record/status.ts'
import { resultFigures } from '../../../../core/ledger/requests/figures.ts'
import type { DeclarationAct, ElectionRecord, Lot } from '../../../../core/ledger/types.ts'
import { quotedList, say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { oneLine } from '../../base/format/text.ts'
import { draftNames, recordsIn } from '../../network/queries/records.ts'
import { waitingActs } from '../../network/queries/request-status.ts'
import { hasSealedBallots } from '../../network/queries/sealed-totals.ts'
import { couldSealedBallotsDecide } from '../../network/queries/uncertain-verdict.ts'
import { type ChangePlan, changePlan, findLeftOut, withLeftOut } from '../requests/plan.ts'
import { electionName, planRequests, type RequestSigner, rejectionError } from '../requests/requests.ts'
import { narrowGroup } from '../requests/subjects.ts'
import { contestsOf, type DeclaredContest, type DrawnLots } from './contests.ts'
import { viewDeclaration } from './view.ts'

export interface DeclarationInput {
  readonly lots?: DrawnLots
  /** The names from which `lots` were read. The advice for a further tie repeats them. */
  readonly lotNames?: readonly string[]
  /** Whether the ties without a lot are to stay open for ever. */
  readonly leavesTies?: boolean | undefined
  /** Whether verdicts are to stand although uncertain ballots could change them. It needs a reason. */
  readonly acceptsDifference?: boolean | undefined
  /** A public remark. Default: that of a waiting request, or else none. */
  readonly reason?: string | undefined
  /** Set if voters have not been told in time that their ballots are cast. Only a desk sends that mailing. */
  readonly castMail?: Problem | undefined
  /** The whole vote, if only some of it is declared. The view names the rest. */
  readonly whole?: ElectionGroup
  readonly now?: number
}

export interface DeclarationPlan extends ChangePlan<DeclarationAct> {
  /** The results that the plan declares. */
  readonly contests: readonly DeclaredContest[]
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
  const { lots, leavesTies, acceptsDifference, reason, now = Date.now() } = input
  const current = currentRecords(group)
  const members = current.filter((record) => current.length === 1 || isDeclarable(record))
  const open = members.filter((record) => statusOf(record) !== 'declared')

  const leftOut = findLeftOut(
    open.map((record) => ({ record, change: buildDeclaration(record, []) })),
    now,
  )
  const [first] = leftOut
  if (members.length === 0) throw rejectionError(current[0]!, 'there is no result to declare')
  if (first && (group.kind === 'poll' || leftOut.length === open.length))
    throw rejectionError(first.record, first.why)

  const ready = current.filter((record) => !recordsIn(leftOut).includes(record))
  const contests = contestsOf(narrowGroup(group, ready), lots, ready)
  requireOpened(contests, group, now)
  const uncertain = contests.find(({ isUncertain }) => isUncertain)
  if (uncertain && !acceptsDifference) throw differenceError(uncertain, group)
  const tied = contests.find(({ ties }) => ties.length > 0)
  if (tied && !leavesTies) throw tieError(tied, input.lotNames)

  const wishes = contests.flatMap(({ records, lots: drawn, isUncertain }) =>
    records.map((record) => ({ record, change: buildDeclaration(record, drawn, isUncertain) })),
  )
  const requests = planRequests(wishes, reason, signer, now)
  if (uncertain && requests.some(({ request }) => request.reason === ''))
    throw new Refusal('usage', 'Accepting the difference needs a public reason.', 'give-reason')

  return withLeftOut(
    {
      ...changePlan(requests),
      contests,
      problems: declarationProblems(contests, input),
      view: () => viewDeclaration(input.whole ?? group, contests),
    },
    leftOut,
  )
}

function buildDeclaration(
  record: ElectionRecord,
  lots: readonly Lot[],
  acceptsDifference?: boolean,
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
  return records.filter((record) => countUncertainBallots(record).missing > 0)
}

/** Returns the elections of a contest whose sealed ballots can be opened, if these alone could change a verdict. */
export function listDecisiveSealed(
  { records, isUncertain }: DeclaredContest,
  now: number,
): readonly ElectionRecord[] {
  const sealed = records.filter((record) => canOpenSealedBallots(record, now))
  return isUncertain && sealed.length > 0 && couldSealedBallotsDecide(records) ? sealed : []
}

/** Fails with `difference-open` if a declaration would leave out sealed ballots that could decide. */
export function requireOpened(contests: readonly DeclaredContest[], group: ElectionGroup, now: number): void {
  for (const contest of contests) {
    const sealed = listDecisiveSealed(contest, now)
    if (sealed.length === 0) continue
    const message = say.release.decisive({ names: draftNames(sealed) })
    if (!sealed.some(hasSealedBallots))
      throw new Refusal('difference-open', message, 'count-opened', { id: sealed[0]!.draft.uuid })
    const id = group.kind === 'poll' ? group.id : contest.election
    throw new Refusal('difference-open', message, 'open-sealed', { id })
  }
}

function differenceError(contest: DeclaredContest, group: ElectionGroup): Refusal {
  const { election, records, decision } = contest
  const isPoll = group.kind === 'poll'
  const id = isPoll ? group.id : election
  const lacking = lackingBallots(contest)[0]?.draft.uuid
  const sentences = compact([
    `${isPoll ? `poll ${id}` : electionName(records[0]!)}: uncertain ballots could change the verdict.`,
    ...uncertainLines(decision, ENGLISH_VERDICTS),
    records.some(agreedTotals) && 'Correct any wrong paper totals.',
    lacking && 'First count the missing paper ballots, such as a late letter.',
  ])
  const values = { lacking, voidable: isVoidable(contest) && id }
  return new Refusal('difference-open', sentences.join(' '), 'accept-difference', values)
}

function tieError({ records, ties: [tie] }: DeclaredContest, drawn: readonly string[] = []): Refusal {
  const question = `question ${tie!.question + 1}`
  const fault =
    drawn.length === 0
      ? `${question} has a tie.`
      : `your lot fits, but ${question} has a further tie: ${oneLine(tie!.names.join(', '))}. Keep your lot, and add these names after it.`
  const ties = [[...drawn, ...tie!.names]]
  return new Refusal('tie-open', `${electionName(records[0]!)}: ${fault}`, 'give-lot', { ties })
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
          shared: { name, message: (names) => say.ending[fact]({ names }) },
        }),
      )
  })
  return castMail ? [...problems, castMail] : problems
}
