/**
 * The fields of a draft's form for statements, pictures, documents and the random order. A hidden field holds
 * the path of each stored file, so a file moves with its answer like a typed text.
 */

import { parse } from 'node:path'
import { plainProse } from '../../../../client/drawing/prose.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { MAX_DOCUMENT_BYTES } from '../../../../core/election/rules/limits.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { refusal } from '../../../office/base/diagnostics/refusal.ts'
import { orFail } from '../../../office/base/error.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import type { PictureFrame } from '../../../office/importing/drafts/appearance/limits.ts'
import { type DraftFiles, findProjectFrame } from '../../../office/importing/drafts/appearance/load.ts'
import { type FileRole, prepareFile } from '../../../office/importing/drafts/appearance/prepare.ts'
import {
  type DraftAnswer,
  type DraftContent,
  type DraftPresentation,
  fieldsIn,
  paperStarts,
  profileOf,
} from '../../store/draft.ts'
import { storeFile } from '../../store/draft-files.ts'
import { type FieldPosition, shownNumber } from '../draft/field-errors.ts'
import { type FieldReader, writerAt } from '../draft/numbered.ts'
import type { AmendedForm } from '../draft/paste.ts'
import { type SubmittedForm, type UploadedFile, withFields } from '../forms.ts'
import { actions, link, type PageContent, quiet } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { button, field, foldedFields, hidden, rowButton } from '../frame/fields.ts'
import type { FieldErrors } from '../page.ts'
import { PICTURE_FILE, pictureHtml, pictureIn } from './parts.ts'
import { draftDocumentLink } from './shown.ts'

export interface FilesView {
  readonly draft: DraftContent
  readonly errors: FieldErrors
  readonly files?: DraftFiles
}

/** Draws the statement and the picture of an answer, folded to one line. */
export function profileFields(
  texts: Texts,
  position: FieldPosition,
  answer: DraftAnswer,
  { errors, files }: FilesView,
  ofProject?: PageContent,
): Html {
  const t = texts.look
  const { statement = '', picture = '' } = profileOf(answer)
  const number = shownNumber(position)
  const draw = writerAt(position.join('-'), errors)
  const stored = draw.nameOf('picture')
  const label = t.picture({ number })
  const [excerpt] = plainProse(statement).split('\n')

  const summary = [
    ofProject ? texts.budgets.profile : t.profile,
    pictureHtml(pictureIn(files?.get(`picture ${picture}`)), label),
    statement && html`<span class="quiet excerpt" dir="auto" aria-hidden="true">${excerpt}</span>`,
  ]
  const content = [
    draw.input('statement', t.statement({ number }), statement, { hint: t.markdownHint, lines: 4 }),
    hidden(stored, picture),
    field({ name: `${stored}-file`, label, hint: t.pictureHint, ...PICTURE_FILE }, errors),
    picture && button(`${label}: ${texts.draft.remove}`, `drop-${stored}`, 'plain'),
    ofProject,
  ]

  return foldedFields(summary, content)
}

/** Draws the fields for all pictures of question `i`, for its document and for its order. */
export function presentationFields(texts: Texts, i: number, { draft, errors }: FilesView): PageContent {
  const t = texts.look
  const { remove } = texts.draft
  const { document, randomOrder } = draft.questions[i]!
  const draw = writerAt(i + 1, errors)
  const stored = draw.nameOf('document')
  const hint = t.documentHint({ megabytes: MAX_DOCUMENT_BYTES / 2 ** 20 })

  const more = { ...PICTURE_FILE.more, multiple: true }
  const pictures = field(
    { name: draw.nameOf('pictures'), label: t.picturesLabel, hint: t.picturesHint, type: 'file', more },
    errors,
  )
  const ofDocument = [
    field(
      { name: `${stored}-file`, label: t.document, hint, type: 'file', more: { accept: 'application/pdf' } },
      errors,
    ),
    document && [
      hidden(stored, document.file),
      field({ name: `${stored}-name`, label: t.documentName, value: document.name }, errors),
      actions(
        link(draftDocumentLink(draft.uuid, i), t.document),
        rowButton(remove, `${t.document}: ${remove}`, `drop-${stored}`),
      ),
    ],
  ]

  return [
    foldedFields(t.pictures, pictures),
    foldedFields([t.addDocument, document && [' ', quiet(userText(document.name))]], ofDocument),
    draw.box('random', t.randomOrder, randomOrder === true),
  ]
}

/** Reads these fields and the answers. `rows` has the numbers that the answers have in the form. */
export function presentationFrom(read: FieldReader, rows: readonly number[]): DraftPresentation {
  const file = pathIn(read, 'document')
  return {
    answers: answersFrom(read, rows),
    ...(file && { document: { file, name: read.form.text(`${read.nameOf('document')}-name`) || 'PDF' } }),
    ...(read.isYes('random') && { randomOrder: true }),
  }
}

/** Reads the answers of a question, or the candidates of a party list. */
export function answersFrom(parent: FieldReader, rows: readonly number[]): readonly DraftAnswer[] {
  return rows.map(parent.row).map((read): DraftAnswer => {
    const name = read.text('answer')
    const statement = read.text('statement')
    const picture = pathIn(read, 'picture')
    return statement || picture
      ? { name, ...(statement && { statement }), ...(picture && { picture }) }
      : name
  })
}

function pathIn({ form, nameOf, text }: FieldReader, key: string): string {
  return form.does === nameOf(`drop-${key}`) ? '' : text(key)
}

/** Stores the chosen files, and puts their paths into the form. A refused file replaces nothing. */
export async function storeUploads(
  form: SubmittedForm,
  texts: Texts,
  directory: string,
  draft: DraftContent,
): Promise<AmendedForm> {
  const fields: Record<string, string> = {}
  const errors: Record<string, string> = {}

  for (const name of form.names.filter((name) => name.endsWith('-file'))) {
    const [upload] = await form.files(name)
    if (upload === undefined) continue

    const stored = name.replace(/-file$/, '')
    const role = name.startsWith('document') ? 'document' : 'picture'
    const path = await storeUpload(
      texts,
      directory,
      role,
      upload,
      frameIn(draft, Number(name.split('-')[1]) - 1),
    )
    if (path.ok) fields[stored] = path.value
    else errors[name] = path.error.detail
    if (path.ok && role === 'document') fields[`${stored}-name`] = parse(upload.name).name
    fields.does = form.does || `upload-${stored}`
  }

  return { form: withFields(form, fields), errors }
}

/** Returns the frame of the pictures of question `i`, if it is a budget. */
export function frameIn(draft: DraftContent, i: number): PictureFrame | undefined {
  if (!('budget' in fieldsIn(draft.questions[i]))) return undefined
  const starts = paperStarts(draft)
  const ofPaper = draft.questions.slice(
    starts.findLast((start) => start <= i),
    starts.find((start) => start > i),
  )
  return findProjectFrame(ofPaper, draft.translations)
}

/** Prepares and stores an upload. Returns its path from `directory`, or a message that names the file. */
export async function storeUpload(
  texts: Texts,
  directory: string,
  role: FileRole,
  { name, bytes }: UploadedFile,
  frame?: PictureFrame,
): Promise<Result<string, CodedError>> {
  try {
    const file = orFail(await prepareFile(role, bytes, frame))
    return ok(await storeFile(directory, file.bytes, `.${file.extension}`))
  } catch (error) {
    return refusal('file-refused', () => `${name}: ${errorText(texts, error)}`)
  }
}
