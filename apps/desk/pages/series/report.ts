/** The page that recounts all ballot papers or motions of a series, and offers their one report. */
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { seriesIdIn } from '../../../../core/ledger/index.ts'
import { auditFailure } from '../../../office/audit/verify.ts'
import { makePrivateDirectory, replaceFile } from '../../../office/files.ts'
import { withNetwork } from '../../../office/network.ts'
import { wholeSeries } from '../../../office/records/series.ts'
import { seriesReport } from '../../../office/report/certified.ts'
import type { DeskElection } from '../../model/situation.ts'
import { afterwardsFile } from '../../store/afterwards.ts'
import { electionPage } from '../elections/election-page.ts'
import { actions, linkButton, NEW_TAB, paragraph } from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { workReport } from '../frame/working.ts'
import { linkTo, type Page, type PageRequest, type PageResponse } from '../page.ts'
import { REPORT_POLICY } from '../results/put-away.ts'
import { callsOf } from '../return-codes/calls.ts'

const PATH = 'series-report'
const FILE = 'series-report.html'

export const seriesReportPage: Page = electionPage({ path: PATH, show, submit })

async function show(request: PageRequest, { uuid, folder }: DeskElection): Promise<PageResponse> {
  const { texts, query } = request
  const t = texts.afterwards.result
  const file = join(folder.path, FILE)
  const written = await stat(file).catch(() => undefined)
  if (written !== undefined && query.open !== undefined)
    return { content: createReadStream(file), type: 'text/html; charset=utf-8', policy: REPORT_POLICY }
  const { calls = 0, callsInJointReport = 0 } = await afterwardsFile(folder).read()
  const isOutdated = written !== undefined && calls !== callsInJointReport
  return {
    title: t.wholeReport,
    body: [
      workReport(request, linkTo(PATH, { election: uuid })),
      paragraph(isOutdated ? t.recountAgain : t.recountStory),
      electionForm(PATH, uuid, actions(button(t.inThisLanguage, 'recount'))),
      written &&
        !isOutdated && [
          paragraph(t.reportWritten({ time: formatOf(texts).time(written.mtimeMs) })),
          paragraph(
            linkButton(linkTo(PATH, { election: uuid, open: 'yes' }), t.openReport, 'secondary', NEW_TAB),
          ),
        ],
    ],
  }
}

async function submit({ network, work, texts }: PageRequest, election: DeskElection): Promise<PageResponse> {
  const { uuid, folder } = election
  const calls = await callsOf(election)
  const goTo = linkTo(PATH, { election: uuid })
  await work.begin(goTo, (prompter) =>
    withNetwork(network!.options, prompter, async (connection) => {
      const series = await wholeSeries(connection.client, seriesIdIn(uuid) ?? uuid)
      if (series === undefined) return
      const { page, problem } = await seriesReport(series, connection, prompter, texts.tag, calls)
      await makePrivateDirectory(folder.path)
      await replaceFile(join(folder.path, FILE), page)
      if (calls !== undefined)
        await afterwardsFile(folder).change((after) => ({ ...after, callsInJointReport: calls }))
      if (problem !== undefined) throw auditFailure(problem)
    }),
  )
  return { goTo }
}
