/**
 * The page that the clerk sees while voting is open. It shows the turnout, a text for the website, and help
 * for voters whose code does not work.
 */

import { closingOf, hasCountBegun, isDraft, isVoid, openingOf, statusOf } from '../../../core/ledger/index.ts'
import { type Html, html } from '../../office/html.ts'
import { callsLink } from '../digits/calls.ts'
import { electionPage } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { formatOf } from '../format.ts'
import { facts, link, panel, paragraph, stack } from '../frame/components.ts'
import { readyText } from '../frame/fields.ts'
import { textLanguageForm } from '../frame/language.ts'
import { publicText, votersTexts } from '../languages.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import { paperLinks, seriesOfPaper } from '../series/parts.ts'
import { isReturnKeyDue } from '../tasks/digits.ts'
import { isRegistrar } from '../tasks/task.ts'
import { helpHtml, takeHelp } from './look-up.ts'
import { registerOf } from './people.ts'
import { turnoutOf, turnoutText } from './turnout.ts'

export const votingPage: Page = electionPage({
  path: 'voting',
  show: screenOf,
  take: async (visit, election, sent) => screenOf(visit, election, await takeHelp(visit, election, sent)),
})

async function screenOf(
  visit: Visit,
  election: ElectionVisit,
  help: { readonly found?: Html; readonly mistakes?: Mistakes } = {},
): Promise<Answer> {
  const { texts, now } = visit
  const { uuid, reading, situation } = election
  const t = texts.voting
  const common = { title: t.title, mistakes: help.mistakes ?? {} }
  const { value } = reading
  if (value === undefined) return { ...common, body: panel(texts.errors['no-peer']) }
  const status = statusOf(value.record)
  if (status === 'cancelled' || status === 'on-hold') return { goTo: linkTo('election', { election: uuid }) }
  if (isDraft(value.record) || isVoid(value.record))
    return {
      ...common,
      body: panel(texts.elections.obstacles[isReturnKeyDue(situation) ? 'no-return-key' : 'not-ready']),
    }
  const isOver = hasCountBegun(value.record)
  const mayList = isOver && isRegistrar(situation) && (await registerOf(election)) !== undefined
  return {
    ...common,
    ...(isOver && { title: texts.paper.lateTitle }),
    body: [
      reading.problem &&
        panel(texts.elections.asOf({ time: formatOf(texts).recentTime(reading.readAt!, now) })),
      election.papers
        ? paperLinks(texts, election.papers, 'voting', (one) => turnoutText(texts, turnoutOf(one)))
        : await turnoutHtml(visit, election, value),
      callsLink(texts, election),
      !isOver && seriesOfPaper(value.record) === undefined && (await helpHtml(visit, election, help)),
      (mayList || situation.files.attendance !== undefined) &&
        paragraph(link(linkTo('attendance', { election: uuid }), texts.attendance.title)),
    ],
  }
}

/** Draws the turnout, and a text about it for the website. */
async function turnoutHtml(
  visit: Visit,
  { uuid, journal }: ElectionVisit,
  { record, time }: NonNullable<ElectionVisit['reading']['value']>,
): Promise<Html> {
  const { texts, folder } = visit
  const t = texts.voting
  const { name } = record.draft
  const [opensAt, closesAt] = [openingOf(record), closingOf(record)]
  const figures = turnoutOf(record)
  const { electronic, paper } = figures
  const until = formatOf(texts).time(closesAt)
  const [page = ''] = (await folder.settings.read()).page
  const isComing = statusOf(record) === 'frozen'
  const own = await votersTexts(visit, journal.letters)
  const news = { election: name, until: formatOf(own).time(closesAt), page, hasPage: page !== '' }
  const text = isComing
    ? own.voting.newsBefore({ ...news, from: formatOf(own).time(opensAt) })
    : hasCountBegun(record)
      ? own.voting.newsAfter({ election: name, share: turnoutText(own, figures) })
      : own.voting.news({ ...news, share: turnoutText(own, figures), time: formatOf(own).time(time) })
  return stack([
    facts([
      isComing
        ? [t.begins, formatOf(texts).time(opensAt)]
        : [t.voted, html`<strong>${turnoutText(texts, figures)}</strong>`],
      paper > 0 && [t.electronic, formatOf(texts).number(electronic)],
      paper > 0 && [t.paper, formatOf(texts).number(paper)],
      [hasCountBegun(record) ? t.ended : t.ends, until],
    ]),
    readyText(texts, 'news', t.newsLabel, publicText(visit, own, text)),
    textLanguageForm(texts, own, { page: 'voting', id: 'news', query: { election: uuid } }),
  ])
}
