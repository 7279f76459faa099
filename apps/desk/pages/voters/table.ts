/**
 * The one page for voters: their table with warnings and states, the search, and the actions for one voter. Searches
 * are posted, so that no name stays in the browser's history. With the parameter `offered`, the page shows the list
 * that the clerk has not accepted yet.
 */

import { intersect } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import {
  hasCountBegun,
  hasEndedWithoutResult,
  isBeforeClosing,
  isDraft,
} from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { turnoutOfMember } from '../../../office/acts/standing.ts'
import { type Html, type HtmlPart, listed, userText } from '../../../office/base/format/html.ts'
import type { VoterList } from '../../../office/importing/voters/voter-list.ts'
import { publicText, votersTexts } from '../../languages.ts'
import { TABLE_ROWS_MAX } from '../../limits.ts'
import { presentSettings } from '../../model/desk.ts'
import { valueIn } from '../../model/failures.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { looksLikeCode, searchWords } from '../../model/paper/search.ts'
import { isRegistrar } from '../../model/tasks/task.ts'
import { viewIfKept } from '../../model/voters/list.ts'
import { electionPage } from '../elections/election-page.ts'
import {
  block,
  details,
  link,
  type PageContent,
  paragraph,
  quiet,
  remark,
  section,
  strong,
  table,
} from '../frame/components.ts'
import { button, electionForm, hidden, hiddenFields, readyText, selectField } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { textLanguageForm } from '../frame/language.ts'
import { answerButtons, linkLine } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, type FieldErrors, linkTo } from '../page.ts'
import { buttonParagraph, linkParagraph, listIfAny } from '../parts.ts'
import { drawUnlistedAdvice } from '../polling/look-up.ts'
import { drawNameButton, drawSearchField } from '../polling/search.ts'
import { formatTurnout } from '../polling/turnout.ts'
import { callsLink } from '../return-codes/calls.ts'
import { noRegisterHtml } from '../safekeeping/restore.ts'
import { attendanceLinks } from '../series/parts.ts'
import { offerVoterChange } from '../spares/sign.ts'
import { drawOutdatedList } from './outdated-list.ts'
import { drawPerson, takesCalls } from './person.ts'
import { countMarks, listRows, loadRows, marksOf, type VoterMark, type VoterRow } from './table-rows.ts'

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
export function drawTableLinks(
  texts: Texts,
  uuid: string,
  voters?: VoterList,
  isOffered = false,
): PageContent {
  const query = { election: uuid, ...(isOffered && { offered: 'yes' }) }
  const doubts = listFilters(texts, voters ? listRows(voters) : [])
  return [
    listIfAny(doubts.map(({ value, text }) => link(linkTo(PATH, { ...query, only: value }), text))),
    buttonParagraph(linkTo(PATH, query), texts.table.title, 'secondary'),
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
  const voters = valueIn((await viewIfKept(folder, offered ?? progress.voters))?.list)
  const rows = offered && voters ? listRows(voters) : await loadRows(election, voters)

  const frame = {
    title: t.open,
    ...(offered && { back: [linkTo('voters', uuid), texts.back] as const }),
  }
  const more = !offered && [drawLinks(texts, election), await drawNews(request, election)]
  const lacksRegister = acceptedRoll !== undefined && !offered && !rows.some(({ person }) => person)
  const restoring = lacksRegister && isRegistrar(election.snapshot) && noRegisterHtml(request, election)
  if (rows.length === 0)
    return { ...frame, body: [restoring || paragraph(texts.elections.obstacles['no-voters']), more] }

  const errors: FieldErrors = looksLikeCode(wanted('search')) ? { search: texts.voting.isCode } : {}
  const filters = listFilters(texts, rows)
  const text = errors.search === undefined ? wanted('search') : ''
  const only = filters.find(({ value }) => value === wanted('only'))?.value
  const matches = findRows(rows, text, only, wanted('voter'))
  const isSearched = matches !== rows
  // A person who is in no register has a row, too. So a single match is no namesake of such a person.
  const person = isSearched && matches.length === 1 && only === undefined ? matches[0]!.person : undefined

  const drawForm: FormDrawer = (content) =>
    electionForm(PATH, uuid, [offered && hidden('offered', 'yes'), content])
  const options = [{ value: '', text: t.title }, ...filters]
  const search = block({ class: 'sides search' }, [
    block({}, drawSearchField({ name: 'search', label: t.search, value: text }, errors)),
    block({}, selectField({ name: 'only', label: t.only, chosen: only ?? '', options })),
    button(texts.voting.find),
  ])
  const searchFields = hiddenFields({ search: text, only: only ?? '' })
  const table = drawTablePage(texts, matches, wanted('page'), voters, drawForm, searchFields)
  const isFolded = !isSearched && !offered && acceptedRoll !== undefined && wanted('page') === ''

  return {
    ...frame,
    errors,
    body: [
      offered ? paragraph(t.offered) : drawOutdatedList(texts, election),
      restoring,
      drawForm(search),
      isFolded ? details(t.title, [table, remark(t.limits)]) : table,
      matches.length === 0 && !offered && takesCalls(election) && drawUnlistedAdvice(request, election),
      person ? await drawPerson(request, election, person, wanted('does') === 'help') : more,
    ],
  }
}

type FormDrawer = (content: PageContent) => Html

/** Returns the row of the chosen `voter` (a credential), or the matching rows. An empty search returns `rows` itself. */
function findRows(
  rows: readonly VoterRow[],
  text: string,
  only: VoterMark | undefined,
  voter: string,
): readonly VoterRow[] {
  if (voter !== '') return rows.filter(({ person }) => person?.credential === voter)

  const words = searchWords(text)
  if (words.length === 0 && only === undefined) return rows
  return rows.filter(
    (row) =>
      words.every((word) => row.key.includes(word)) && (only === undefined || marksOf(row).includes(only)),
  )
}

/** Draws one page of the table, and the buttons for the other pages. Their form repeats the `search`. */
function drawTablePage(
  texts: Texts,
  matches: readonly VoterRow[],
  wantedPage: string,
  voters: VoterList | undefined,
  drawForm: FormDrawer,
  search: Html,
): PageContent {
  const t = texts.table
  if (matches.length === 0) return paragraph(t.none, { role: 'status' })

  const pages = Math.ceil(matches.length / TABLE_ROWS_MAX)
  const page = Math.max(1, Math.min(pages, Math.trunc(Number(wantedPage)) || 1))
  const from = (page - 1) * TABLE_ROWS_MAX
  const shown = matches.slice(from, from + TABLE_ROWS_MAX)

  const { number } = formatOf(texts)
  const range = { from: number(from + 1), to: number(from + shown.length), all: number(matches.length) }
  const table = drawTable(texts, shown, voters?.isWeighted === true)
  const buttons = answerButtons('page', [
    page > 2 && [t.first, 1],
    page > 1 && [t.previous, page - 1],
    page < pages && [t.next, page + 1],
    page < pages - 1 && [t.last, pages],
  ])
  return [
    matches.length > 1 && paragraph(t.range(range), { role: 'status' }),
    shown.length > 1 && shown.some(({ person }) => person) ? drawForm(table) : table,
    pages > 1 && drawForm([search, buttons]),
  ]
}

/** Links to the pages that are about no single voter of the table. */
function drawLinks(texts: Texts, election: DeskElection): PageContent {
  const { uuid, papers, snapshot, acceptedRoll } = election
  const { files } = snapshot
  const canAdd = offerVoterChange('add', election).ok
  const hasOwnRegister = isRegistrar(snapshot) && acceptedRoll !== undefined && acceptedRoll === files.roll
  const mayList =
    hasOwnRegister && files.safekeeping?.register !== 'deleted' && hasCountBegun(snapshot.slowest)

  return [
    canAdd && linkParagraph(`${linkTo('spares', uuid)}#person`, texts.spares.add),
    callsLink(texts, election),
    (mayList || files.attendance !== undefined) && linkLine('attendance', uuid, texts.attendance.title),
    mayList && papers && attendanceLinks(texts, papers),
  ]
}

/** Returns the marks that occur in these rows, each with its number of voters. */
function listFilters(texts: Texts, rows: readonly VoterRow[]): readonly { value: VoterMark; text: string }[] {
  const counts = countMarks(rows)
  const { marks } = texts.table
  return intersect(Object.keys(marks) as VoterMark[], counts).map((mark) => ({
    value: mark,
    text: `${marks[mark]} (${formatOf(texts).number(counts.get(mark)!)})`,
  }))
}

function drawTable({ table: t, voters }: Texts, rows: readonly VoterRow[], isWeighted: boolean): Html {
  const drawLines = (parts: readonly PageContent[]): HtmlPart => {
    const lines = parts.filter(Boolean)
    return lines.length === 0 ? undefined : lines.map((line) => block({}, line))
  }

  const columns: readonly (Column<VoterRow> | false)[] = [
    [t.line, ({ line }) => line],
    [
      voters.name,
      ({ voter, person }) => (person && rows.length > 1 ? drawNameButton(person) : userText(voter.name)),
    ],
    [voters.id, ({ voter }) => voter.id && userText(voter.id)],
    isWeighted && [voters.votes, ({ voter }) => voter.typedWeight ?? voter.weight],
    [
      t.details,
      ({ voter: { email, others = [] } }) =>
        drawLines([email && userText(email), others.some(Boolean) && quiet(listed(others.filter(Boolean)))]),
    ],
    [t.marks.doubtful, ({ doubts }) => drawLines(doubts.map((doubt) => strong(t.marks[doubt])))],
    [t.state, ({ states }) => drawLines(states.map((state) => t.marks[state]))],
  ]
  return section(
    { class: 'voters', tabindex: 0, 'aria-label': t.title },
    drawColumns(undefined, rows, columns),
  )
}

/** A column's heading, and the function that draws its cell in a row. */
type Column<Row> = readonly [string, (row: Row) => HtmlPart]

/** Draws a table, without the columns whose cells are all undefined. */
export function drawColumns<Row>(
  caption: string | undefined,
  rows: readonly (Row | 'gap')[],
  columns: readonly (Column<Row> | false)[],
): Html {
  const shown = columns
    .filter((column) => column !== false)
    .filter(([, drawCell]) => rows.some((row) => row !== 'gap' && drawCell(row) !== undefined))
  return table({
    ...present({ caption }),
    columns: shown.map(([name]) => name),
    rows: rows.map((row) => (row === 'gap' ? 'gap' : shown.map(([, drawCell]) => drawCell(row)))),
  })
}

/** The text has one part for each ballot paper. */
async function drawNews(
  request: DeskPageRequest,
  { uuid, progress, members }: DeskElection,
): Promise<PageContent> {
  const { texts } = request
  const publicTexts = await votersTexts(request, progress.letters)
  const format = formatOf(publicTexts)
  const [page = ''] = (await presentSettings(request)).page

  const parts = members.flatMap((member) => {
    if (isDraft(member) || hasEndedWithoutResult(member) || !member.isVotedOn) return []
    const news = { election: member.title, until: format.time(member.closesAt), page, hasPage: page !== '' }
    if (member.status === 'frozen')
      return publicTexts.voting.newsBefore({ ...news, from: format.time(member.opensAt) })
    const share = formatTurnout(publicTexts, turnoutOfMember(member))
    return isBeforeClosing(member)
      ? publicTexts.voting.news({ ...news, share, time: format.time(member.time) })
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
