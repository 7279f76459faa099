/** Draws a text about the turnout, for the website or a newspaper. */
import { summariseTurnout } from '../../../../client/queries/record-figures.ts'
import { closingOf, openingOf } from '../../../../core/ledger/record/course.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import {
  hasEndedWithoutResult,
  isBeforeClosing,
  isDraft,
  statusOf,
} from '../../../../core/ledger/record/status.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { details, type PageContent } from '../frame/components.ts'
import { readyText } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { textLanguageForm } from '../frame/language.ts'
import type { DeskPageRequest } from '../page.ts'
import { formatTurnout } from '../polling/turnout.ts'

/** The text has one part for each ballot paper. */
export async function drawNews(
  request: DeskPageRequest,
  { uuid, progress, members }: DeskElection,
): Promise<PageContent> {
  const { texts } = request
  const publicTexts = await votersTexts(request, progress.letters)
  const format = formatOf(publicTexts)
  const [page = ''] = (await presentSettings(request)).page

  const parts = members.flatMap(({ record, time }) => {
    if (isDraft(record) || hasEndedWithoutResult(record) || isRoster(record)) return []
    const news = {
      election: record.draft.name,
      until: format.time(closingOf(record)),
      page,
      hasPage: page !== '',
    }
    if (statusOf(record) === 'frozen')
      return publicTexts.voting.newsBefore({ ...news, from: format.time(openingOf(record)) })
    const share = formatTurnout(publicTexts, summariseTurnout(record))
    return isBeforeClosing(record)
      ? publicTexts.voting.news({ ...news, share, time: format.time(time) })
      : publicTexts.voting.newsAfter({ ...news, share })
  })

  return (
    parts.length > 0 &&
    details(texts.voting.newsLabel, [
      readyText(texts, 'news', texts.voting.newsLabel, publicText(request, publicTexts, parts.join('\n\n'))),
      textLanguageForm(texts, publicTexts, { page: 'all-voters', id: 'news', query: { election: uuid } }),
    ])
  )
}
