/** Offers a request of several registrars to a program. */

import type * as z from 'zod'
import { reconciliationOf } from '../../../client/result/reconciliation.ts'
import { decisionJson } from '../../../client/verdict/json.ts'
import { present } from '../../../core/base/present.ts'
import type { CosigningPlan } from '../acts/cosign.ts'
import { fetchEarlierOutcomes } from '../acts/earlier-run.ts'
import type { ApprovedPlan } from '../acts/plan.ts'
import { REQUEST_ACT } from '../acts/requests/act.ts'
import type { DisclosureOptions } from '../acts/requests/disclosure.ts'
import { outcomeJson } from '../acts/requests/outcome.ts'
import { isMade, signChange } from '../acts/requests/plan.ts'
import type { Viewer } from '../acts/view.ts'
import { type AnyStatus, outcomeOf } from '../network/queries/request-status.ts'
import type { SigningSession } from '../network/session.ts'
import type { RequestPlan } from './api.ts'
import { checkId, checkOptions } from './arguments.ts'
import { type Officer, offerAct } from './officer.ts'

/** A plan without requests says here whether its act is made. By default, it is. */
export type EndedPlan = CosigningPlan & { readonly isMade?: boolean }

export function offerRequest(
  officer: Officer,
  makePlan: (session: SigningSession) => Promise<EndedPlan>,
  accepting?: DisclosureOptions,
): Promise<RequestPlan> {
  const toResult = (
    outcomes: readonly AnyStatus[],
    plan: EndedPlan,
    { genesis }: Pick<Viewer, 'genesis'>,
  ) => ({
    // A program must not take a removal for the release that it asked for.
    isMade: plan.isMade ?? (!plan.revocation && isMade(plan, outcomes)),
    requests: outcomes.map((status) => outcomeJson(status, genesis)),
  })

  const sign = async (plan: ApprovedPlan<EndedPlan>, session: SigningSession) =>
    toResult(await signChange(plan, session), plan, session)
  return offerAct(
    officer,
    { view: REQUEST_ACT.view, sign },
    {
      plan: makePlan,
      show: (plan: EndedPlan, session) => ({
        requests: plan.requests.map((request) => outcomeJson(outcomeOf(request), session.genesis)),
        reconciliations: plan.requests.flatMap(({ record, request }) => {
          const { counting, struckOff, paperBallots } = reconciliationOf(record)
          return request.change.kind === 'release'
            ? [present({ election: record.draft.uuid, counting, struckOff, paperBallots })]
            : []
        }),
        decisions: (plan.contests ?? []).map(({ decision }) => decisionJson(decision)),
      }),
      earlier: async (plan, session) => {
        const outcomes = await fetchEarlierOutcomes(plan, session)
        return outcomes && { outcome: toResult(outcomes, plan, session) }
      },
    },
    accepting,
  )
}

/** Returns a method that takes an id and options, and offers a request. */
export function createRequestPlanner<Options extends DisclosureOptions>(
  officer: Officer,
  schema: z.ZodType<Options>,
  makePlan: (session: SigningSession, id: string, options: Options) => Promise<EndedPlan>,
): (id: string, options?: object) => Promise<RequestPlan> {
  return async (id, more = {}) => {
    const options = checkOptions(schema, more)
    return offerRequest(officer, (session) => makePlan(session, checkId(id), options), options)
  }
}
