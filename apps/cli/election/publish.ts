/** Reads a draft file, shows its plan at the terminal, and publishes it. */

import { dirname } from 'node:path'
import type { CertifiedMember } from '../../../client/group/member.ts'
import { fetchPublishedRecords, planDraftOnce } from '../../office/acts/draft/earlier-run.ts'
import type { PublicationPlan } from '../../office/acts/draft/plan.ts'
import { importProjects } from '../../office/acts/draft/project-files.ts'
import { fetchPlanContext, requireUnusedUuid, storeTranslations } from '../../office/acts/draft/publish.ts'
import { PUBLICATION } from '../../office/acts/draft/view.ts'
import { englishLines, viewerOf } from '../../office/acts/view-lines.ts'
import { ofFile } from '../../office/base/error.ts'
import { loadDraftFiles } from '../../office/importing/drafts/appearance/load.ts'
import { loadStructured } from '../../office/importing/tables/yaml-or-json.ts'
import type { VoterFileOptions } from '../../office/importing/voters/voters-file.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { type WeightReport, weightReport, weightsOf } from '../../office/register/codes/weight-report.ts'
import { requireAllotment } from '../../office/register/rolls/series/allot.ts'
import { runAct, warnOfProblems } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmVoters } from '../voters.ts'

export interface DraftOptions extends OfficeKeyOptions, VoterFileOptions {
  /** The path to the list of voters, whose weights are checked while there is still time to change them. */
  readonly voters?: string
  /** Whether to only show the draft, without sending it. */
  readonly dryRun?: boolean
}

/** Returns the plan with its first election; undefined after a dry run. */
export async function publishFile(
  file: string,
  options: DraftOptions,
  context: CommandContext,
  planFile: typeof planDraftOnce = planDraftOnce,
): Promise<
  { plan: PublicationPlan; election: CertifiedMember; weights: WeightReport | undefined } | undefined
> {
  const json = await importProjects(await loadStructured(file, context), dirname(file), context)
  const files = await loadDraftFiles(json, dirname(file), context)
  const list =
    options.voters === undefined ? undefined : await confirmVoters(options.voters, options, context)

  return withOffice('administrator', options, context, async (session) => {
    const around = { ...(await fetchPlanContext(session, list)), files }
    const plan = ofFile(file, await planFile(json, around, session))
    if (!options.dryRun) await requireUnusedUuid(plan, session)
    if (plan.papers && list) requireAllotment(plan.papers.series, list)

    if (options.dryRun) {
      const { parts, details } = PUBLICATION.view(plan, viewerOf(session))
      warnOfProblems(context, plan)
      context.show(...englishLines([parts, details]))
      return undefined
    }

    if (await fetchPublishedRecords(plan, around, session))
      context.show(`${file} was published before, so nothing is sent.`)
    else await runAct(PUBLICATION, plan, session, context, { isRoutine: true })
    const election = await fetchMember(session.client, plan.elections[0]!)

    for (const path of await storeTranslations(plan, options.home ?? '.'))
      context.show(
        `translations: ${path}. Copy this file to translations/ in the home ` +
          'of each node that serves pages, and beside pages on other servers',
      )
    return { plan, election, weights: list && weightReport(weightsOf(list.voters)) }
  })
}
