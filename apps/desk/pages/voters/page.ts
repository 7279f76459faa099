/**
 * The page that imports the list of voters. After the questions of `mapping/` it shows the resulting voters, and
 * uses the list only after the clerk agrees.
 */

import { votesText } from '../../../../client/format/votes.ts'
import { objectFrom, sumBigInts } from '../../../../core/base/collections.ts'
import { collect, compact, unique, without } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { isUpcoming } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { formatAddressLines, isPrinted } from '../../../office/importing/voters/addresses/address.ts'
import { VOTER_MAPPING } from '../../../office/importing/voters/mapping.ts'
import { openColumns } from '../../../office/importing/voters/open-columns.ts'
import type { VoterList } from '../../../office/importing/voters/voter-list.ts'
import { checkPostalAddresses, listWarnings } from '../../../office/importing/voters/warnings.ts'
import { findTooFine, listWeightWarning, voteWeightOf } from '../../../office/register/codes/weight-report.ts'
import { votesWithoutExchange } from '../../../office/register/rolls/exchange/weights.ts'
import { allot, audienceColumns } from '../../../office/register/rolls/series/allot.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { isCosigned, isToDo, mayReplaceRoll } from '../../model/tasks/index.ts'
import { useList } from '../../model/voters/code-sets.ts'
import {
  differencesOf,
  hasList,
  type ListDifferences,
  loadAcceptedList,
  offerList,
} from '../../model/voters/list.ts'
import { rememberColumns } from '../../model/voters/mapping.ts'
import { adoptIfFitting } from '../../model/voters/stored-register.ts'
import { wardColumns } from '../../model/voters/wards.ts'
import { listNames } from '../../store/lists.ts'
import { stepLink } from '../draft/steps.ts'
import { electionPage, type FormAction, type FormOutcome } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  countedLines,
  facts,
  heading,
  lead,
  linkButton,
  type PageContent,
  panelOf,
  paragraph,
} from '../frame/components.ts'
import { electionForm, hidden } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { buttonLine, submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, type FieldErrors, linkTo } from '../page.ts'
import { translateAll } from '../phrases.ts'
import { allotmentHtml } from '../series/parts.ts'
import { showCodesSigning } from './codes.ts'
import { drawMeanings, shortenCell } from './mapping/columns.ts'
import { describeRows } from './mapping/rows.ts'
import {
  drawListFields,
  drawListForm,
  drawWaysBack,
  type ListImport,
  loadImport,
  returnPastedList,
  showMapping,
  storeUploadedList,
  submitMapping,
} from './mapping/steps.ts'
import { formatWarnings } from './mapping/warnings.ts'
import { compareColumns, drawNameCounts, drawOutdatedPeople } from './outdated-list.ts'
import { drawColumns, drawTableLinks } from './table.ts'

export const votersPage: DeskPage = electionPage({
  path: 'voters',
  show: showVoters,
  waitsFor: ['codes'],
  submit: unlessFixed(answerMapping),
  actions: {
    bring: unlessFixed(uploadList),
    discard: unlessFixed(async (request, election) => {
      await returnPastedList(request, election.folder, 'voters', election.progress.offered)
      return offerList(election, undefined)
    }),
    take: unlessFixed(acceptList),
  },
})

async function showVoters(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, progress, folder } = election
  const t = texts.voters
  const { offered, voters } = progress

  if (offered !== undefined && !isFixed(election)) {
    const current = await loadImport(request, election, 'voters', offered)
    const { ready } = current
    if (ready === undefined) return showMapping(current, errors)
    const tooFine = election.slowest && findTooFine(ready, election.members[0]!)
    if (tooFine) return refuseFineVotes(current, tooFine)
    return { title: t.isRight, errors, body: [await drawPreview(current, ready), drawWaysBack(current)] }
  }

  const screen = (body: PageContent): DeskScreen => ({ title: t.title, errors, body })
  const upload = drawListForm('voters', uuid, [
    drawListFields(texts, errors),
    submitRow(texts.continue, 'bring'),
  ])
  if (voters === undefined) return screen(upload)
  if (!hasList(folder, voters)) return screen(paragraph(t.deleted))

  // A registrar that has made no codes may change its list of voters even after a roll is accepted. Until
  // voting opens, it can compare the new list with that roll's register.
  const areMade = isFixed(election) || (election.acceptedRoll && !isUpcoming(election.slowest!))
  if (!areMade && (request.query.newer !== undefined || errors.list !== undefined))
    return { title: t.replace, back: [linkTo('voters', uuid), texts.back], errors, body: upload }

  const list = await loadAcceptedList(folder, progress)
  return screen([
    lead(t.taken({ count: voters.voters })),
    list && [
      await drawOutdatedPeople(texts, election, list),
      drawSample(texts, list),
      drawTableLinks(texts, uuid, list),
    ],
    areMade
      ? paragraph(t.isFixed)
      : actions(
          linkButton(findDraftStep(election) ?? linkTo('election', uuid), texts.continue),
          linkButton(linkTo('voters', uuid, { newer: 'yes' }), t.replace, 'secondary'),
        ),
  ])
}

