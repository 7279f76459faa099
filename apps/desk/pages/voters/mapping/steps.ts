/**
 * The screens between the upload of a list and its preview. A list of voters passes the columns if the
 * desk has warnings about them, and the votes if a column could have any. A polling station's list has no
 * votes, and passes the columns only if it is unreadable. The preview leads back to each of these screens. If
 * a column may say which lines are meant, a station's list always passes that question.
 */

import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { utf8 } from '../../../../../core/base/bytes.ts'
import { ok } from '../../../../../core/base/result.ts'
import type { Texts } from '../../../../locales/compiled/desk.ts'
import { optionOf } from '../../../../office/base/files/ambiguous-list.ts'
import { readInput } from '../../../../office/base/files/read-write.ts'
import type { Html } from '../../../../office/base/format/html.ts'
import { VOTERS_BYTES_MAX } from '../../../../office/base/limits.ts'
import type { VoterListLayout } from '../../../../office/importing/voters/layout.ts'
import { findValueColumns, openColumns } from '../../../../office/importing/voters/open-columns.ts'
import type { VoterList } from '../../../../office/importing/voters/voter-list.ts'
import { valueIn } from '../../../model/failures.ts'
import type { DeskElection } from '../../../model/load-election.ts'
import { keepEdits } from '../../../model/unsent.ts'
import {
  hashList,
  type ListView,
  loadFileChoices,
  PASTED,
  storeList,
  viewList,
} from '../../../model/voters/list.ts'
import { proposeColumns, withRoles, withRows } from '../../../model/voters/mapping.ts'
import type { ElectionFolder, OfferedList } from '../../../store/election.ts'
import type { ListKind } from '../../../store/known-columns.ts'
import type { SubmittedForm } from '../../forms.ts'
import { actions, details, type PageContent, paragraph } from '../../frame/components.ts'
import { button, choices, electionForm, field, fileForm, hidden } from '../../frame/fields.ts'
import { submitRow } from '../../frame/patterns.ts'
import type { DeskPageRequest, DeskScreen, FieldErrors } from '../../page.ts'
import { drawColumnFields, takeColumns } from './columns.ts'
import { listFileQuestions, takeFileOptions } from './file.ts'
import {
  drawListRejection,
  drawNamesakes,
  findNamesakeColumn,
  lineErrorOf,
  linesToSkip,
} from './rejection.ts'
import { drawRowFields, takeRows } from './rows.ts'
import { drawDecimalFields, drawVotesFields, mayHaveVotes, takeVotes } from './votes.ts'
import { drawLineFields, linesToConfirm, takeLines } from './warnings.ts'

/** An uploaded list, as the desk reads it now. */
export interface ListImport {
  readonly request: DeskPageRequest
  readonly election: DeskElection
  /** Also the path of the page that gets the forms. */
  readonly kind: ListKind
  readonly offered: OfferedList
  readonly view: ListView
  readonly step: NonNullable<OfferedList['step']>
  /** Identifies the file and all answers, so that a form from an outdated window changes nothing. */
  readonly digest: string
  /** The list, once no question is open. */
  readonly ready: VoterList | undefined
}

/** Reads an uploaded list. `compare` matches the columns of a station's list with the register. */
export async function loadImport(
  request: DeskPageRequest,
  election: DeskElection,
  kind: ListKind,
  offered: OfferedList,
  compare?: (list: VoterList) => VoterListLayout,
): Promise<ListImport> {
  let view = await viewList(election.folder, offered)
  if (compare && view.list.ok) {
    const layout = compare(view.list.value)
    view = { list: ok({ ...view.list.value, layout }), layout }
  }

  const reached = offered.step ?? chooseFirstStep(kind, view)
  const asksRows =
    kind === 'paper' && reached === 'preview' && view.layout && openColumns(view.layout).length > 0
  const step = asksRows ? 'rows' : reached
  // A station's list makes no voters, because its lines are matched with the register.
  const isInDoubt = kind === 'voters' && view.layout !== undefined && linesToConfirm(view.layout).length > 0
  const ready = step === 'preview' && !isInDoubt ? valueIn(view.list) : undefined

  return {
    request,
    election,
    kind,
    offered,
    view,
    step,
    digest: await hashList(election.folder, offered),
    ready,
  }
}

function chooseFirstStep(kind: ListKind, { list }: ListView): ListImport['step'] {
  if (!list.ok) return 'columns'
  if (kind === 'paper') return 'preview'

  const { layout } = list.value
  if (layout.heading === undefined || layout.doubts.some(({ option }) => option !== 'weightColumn'))
    return 'columns'
  return mayHaveVotes(layout) ? 'votes' : 'preview'
}

