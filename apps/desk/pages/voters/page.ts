/**
 * The page that imports the list of voters. It shows how the desk reads the file, asks about unclear parts,
 * and uses the list only after the clerk agrees.
 */

import { type Refusal, utf8 } from '../../../../core/base/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { votesWithoutExchange } from '../../../office/exchange/weights.ts'
import { type Html, html, type Part, userText } from '../../../office/html.ts'
import { textOf } from '../../../office/message.ts'
import { optionOf } from '../../../office/reading/unclear.ts'
import { allot } from '../../../office/series/allot.ts'
import { doubtsOf, postalDoubtsOf } from '../../../office/voters/doubts.ts'
import { mayFixRegister } from '../../../office/voters/fixed-registers.ts'
import { statedScale } from '../../../office/voters/scale.ts'
import type { VoterList } from '../../../office/voters/voter-list.ts'
import { weightReport, weightWarning } from '../../../office/voters/weight-report.ts'
import { followVoters } from '../../model/draft-editing.ts'
import type { DeskElection } from '../../model/situation.ts'
import { isCosigned, mayReplaceRoll, type Situation } from '../../model/tasks/index.ts'
import { useList } from '../../model/voters/code-sets.ts'
import { adoptIfFitting } from '../../model/voters/kept-register.ts'
import {
  differencesOf,
  digestOf,
  hasList,
  type ListView,
  storeList,
  viewList,
} from '../../model/voters/list.ts'
import { offer } from '../../model/voters/offer.ts'
import { stepLink } from '../draft/steps.ts'
import { type Action, electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  type Content,
  details,
  type Fact,
  facts,
  largePanel,
  lead,
  linkButton,
  panelOf,
  paragraph,
  stack,
  table,
} from '../frame/components.ts'
import { button, electionFileForm, electionForm, field, hidden } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { reasonHtml } from '../frame/reason.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { allotmentHtml } from '../series/parts.ts'
import { optionsForm, optionsFrom } from './choices.ts'
import { codesSigning } from './codes.ts'
import { outdatedPeopleHtml } from './outdated-list.ts'
import { tableLinks } from './table.ts'

export const votersPage: Page = electionPage({
  path: 'voters',
  show: screenOf,
  waitsFor: ['codes'],
  actions: {
    bring: unlessFixed(bring),
    read: unlessFixed(readAgain),
    discard: unlessFixed((_, election) => offer(election, undefined)),
    take: unlessFixed(accept),
  },
})