/** Whether this desk has made voting codes that can no longer be replaced. */
function isFixed({ snapshot }: DeskElection): boolean {
  return snapshot.files.roll !== undefined && !mayReplaceRoll(snapshot)
}

function refuseFineVotes(
  current: ListImport,
  { index, scale }: { index: number; scale: bigint },
): DeskScreen {
  const { columns: t, decision, plans, voters: words } = current.request.texts
  const { voters, lines } = current.ready!
  const { name, typedWeight } = voters[index]!

  return {
    title: t.refused,
    body: [
      paragraph(html`${words.line({ number: lines[index]! })} ${userText(name)} (${typedWeight})`),
      panelOf([t.votes.tooFine({ field: decision.weightScale.label, scale: `${scale}` })]),
      buttonLine('changes', current.election.uuid, plans.title, 'secondary'),
      drawWaysBack(current),
    ],
  }
}

/** Returns the columns that decide the ballot papers. Until a draft names one, several may. */
async function findWardHeadings(
  { papers, folder }: DeskElection,
  list: VoterList,
): Promise<readonly string[]> {
  if (papers) return audienceColumns(papers.series)
  const named = (await folder.draft.read()).paperHeads?.flatMap(({ column }) => column || [])
  if (named?.length !== 0) return named ?? []

  // A column such as "Deceased" must keep its warning.
  const marks = openColumns(list.layout).flatMap(({ column, isMark }) =>
    isMark ? list.layout.headings[column]! : [],
  )
  return without(
    wardColumns(list).map(({ heading }) => heading),
    marks,
  )
}

/** Maximum number of rows and of names that the page shows. */
const ROWS_SHOWN = 6
const NAMES_SHOWN = 8

/** Draws the voters as the desk has read them, with all warnings, and the button that accepts the list. */
async function drawPreview(
  { request: { texts }, election, digest }: ListImport,
  list: VoterList,
): Promise<PageContent> {
  const t = texts.voters
  const { uuid, folder, progress, papers } = election
  const { voters, leftOut, layout, isWeighted, weightScale } = list
  const format = formatOf(texts)
  const votes = sumBigInts(voters, ({ weight }) => weight)
  const foreignNames = unique(listNames(voters).filter((name) => /[^\0-\x7f]/.test(name))).slice(0, 3)

  const first = voters[0]!
  const cells = objectFrom(list.otherColumns, (_, i) => first.others?.[i] ?? '')
  const addressLines = formatAddressLines(
    first.name,
    list.address,
    cells,
    progress.letters?.language ?? texts.tag,
  )

  const wards = await findWardHeadings(election, list)
  const allotment = papers && allot(papers.series, list)
  const earlier = await loadAcceptedList(folder, progress)
  const changes = earlier
    ? [
        ...Object.entries(differencesOf(earlier.voters, voters)).map(
          ([kind, names]) => [t[kind as keyof ListDifferences], names] as const,
        ),
        ...compareColumns(texts, earlier, list),
      ]
    : []
  const warnings = [
    ...describeRows(texts, layout, wards),
    ...formatWarnings(texts, layout),
    ...listDoubts(texts, election, list),
  ]

  return [
    facts([
      [t.count, voters.length],
      [t.votes, isWeighted ? votesText(votes, weightScale, format) : texts.columns.votes.oneEach],
      layout.sheet.name !== undefined && [t.sheet, layout.sheet.name],
      leftOut.length > 0 && [
        t.leftOut,
        countedLines(
          leftOut.map(({ line, text }) => html`${t.line({ number: line })} ${userText(shortenCell(text))}`),
          NAMES_SHOWN,
        ),
      ],
      isPrinted(list.address) &&
        addressLines.length > 1 && [
          texts.columns.firstAddress,
          addressLines.map((line) => html`${userText(line)}<br>`),
        ],
      ...drawNameCounts(texts, NAMES_SHOWN, changes),
    ]),
    drawSample(texts, list),
    drawTableLinks(texts, uuid, list, true),
    foreignNames.length > 0 && paragraph(t.spelling({ names: format.names(foreignNames) })),
    layout.headings.length > 1 && [
      heading(texts.columns.understood),
      drawMeanings(texts, layout, papers || wards.length === 1 ? wards : []),
    ],
    panelOf(unique(warnings)),
    allotment && allotmentHtml(texts, papers.series, allotment),
    !allotment?.faults.length &&
      electionForm('voters', uuid, [
        hidden('seen', digest),
        submitRow(t.take({ count: voters.length }), 'take'),
      ]),
  ]
}

