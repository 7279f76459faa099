/**
 * The one page for voters: their table with warnings and states, the search, and the actions for one voter. Searches
 * are posted, so that no name stays in the browser's history. With the parameter `offered`, the page shows the list
 * that the clerk has not accepted yet.
 */

import { hasCountBegun } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, type HtmlPart, html, listed, userText } from '../../../office/format/html.ts'
import { takesVoterChanges } from '../../../office/plans/voters/code-change.ts'
import type { VoterList } from '../../../office/reading/voters/voter-list.ts'
import { givesCodes } from '../../../office/register/codes/validity.ts'
import { TABLE_ROWS_MAX } from '../../limits.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { recordsOf } from '../../model/members.ts'
import { looksLikeCode, searchWords } from '../../model/paper/search.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { hasList, viewList } from '../../model/voters/list.ts'
import { electionPage } from '../elections/election-page.ts'
import {
  actions,
  block,
  details,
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
import { chooseButton, drawUnlistedAdvice } from '../polling/look-up.ts'
import { callsLink } from '../return-codes/calls.ts'
import { noRegisterHtml } from '../safekeeping/restore.ts'
import { paperLinks } from '../series/parts.ts'
import { drawNews } from './news.ts'
import { outdatedListHtml } from './outdated-list.ts'
import { drawPerson, takesCalls } from './person.ts'
import { countMarks, listRows, marksOf, rowsWithStates, type VoterMark, type VoterRow } from './table-rows.ts'

const PATH = 'all-voters'

export const voterTablePage: DeskPage = {
  onlyReads: true,
  ...electionPage({
    path: PATH,
    show: (request, election) => drawVoters(request, election, (name) => String(request.query[name] ?? '')),
    submit: (request, election, form) => drawVoters(request, election, form.text),
  }),
}

/** Returns a field of the search, from the form or from the address. */
type Wanted = (name: 'search' | 'only' | 'page' | 'offered' | 'voter' | 'does') => string

/** Links to the table. If `voters` is given, also counts their warnings, each with a link to these voters. */
export function tableLinks(texts: Texts, uuid: string, voters?: VoterList, isOffered = false): PageContent {
  const query = { election: uuid, ...(isOffered && { offered: 'yes' }) }
  const doubts = listFilters(texts, voters ? listRows(voters) : [])
  return [
    doubts.length > 0 &&
      list(doubts.map(({ value, text }) => link(linkTo(PATH, { ...query, only: value }), text))),
    paragraph(linkButton(linkTo(PATH, query), texts.table.title, 'secondary')),
  ]
}

async function drawVoters(
  request: DeskPageRequest,
  election: DeskElection,
  wanted: Wanted,
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, progress, folder, acceptedRoll } = election
  const t = texts.table
  const offered = wanted('offered') === '' ? undefined : progress.offered
  const stored = offered ?? progress.voters
  const view = stored && (await hasList(folder, stored)) ? await viewList(folder, stored) : undefined
  const voters = view?.list.ok ? view.list.value : undefined
  const rows = offered && voters ? listRows(voters) : await rowsWithStates(election, voters)

  const frame = {
    title: t.open,
    ...(offered && { back: [linkTo('voters', { election: uuid }), texts.back] as const }),
  }
  const more = !offered && [drawLinks(texts, election), await drawNews(request, election)]
  const lacksRegister = acceptedRoll !== undefined && !offered && !rows.some(({ person }) => person)
  const restoring = lacksRegister && isRegistrar(election.snapshot) && noRegisterHtml(request, election)
  if (rows.length === 0)
    return { ...frame, body: [restoring || paragraph(texts.elections.obstacles['no-voters']), more] }

  const errors: FieldErrors = looksLikeCode(wanted('search')) ? { search: texts.voting.isCode } : {}
  const filters = listFilters(texts, rows)
  const search: VoterSearch = {
    text: errors.search === undefined ? wanted('search') : '',
    only: filters.find(({ value }) => value === wanted('only'))?.value,
    voter: wanted('voter'),
  }
  const matches = findRows(rows, search)
  const isSearched = matches !== rows
  // A person who is in no register has a row, too. So a single match is no namesake of such a person.
  const person =
    isSearched && matches.length === 1 && search.only === undefined ? matches[0]!.person : undefined

  const drawForm: FormDrawer = (content) =>
    electionForm(PATH, uuid, [offered && hidden('offered', 'yes'), content])
  const table = drawTablePage(texts, matches, {
    ...search,
    page: wanted('page'),
    isWeighted: voters?.isWeighted === true,
    formOf: drawForm,
  })
  const isFolded = !isSearched && !offered && acceptedRoll !== undefined && wanted('page') === ''
  return {
    ...frame,
    errors,
    body: [
      offered ? paragraph(t.offered) : outdatedListHtml(texts, election),
      restoring,
      drawForm(drawSearch(texts, search, filters, errors)),
      isFolded ? details(t.title, [table, remark(t.limits)]) : table,
      matches.length === 0 && !offered && takesCalls(election) && drawUnlistedAdvice(request, election),
      person ? await drawPerson(request, election, person, wanted('does') === 'help') : more,
    ],
  }
}

