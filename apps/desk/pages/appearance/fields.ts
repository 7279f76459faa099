/**
 * The fields of a draft's form for statements, pictures, documents and the random order. A hidden field holds
 * the path of each stored file, so a file moves with its answer like a typed text.
 */

import { parse } from 'node:path'
import { plainProse } from '../../../../client/drawing/prose.ts'
import { type CodedError, ok, type Result, refuse } from '../../../../core/base/result.ts'
import { MAX_DOCUMENT_BYTES } from '../../../../core/election/rules/limits.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import type { PictureFrame } from '../../../office/importing/drafts/appearance/limits.ts'
import { type DraftFiles, findProjectFrame } from '../../../office/importing/drafts/appearance/load.ts'
import { type FileRole, prepareFile } from '../../../office/importing/drafts/appearance/prepare.ts'
import {
  type DraftAnswer,
  type DraftContent,
  type DraftPresentation,
  listPaperQuestions,
  profileOf,
} from '../../store/draft.ts'
import { storeFile } from '../../store/draft-files.ts'
import { type FieldPosition, shownNumber } from '../draft/field-errors.ts'
import type { AmendedForm } from '../draft/paste.ts'
import { type SubmittedForm, type UploadedFile, withFields } from '../forms.ts'
import { actions, link, type PageContent, quiet, stack } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { button, checkbox, field, foldedFields, hidden, rowButton } from '../frame/fields.ts'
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
  const text = `statement-${position.join('-')}`
  const stored = `picture-${position.join('-')}`
  const label = t.picture({ number })
  const [excerpt] = plainProse(statement).split('\n')

  const summary = [
    ofProject ? texts.budgets.profile : t.profile,
    pictureHtml(pictureIn(files?.get(`picture ${picture}`)), label),
    statement && html`<span class="quiet excerpt" dir="auto" aria-hidden="true">${excerpt}</span>`,
  ]
  const content = [
    field(
      { name: text, label: t.statement({ number }), hint: t.markdownHint, value: statement, lines: 4 },
      errors,
    ),
    hidden(stored, picture),
    field({ name: `${stored}-file`, label, hint: t.pictureHint, ...PICTURE_FILE }, errors),
    picture !== '' && button(`${label}: ${texts.draft.remove}`, `drop-${stored}`, 'plain'),
    ofProject,
  ]

  return foldedFields(summary, content)
}

/** Draws the fields for all pictures of question `i`, for its document and for its order. */
export function presentationFields(texts: Texts, i: number, view: FilesView): Html {
  const t = texts.look
  const name = `pictures-${i + 1}`
  const more = { ...PICTURE_FILE.more, multiple: true }
  const pictures = field(
    { name, label: t.picturesLabel, hint: t.picturesHint, type: 'file', more },
    view.errors,
  )
  return stack([
    foldedFields(t.pictures, pictures),
    documentFields(texts, i, view),
    checkbox(`random-${i + 1}`, t.randomOrder, view.draft.questions[i]!.randomOrder === true),
  ])
}

function documentFields(texts: Texts, i: number, { draft, errors }: FilesView): Html {
  const t = texts.look
  const { remove } = texts.draft
  const { document } = draft.questions[i]!
  const stored = `document-${i + 1}`
  const hint = t.documentHint({ megabytes: MAX_DOCUMENT_BYTES / 2 ** 20 })

  const content = [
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

  const summary = [t.addDocument, document && html` ${quiet(userText(document.name))}`]
  return foldedFields(summary, content)
}

/** Reads these fields and the answers. `rows` has the numbers that the answers have in the form. */
export function presentationFrom(
  form: SubmittedForm,
  number: number,
  rows: readonly number[],
): DraftPresentation {
  const file = pathIn(form, `document-${number}`)
  return {
    answers: answersFrom(form, `${number}`, rows),
    ...(file !== '' && { document: { file, name: form.text(`document-${number}-name`) || 'PDF' } }),
    ...(form.isYes(`random-${number}`) && { randomOrder: true }),
  }
}

/** Reads the answers of a question (`1`), or the candidates of a party list (`1-2`). */
export function answersFrom(
  form: SubmittedForm,
  parent: string,
  rows: readonly number[],
): readonly DraftAnswer[] {
  return rows.map((row): DraftAnswer => {
    const name = form.text(`answer-${parent}-${row}`)
    const statement = form.text(`statement-${parent}-${row}`)
    const picture = pathIn(form, `picture-${parent}-${row}`)
    return statement || picture
      ? { name, ...(statement && { statement }), ...(picture && { picture }) }
      : name
  })
}

function pathIn(form: SubmittedForm, name: string): string {
  return form.does === `drop-${name}` ? '' : form.text(name)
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
  const isBudget = 'budget' in (draft.questions[i] ?? {})
  return isBudget ? findProjectFrame(listPaperQuestions(draft, i), draft.translations) : undefined
}

/** Prepares and stores an upload. Returns its path from `directory`, or a message that names the file. */
export async function storeUpload(
  texts: Texts,
  directory: string,
  role: FileRole,
  { name, bytes }: UploadedFile,
  frame?: PictureFrame,
): Promise<Result<string, CodedError>> {
  const refused = (reason: string): Result<never, CodedError> => refuse('file-refused', `${name}: ${reason}`)
  try {
    const file = await prepareFile(role, bytes, frame)
    if (file.ok) return ok(await storeFile(directory, file.value.bytes, `.${file.value.extension}`))
    const { code } = file.error
    return refused(
      texts.look.refusals[code === 'picture-heic' || code === 'picture-svg' ? 'not-a-picture' : code],
    )
  } catch (error) {
    return refused(errorText(texts, error))
  }
}
