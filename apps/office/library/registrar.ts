/** Implements `Registrar` of `psephos/office`. */

import * as z from 'zod'
import { reconciliationOf } from '../../../client/index.ts'
import { decisionJson } from '../../../client/verdict/index.ts'
import { present } from '../../../core/base/index.ts'
import {
  planNamedChange,
  planNamedDeclaration,
  planNamedRelease,
  planNamedRetraction,
  planNamedSignature,
  planNamedSuccession,
} from '../acts/by-name.ts'
import {
  fetchVoterGroup,
  findVoter,
  planNamedVoterChange,
  withRegistersOf,
} from '../acts/code-change/named-voter.ts'
import { voterChangeJson } from '../acts/code-change/view.ts'
import type { CosigningPlan } from '../acts/cosign.ts'
import { fetchEarlierOutcomes, fetchRequestHistory } from '../acts/earlier-run.ts'
import { REQUEST_ACT } from '../acts/requests/act.ts'
import type { DisclosureOptions } from '../acts/requests/disclosure.ts'
import { outcomeJson } from '../acts/requests/outcome.ts'
import { changePlan, isMade } from '../acts/requests/plan.ts'
import { selectedRecords } from '../acts/requests/subjects.ts'
import type { Act, Viewer } from '../acts/view.ts'
import { isFailure } from '../base/error.ts'
import { type AnyStatus, outcomeOf, waitingActs } from '../network/queries/request-status.ts'
import type { SigningSession } from '../network/session.ts'
import { loadVoterRegister, type VoterRegister } from '../register/codes/voter-register.ts'
import type { OfficeOptions, Registrar, RequestPlan } from './api.ts'
import { checkArgument, TIME } from './arguments.ts'
import { createMailPlanner } from './mail.ts'
import { type Officer, offerAct, openOfficer } from './officer.ts'
import { createPaperPlanners } from './paper.ts'
import { createCodeMaker, createRollPlanner } from './rolls.ts'

const ID = z.string()
const REASON = z.strictObject({ reason: z.string().optional() })
const DISCLOSING = REASON.extend({ acceptDisclosure: z.boolean().optional() })
const CHANGING = DISCLOSING.extend({ mayRelease: z.boolean().optional() })
const DECLARING = REASON.extend({
  lot: z.array(z.string()).optional(),
  leaveTie: z.boolean().optional(),
  acceptDifference: z.boolean().optional(),
})
const CHANGE = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['cancel', 'close']) }),
  z.strictObject({ kind: z.literal('move'), to: TIME }),
  z.strictObject({ kind: z.literal('withdraw'), name: z.string(), question: z.int().positive().optional() }),
])

const SUCCESSION = z.strictObject({
  leaving: ID.optional(),
  joining: ID.optional(),
  reason: ID.exactOptional(),
})
const VOTER_CHANGE = z.strictObject({
  kind: z.enum(['replace', 'proxy', 'add', 'remove']),
  voter: ID,
  letter: z.int().optional(),
  number: ID.exactOptional(),
  weight: ID.exactOptional(),
  paper: z.array(ID).exactOptional(),
})
const VOTER_FILES = z.strictObject({
  registers: z.array(ID).min(1),
  motions: ID.exactOptional(),
  reason: ID.exactOptional(),
})

/** Returns `planSuccessor` of an administrator or a registrar. */
export function createSuccessorPlanner(officer: Officer): Registrar['planSuccessor'] {
  return async (id, more = {}) => {
    const named = checkArgument('options', SUCCESSION, more)
    const plan = async (session: SigningSession) =>
      (await planNamedSuccession(session, id, named)) ?? changePlan([])
    checkArgument('id', ID, id)
    return offerRequest(officer, plan)
  }
}

async function fetchVoterChanges(
  { client }: SigningSession,
  id: string,
  registers: readonly string[],
): Promise<VoterRegister> {
  return withRegistersOf(await fetchVoterGroup(client, id), registers, loadVoterRegister)
}

