/** Plans a further signature under a waiting request for any act, with the checks that its first signer had. */

import type { GroupModel } from '../../../client/group/model.ts'
import { currentRecords } from '../../../client/queries/group.ts'
import { canResultBeVoided, hasUncertainBallots } from '../../../core/ledger/paper/uncertain.ts'
import { isDeclarationAcceptingDifference } from '../../../core/ledger/record/requests-ssz.ts'
import type { WholeAct } from '../../../core/ledger/types.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { withReadTotals } from '../network/queries/hidden-totals.ts'
import { recordsIn } from '../network/queries/records.ts'
import { isChange } from '../network/queries/request-status.ts'
import type { SigningKey } from '../network/session.ts'
import { contestsOf, type DeclaredContest } from './declaration/contests.ts'
import { type DeclarationInput, declarationProblems, requireOpened } from './declaration/declaration.ts'
import { viewDeclaration } from './declaration/view.ts'
import { planTotals } from './paper/paper-count.ts'
import { listTotals } from './paper/view.ts'
import {
  planRevocation,
  type ReleaseOptions,
  type ReleasePlan,
  withReleaseChecks,
} from './release/release.ts'
import {
  type AnyPlan,
  changePlan,
  planCosigning,
  planRetraction,
  requestsCalled,
  signable,
} from './requests/plan.ts'
import type { RequestSigner } from './requests/requests.ts'
import { narrowGroup, selectAll, selectedRecords } from './requests/subjects.ts'
import { viewSuccession } from './succession.ts'

export interface CosigningPlan extends ReleasePlan {
  /** The results that a declaration fixes, with its lots. */
  readonly contests?: readonly DeclaredContest[]
}

/** Plans to sign the request with this id. Fails if a declaration has a lot that does not fit its tie. */
export function planSignature(
  group: GroupModel,
  id: string,
  signer: RequestSigner | SigningKey,
  options: Omit<ReleaseOptions, 'reason'> & Pick<DeclarationInput, 'castMail'> = {},
): CosigningPlan {
  const current = currentRecords(group)
  const { missed = [], now = Date.now() } = options
  const readable = 'privateKey' in signer ? current.map((record) => withReadTotals(record, signer)) : current
  const statuses = requestsCalled(id, readable, now)
  if (statuses.some(isChange)) return planCosigning(group, id, signer)

  const parts = signable(statuses, signer)
  const plan = changePlan(parts)
  const act = parts[0]!.request.change
  if (act.kind === 'unstrike') throw new Refusal('usage', say.changeError.ofVoters, 'sign-unstrike')
  if (act.kind === 'dispose')
    throw new Refusal('evidence-missing', say.disposal.refused.evidence, 'give-evidence', { id: group.id })
  if (act.kind === 'succeed') return { ...plan, view: viewSuccession }
  if (act.kind === 'release')
    return missed.length > 0 ? planRevocation(signer, options) : withReleaseChecks(plan, signer, options)

  if (act.kind === 'totals') {
    if (act.totals === undefined) throw new Refusal('totals-invalid', say.changeError.unreadable)
    const { record } = parts[0]!
    const { problems, warnings = [] } = planTotals(
      record,
      signer.publicKey,
      act.totals,
      now,
      recordsIn(options.group ?? group.members),
    )
    const action = say.totals.sign({ ballots: act.totals.ballots })
    const view = {
      title: say.totals.title,
      action,
      parts: [listTotals(record, act.totals)],
      canBeUndone: true,
    }
    return { ...plan, problems, warnings, view: () => view }
  }

  if (act.kind !== 'declare') return plan
  const lots = parts.map(({ record, request: { change } }) => [
    record.draft.uuid,
    'lots' in change ? change.lots : [],
  ])
  const { addsUp } = group
  // The declaration itself accepts the ballots of revoked codes.
  const accepted = recordsIn(
    parts.filter(
      ({ record, request }) =>
        isDeclarationAcceptingDifference(request.change) || !(addsUp || hasUncertainBallots(record)),
    ),
  )

  const declared = addsUp ? group : narrowGroup(group, recordsIn(parts))
  const contests = contestsOf(declared, Object.fromEntries(lots), accepted)
  requireOpened(contests, group, now)
  return {
    ...plan,
    contests,
    problems: declarationProblems(contests, options),
    view: () => viewDeclaration(group, contests),
  }
}

/** A poll has one verdict, so its electorates need the same candidates and lots, and are voided together. */
export function isOfAllElectorates(kind: WholeAct['kind'], named: GroupModel): boolean {
  return (
    kind === 'withdraw' ||
    kind === 'declare' ||
    (kind === 'cancel' && selectedRecords(named).some(canResultBeVoided))
  )
}

/** Keeps the members that have a request, and those that must follow it. A selected election must have it. */
export function narrowToRequest(group: GroupModel, id: string): GroupModel {
  const selected = selectedRecords(group)
  const { whole, request } = requestsCalled(id, selected)[0]!
  const { kind } = request.change
  if (group.addsUp && (whole || kind === 'withdraw') && isOfAllElectorates(kind, group)) return group
  return narrowGroup(group, whole ? recordsIn(requestsCalled(id, currentRecords(group))) : selected)
}

/** Plans a further signature under a change of plans, or a retraction from any request, in any member of a group. */
export function planAnswer(
  group: GroupModel,
  id: string,
  does: 'sign' | 'retract',
  signer: RequestSigner,
): AnyPlan {
  const asked = narrowToRequest(selectAll(group), id)
  return does === 'sign'
    ? planCosigning(asked, id, signer)
    : planRetraction(currentRecords(asked), id, signer)
}
