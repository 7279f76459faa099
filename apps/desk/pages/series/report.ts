/** The page that recounts all ballot papers or motions of a series, and offers their one report. */

import type { DeskElection } from '../../model/load-election.ts'
import { storedSeriesReport } from '../../model/recount.ts'
import { afterwardsFile } from '../../store/afterwards.ts'
import { electionPage, type FormOutcome } from '../elections/election-page.ts'
import { linkButton, NEW_TAB, paragraph } from '../frame/components.ts'
import { printable } from '../frame/downloads.ts'
import { electionForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { beginRecount } from '../results/result.ts'

const PATH = 'series-report'

export const seriesReportPage: DeskPage = electionPage({ path: PATH, show, submit })

async function show(request: DeskPageRequest, { uuid, folder }: DeskElection): Promise<PageResponse> {
  const { texts, query } = request
  const t = texts.afterwards.result
  const written = await storedSeriesReport(folder)
  if (written !== undefined && query.open !== undefined) return printable(written.open())
  const { calls = 0, callsInJointReport = 0 } = await afterwardsFile(folder).read()
  const isOutdated = written !== undefined && calls !== callsInJointReport
  return {
    title: t.wholeReport,
    body: [
      paragraph(isOutdated ? t.recountAgain : t.recountStory),
      electionForm(PATH, uuid, submitRow(t.inThisLanguage, 'recount')),
      written &&
        !isOutdated && [
          paragraph(t.reportWritten({ time: formatOf(texts).time(written.time) })),
          paragraph(linkButton(linkTo(PATH, uuid, { open: 'yes' }), t.openReport, 'secondary', NEW_TAB)),
        ],
    ],
  }
}

function submit(request: DeskPageRequest, election: DeskElection): FormOutcome {
  return beginRecount(request, election, PATH)
}