/** Returns the warnings about a list's people, addresses and votes. */
function listDoubts(texts: Texts, { snapshot, slowest }: DeskElection, list: VoterList): readonly string[] {
  const doubts = translateAll(
    texts,
    compact([...listWarnings(list), ...checkPostalAddresses(list, true), listWeightWarning(list, slowest)]),
  )

  const exchanges = collect(snapshot.exchanges ?? [], ({ questions }) => exchangeIn(questions))
  const unexchanged = votesWithoutExchange(exchanges, list.voters, slowest && voteWeightOf(slowest))
  if (unexchanged.length > 0) doubts.push(texts.enrolment.noExchange({ votes: unexchanged.join(', ') }))
  return doubts
}

/** Draws the first and the last voters, as the mapping reads them. */
function drawSample({ voters: t }: Texts, { voters, isWeighted, layout: { columns } }: VoterList): Html {
  const half = ROWS_SHOWN / 2
  const rows =
    voters.length <= ROWS_SHOWN ? voters : [...voters.slice(0, half), 'gap' as const, ...voters.slice(-half)]

  return drawColumns<VoterList['voters'][number]>(t.title, rows, [
    [t.name, ({ name }) => userText(name)],
    isWeighted && [t.votes, ({ typedWeight, weight }) => typedWeight ?? weight],
    columns.id !== undefined && [t.id, ({ id = '' }) => userText(id)],
    columns.email !== undefined && [t.email, ({ email = '' }) => userText(email)],
  ])
}

/**
 * Wraps an action so that it is ignored if the list of voters can no longer change, or while a roll is being
 * replaced.
 */
function unlessFixed(action: FormAction): FormAction {
  return async (request, election, form) => {
    const isBusy = request.work.isRunningAt(linkTo('codes', election.uuid))
    return isFixed(election) || isBusy ? undefined : action(request, election, form)
  }
}

async function uploadList(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const offered = await storeUploadedList(request, election, 'voters', form)
  return offered
    ? offerList(election, offered)
    : showVoters(request, election, { list: request.texts.voters.nothing })
}

async function answerMapping(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const { offered } = election.progress
  const current = offered && (await loadImport(request, election, 'voters', offered))
  return current && submitMapping(current, form, (next) => offerList(election, next))
}

/**
 * Accepts the list that the clerk has seen. If the list has since been changed in another window, shows the
 * list again instead.
 */
async function acceptList(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const { uuid, folder, progress, snapshot, papers } = election
  const { offered } = progress
  if (offered === undefined) return undefined

  const { ready: list, digest } = await loadImport(request, election, 'voters', offered)
  if (list === undefined || form.text('seen') !== digest) return undefined
  if (election.slowest && findTooFine(list, election.members[0]!)) return undefined
  if (papers && allot(papers.series, list).faults.length > 0) return undefined

  // Lists are compared as JSON, so the fields need the order in which the progress file returns them.
  const mapping = VOTER_MAPPING.parse(list.layout.mapping)
  const voters = { file: offered.file, options: { mapping }, voters: list.voters.length }

  await rememberColumns(request.folder, 'voters', list.layout)
  request.work.forget(linkTo('compare', uuid))
  // The list replaces the codes and their roll, unless another registrar has signed that roll.
  if (mayReplaceRoll(snapshot) && !isCosigned(snapshot))
    return showCodesSigning(request, election, form, voters)
  await adoptIfFitting(election, voters, list.voters)
  await useList(folder, voters)

  // After a newer list, this page says whose codes are outdated.
  const firstNext = isToDo(snapshot, 'compare') ? 'compare' : 'election'
  return { goTo: findDraftStep(election) ?? linkTo(progress.voters ? 'voters' : firstNext, uuid) }
}

/** Returns the address of the step that follows the list, if the election is an unpublished draft. */
function findDraftStep({ uuid, members, progress }: DeskElection): string | undefined {
  return members.length === 0 && !progress.isPublishing ? stepLink(uuid, 'ballot') : undefined
}
