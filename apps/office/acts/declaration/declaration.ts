/** Plans the declaration of a result, with the lots for its ties. */

import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { currentRecords } from '../../../../client/queries/group.ts'
import { uncertainLines } from '../../../../client/verdict/view.ts'
import { compact, without } from '../../../../core/base/lists.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { canResultBeVoided, countUncertainBallots } from '../../../../core/ledger/paper/uncertain.ts'
import { canOpenSealedBallots } from '../../../../core/ledger/record/secrecy.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { resultFigures } from '../../../../core/ledger/requests/figures.ts'
import type { DeclarationAct, ElectionRecord, Lot } from '../../../../core/ledger/types.ts'
import { quotedList, say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { oneLine } from '../../base/format/text.ts'
import { recordsIn } from '../../network/queries/records.ts'
import { waitingActs } from '../../network/queries/request-status.ts'
import { hasSealedBallots } from '../../network/queries/sealed-totals.ts'
import { couldSealedBallotsDecide } from '../../network/queries/uncertain-verdict.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { Asker, Scope } from '../offer.ts'
import {
  electionName,
  type Obstacle,
  rejectionError,
  requireNoObstacle,
  requireSeat,
  sortWishes,
  withEnglishDetails,
} from '../requests/faults.ts'
import { type ChangePlan, changePlan, withLeftOut } from '../requests/plan.ts'
import { planRequests, type RequestSigner } from '../requests/requests.ts'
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
  readonly whole?: GroupModel
  readonly now?: number
}

export interface DeclarationPlan extends ChangePlan<DeclarationAct> {
  /** The results that the plan declares. */
  readonly contests: readonly DeclaredContest[]
}

export interface DeclarationScope extends Scope {
  /** The results without lots. Their `ties` and `isUncertain` say what the registrar must answer first. */
  readonly contests: readonly DeclaredContest[]
}

/** Returns the provisional results that the asker can declare now. */
export function checkDeclaration(group: GroupModel, { registrar, now }: Asker): DeclarationScope {
  const { contests } = findDeclarable(group, now)
  const members = contests.flatMap((contest) => contest.members)
  if (members.length === 0) throw rejectionError(group.slowest.record, { code: 'declared' })
  requireSeat(members, registrar)
  return { members, contests }
}

/** The check that offer and plan share. It finds no contests, without failing, if all results are declared. */
function findDeclarable(
  group: GroupModel,
  now: number,
  lots?: DrawnLots,
): Pick<DeclarationScope, 'contests'> & { readonly leftOut: readonly Obstacle[] } {
  const members = group.members.filter((member) => group.members.length === 1 || isDeclarable(member))
  if (members.length === 0) throw rejectionError(group.members[0]!.record, { code: 'noResult' })

  const open = recordsIn(members.filter(({ status }) => status !== 'declared'))
  requireCurrent(open)
  const { leftOut } = sortWishes(
    open.map((record) => ({ record, change: buildDeclaration(record, []) })),
    now,
  )
  if (group.addsUp || leftOut.length === open.length) requireNoObstacle(leftOut)

  const ready = without(currentRecords(group), recordsIn(leftOut))
  const contests = contestsOf(narrowGroup(group, ready), lots, ready)
  requireOpened(contests, group, now)
  return { contests, leftOut }
}

/**
 * Plans to declare all provisional results of a group, or of some of its ballot papers or motions. A poll is
 * declared only as a whole. The plan has no requests if all results are declared already.
 */