async function screenOf(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<Screen> {
  const { texts } = request
  const { uuid, journal, folder } = election
  const t = texts.voters
  const { offered, voters } = journal
  if (offered !== undefined && !isFixed(election)) {
    const view = await viewList(folder, offered)
    const earlier = voters && (await viewList(folder, voters)).list
    const before = earlier?.ok ? earlier.value : undefined
    const shownList = view.list.ok
      ? await understood(request, election, view.list.value, before)
      : refused(request, view)
    const options = optionsForm(texts, uuid, view, offered.options, !view.list.ok)
    const other = electionForm('voters', uuid, button(t.other, 'discard', view.list.ok ? 'plain' : undefined))
    return {
      title: t.isRight,
      errors,
      body: [
        shownList,
        // Reading again uses the desk's copy. So after a refusal, first offer to choose the corrected file.
        view.list.ok ? [options, other] : [other, options],
      ],
    }
  }
  if (voters === undefined) return { title: t.title, errors, body: bringing(request, uuid, errors) }
  if (!(await hasList(folder, voters)))
    return { title: t.title, errors, body: paragraph(texts.elections.obstacles['no-voters']) }
  const { list } = await viewList(folder, voters)
  // A registrar that has made no codes may change its list of voters even after a roll is accepted. Until
  // voting opens, it can compare the new list with that roll's register.
  const areMade = isFixed(election) || (election.acceptedRoll && !mayFixRegister(election.slowest!.record))
  return {
    title: t.title,
    errors,
    body: [
      lead(t.taken({ count: voters.voters })),
      list.ok && (await outdatedPeopleHtml(texts, election, list.value)),
      list.ok && [firstRows(request, list.value), tableLinks(texts, uuid, list.value)],
      areMade
        ? paragraph(t.isFixed)
        : [
            actions(
              linkButton(draftStep(election) ?? linkTo('election', { election: uuid }), texts.continue),
            ),
            details(t.replace, bringing(request, uuid, errors)),
          ],
    ],
  }
}

/** Whether this desk has made voting codes that can no longer be replaced. */
function isFixed({ situation }: DeskElection): boolean {
  return situation.files.roll !== undefined && !mayReplaceRoll(situation)
}

function bringing({ texts }: PageRequest, uuid: string, errors: FieldErrors): Html {
  return electionFileForm('voters', uuid, [
    listFields(texts, errors),
    actions(button(texts.continue, 'bring')),
  ])
}

/**
 * Explains why the list cannot be read. Shows either a question that the clerk must answer or an error in the
 * file.
 */
export function refused({ texts }: PageRequest, { list }: ListView): Html {
  if (list.ok) return html``
  const option = optionOf(list.error)
  if (option !== undefined) return paragraph((texts.voters.questions as Record<string, string>)[option]!)
  const { wrong, faults } = texts.voters
  const exact = paragraph(html`${list.error.detail}.`, { lang: 'en', dir: 'ltr' })
  const fault = 'fault' in list.error ? list.error.fault : undefined
  if (fault === undefined)
    return largePanel([paragraph(wrong), reasonHtml(texts, paragraph(reasonOf(texts, list.error)), exact)])
  const lines = fault.lines.join(', ')
  return largePanel([
    paragraph(wrong),
    paragraph(faults[fault.kind]({ line: lines, lines, name: fault.name })),
    details(texts.details, exact),
  ])
}

const REASONS: Readonly<Record<string, keyof Texts['reasons']['list']>> = {
  'file-unreadable': 'unreadable',
  'file-too-large': 'tooLarge',
  'csv-malformed': 'malformed',
}

/** Returns a translated description of a list's fault, with the line number if the refusal gives one. */
function reasonOf(texts: Texts, { code, detail }: Refusal): string {
  const reason = texts.reasons.list[REASONS[code] ?? 'other']
  const [, number] = /^line (\d+)\b/.exec(detail) ?? []
  return number === undefined ? reason : `${texts.voters.line({ number })} ${reason}`
}

/** Maximum number of rows and of names that the page shows. */
const ROWS_SHOWN = 6
const NAMES_SHOWN = 8

async function understood(
  request: PageRequest,
  election: DeskElection,
  list: VoterList,
  earlier?: VoterList,
): Promise<Html> {
  const { texts } = request
  const t = texts.voters
  const { voters, leftOut, layout, isWeighted } = list
  const votes = voters.reduce((sum, { weight }) => sum + weight, 0n)
  const foreignNames = [
    ...new Set(voters.map(({ name }) => name).filter((name) => /[^\0-\x7f]/.test(name))),
  ].slice(0, 3)
  const warning = isWeighted ? weightWarning(weightReport(voters.map(({ weight }) => weight))) : undefined
  const exchanges = (election.situation.exchanges ?? []).flatMap(
    ({ record }) => exchangeIn(record.draft.questions) ?? [],
  )
  const left = votesWithoutExchange(
    exchanges,
    voters,
    election.slowest && statedScale(election.slowest.record),
  )
  const doubts = [...doubtsOf(list), ...postalDoubtsOf(list), ...(warning ? [warning] : [])].map((doubt) =>
    textOf(doubt, texts.tag),
  )
  if (left.length > 0) doubts.push(texts.enrolment.noExchange({ votes: left.join(', ') }))
  const series = election.papers?.series
  const allotment = series && allot(series, list)
  const differences = earlier && differencesOf(earlier.voters, voters)
  const some = (names: readonly string[]): Part =>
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
      isWeighted && [t.votes, votes],
      layout.sheet.name !== undefined && [t.sheet, layout.sheet.name],
      leftOut.length > 0 && [
        t.leftOut,
        leftOut
          .slice(0, NAMES_SHOWN)
          .map(({ line, text }) => html`${t.line({ number: line })} ${userText(text)}<br>`),
      ],
      ...(['added', 'removed', 'changed'] as const).map(
        (kind): Fact | false => differences !== undefined && [t[kind], some(differences[kind])],
      ),
    ]),
    firstRows(request, list),
    tableLinks(texts, election.uuid, list, true),
    foreignNames.length > 0 && paragraph(t.spelling({ names: formatOf(texts).names(foreignNames) })),
    panelOf(doubts),
    allotment && allotmentHtml(texts, series, allotment),
    !allotment?.faults.length &&
      electionForm('voters', election.uuid, [
        hidden('seen', await digestOf(election.folder, election.journal.offered!)),
        actions(button(t.take({ count: voters.length }), 'take')),
      ]),
  ])
}

