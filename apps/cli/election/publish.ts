/** Reads a draft file, shows its plan at the terminal, and publishes it. */

import { dirname } from 'node:path'
import type { CertifiedElection } from '../../../client/index.ts'
import type { PaperSeries } from '../../../core/election/rules/index.ts'
import {
  fetchPlanContext,
  fetchPublishedRecords,
  type PublicationPlan,
  planDraftOnce,
  planLines,
  requireUnusedUuid,
  signPublication,
  storeTranslations,
} from '../../office/acts/index.ts'
import {
  DRAFT_BYTES_MAX,
  machineTimeZone,
  ofFile,
  oneLine,
  readBytesAs,
  table,
} from '../../office/base/index.ts'
import {
  loadDraftFiles,
  readStructured,
  timeZoneOf,
  type VoterFileOptions,
  type VoterList,
} from '../../office/importing/index.ts'
import {
  audienceOf,
  audienceText,
  requireAllotment,
  type WeightReport,
  weightReport,
} from '../../office/register/index.ts'
import { requireApproval, warnOfProblems } from '../confirm.ts'
import { type OfficeKeyOptions, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { confirmVoters } from '../voters.ts'
import { wordingOf } from '../wording.ts'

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
  { plan: PublicationPlan; election: CertifiedElection; weights: WeightReport | undefined } | undefined
> {
  const json = await readBytesAs(file, DRAFT_BYTES_MAX, (bytes) =>
    readStructured(bytes, (line) => context.warn(`${file}: ${oneLine(line)}`)),
  )
  const files = await loadDraftFiles(json, dirname(file), context)
  const list =
    options.voters === undefined ? undefined : await confirmVoters(options.voters, options, context)

  return withOffice('administrator', options, context, async (session) => {
    const around = { ...(await fetchPlanContext(session, list)), files }
    const plan = ofFile(file, await planFile(json, around, session))
    if (options.dryRun !== true) await requireUnusedUuid(plan, session)

    const wording = wordingOf(context, 'stderr')
    const lines = [
      ...planLines(plan, timeZoneOf(json) ?? machineTimeZone(), wording),
      ...(plan.papers && list ? allotmentLines(plan.papers.series, list) : []),
    ]
    if (options.dryRun === true) {
      warnOfProblems(context, plan)
      for (const line of lines) context.show(line)
      return undefined
    }

    const shown = [...lines, '', 'A draft cannot be changed afterwards.']
    const declined = `nothing was drafted; correct ${file}, then repeat the command`
    const isPublished = (await fetchPublishedRecords(plan, around, session)) !== undefined
    if (isPublished) context.show(`${file} was published before, so nothing is sent.`)
    const [first] = isPublished
      ? [await session.client.election(plan.elections[0]!)]
      : await signPublication(await requireApproval(context, plan, shown, 'Publish it?', declined), session)

    for (const path of await storeTranslations(plan, options.home ?? '.'))
      context.show(
        `translations: ${path}. Copy this file to translations/ in the home ` +
          'of each node that serves pages, and beside pages on other servers',
      )
    return { plan, election: first!, weights: list && weightReport(list.voters.map(({ weight }) => weight)) }
  })
}

/** Says how many voters get each ballot paper. Throws if the list does not fit the papers. */
function allotmentLines(series: PaperSeries, list: VoterList): readonly string[] {
  const places = requireAllotment(series, list)
  const rows = series.papers.map((name, i) => [
    name,
    audienceText(audienceOf(series, i)),
    places[i]?.length ?? 0,
  ])
  return ['', ...table([['ballot paper', 'for', 'voters'], ...rows]).split('\n')]
}
