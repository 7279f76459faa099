/**
 * The page that imports the list of voters. After the questions of `mapping/` it shows the resulting voters, and
 * uses the list only after the clerk agrees.
 */

import { votesText } from '../../../../client/format/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import { textOf } from '../../../office/diagnostics/message.ts'
import { type Html, type HtmlPart, html, userText } from '../../../office/format/html.ts'
import { formatAddressLines, isPrinted } from '../../../office/reading/voters/addresses/address.ts'
import { VOTER_MAPPING } from '../../../office/reading/voters/mapping.ts'
import { findFinerScale, requiredScale, statedScale } from '../../../office/reading/voters/scale.ts'
import type { VoterList } from '../../../office/reading/voters/voter-list.ts'
import { checkPostalAddresses, listWarnings } from '../../../office/reading/voters/warnings.ts'
import { mayFixRegister } from '../../../office/register/codes/fixed-registers.ts'
import { weightReport, weightWarning } from '../../../office/register/codes/weight-report.ts'
import { votesWithoutExchange } from '../../../office/register/rolls/exchange/weights.ts'
import { allot, audienceColumns } from '../../../office/register/rolls/series/allot.ts'
import { followVoters } from '../../model/draft-editing.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { type ElectionSnapshot, findTask, isCosigned, mayReplaceRoll } from '../../model/tasks/index.ts'
import { useList } from '../../model/voters/code-sets.ts'
import { differencesOf, hasList, viewList } from '../../model/voters/list.ts'
import { rememberColumns } from '../../model/voters/mapping.ts'
import { offerList } from '../../model/voters/offer.ts'
import { adoptIfFitting } from '../../model/voters/stored-register.ts'
import { wardColumns } from '../../model/voters/wards.ts'
import { stepLink } from '../draft/steps.ts'
import { electionPage, type FormAction } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  countedLines,
  facts,
  heading,
  type LabelledValue,
  lead,
  linkButton,
  panelOf,
  paragraph,
  stack,
  table,
} from '../frame/components.ts'
import { button, electionFileForm, electionForm, hidden } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { allotmentHtml } from '../series/parts.ts'
import { codesSigning } from './codes.ts'
import { meaningsHtml, shortened } from './mapping/columns.ts'
import { rowsTexts } from './mapping/rows.ts'
import {
  importOf,
  type ListImport,
  listFields,
  mappingScreen,
  submitMapping,
  uploadedList,
  waysBack,
} from './mapping/steps.ts'
import { warningTexts } from './mapping/warnings.ts'
import { outdatedPeopleHtml } from './outdated-list.ts'
import { tableLinks } from './table.ts'