/**
 * Whether accepting a new list of voters replaces the codes and their roll. A roll that another registrar has
 * signed cannot be replaced.
 */
function replacesRoll(situation: Situation): boolean {
  return mayReplaceRoll(situation) && !isCosigned(situation)
}

/** Draws the first and the last voters, in the columns that the desk has recognised. */
function firstRows({ texts }: PageRequest, { voters, isWeighted, layout }: VoterList): Html {
  const t = texts.voters
  const { id, email } = layout.columns
  const half = ROWS_SHOWN / 2
  const present = (cells: readonly (Part | false)[]): readonly Part[] =>
    cells.filter((cell) => cell !== false)
  const cellsOf = (voter: VoterList['voters'][number]): readonly Part[] =>
    present([
      userText(voter.name),
      isWeighted && voter.weight,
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
function unlessFixed(action: Action): Action {
  return async (request, election, form) => {
    const isBusy = request.work.at(linkTo('codes', { election: election.uuid }))?.state === 'running'
    return isFixed(election) || isBusy ? undefined : action(request, election, form)
  }
}

async function bring(
  request: PageRequest,
  election: DeskElection,
  form: Form,
): Promise<PageResponse | undefined> {
  const file = await form.file('list')
  const pasted = form.text('pasted')
  if (file === undefined && pasted === '')
    return screenOf(request, election, { list: request.texts.voters.nothing })
  const name = await storeList(election.folder, file?.name ?? '', file?.bytes ?? utf8(pasted))
  return offer(election, { file: name, options: {} })
}

async function readAgain(_request: PageRequest, election: DeskElection, form: Form): Promise<undefined> {
  const { offered } = election.journal
  if (offered !== undefined) await offer(election, { ...offered, options: optionsFrom(form) })
}

/**
 * Accepts the list that the clerk has seen. If the list has since been changed in another window, shows the
 * list again instead.
 */
async function accept(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { uuid, folder, journal, situation } = election
  const { offered } = journal
  const goTo = linkTo('voters', { election: uuid })
  if (offered === undefined || form.text('seen') !== (await digestOf(folder, offered))) return { goTo }
  const { list } = await viewList(folder, offered)
  if (!list.ok) return { goTo }
  if (election.papers && allot(election.papers.series, list.value).faults.length > 0) return { goTo }
  const voters = { ...offered, voters: list.value.voters.length }
  if (replacesRoll(situation)) return codesSigning(request, election, form, voters)
  await adoptIfFitting(election, voters, list.value.voters)
  await useList(folder, voters)
  await followVoters(election, voters.voters, request.now)
  return { goTo: draftStep(election) ?? goTo }
}

/** Returns the address of the step from which the clerk came, if the election is an unpublished draft. */
function draftStep({ uuid, members, journal }: DeskElection): string | undefined {
  return members.length === 0 && !journal.isPublishing ? stepLink(uuid, 'voters') : undefined
}

/** Draws the fields for a list of people, which the clerk uploads or pastes. */
export function listFields({ voters: t }: Texts, errors: FieldErrors): Content {
  const more = { accept: '.xlsx,.ods,.csv,.tsv,.txt' }
  return [
    field({ name: 'list', label: t.file, hint: t.fileHint, type: 'file', more }, errors),
    field({ name: 'pasted', label: t.pasted, lines: 4 }, errors),
  ]
}