/** Draws the fields for a list of people, which the clerk uploads or pastes. */
export function drawListFields({ voters: t }: Texts, errors: FieldErrors): PageContent {
  const more = { accept: '.xlsx,.ods,.csv,.tsv,.txt,.json' }
  return [
    field({ name: 'list', label: t.file, hint: t.fileHint, type: 'file', more }, errors),
    field({ name: 'pasted', label: t.pasted, lines: 4 }, errors),
  ]
}

/** Draws the form of the page `kind` that takes a list. */
export function drawListForm(kind: ListKind, uuid: string, content: PageContent): Html {
  return fileForm(kind, [hidden('election', uuid), content], { 'data-form': `list-${kind}-${uuid}` })
}

/** Puts a list that the clerk rejects back into the field of {@link drawListForm}, if it was pasted. */
export async function returnPastedList(
  request: DeskPageRequest,
  { uuid, path }: ElectionFolder,
  kind: ListKind,
  offered: OfferedList | undefined,
): Promise<void> {
  if (!offered?.file.endsWith(PASTED)) return
  const text = Buffer.from(await readInput(join(path, offered.file), VOTERS_BYTES_MAX)).toString()
  await keepEdits(request, {
    form: `list-${kind}-${uuid}`,
    path: kind,
    election: uuid,
    edits: { pasted: ['', text] },
  })
}

/** Stores the list of {@link drawListFields}; undefined if the form has none. */
export async function storeUploadedList(
  request: DeskPageRequest,
  election: Pick<DeskElection, 'folder' | 'progress'>,
  kind: ListKind,
  form: SubmittedForm,
): Promise<OfferedList | undefined> {
  const { name, bytes } = (await form.file('list')) ?? { name: '', bytes: utf8(form.text('pasted')) }
  if (bytes.length === 0) return undefined

  const file = await storeList(election.folder, name, bytes, kind)
  return proposeColumns(request.folder, election, kind, { file, options: {} })
}

function drawForm({ kind, election, digest }: ListImport, content: PageContent): Html {
  return electionForm(kind, election.uuid, [hidden('shown', digest), content])
}

/** Draws the buttons that lead to the earlier screens. */
export function drawWaysBack(current: ListImport): Html {
  const { request, kind, step, view } = current
  const { columns: t, voters } = request.texts
  const canSelect =
    step === 'preview' && view.layout && (view.layout.selection ?? findValueColumns(view.layout)[0])
  return drawForm(
    current,
    actions(
      view.layout && step !== 'columns' && button(t.change, 'to-columns', 'plain'),
      kind === 'voters' && step === 'preview' && button(t.votes.change, 'to-votes', 'plain'),
      canSelect && button(t.chooseRows, 'to-rows', 'plain'),
      button(voters.other, 'discard', 'plain'),
    ),
  )
}

/** Returns the screen for a list that is not `ready`. `form` has answers that are not saved. */
export async function showMapping(
  current: ListImport,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const {
    request: { texts },
    election,
    offered,
    kind,
    view,
    step,
  } = current
  const { list, layout } = view
  const t = texts.columns
  const frame = (title: string, ...body: PageContent[]): DeskScreen => ({
    title,
    errors,
    body: [body, drawWaysBack(current)],
  })
  const ask = (title: string, ...fields: PageContent[]): DeskScreen => frame(title, drawForm(current, fields))
  const open = list.ok ? undefined : optionOf(list.error)
  const refusal = !list.ok && drawListRejection(texts, list.error, layout)

  if (layout === undefined || step === 'columns') {
    const questions = listFileQuestions(
      texts,
      view,
      await loadFileChoices(election.folder, offered),
      offered.options,
    )
    const again = [questions.map((question) => choices(question)), submitRow(t.read, 'read', 'secondary')]
    const folded = questions.length > 0 && details(t.isMisread, drawForm(current, again))
    if (layout !== undefined) {
      const named = [...(offered.options.keepRows ?? []), ...(lineErrorOf(view)?.lines ?? [])]
      const story = paragraph([
        t.story({ count: layout.headings.length }),
        kind === 'voters' ? ` ${t.votesLater}` : '',
      ])
      return frame(
        t.title,
        story,
        drawForm(current, drawColumnFields(texts, layout, named, errors, form)),
        folded,
      )
    }

    const asked = questions.find(({ name }) => name === open)
    if (asked === undefined) return frame(t.refused, refusal, paragraph(texts.voters.wrong), folded)
    return ask(t.fileTitle, choices(asked), submitRow(texts.continue, 'read'))
  }

  if (step === 'votes') return ask(t.votes.title, drawVotesFields(texts, layout, errors, form))
  if (step === 'rows') return ask(t.rowsTitle, drawRowFields(texts, layout, form))
  // A sum may show only once the names and the votes have their columns.
  if (linesToConfirm(layout).length > 0)
    return ask(
      t.doubtful.title,
      drawLineFields(texts, layout, errors, form),
      submitRow(texts.continue, 'lines'),
    )
  if (open === 'decimalSign') return ask(t.votes.title, drawDecimalFields(texts, layout, errors))

  const lines = linesToSkip(view)
  const skip = lines.length === 1 ? t.skipLine({ line: lines[0]! }) : t.skipLines({ count: lines.length })
  const maySkip = lines.length > 0 && lines.length < layout.rows.length
  const mayBeTwo = kind === 'voters' && findNamesakeColumn(view) !== undefined
  return frame(
    t.refused,
    refusal,
    drawNamesakes(texts, view),
    paragraph(mayBeTwo ? t.otherAddresses : t.remedies),
    maySkip &&
      drawForm(
        current,
        actions(mayBeTwo && button(t.byAddress, 'by-address'), button(skip, 'skip', 'secondary')),
      ),
  )
}

