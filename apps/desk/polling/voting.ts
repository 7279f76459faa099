/**
 * The page while people vote: the turnout, a text for the website, and help for people whose code does not
 * work.
 */

import { type Html, html } from '../../office/html.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import { textLanguageForm } from '../frame/language.ts'
import { facts, readyText } from '../frame/parts.ts'
import { votersTexts } from '../languages.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { CLOSED, isRegistrar } from '../tasks/task.ts'
import { helpHtml, takeHelp } from './look-up.ts'
import { registerOf } from './people.ts'
import { turnoutOf, turnoutText } from './turnout.ts'

export const votingPage: Page = {
  path: 'voting',
  show: shown('voting', screenOf),
  take: async (visit: Visit, sent: Form): Promise<Answer> => {
    const election = await visitElection(visit, sent.text('election'))
    if (election === undefined) return unknownElection(visit)
    return screenOf(visit, election, await takeHelp(visit, election, sent))
  },
}

async function screenOf(
  visit: Visit,
  election: ElectionVisit,
  help: { readonly found?: Html; readonly mistakes?: Mistakes } = {},
): Promise<Screen> {
  const { texts, now } = visit
  const { uuid, reading, situation } = election
  const t = texts.voting
  const common = {
    title: t.title,
    back: [linkTo('election', { election: uuid }), texts.draft.toTasks] as const,
    mistakes: help.mistakes ?? {},
  }
  const { value } = reading
  if (value === undefined) return { ...common, body: html`<p class="panel">${texts.errors['no-peer']}</p>` }
  const { phase } = value.record
  if (phase === 'draft' || phase === 'abandoned')
    return { ...common, body: html`<p class="panel">${texts.elections.obstacles['not-ready']}</p>` }
  const isOver = CLOSED.includes(phase)
  const mayList = isOver && isRegistrar(situation) && (await registerOf(election)) !== undefined
  return {
    ...common,
    ...(isOver && { title: texts.paper.lateTitle }),
    body: html`${reading.problem && html`<p class="panel">${texts.elections.asOf({ time: formatOf(texts).recentTime(reading.readAt!, now) })}</p>`}
${await turnoutHtml(visit, election, value)}
${isOver ? undefined : await helpHtml(visit, election, help)}
${mayList || situation.files.attendance !== undefined ? html`<p><a href="${linkTo('attendance', { election: uuid })}">${texts.attendance.title}</a></p>` : undefined}`,
  }
}

/** The figures, and the same as a text for others. */
async function turnoutHtml(
  visit: Visit,
  { uuid, journal }: ElectionVisit,
  { record, time }: NonNullable<ElectionVisit['reading']['value']>,
): Promise<Html> {
  const { texts, folder } = visit
  const t = texts.voting
  const { name, opensAt, closesAt } = record.draft
  const figures = turnoutOf(record)
  const { electronic, paper } = figures
  const until = formatOf(texts).time(closesAt)
  const [page = ''] = (await folder.settings.read()).page
  const isComing = record.phase === 'frozen'
  const own = await votersTexts(visit, journal.letters)
  const news = { election: name, until: formatOf(own).time(closesAt), page, hasPage: page !== '' }
  const text = isComing
    ? own.voting.newsBefore({ ...news, from: formatOf(own).time(opensAt) })
    : CLOSED.includes(record.phase)
      ? own.voting.newsAfter({ election: name, share: turnoutText(own, figures) })
      : own.voting.news({ ...news, share: turnoutText(own, figures), time: formatOf(own).time(time) })
  return html`${facts([
    ...(isComing
      ? [[t.begins, formatOf(texts).time(opensAt)] as const]
      : [[t.voted, html`<strong>${turnoutText(texts, figures)}</strong>`] as const]),
    ...(paper > 0
      ? [
          [t.electronic, formatOf(texts).number(electronic)] as const,
          [t.paper, formatOf(texts).number(paper)] as const,
        ]
      : []),
    [CLOSED.includes(record.phase) ? t.ended : t.ends, until],
  ])}
${readyText(texts, 'news', t.newsLabel, text)}
${textLanguageForm(texts, own, { page: 'voting', id: 'news', query: { election: uuid } })}`
}
