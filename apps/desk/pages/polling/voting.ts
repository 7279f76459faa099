/**
 * The page that the clerk sees while voting is open. It shows the turnout, a text for the website, and help
 * for voters whose code does not work.
 */

import type { CertifiedElection } from '../../../../client/index.ts'
import { summariseTurnout } from '../../../../client/index.ts'
import {
  closingOf,
  hasCountBegun,
  hasEndedWithoutResult,
  isBeforeClosing,
  isDraft,
  openingOf,
  statusOf,
} from '../../../../core/ledger/index.ts'
import { type Html, html } from '../../../office/format/html.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { presentSettings } from '../../model/desk.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { registerOf } from '../../model/paper/people.ts'
import { isReturnKeyDue } from '../../model/tasks/return-codes.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { electionPage } from '../elections/election-page.ts'
import { facts, link, paragraph, stack } from '../frame/components.ts'
import { readyText } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { textLanguageForm } from '../frame/language.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { callsLink } from '../return-codes/calls.ts'
import { isSinglePaper, paperLinks } from '../series/parts.ts'
import { helpHtml, type SearchResult, takeHelp } from './look-up.ts'
import { turnoutText } from './turnout.ts'

export const votingPage: DeskPage = electionPage({
  path: 'voting',
  show: screenOf,
  submit: async (request, election, form) =>
    screenOf(request, election, await takeHelp(request, election, form)),
})

async function screenOf(
  request: DeskPageRequest,
  election: DeskElection,
  help: SearchResult = {},
): Promise<PageResponse> {
  const { texts, now } = request
  const { uuid, reading, slowest, snapshot } = election
  const common = { title: texts.elections.tasks.voting, errors: help.errors ?? {} }
  if (slowest === undefined) return { ...common, body: paragraph(texts.errors['no-peer']) }
  const status = statusOf(slowest.record)
  if (status === 'cancelled' || status === 'on-hold') return { goTo: linkTo('election', { election: uuid }) }
  if (isDraft(slowest.record) || hasEndedWithoutResult(slowest.record))
    return {
      ...common,
      body: paragraph(texts.elections.obstacles[isReturnKeyDue(snapshot) ? 'no-return-key' : 'not-ready']),
    }
  const isOver = !isBeforeClosing(slowest.record)
  const mayList =
    hasCountBegun(slowest.record) && isRegistrar(snapshot) && (await registerOf(election)) !== undefined
  return {
    ...common,
    ...(isOver && { title: texts.paper.lateTitle }),
    body: [
      reading.problem &&
        paragraph(texts.elections.asOf({ time: formatOf(texts).recentTime(reading.readAt!, now) })),
      election.papers
        ? paperLinks(texts, election.papers, 'voting', (one) => turnoutText(texts, summariseTurnout(one)))
        : await turnoutHtml(request, election, slowest),
      callsLink(texts, election),
      !isOver && !isSinglePaper(election) && (await helpHtml(request, election, help)),
      (mayList || snapshot.files.attendance !== undefined) &&
        paragraph(link(linkTo('attendance', { election: uuid }), texts.attendance.title)),
    ],
  }
}

/** Draws the turnout, and a text about it for the website. */
async function turnoutHtml(
  request: DeskPageRequest,
  { uuid, progress }: DeskElection,
  { record, time }: CertifiedElection,
): Promise<Html> {
  const { texts } = request
  const t = texts.voting
  const { name } = record.draft
  const [opensAt, closesAt] = [openingOf(record), closingOf(record)]
  const figures = summariseTurnout(record)
  const { electronic, paper } = figures
  const until = formatOf(texts).time(closesAt)
  const [page = ''] = (await presentSettings(request)).page
  const isComing = statusOf(record) === 'frozen'
  const own = await votersTexts(request, progress.letters)
  const news = { election: name, until: formatOf(own).time(closesAt), page, hasPage: page !== '' }
  const text = isComing
    ? own.voting.newsBefore({ ...news, from: formatOf(own).time(opensAt) })
    : !isBeforeClosing(record)
      ? own.voting.newsAfter({ election: name, share: turnoutText(own, figures) })
      : own.voting.news({ ...news, share: turnoutText(own, figures), time: formatOf(own).time(time) })
  return stack([
    facts([
      isComing
        ? [texts.draft.opens, formatOf(texts).time(opensAt)]
        : [t.voted, html`<strong>${turnoutText(texts, figures)}</strong>`],
      paper > 0 && [t.electronic, formatOf(texts).number(electronic)],
      paper > 0 && [t.paper, formatOf(texts).number(paper)],
      [isBeforeClosing(record) ? texts.draft.closes : t.ended, until],
    ]),
    readyText(texts, 'news', t.newsLabel, publicText(request, own, text)),
    textLanguageForm(texts, own, { page: 'voting', id: 'news', query: { election: uuid } }),
  ])
}
