/** The page that recounts all ballot papers or motions of a series, and offers their one report. */

import { recountSeries, storedSeriesReport } from '../../model/recount.ts'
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

export const seriesReportPage: Page = electionPage({ path: PATH, show, submit })

async function show(request: PageRequest, { uuid, folder }: DeskElection): Promise<PageResponse> {
  const { texts, query } = request
  const t = texts.afterwards.result
  const written = await storedSeriesReport(folder)
  if (written !== undefined && query.open !== undefined)
    return { content: written.open(), type: 'text/html; charset=utf-8', policy: REPORT_POLICY }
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
          paragraph(t.reportWritten({ time: formatOf(texts).time(written.time) })),
          paragraph(
            linkButton(linkTo(PATH, { election: uuid, open: 'yes' }), t.openReport, 'secondary', NEW_TAB),
          ),
        ],
    ],
  }
}

async function submit({ network, work, texts }: PageRequest, election: DeskElection): Promise<PageResponse> {
  const { uuid, folder } = election
  const recount = { folder, language: texts.tag, calls: await callsOf(election) }
  const goTo = linkTo(PATH, { election: uuid })
  await work.begin(goTo, (reporter) =>
    network!.whileSending(reporter, (connection) => recountSeries(recount, connection, reporter)),
  )
  return { goTo }
}