export function planDeclaration(
  group: GroupModel,
  signer: RequestSigner,
  input: DeclarationInput = {},
): DeclarationPlan {
  const { lots, lotNames = [], leavesTies, acceptsDifference, reason, now = Date.now() } = input
  const { contests, leftOut } = findDeclarable(group, now, lots)
  const uncertain = contests.find(({ isUncertain }) => isUncertain)
  if (uncertain && !acceptsDifference) throw differenceError(uncertain, group)
  const tied = contests.find(({ ties }) => ties.length > 0)
  if (tied && !leavesTies) {
    const { question, names } = tied.ties[0]!
    const values = {
      election: electionName(tied.members[0]!),
      question: question + 1,
      names: names.join(', '),
    }
    const message = say.changeError[lotNames.length === 0 ? 'tie' : 'furtherTie'](values)
    throw new Refusal('tie-open', message, 'give-lot', { ties: [[...lotNames, ...names]] })
  }

  const wishes = contests.flatMap(({ records, lots: drawn, isUncertain }) =>
    records.map((record) => ({ record, change: buildDeclaration(record, drawn, isUncertain) })),
  )
  const requests = planRequests(wishes, reason, signer, now)
  if (uncertain && requests.some(({ request }) => request.reason === ''))
    throw new Refusal('usage', say.changeError.differenceReason, 'give-reason')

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
export function isDeclarable(member: Member): boolean {
  return member.isVotedOn && !hasEndedWithoutResult(member)
}

/** Whether the registrars can void a contest instead of accepting its difference. */
export function isVoidable({ records, isUncertain }: DeclaredContest): boolean {
  return isUncertain && records.every(canResultBeVoided)
}

/** Returns the elections of a contest that have more struck-off voters than counted paper ballots. */
export function lackingBallots({ members }: DeclaredContest): readonly Member[] {
  return members.filter(({ record }) => countUncertainBallots(record).missing > 0)
}

/** Returns the elections of a contest whose sealed ballots can be opened, if these alone could change a verdict. */
export function listDecisiveSealed(
  { members, records, isUncertain }: DeclaredContest,
  now: number,
): readonly Member[] {
  const sealed = members.filter(({ record }) => canOpenSealedBallots(record, now))
  return isUncertain && sealed.length > 0 && couldSealedBallotsDecide(records) ? sealed : []
}

/** Fails with `difference-open` if a declaration would leave out sealed ballots that could decide. */
export function requireOpened(contests: readonly DeclaredContest[], group: GroupModel, now: number): void {
  for (const contest of contests) {
    const sealed = listDecisiveSealed(contest, now)
    if (sealed.length === 0) continue
    const message = say.release.decisive({ names: sealed.map(({ title }) => title) })
    if (areOpened(sealed))
      throw new Refusal('difference-open', message, 'count-opened', { id: sealed[0]!.uuid })
    const id = group.addsUp ? group.id : contest.election
    throw new Refusal('difference-open', message, 'open-sealed', { id })
  }
}

function differenceError(contest: DeclaredContest, { addsUp, id: pollId }: GroupModel): Refusal {
  const { election, records, decision } = contest
  const id = addsUp ? pollId : election
  const lacking = lackingBallots(contest)[0]?.uuid
  const message = say.changeError.uncertain({ election: addsUp ? `poll ${id}` : electionName(records[0]!) })
  const values = { lacking, voidable: isVoidable(contest) && id }
  return withEnglishDetails(
    new Refusal('difference-open', message, 'accept-difference', values),
    compact([
      ...uncertainLines(decision, ENGLISH_VERDICTS),
      records.some(agreedTotals) && 'Correct any wrong paper totals.',
      lacking && 'First count the missing paper ballots, such as a late letter.',
    ]),
  )
}

/** Lists what a declaration would fix for ever, although it is unfinished. */
export function declarationProblems(
  contests: readonly DeclaredContest[],
  { castMail, now = Date.now() }: DeclarationInput,
): readonly Problem[] {
  const problems = contests.flatMap(({ election, members, decision, ties, isUncertain }) => {
    const name = oneLine(members[0]!.title)
    const facts = compact([
      decision.questions.some(({ verdict }) => verdict.status === 'withheld') && 'withheld',
      isUncertain && decision.uncertain?.isAccepted && 'difference',
      ties.length > 0 && 'tie',
      waitingActs(members, now).some(({ request }) => request.change.kind === 'totals') && 'totals',
    ] as const)
    return facts.map(
      (fact): Problem => ({
        code: `declares-${fact}`,
        field: [election],
        message: (t) => t.ending[fact]({ names: quotedList(t, [name]) }),
        shared: { name, message: (names) => say.ending[fact]({ names }) },
      }),
    )
  })
  return compact([...problems, castMail])
}

/** Whether these sealed ballots are opened already, so that only the paper totals must be signed again. */
export function areOpened(sealed: readonly Member[]): boolean {
  return !recordsIn(sealed).some(hasSealedBallots)
}