interface VoterSearch {
  readonly text: string
  readonly only: VoterMark | undefined
  /** The credential of the voter whom the clerk has chosen; empty before that. */
  readonly voter: string
}

type FormDrawer = (content: PageContent) => Html

/** Returns the matching rows, or `rows` itself if the search is empty. */
function findRows(rows: readonly VoterRow[], { text, only, voter }: VoterSearch): readonly VoterRow[] {
  if (voter !== '') return rows.filter(({ person }) => person?.credential === voter)
  const words = searchWords(text)
  if (words.length === 0 && only === undefined) return rows
  return rows.filter(
    (row) =>
      words.every((word) => row.key.includes(word)) && (only === undefined || marksOf(row).includes(only)),
  )
}

function drawSearch(
  texts: Texts,
  { text, only }: VoterSearch,
  filters: ReturnType<typeof listFilters>,
  errors: FieldErrors,
): Html {
  const t = texts.table
  const more = { autocomplete: 'off' }
  const options = [{ value: '', text: t.title }, ...filters]
  return block({ class: 'sides search' }, [
    block({}, field({ name: 'search', label: t.search, value: text, type: 'search', more }, errors)),
    block({}, selectField({ name: 'only', label: t.only, chosen: only ?? '', options })),
    button(texts.voting.find),
  ])
}

/** Draws one page of the table, and the buttons for the other pages. */
function drawTablePage(
  texts: Texts,
  matches: readonly VoterRow[],
  {
    text,
    only,
    formOf,
    ...wanted
  }: VoterSearch & { readonly page: string; readonly isWeighted: boolean; readonly formOf: FormDrawer },
): PageContent {
  const t = texts.table
  if (matches.length === 0) return paragraph(t.none, { role: 'status' })

  const pages = Math.ceil(matches.length / TABLE_ROWS_MAX)
  const page = Math.max(1, Math.min(pages, Math.trunc(Number(wanted.page)) || 1))
  const from = (page - 1) * TABLE_ROWS_MAX
  const shown = matches.slice(from, from + TABLE_ROWS_MAX)
  const { number } = formatOf(texts)
  const range = { from: number(from + 1), to: number(from + shown.length), all: number(matches.length) }
  const table = drawTable(texts, shown, wanted.isWeighted)
  return [
    matches.length > 1 && paragraph(t.range(range), { role: 'status' }),
    shown.length > 1 && shown.some(({ person }) => person) ? formOf(table) : table,
    pages > 1 &&
      formOf([hidden('search', text), hidden('only', only ?? ''), pageButtons(texts, page, pages)]),
  ]
}

/** Links to the pages that are about no single voter of the table. */
function drawLinks(texts: Texts, election: DeskElection): PageContent {
  const { uuid, papers, snapshot, acceptedRoll } = election
  const { files } = snapshot
  const records = recordsOf(election)
  const canAdd =
    isRegistrar(snapshot) && records.some((record) => takesVoterChanges(record) && givesCodes(record))
  const hasOwnRegister = isRegistrar(snapshot) && acceptedRoll !== undefined && acceptedRoll === files.roll
  const mayList = hasOwnRegister && hasCountBegun(snapshot.slowest?.record)

  return [
    canAdd && paragraph(link(`${linkTo('spares', { election: uuid })}#person`, texts.spares.add)),
    callsLink(texts, election),
    (mayList || files.attendance !== undefined) &&
      paragraph(link(linkTo('attendance', { election: uuid }), texts.attendance.title)),
    mayList && papers && paperLinks(texts, papers, 'attendance', () => texts.attendance.title),
  ]
}

/** Returns the marks that occur in these rows, each with its number of voters. */
function listFilters(texts: Texts, rows: readonly VoterRow[]): readonly { value: VoterMark; text: string }[] {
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

function drawTable(texts: Texts, rows: readonly VoterRow[], isWeighted: boolean): Html {
  const { table: t, voters } = texts
  const lines = (parts: readonly HtmlPart[]): HtmlPart =>
    parts.length === 0 ? undefined : parts.map((part) => block({}, part))
  const drawDetails = ({ voter: { email, others = [] } }: VoterRow): HtmlPart =>
    lines([
      ...(email ? [userText(email)] : []),
      ...(others.some(Boolean) ? [quiet(listed(others.filter(Boolean)))] : []),
    ])
  const all: readonly (readonly [string, (row: VoterRow) => HtmlPart])[] = [
    [t.line, ({ line }) => line],
    [
      voters.name,
      ({ voter, person }) => (person && rows.length > 1 ? chooseButton(person) : userText(voter.name)),
    ],
    [voters.id, ({ voter }) => voter.id && userText(voter.id)],
    [voters.votes, ({ voter }) => (isWeighted ? (voter.typedWeight ?? voter.weight) : undefined)],
    [t.details, drawDetails],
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
