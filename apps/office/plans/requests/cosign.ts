/** Plans a further signature under a waiting request for any act, with the checks that its first signer had. */
import { currentRecords, type ElectionGroup } from '../../../../client/index.ts'
import { applies, isAccepting } from '../../../../core/ledger/index.ts'
import { usageError } from '../../error.ts'
import { isChange } from '../../reading/chain/request-status.ts'
import { totalsWarnings } from '../../reading/chain/totals-status.ts'
import { changePlan, planCosigning, requestsCalled, signable } from '../changes/plan.ts'
import { reopeningProblems } from '../changes/reopening.ts'
import type { RequestSigner } from '../changes/requests.ts'
import { narrowGroup } from '../changes/subjects.ts'
import { contestsOf, type DeclaredContest, declarationProblems } from '../ending/declaration.ts'
import { checkRelease, planRevocation, type ReleaseOptions, type ReleasePlan } from '../ending/release.ts'

export interface CosigningPlan extends ReleasePlan {
  /** The results that a declaration fixes, with its lots. */
  readonly contests?: readonly DeclaredContest[]
}

/** Plans to sign the request with this id. Fails if a declaration has a lot that does not fit its tie. */
export function planSignature(
  group: ElectionGroup,
  id: string,
  signer: RequestSigner,
  options: Omit<ReleaseOptions, 'reason'> = {},
): CosigningPlan {
  const all = currentRecords(group)
  const { missed = [], now = Date.now() } = options
  const found = requestsCalled(id, all, now)
  if (found.some(isChange)) return planCosigning(group, id, signer)
  const parts = signable(found, signer)
  const plan = changePlan(parts)
  const records = parts.map(({ record }) => record)
  const act = parts[0]!.request.change
  if (act.kind === 'unstrike')
    throw usageError(
      'this request is about voters, who must be found in your own register. ' +
        'Sign it with psephos roll unstrike',
    )
  if (act.kind === 'release')
    return missed.length > 0 ? planRevocation(signer, options) : checkRelease(plan, options)
  if (act.kind === 'totals')
    return {
      ...plan,
      problems: totalsWarnings(records[0]!, act.totals),
      warnings: reopeningProblems(options.group ?? all, now),
    }
  if (act.kind !== 'declare') return plan
  const lots = parts.map(({ record, request: { change } }) => [
    record.draft.uuid,
    'lots' in change ? change.lots : [],
  ])
  // Before protocol version 6, the declaration itself accepts.
  const accepted = parts.flatMap(({ record, request }) =>
    isAccepting(request.change) || !applies('reconciliation', record) ? [record] : [],
  )
  const declared = group.kind === 'poll' ? group : narrowGroup(group, records)
  const contests = contestsOf(declared, Object.fromEntries(lots), accepted)
  return { ...plan, contests, problems: declarationProblems(contests, now) }
}
