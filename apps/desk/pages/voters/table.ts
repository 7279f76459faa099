/**
 * The table of all voters, with search, warnings and states. Searches are posted, so that no name stays in
 * the browser's history. With the parameter `offered`, the page shows the list that the clerk has not
 * accepted yet.
 */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, type HtmlPart, html, listed, userText } from '../../../office/format/html.ts'
import type { VoterList } from '../../../office/reading/voters/voter-list.ts'
import { TABLE_ROWS_MAX } from '../../limits.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { looksLikeCode, searchWords } from '../../model/paper/search.ts'
import { hasList, viewList } from '../../model/voters/list.ts'
import { electionPage } from '../elections/election-page.ts'
import {
  actions,
  block,
  link,
  linkButton,
  list,
  type PageContent,
  paragraph,
  quiet,
  remark,
  section,
  table,
} from '../frame/components.ts'
import { button, electionForm, field, hidden, selectField } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, type FieldErrors, linkTo } from '../page.ts'
import { outdatedListHtml } from './outdated-list.ts'
import { countMarks, listRows, marksOf, rowsWithStates, type VoterMark, type VoterRow } from './table-rows.ts'

const PATH = 'all-voters'

export const voterTablePage: DeskPage = {
  onlyReads: true,
  ...electionPage({
    path: PATH,
    show: (request, election) => screenOf(request, election, (name) => String(request.query[name] ?? '')),
    submit: (request, election, form) => screenOf(request, election, form.text),
  }),
}

/** Returns a field of the search, from the form or from the address. */
type Wanted = (name: 'search' | 'only' | 'page' | 'offered') => string

/** Links to the table. If `voters` is given, also counts their warnings, each with a link to these voters. */
export function tableLinks(texts: Texts, uuid: string, voters?: VoterList, isOffered = false): PageContent {
  const query = { election: uuid, ...(isOffered && { offered: 'yes' }) }
  const doubts = filtersOf(texts, voters ? listRows(voters) : [])
  return [
    doubts.length > 0 &&
      list(doubts.map(({ value, text }) => link(linkTo(PATH, { ...query, only: value }), text))),
    paragraph(linkButton(linkTo(PATH, query), texts.table.open, 'secondary')),
  ]
}

async function screenOf(
  request: DeskPageRequest,
  election: DeskElection,
  wanted: Wanted,
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, progress, folder } = election
  const t = texts.table
  const offered = wanted('offered') === '' ? undefined : progress.offered
  const stored = offered ?? progress.voters
  const frame = {
    title: t.title,
    ...(offered && { back: [linkTo('voters', { election: uuid }), texts.back] as const }),
  }
  const view = stored && (await hasList(folder, stored)) ? await viewList(folder, stored) : undefined
  if (!view?.list.ok) return { ...frame, body: paragraph(texts.elections.obstacles['no-voters']) }
  const rows = offered ? listRows(view.list.value) : await rowsWithStates(election, view.list.value)
  const errors: FieldErrors = looksLikeCode(wanted('search')) ? { search: texts.voting.isCode } : {}
  const search = errors.search === undefined ? wanted('search') : ''
  const filters = filtersOf(texts, rows)
  const only = filters.find(({ value }) => value === wanted('only'))?.value
  const words = searchWords(search)
  const found = rows.filter(
    (row) =>
      words.every((word) => row.key.includes(word)) && (only === undefined || marksOf(row).includes(only)),
  )
  const formOf = (content: PageContent): Html =>
    electionForm(PATH, uuid, [offered && hidden('offered', 'yes'), content])
  const pages = Math.ceil(found.length / TABLE_ROWS_MAX)
  const page = Math.max(1, Math.min(pages, Math.trunc(Number(wanted('page'))) || 1))
  const from = (page - 1) * TABLE_ROWS_MAX
  const shown = found.slice(from, from + TABLE_ROWS_MAX)
  const { number } = formatOf(texts)
  const range = { from: number(from + 1), to: number(from + shown.length), all: number(found.length) }
  return {
    ...frame,
    errors,
    body: [
      offered ? paragraph(t.offered) : outdatedListHtml(texts, election),
      formOf(
        block({ class: 'sides search' }, [
          block(
            {},
            field(
              {
                name: 'search',
                label: t.search,
                value: search,
                type: 'search',
                more: { autocomplete: 'off' },
              },
              errors,
            ),
          ),
          block(
            {},
            selectField({
              name: 'only',
              label: t.only,
              chosen: only ?? '',
              options: [{ value: '', text: t.title }, ...filters],
            }),
          ),
          button(texts.voting.find),
        ]),
      ),
      paragraph(shown.length === 0 ? t.none : t.range(range), { role: 'status' }),
      shown.length > 0 && tableHtml(texts, shown, view.list.value),
      pages > 1 &&
        formOf([hidden('search', search), hidden('only', only ?? ''), pageButtons(texts, page, pages)]),
      remark(t.limits),
    ],
  }
}

/** Returns the marks that occur in these rows, each with its number of voters. */
function filtersOf(texts: Texts, rows: readonly VoterRow[]): readonly { value: VoterMark; text: string }[] {
  const counts = countMarks(rows)
  const { marks } = texts.table
  return (Object.keys(marks) as VoterMark[])
    .filter((mark) => counts.has(mark))
    .map((mark) => ({ value: mark, text: `${marks[mark]} (${formatOf(texts).number(counts.get(mark)!)})` }))
}

function pageButtons({ table: t }: Texts, page: number, pages: number): Html {
  const to = (text: string, value: number): Html =>
    button(text, undefined, 'secondary', { name: 'page', value })
  return actions(
    page > 2 && to(t.first, 1),
    page > 1 && to(t.previous, page - 1),
    page < pages && to(t.next, page + 1),
    page < pages - 1 && to(t.last, pages),
  )
}

function tableHtml(texts: Texts, rows: readonly VoterRow[], { isWeighted }: VoterList): Html {
  const { table: t, voters } = texts
  const lines = (parts: readonly HtmlPart[]): HtmlPart =>
    parts.length === 0 ? undefined : parts.map((part) => block({}, part))
  const details = ({ voter: { email, others = [] } }: VoterRow): HtmlPart =>
    lines([
      ...(email ? [userText(email)] : []),
      ...(others.some(Boolean) ? [quiet(listed(others.filter(Boolean)))] : []),
    ])
  const all: readonly (readonly [string, (row: VoterRow) => HtmlPart])[] = [
    [t.line, ({ line }) => line],
    [voters.name, ({ voter }) => userText(voter.name)],
    [voters.id, ({ voter }) => voter.id && userText(voter.id)],
    [voters.votes, ({ voter }) => (isWeighted ? (voter.typedWeight ?? voter.weight) : undefined)],
    [t.details, details],
    [
      t.marks.doubtful,
      ({ doubts }) => lines(doubts.map((doubt) => html`<strong>${t.marks[doubt]}</strong>`)),
    ],
    [t.state, ({ states }) => lines(states.map((state) => t.marks[state]))],
  ]
  const columns = all.filter(([, cellOf]) => rows.some((row) => cellOf(row) !== undefined))
  const cells = rows.map((row) => columns.map(([, cellOf]) => cellOf(row)))
  return section(
    { class: 'voters', tabindex: 0, 'aria-label': t.title },
    table({ columns: columns.map(([name]) => name), rows: cells }),
  )
}
