/** Implements `Registrar` of `psephos/office`. */

import * as z from 'zod'
import { followMeeting } from '../../../client/queries/motions.ts'
import {
  fetchVoterRegister,
  planNamedChange,
  planNamedDeclaration,
  planNamedRelease,
  planNamedRetraction,
  planNamedSignature,
  planNamedSuccession,
} from '../acts/by-name.ts'
import { planNamedVoterChange } from '../acts/code-change/named-voter.ts'
import { voterChangeJson } from '../acts/code-change/view.ts'
import { findVoter } from '../acts/code-change/voter-group.ts'
import { fetchRequestHistory } from '../acts/earlier-run.ts'
import { planNamedMotion, writeMotions } from '../acts/meeting/named.ts'
import { MOTION } from '../acts/meeting/view.ts'
import { outcomeJson } from '../acts/requests/outcome.ts'
import { changePlan } from '../acts/requests/plan.ts'
import { selectedRecords } from '../acts/requests/subjects.ts'
import { planReturnKeys, returnKeyAct } from '../acts/roll/return-key.ts'
import { isFailure } from '../base/error.ts'
import { waitingActs } from '../network/queries/request-status.ts'
import type { SigningSession } from '../network/session.ts'
import type { OfficeOptions, Registrar } from './api.ts'
import {
  checkArgument,
  checkId,
  checkOptions,
  DISCLOSING,
  FLAG,
  OMISSIBLE_TEXT,
  OPTIONAL_TEXT,
  REASON,
  TEXT,
  TEXTS,
  TIME,
} from './arguments.ts'
import { createMailPlanner } from './mail.ts'
import { type Officer, offerAct, openOfficer } from './officer.ts'
import { createPaperPlanners } from './paper.ts'
import {
  createDisposalPlanner,
  createHoldPlanner,
  createRequestPlanner,
  type EndedPlan,
  offerRequest,
} from './request.ts'
import { createCodeCopier, createCodeMaker, createRollPlanner } from './rolls.ts'

const CHANGING = DISCLOSING.extend({ mayRelease: FLAG })
const RELEASING = DISCLOSING.extend({ earlierPaper: z.enum(['struck', 'void']).optional() })
const MOTION_ACT = z.strictObject({
  act: z.enum(['sign', 'open', 'close', 'cancel']),
  number: z.int().positive(),
})
const MOVING = DISCLOSING.extend({ motions: OPTIONAL_TEXT })
const DECLARING = REASON.extend({
  lot: TEXTS.optional(),
  leaveTie: FLAG,
  acceptDifference: FLAG,
})
const CHANGE = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.enum(['cancel', 'close']) }),
  z.strictObject({ kind: z.literal('move'), to: TIME }),
  z.strictObject({ kind: z.literal('withdraw'), name: TEXT, question: z.int().positive().optional() }),
])

const SUCCESSION = z.strictObject({
  leaving: OPTIONAL_TEXT,
  joining: OPTIONAL_TEXT,
  reason: OMISSIBLE_TEXT,
})
const VOTER_CHANGE = z.strictObject({
  kind: z.enum(['replace', 'proxy', 'add', 'remove']),
  voter: TEXT,
  letter: z.int().optional(),
  number: OMISSIBLE_TEXT,
  weight: OMISSIBLE_TEXT,
  paper: TEXTS.exactOptional(),
})
const VOTER_FILES = z.strictObject({
  registers: TEXTS.min(1),
  motions: OMISSIBLE_TEXT,
  reason: OMISSIBLE_TEXT,
})

/** Returns `planSuccessor` of an administrator or a registrar. */
export function createSuccessorPlanner(officer: Officer): Registrar['planSuccessor'] {
  return createRequestPlanner(
    officer,
    SUCCESSION,
    async (...input) => (await planNamedSuccession(...input)) ?? changePlan([]),
  )
}

export async function openRegistrar(options: OfficeOptions): Promise<Registrar> {
  const officer = await openOfficer('registrar', options)
  return {
    ...createPaperPlanners(officer),
    makeCodes: createCodeMaker(officer),
    copyCodes: createCodeCopier(officer),
    planMailing: createMailPlanner(officer),
    planRoll: createRollPlanner(officer, true),
    planRollSignature: createRollPlanner(officer, false),
    planChange: async (id, change, more = {}) => {
      const { mayRelease, ...accepting } = checkOptions(CHANGING, more)
      // A time such as +1h must stay the same when the plan is made again.
      const named = { ...checkArgument('change', CHANGE, change), now: Date.now() }
      return offerRequest(
        officer,
        (session) => planNamedChange(session, checkId(id), named, accepting.reason, mayRelease),
        accepting,
      )
    },
    planVoterChange: async (id, change, more) => {
      const { letter, ...named } = checkArgument('change', VOTER_CHANGE, change)
      const { registers: register, ...options } = checkOptions(VOTER_FILES, more)
      checkId(id)
      return offerRequest(officer, async (session) => {
        // A program that starts again must not replace the code that its first run has given out.
        const voters = await fetchVoterRegister(session.client, id, register)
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
      officer.run(async ({ client }) => {
        const { registers } = checkOptions(VOTER_FILES, more)
        return (await fetchVoterRegister(client, checkId(id), registers)).changes.map(voterChangeJson)
      }),
    planSuccessor: createSuccessorPlanner(officer),
    planRelease: createRequestPlanner(officer, RELEASING, planNamedRelease),
    planDisposal: createDisposalPlanner(officer),
    planHold: createHoldPlanner(officer, 'registrar'),
    planDeclaration: createRequestPlanner(officer, DECLARING, planNamedDeclaration),
    planSignature: async (id, request, more = {}) =>
      offerRequest(
        officer,
        orEnded(planNamedSignature, id, request, 'isMade'),
        checkOptions(DISCLOSING, more),
      ),
    planRetraction: async (id, request) =>
      offerRequest(officer, orEnded(planNamedRetraction, id, request, 'isRetracted')),
    planReturnKey: async (directory, pages = []) =>
      offerAct(officer, returnKeyAct(checkArgument('pages', TEXTS, pages)), {
        plan: ({ client }) => planReturnKeys(client, checkArgument('directory', TEXT, directory)),
      }),
    prepareMeeting: (id, directory) =>
      officer.run(async ({ client }) =>
        writeMotions(await followMeeting(client, checkId(id)), checkArgument('directory', TEXT, directory)),
      ),
    planMotion: async (id, motion, more = {}) => {
      const named = {
        ...checkArgument('motion', MOTION_ACT, motion),
        ...checkOptions(MOVING, more),
      }
      const sign = async (...signing: Parameters<typeof MOTION.sign>) => void (await MOTION.sign(...signing))
      const plan = async (session: SigningSession) =>
        planNamedMotion(session, await followMeeting(session.client, checkId(id)), named)
      return offerAct(officer, { ...MOTION, sign }, { plan }, named)
    },
    requests: (id) =>
      officer.run(async ({ client, genesis }) =>
        waitingActs(selectedRecords(await client.group(checkId(id)))).map((status) =>
          outcomeJson(status, genesis),
        ),
      ),
    situation: officer.situation,
    close: officer.close,
    [Symbol.asyncDispose]: officer.close,
  }
}

type Planner = (session: SigningSession, id: string, request: string) => Promise<EndedPlan>

/** Lets a planner return an empty plan, if its request is gone because it has reached `goal`. */
function orEnded(plan: Planner, id: string, request: string, goal: 'isMade' | 'isRetracted') {
  return (session: SigningSession) =>
    plan(session, checkId(id), checkArgument('request', TEXT, request)).catch(async (error: unknown) => {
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