export async function openRegistrar(options: OfficeOptions): Promise<Registrar> {
  const officer = await openOfficer('registrar', options)
  const ask = <T>(
    plan: (session: SigningSession, id: string, input: T) => Promise<CosigningPlan>,
    id: string,
    input: T,
    accepting?: DisclosureOptions,
  ) => {
    checkArgument('id', ID, id)
    return offerRequest(officer, (session) => plan(session, id, input), accepting)
  }

  return {
    ...createPaperPlanners(officer, (plan) => offerRequest(officer, plan)),
    makeCodes: createCodeMaker(officer),
    planMailing: createMailPlanner(officer),
    planRoll: createRollPlanner(officer, true),
    planRollSignature: createRollPlanner(officer, false),
    planChange: async (id, change, more = {}) => {
      const { mayRelease, ...accepting } = checkArgument('options', CHANGING, more)
      // A time such as +1h must stay the same when the plan is made again.
      const named = { ...checkArgument('change', CHANGE, change), now: Date.now() }
      return ask(
        (session) => planNamedChange(session, id, named, accepting.reason, mayRelease),
        id,
        named,
        accepting,
      )
    },
    planVoterChange: async (id, change, more) => {
      const { letter, ...named } = checkArgument('change', VOTER_CHANGE, change)
      const { registers: register, ...options } = checkArgument('options', VOTER_FILES, more)
      checkArgument('id', ID, id)
      return offerRequest(officer, async (session) => {
        // A program that starts again must not replace the code that its first run has given out.
        const voters = await fetchVoterChanges(session, id, register)
        const person = named.kind !== 'add' && findVoter(voters.people, named.voter)
        const isMade = voters.changes.some(
          (row) =>
            row.kind === named.kind &&
            row.state === 'made' &&
            (row.spare ?? 0) !== letter &&
            row.person &&
            voters.find(row.person) === person,
        )
        return isMade
          ? changePlan([])
          : planNamedVoterChange(session, id, named, { ...named, ...options, register })
      })
    },
    voterChanges: (id, more) =>
      officer.run(async (session) => {
        const { registers } = checkArgument('options', VOTER_FILES, more)
        return (await fetchVoterChanges(session, checkArgument('id', ID, id), registers)).changes.map(
          voterChangeJson,
        )
      }),
    planSuccessor: createSuccessorPlanner(officer),
    planRelease: async (id, more = {}) => {
      const accepting = checkArgument('options', DISCLOSING, more)
      return ask(planNamedRelease, id, accepting.reason, accepting)
    },
    planDeclaration: async (id, more = {}) =>
      ask(planNamedDeclaration, id, checkArgument('options', DECLARING, more)),
    planSignature: async (id, request, more = {}) =>
      ask(
        orEnded(planNamedSignature, 'isMade'),
        id,
        checkArgument('request', ID, request),
        checkArgument('options', DISCLOSING, more),
      ),
    planRetraction: async (id, request) =>
      ask(orEnded(planNamedRetraction, 'isRetracted'), id, checkArgument('request', ID, request)),
    requests: (id) =>
      officer.run(async ({ client, genesis }) =>
        waitingActs(selectedRecords(await client.group(checkArgument('id', ID, id)))).map((status) =>
          outcomeJson(status, genesis),
        ),
      ),
    close: officer.close,
    [Symbol.asyncDispose]: officer.close,
  }
}

/** A plan without requests says here whether its act is made. By default, it is. */
type EndedPlan = CosigningPlan & { readonly isMade?: boolean }
type Planner = (session: SigningSession, id: string, request: string) => Promise<EndedPlan>

/** Lets a planner return an empty plan, if its request is gone because it has reached `goal`. */
function orEnded(plan: Planner, goal: 'isMade' | 'isRetracted'): Planner {
  return (session, id, request) =>
    plan(session, id, request).catch(async (error: unknown) => {
      if (!isFailure(error, 'unknown-request', 'change-invalid')) throw error
      const history = await fetchRequestHistory(
        session,
        selectedRecords(await session.client.group(id)),
        request,
      )
      if (!history[goal]) throw error
      return { ...changePlan([]), isMade: history.isMade }
    })
}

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

  const act: Act<EndedPlan, readonly AnyStatus[], ReturnType<typeof toResult>> = {
    ...REQUEST_ACT,
    report: (...done) => ({ lines: [], json: toResult(...done) }),
  }
  return offerAct(
    officer,
    act,
    {
      plan: makePlan,
      show: (plan, session) => ({
        requests: plan.requests.map((request) => outcomeJson(outcomeOf(request), session.genesis)),
        reconciliations: plan.requests.flatMap(({ record, request }) => {
          const { counting, struckOff, paperBallots } = reconciliationOf(record)
          return request.change.kind === 'release'
            ? [{ election: record.draft.uuid, counting, struckOff, ...present({ paperBallots }) }]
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