/** Handles a form of these screens. Saves the answer, or returns the screen again. */
export async function submitMapping(
  current: ListImport,
  form: SubmittedForm,
  save: (offered: OfferedList) => Promise<unknown>,
): Promise<DeskScreen | undefined> {
  if (form.text('shown') !== current.digest) return undefined

  const next = await applyAnswer(current, form)
  if (next === undefined) return undefined
  if (!('errors' in next)) return void (await save(next))
  return current.ready ? undefined : showMapping(current, next.errors, form)
}

/** The list with a form's answer, or the form's errors. Undefined if the form does not belong to the list's step. */
type Answer = OfferedList | { readonly errors: FieldErrors } | undefined

async function applyAnswer(current: ListImport, form: SubmittedForm): Promise<Answer> {
  const {
    request: { texts, folder },
    election,
    kind,
    offered,
    view,
    step,
  } = current
  const { file, options } = offered
  const { layout } = view
  const { does } = form
  const unanswered = { errors: { '': texts.columns.choose } }
  const preview = (answers: OfferedList['options']): Answer => ({ file, options: answers, step: 'preview' })
  const amend = (answers: OfferedList['options']): Answer => ({
    ...offered,
    options: { ...options, ...answers },
  })

  if (does === 'read') {
    const next = await proposeColumns(folder, election, kind, {
      file,
      options: takeFileOptions(form, options),
    })
    return layout === undefined && isDeepStrictEqual(next.options, options) ? unanswered : next
  }
  if (layout === undefined) return undefined
  if (does === 'to-columns') return { ...offered, step: 'columns' }

  switch (`${step} ${does}`) {
    case 'columns add-meaning':
      return { errors: {} }
    case 'columns columns':
      return applyColumns(current, layout, form)
    case 'votes votes': {
      const answer = takeVotes(texts, form, layout)
      if ('errors' in answer) return answer
      // The clerk may not have passed the columns, whose form states the heading and the lines.
      const { headingRow = 0, skippedRows } = layout.mapping
      const stated = withRows({ ...options, headingRow }, layout, new Set(skippedRows))
      return preview(withRoles(stated, { ...layout.roles, ...answer }))
    }
    case 'rows rows': {
      const only = takeRows(form, layout)
      if (only === undefined) return { errors: { '': texts.columns.oneColumn } }
      // The other columns stay open until the clerk rules them out.
      const { allRows: _, ...others } = options
      return preview({ ...others, only, ...(form.text('settled') && { allRows: true }) })
    }
    case 'rows all-rows': {
      const { only: _, ...others } = options
      return preview({ ...others, allRows: true })
    }
    case 'preview to-rows':
      return { ...offered, step: 'rows' }
    case 'preview to-votes':
      return { ...offered, step: 'votes' }
    case 'preview lines': {
      const { errors, options: answers } = takeLines(texts, form, layout, options)
      return errors ? { errors } : amend(answers)
    }
    case 'preview decimals': {
      const decimalSign = form.text('decimalSign')
      return decimalSign === '.' || decimalSign === ',' ? amend({ decimalSign }) : unanswered
    }
    case 'preview by-address': {
      const column = findNamesakeColumn(view)
      return column === undefined ? undefined : amend(withRoles(options, { ...layout.roles, id: [column] }))
    }
    case 'preview skip':
      return amend({ skipRows: [...(options.skipRows ?? []), ...linesToSkip(view)] })
    default:
      return undefined
  }
}

async function applyColumns(
  { request: { texts }, election, kind, offered, view }: ListImport,
  layout: VoterListLayout,
  form: SubmittedForm,
): Promise<Answer> {
  // The votes in a station's list must never be the reason why it is refused.
  const weight = kind === 'voters' || view.list.ok ? (layout.roles.weight ?? []) : []
  const answer = takeColumns(texts, form, layout, offered.options, weight)
  if ('errors' in answer) return answer

  const next = { file: offered.file, options: answer.options }
  const after = (await viewList(election.folder, next)).layout
  if (!(after?.selection?.among ?? after?.rows)?.length) return { errors: { columns: texts.columns.noVoter } }

  const following = kind === 'voters' ? 'votes' : 'preview'
  return { ...next, step: answer.isSeen ? following : 'columns' }
}