export const votersPage: DeskPage = electionPage({
  path: 'voters',
  show: showVoters,
  waitsFor: ['codes'],
  submit: unlessFixed(answerMapping),
  actions: {
    bring: unlessFixed(uploadList),
    discard: unlessFixed((_, election) => offerList(election, undefined)),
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
    const current = await importOf(request, election, 'voters', offered)
    if (current.ready === undefined) return mappingScreen(current, errors)
    const scale = findLackingScale(election, current.ready)
    if (scale !== undefined) return refuseFineVotes(current, scale)
    const earlier =
      voters && (await hasList(folder, voters)) ? (await viewList(folder, voters)).list : undefined
    const preview = drawPreview(
      current,
      current.ready,
      await findWardHeadings(election, current.ready),
      earlier?.ok ? earlier.value : undefined,
    )
    return { title: t.isRight, errors, body: [preview, waysBack(current)] }
  }
  if (voters === undefined) return { title: t.title, errors, body: drawUpload(request, uuid, errors) }
  if (!(await hasList(folder, voters)))
    return { title: t.title, errors, body: paragraph(texts.elections.obstacles['no-voters']) }
  const { list } = await viewList(folder, voters)
  // A registrar that has made no codes may change its list of voters even after a roll is accepted. Until
  // voting opens, it can compare the new list with that roll's register.
  const areMade = isFixed(election) || (election.acceptedRoll && !mayFixRegister(election.slowest!.record))
  if (!areMade && (request.query.newer !== undefined || errors.list !== undefined)) {
    const back = [linkTo('voters', { election: uuid }), texts.back] as const
    return { title: t.replace, back, errors, body: drawUpload(request, uuid, errors) }
  }
  return {
    title: t.title,
    errors,
    body: [
      lead(t.taken({ count: voters.voters })),
      list.ok && (await outdatedPeopleHtml(texts, election, list.value)),
      list.ok && [drawSample(request, list.value), tableLinks(texts, uuid, list.value)],
      areMade
        ? paragraph(t.isFixed)
        : actions(
            linkButton(findDraftStep(election) ?? linkTo('election', { election: uuid }), texts.continue),
            linkButton(linkTo('voters', { election: uuid, newer: 'yes' }), t.replace, 'secondary'),
          ),
    ],
  }
}

/** Whether this desk has made voting codes that can no longer be replaced. */
function isFixed({ snapshot }: DeskElection): boolean {
  return snapshot.files.roll !== undefined && !mayReplaceRoll(snapshot)
}

/** Returns the parts of one vote that a list needs, if the published election cannot count its votes. */
function findLackingScale({ members: [first] }: DeskElection, { voters }: VoterList): bigint | undefined {
  return first && findFinerScale(voters, requiredScale(first.record))
}

function refuseFineVotes(current: ListImport, scale: bigint): DeskScreen {
  const { columns: t, decision, plans, voters: words } = current.request.texts
  const { voters, lines } = current.ready!
  const required = requiredScale(current.election.members[0]!.record)
  const index = voters.findIndex((voter) => findFinerScale([voter], required) !== undefined)
  const { name, typedWeight } = voters[index]!

  return {
    title: t.refused,
    body: [
      paragraph(html`${words.line({ number: lines[index]! })} ${userText(name)} (${typedWeight})`),
      panelOf([t.votes.tooFine({ field: decision.weightScale.label, scale: `${scale}` })]),
      paragraph(linkButton(linkTo('changes', { election: current.election.uuid }), plans.title, 'secondary')),
      waysBack(current),
    ],
  }
}

function drawUpload({ texts }: DeskPageRequest, uuid: string, errors: FieldErrors): Html {
  return electionFileForm('voters', uuid, [
    listFields(texts, errors),
    actions(button(texts.continue, 'bring')),
  ])
}

/** Returns the columns that decide the ballot papers. Until a draft names one, a sole candidate counts. */
async function findWardHeadings(
  { papers, folder }: DeskElection,
  list: VoterList,
): Promise<readonly string[]> {
  if (papers) return audienceColumns(papers.series)
  const named = (await folder.draft.read()).paperHeads?.flatMap(({ column }) => column || [])
  if (named?.length !== 0) return named ?? []

  const candidates = wardColumns(list).map((column) => column.heading)
  return candidates.length === 1 ? candidates : []
}

/** Maximum number of rows and of names that the page shows. */
const ROWS_SHOWN = 6
const NAMES_SHOWN = 8

function drawPreview(
  { request, election, digest }: ListImport,
  list: VoterList,
  wards: readonly string[],
  earlier?: VoterList,
): Html {
  const { texts } = request
  const t = texts.voters
  const { voters, leftOut, layout, isWeighted, weightScale } = list
  const votes = voters.reduce((sum, { weight }) => sum + weight, 0n)
  const total = votesText(votes, weightScale, formatOf(texts))
  const foreignNames = [
    ...new Set(voters.map(({ name }) => name).filter((name) => /[^\0-\x7f]/.test(name))),
  ].slice(0, 3)
  const warning = isWeighted
    ? weightWarning(weightReport(voters.map(({ weight }) => weight)), weightScale)
    : undefined
  const exchanges = (election.snapshot.exchanges ?? []).flatMap(
    ({ record }) => exchangeIn(record.draft.questions) ?? [],
  )
  const unexchanged = votesWithoutExchange(
    exchanges,
    voters,
    election.slowest && statedScale(election.slowest.record),
  )
  const doubts = [
    ...listWarnings(list),
    ...checkPostalAddresses(list, true),
    ...(warning ? [warning] : []),
  ].map((doubt) => textOf(doubt, texts.tag))
  if (unexchanged.length > 0) doubts.push(texts.enrolment.noExchange({ votes: unexchanged.join(', ') }))
  const cells = Object.fromEntries(
    list.otherColumns.map((heading, i) => [heading, voters[0]!.others?.[i] ?? '']),
  )
  const addressLines = formatAddressLines(
    voters[0]!.name,
    list.address,
    cells,
    election.progress.letters?.language ?? texts.tag,
  )
  const series = election.papers?.series
  const allotment = series && allot(series, list)
  const differences = earlier && differencesOf(earlier.voters, voters)
  const some = (names: readonly string[]): HtmlPart =>
    names.length === 0
      ? 0
      : [
          names.length,
          ': ',
          formatOf(texts).names(names.slice(0, NAMES_SHOWN)),
          names.length > NAMES_SHOWN ? ', …' : '',
        ]
  return stack([
    facts([
      [t.count, voters.length],
      [t.votes, isWeighted ? total : texts.columns.votes.oneEach],
      layout.sheet.name !== undefined && [t.sheet, layout.sheet.name],
      leftOut.length > 0 && [
        t.leftOut,
        countedLines(
          leftOut.map(({ line, text }) => html`${t.line({ number: line })} ${userText(shortened(text))}`),
          NAMES_SHOWN,
        ),
      ],
      isPrinted(list.address) &&
        addressLines.length > 1 && [
          texts.columns.firstAddress,
          addressLines.map((line) => html`${userText(line)}<br>`),
        ],
      ...(['added', 'removed', 'changed'] as const).map(
        (kind): LabelledValue | false => differences !== undefined && [t[kind], some(differences[kind])],
      ),
    ]),
    drawSample(request, list),
    tableLinks(texts, election.uuid, list, true),
    foreignNames.length > 0 && paragraph(t.spelling({ names: formatOf(texts).names(foreignNames) })),
    layout.headings.length > 1 && [heading(texts.columns.understood), meaningsHtml(texts, layout, wards)],
    panelOf([...new Set([...rowsTexts(texts, layout, wards), ...warningTexts(texts, layout), ...doubts])]),
    allotment && allotmentHtml(texts, series, allotment),
    !allotment?.faults.length &&
      electionForm('voters', election.uuid, [
        hidden('seen', digest),
        actions(button(t.take({ count: voters.length }), 'take')),
      ]),
  ])
}

/**
 * Whether accepting a new list of voters replaces the codes and their roll. A roll that another registrar has
 * signed cannot be replaced.
 */
function replacesRoll(snapshot: ElectionSnapshot): boolean {
  return mayReplaceRoll(snapshot) && !isCosigned(snapshot)
}

/** Draws the first and the last voters, as the mapping reads them. */
function drawSample({ texts }: DeskPageRequest, { voters, isWeighted, layout }: VoterList): Html {
  const t = texts.voters
  const { id, email } = layout.columns
  const half = ROWS_SHOWN / 2
  const present = (cells: readonly (HtmlPart | false)[]): readonly HtmlPart[] =>
    cells.filter((cell) => cell !== false)
  const cellsOf = (voter: VoterList['voters'][number]): readonly HtmlPart[] =>
    present([
      userText(voter.name),
      isWeighted && (voter.typedWeight ?? voter.weight),
      id !== undefined && userText(voter.id ?? ''),
      email !== undefined && userText(voter.email ?? ''),
    ])
  return table({
    caption: t.title,
    columns: present([
      t.name,
      isWeighted && t.votes,
      id !== undefined && t.id,
      email !== undefined && t.email,
    ]),
    rows:
      voters.length <= ROWS_SHOWN
        ? voters.map(cellsOf)
        : [...voters.slice(0, half).map(cellsOf), 'gap', ...voters.slice(-half).map(cellsOf)],
  })
}

/**
 * Wraps an action so that it is ignored if the list of voters can no longer change, or while a roll is being
 * replaced.
 */
function unlessFixed(action: FormAction): FormAction {
  return async (request, election, form) => {
    const isBusy = request.work.at(linkTo('codes', { election: election.uuid }))?.state === 'running'
    return isFixed(election) || isBusy ? undefined : action(request, election, form)
  }
}

async function uploadList(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse | undefined> {
  const offered = await uploadedList(request, election, 'voters', form)
  return offered
    ? offerList(election, offered)
    : showVoters(request, election, { list: request.texts.voters.nothing })
}

async function answerMapping(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<DeskScreen | undefined> {
  const { offered } = election.progress
  if (offered === undefined) return undefined
  return submitMapping(await importOf(request, election, 'voters', offered), form, (next) =>
    offerList(election, next),
  )
}

/**
 * Accepts the list that the clerk has seen. If the list has since been changed in another window, shows the
 * list again instead.
 */
async function acceptList(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { uuid, folder, progress, snapshot } = election
  const { offered } = progress
  const goTo = linkTo('voters', { election: uuid })
  if (offered === undefined) return { goTo }
  const { ready: list, digest } = await importOf(request, election, 'voters', offered)
  if (list === undefined || form.text('seen') !== digest) return { goTo }
  if (findLackingScale(election, list) !== undefined) return { goTo }
  if (election.papers && allot(election.papers.series, list).faults.length > 0) return { goTo }

  // Lists are compared as JSON, so the fields need the order in which the progress file returns them.
  const mapping = VOTER_MAPPING.parse(list.layout.mapping)
  const voters = { file: offered.file, options: { mapping }, voters: list.voters.length }

  await rememberColumns(request.folder, 'voters', list.layout)
  if (replacesRoll(snapshot)) return codesSigning(request, election, form, voters)
  await adoptIfFitting(election, voters, list.voters)
  await useList(folder, voters)
  await followVoters(election, voters.voters, request.now)

  // After a newer list, this page says whose codes are outdated.
  if (progress.voters !== undefined) return { goTo: findDraftStep(election) ?? goTo }
  const next = findTask(snapshot, 'compare')?.state === 'todo' ? 'compare' : 'election'
  return { goTo: findDraftStep(election) ?? linkTo(next, { election: uuid }) }
}

/** Returns the address of the step that follows the list, if the election is an unpublished draft. */
function findDraftStep({ uuid, members, progress }: DeskElection): string | undefined {
  return members.length === 0 && !progress.isPublishing ? stepLink(uuid, 'ballot') : undefined
}
