/** Implements `Administrator` of `psephos/office`. */

import * as z from 'zod'
import { followMeeting } from '../../../client/queries/motions.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { mapValues } from '../../../core/base/collections.ts'
import { ok } from '../../../core/base/result.ts'
import { seriesIdIn } from '../../../core/ledger/record/series.ts'
import { fetchPublishedRecords, planDraftOnce } from '../acts/draft/earlier-run.ts'
import type { PlanContext, PublicationPlan } from '../acts/draft/plan.ts'
import { importProjects } from '../acts/draft/project-files.ts'
import { fetchPlanContext, requireUnusedUuid, storeTranslations } from '../acts/draft/publish.ts'
import { PUBLICATION } from '../acts/draft/view.ts'
import { checkWording, planWording } from '../acts/meeting/acts.ts'
import { planMeeting } from '../acts/meeting/drafts.ts'
import { completeWording } from '../acts/meeting/named.ts'
import { WORDING } from '../acts/meeting/view.ts'
import type { ApprovedPlan } from '../acts/plan.ts'
import { planDraftWithdrawal } from '../acts/requests/changes.ts'
import { selectedRecords } from '../acts/requests/subjects.ts'
import { ofFile } from '../base/error.ts'
import { loadDraftFiles } from '../importing/drafts/appearance/load.ts'
import { isFields } from '../importing/drafts/rules.ts'
import { readStructured } from '../importing/tables/yaml-or-json.ts'
import type { SigningSession } from '../network/session.ts'
import { requireAllotment } from '../register/rolls/series/allot.ts'
import type { OfficeOptions } from './api.ts'
import { checkArgument, checkId, checkOptions, OPTIONAL_TEXT, TEXT, TEXTS, TIME } from './arguments.ts'
import type { Administrator } from './drafts.ts'
import { offerAct, openOfficer } from './officer.ts'
import { createSuccessorPlanner } from './registrar.ts'
import { createHoldPlanner, offerRequest } from './request.ts'
import { buildVoterList } from './voters.ts'

const TIMES = ['opensAt', 'closesAt', 'earliestClosing', 'latestClosing']

const WRITTEN = z.strictObject({
  question: TEXT,
  description: OPTIONAL_TEXT,
  answers: TEXTS.optional(),
  seats: z.int().positive().optional(),
  cannotWin: TEXTS.optional(),
  majority: OPTIONAL_TEXT,
  quorum: OPTIONAL_TEXT,
})
const DRAFTING = z.strictObject({ voters: z.unknown().optional(), directory: TEXT.default('.') })

export async function openAdministrator(options: OfficeOptions): Promise<Administrator> {
  const officer = await openOfficer('administrator', options)
  const offerDraft =
    (planFile: typeof planDraftOnce): Administrator['planDraft'] =>
    async (draft, drafting = {}) => {
      const { voters, directory } = checkOptions(DRAFTING, drafting)
      const written = normaliseDraft(draft)
      const json = await officer.run(({ reporter }) => importProjects(written, directory, reporter))
      const list = voters === undefined ? undefined : buildVoterList(voters)
      const files = await officer.run(() => loadDraftFiles(json, directory))

      const fetchContext = async (session: SigningSession): Promise<PlanContext> => ({
        ...(await fetchPlanContext(session, list)),
        files,
      })
      const keepTranslations = async (plan: PublicationPlan, { reporter }: SigningSession): Promise<void> => {
        for (const path of await storeTranslations(plan, directory))
          reporter.warn(`copy ${path} to translations/ on each node and server that serves pages`)
      }

      const sign = async (plan: ApprovedPlan<PublicationPlan>, session: SigningSession) => {
        await requireUnusedUuid(plan, session)
        await PUBLICATION.sign(plan, session)
        await keepTranslations(plan, session)
      }

      // A second plan would have other times.
      let planned: PublicationPlan | undefined
      return offerAct(
        officer,
        { ...PUBLICATION, sign },
        {
          plan: async (session) => {
            planned ??= ofFile('the draft', await planFile(json, await fetchContext(session), session))
            if (list && planned.papers) requireAllotment(planned.papers.series, list)
            return planned
          },
          show: (plan) => ({ id: plan.poll?.id ?? plan.papers?.id ?? plan.elections[0]! }),
          earlier: async (plan, session) => {
            const context = await fetchContext(session)
            if (!(await context.findRecord(plan.elections[0]!))) return undefined
            // Under the same id, another run has counted `+2m` from its own start.
            const again = await planFile(json, context, session)
            const shown = again.ok && again.value.elections[0] === plan.elections[0] ? again.value : plan
            const records = await fetchPublishedRecords(shown, context, session)
            if (records) await keepTranslations(plan, session)
            return records && { outcome: undefined }
          },
        },
      )
    }

  return {
    planDraft: offerDraft(planDraftOnce),
    planMeeting: async (...input) => {
      const plan = await offerDraft(async (json, context) => ok(planMeeting(json, context)))(...input)
      return { ...plan, id: seriesIdIn(plan.id)! }
    },
    planWording: async (id, written) => {
      const wording = completeWording(checkArgument('wording', WRITTEN, written))
      const sign = async (...signing: Parameters<typeof WORDING.sign>) =>
        (await WORDING.sign(...signing)).number
      return offerAct(
        officer,
        { ...WORDING, sign },
        {
          plan: async ({ client, key }) => {
            const meeting = await followMeeting(client, checkId(id))
            checkWording(meeting, { administrator: key.publicKey })
            return planWording(meeting, wording, 'Reworded')
          },
        },
      )
    },
    planWithdrawal: async (id, more) => {
      const { reason } = checkOptions(z.strictObject({ reason: TEXT }), more)
      checkId(id)
      return offerRequest(officer, async ({ client, key }) =>
        planDraftWithdrawal(selectedRecords(await client.wholeGroup(id)), reason, key),
      )
    },
    planSuccessor: createSuccessorPlanner(officer),
    planHold: createHoldPlanner(officer, 'administrator'),
    situation: officer.situation,
    close: officer.close,
    [Symbol.asyncDispose]: officer.close,
  }
}

/** Reads the fields as those of a file, so that numbers, dates and texts mean the same in both. */
function normaliseDraft(draft: object): unknown {
  const fields = withTimeTexts('draft', checkArgument('draft', z.looseObject({}), draft))
  const text = JSON.stringify(fields, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
  return ofFile('the draft', readStructured(utf8(text)))
}

/** Writes the times that are given in milliseconds as texts. */
function withTimeTexts(path: string, fields: object): object {
  return mapValues(fields, (value, name) => {
    const isTime = TIMES.includes(name) && (typeof value === 'number' || value instanceof Date)
    if (isTime) return checkArgument(`${path}.${name}`, TIME, value)
    const hasTimes = (name === 'exchange' || name === 'reserve') && isFields(value)
    return hasTimes ? withTimeTexts(`${path}.${name}`, value) : value
  })
}
