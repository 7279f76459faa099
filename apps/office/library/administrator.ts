/** Implements `Administrator` of `psephos/office`. */
import * as z from 'zod'
import { utf8 } from '../../../core/base/index.ts'
import { OfficeError, ofFile } from '../error.ts'
import { machineTimeZone } from '../local-time.ts'
import type { Session } from '../offices.ts'
import { planLines, planWarnings } from '../output/text/publication.ts'
import { type PublicationPlan, planPublication } from '../plans/drafts/plan.ts'
import { keepTranslations, planContextOf, signPublication } from '../plans/drafts/publish.ts'
import { loadDraftFiles } from '../reading/drafts/appearance/load.ts'
import { timeZoneOf } from '../reading/drafts/draft-file.ts'
import { readStructured } from '../reading/tables/structured.ts'
import type { VoterList } from '../reading/voters/voter-list.ts'
import { warnOfWeights } from '../register/codes/roll.ts'
import { withFindings } from '../register/rolls/findings.ts'
import { allot, requireAllotment } from '../register/rolls/series/allot.ts'
import type { Administrator, OfficeOptions } from './api.ts'
import { checked } from './arguments.ts'
import { offer, openOfficer } from './officer.ts'
import { listOf } from './voters.ts'

const DRAFTING = z.strictObject({ voters: z.unknown().optional(), directory: z.string().default('.') })

export async function openAdministrator(options: OfficeOptions): Promise<Administrator> {
  const officer = await openOfficer('administrator', options)
  return {
    planDraft: async (draft, drafting = {}) => {
      const { voters, directory } = checked('options', DRAFTING, drafting)
      const [json, list] = [asInFile(draft), voters === undefined ? undefined : listOf(voters)]
      // A second plan would have other times and another uuid.
      let planned: Promise<PublicationPlan> | undefined
      return offer(officer, {
        plan: (session) => (planned ??= planOf(json, list, directory, session)),
        show: (plan) => ({
          id: plan.poll?.id ?? plan.papers?.id ?? plan.elections[0]!,
          text: planLines(plan, timeZoneOf(json) ?? machineTimeZone()).join('\n'),
        }),
        sign: async (plan, session) => {
          const { uuid } = (await signPublication(plan, session))[0]!.record.draft
          for (const path of await keepTranslations(plan, directory))
            session.reporter.warn(`copy ${path} to translations/ on each node and server that serves pages`)
          if (!plan.elections.includes(uuid))
            throw new OfficeError(
              'election-exists',
              `an interrupted run has published this draft, which is now complete; use its id ${uuid}`,
            )
        },
      })
    },
    close: officer.close,
  }
}

/** Reads the fields as those of a file, so that numbers, dates and texts mean the same in both. */
function asInFile(draft: object): unknown {
  const fields = checked('draft', z.looseObject({}), draft)
  const text = JSON.stringify(fields, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
  return ofFile('the draft', readStructured(utf8(text)))
}

/** Plans a publication. The warnings that the command prints beside it become problems. */
async function planOf(
  json: unknown,
  list: VoterList | undefined,
  directory: string,
  session: Session,
): Promise<PublicationPlan> {
  const files = await loadDraftFiles(json, directory)
  const listed = list?.voters.map(({ weight }) => weight)
  const plan = ofFile(
    'the draft',
    await planPublication(json, {
      ...(await planContextOf(session)),
      files,
      listed,
      listedScale: list?.weightScale,
    }),
  )
  const { problems } = await withFindings(session.reporter, async ({ add, under }) => {
    for (const line of planWarnings(plan)) under('exchanges').warn(line)
    if (list) warnOfWeights(list.voters, under('weights'))
    if (list && plan.papers) {
      for (const doubt of allot(plan.papers.series, list).doubts) add('papers', doubt)
      requireAllotment(plan.papers.series, list)
    }
    return {}
  })
  return { ...plan, problems: [...plan.problems, ...problems] }
}
