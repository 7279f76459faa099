/** Offers requests of several registrars, disposals and holds to a program. */

import * as z from 'zod'
import { reconciliationOf } from '../../../client/result/reconciliation.ts'
import { decisionJson } from '../../../client/verdict/json.ts'
import { present } from '../../../core/base/present.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import type { CosigningPlan } from '../acts/cosign.ts'
import type { VerifiedDossier } from '../acts/disposal/evidence.ts'
import { HOLD_ACT, planNamedHold } from '../acts/disposal/hold.ts'
import { planNamedDisposal } from '../acts/disposal/plan.ts'
import { listHolds } from '../acts/disposal/view.ts'
import { fetchEarlierOutcomes } from '../acts/earlier-run.ts'
import type { ApprovedPlan } from '../acts/plan.ts'
import { REQUEST_ACT } from '../acts/requests/act.ts'
import type { DisclosureOptions } from '../acts/requests/disclosure.ts'
import { outcomeJson } from '../acts/requests/outcome.ts'
import { isMade, signChange } from '../acts/requests/plan.ts'
import type { Viewer } from '../acts/view.ts'
import { usageError } from '../base/error.ts'
import { verifyKeptPaths } from '../documents/report/kept-dossier.ts'
import { type AnyStatus, outcomeOf } from '../network/queries/request-status.ts'
import type { SigningOffice, SigningSession } from '../network/session.ts'
import type { Registrar, RequestPlan } from './api.ts'
import { checkId, checkOptions, FLAG, REASON, TEXT, TEXTS } from './arguments.ts'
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

const DISPOSING = REASON.extend({ dossier: TEXTS.min(1).optional(), keepNoDossier: FLAG })
const HOLDING = z.strictObject({ reason: TEXT, lift: FLAG })

export function createDisposalPlanner(officer: Officer): Registrar['planDisposal'] {
  return async (id, more) => {
    const { dossier, keepNoDossier, reason } = checkOptions(DISPOSING, more ?? {})
    if (dossier && keepNoDossier) throw usageError('give either "dossier" or "keepNoDossier", not both')
    checkId(id)

    let earlier: VerifiedDossier | undefined
    return offerRequest(officer, (session) => {
      const verify = async (records: readonly ElectionRecord[]): Promise<VerifiedDossier> => {
        earlier = await verifyKeptPaths(dossier!, { ...session, records, earlier })
        return earlier
      }
      return planNamedDisposal(session, id, { evidence: keepNoDossier ? 'none' : dossier && verify, reason })
    })
  }
}

export function createHoldPlanner(officer: Officer, office: SigningOffice): Registrar['planHold'] {
  return async (id, more) => {
    const { reason, lift: isLifting = false } = checkOptions(HOLDING, more)
    const plan = (session: SigningSession) =>
      planNamedHold(session, checkId(id), { office, reason, isLifting })
    return offerAct(
      officer,
      {
        ...HOLD_ACT,
        report: (...made) => ({ lines: [], json: { isHeld: HOLD_ACT.report(...made).json.isHeld } }),
      },
      {
        plan,
        earlier: async (_, session) => {
          const { isSettled, records } = await plan(session)
          return isSettled ? { outcome: { isHeld: listHolds(records).length > 0 } } : undefined
        },
      },
    )
  }
}
