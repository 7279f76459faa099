/**
 * The page on which the clerk writes a draft, step by step. Every button saves the draft, and a script also
 * saves it after each change.
 */

import { present } from '../../../../core/base/present.ts'
import { LANGUAGES } from '../../../locales/languages.ts'
import { isChangeable } from '../../../office/acts/requests/subjects.ts'
import { userText } from '../../../office/base/format/html.ts'
import { fetchDraftProblems } from '../../model/draft-context.ts'
import { isSent, saveDraft } from '../../model/draft-editing.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { loadAcceptedList, offerList } from '../../model/voters/list.ts'
import { wardColumns } from '../../model/voters/wards.ts'
import { loadProofreader } from '../../store/checks.ts'
import type { DraftContent } from '../../store/draft.ts'
import { loadFormFiles } from '../../store/draft-files.ts'
import { versionOf } from '../../store/json-file.ts'
import { storeUploads } from '../appearance/fields.ts'
import { addPictures, collectPictures, refusedPictures } from '../appearance/many-pictures.ts'
import { electionPage } from '../elections/election-page.ts'
import { drawSubject } from '../elections/summary.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { block, paragraph } from '../frame/components.ts'
import { autosaveResponse } from '../frame/downloads.ts'
import { errorText } from '../frame/errors.ts'
import { buttonLine, goToPage } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  hasErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { markedDraft } from '../practice/mark.ts'
import { previewFrame } from '../trial/voters-page.ts'
import { storeUploadedList } from '../voters/mapping/steps.ts'
import { stepOf, toFieldErrors } from './field-errors.ts'
import { applyDraftForm, type DraftView, drawDraftForm, formLocationOf } from './form.ts'
import { joinImportNotes } from './import-notes.ts'
import { chooseFocus } from './order.ts'
import { addPastedAnswers } from './paste.ts'
import { readProjectUploads, withProjects } from './project-file.ts'
import { loadPrinters } from './provision-fields.ts'
import { loadRemoved, noteRemoval, restoreItem } from './removed.ts'
import { type DraftStep, drawSteps, type FormStep, STEPS, stepLink } from './steps.ts'

export const draftPage: DeskPage = electionPage({
  path: 'draft',
  show: async (request, election) => {
    if (election.poll !== undefined) return goToPage('election', election.poll)
    const draft = await election.folder.draft.read()
    if (isSent(election, draft, request.now)) return showPublished(request, election)

    const { step, into, check, open } = request.query
    // A meeting has one form, and its review follows the list.
    if (draft.meeting)
      return goToPage('new-meeting', { draft: draft.uuid, ...(step === 'ballot' && { review: 'yes' }) })

    const faulty = check !== undefined && (await findFaultyStep(request, draft))
    const errors = (step === 'ballot' && refusedPictures.get(election.folder.path)) || {}
    const location = { ...formLocationOf(step, into), errors, open: Number(open) || undefined }
    return showForm(request, election, { draft, ...(faulty || location) })
  },
  submit,
})

async function showPublished(request: DeskPageRequest, election: DeskElection): Promise<DeskScreen> {
  const { texts, now } = request
  const { uuid, name, slowest, folder } = election
  const t = texts.draft
  const proofreader = await loadProofreader(folder)

  return {
    title: name,
    body: [
      paragraph(slowest ? t.isPublished : t.isSending),
      slowest && isChangeable(slowest, now) && buttonLine('changes', uuid, texts.plans.title, 'secondary'),
      proofreader !== '' && paragraph([t.wasProofRead, ' ', userText(proofreader)]),
      slowest ? await drawSubject(request, election) : buttonLine('publish', uuid, t.publishAgain),
    ],
  }
}

async function showForm(
  request: DeskPageRequest,
  { uuid, folder, progress }: DeskElection,
  shown: Pick<DraftView, 'draft' | 'errors'> & Partial<DraftView>,
): Promise<DeskScreen> {
  const { texts } = request
  const { draft, errors, step = 'details', into } = shown
  const list = step === 'ballot' && draft.paperHeads ? await loadAcceptedList(folder, progress) : undefined
  const form = drawDraftForm(texts, {
    version: versionOf(draft),
    ...shown,
    files: await loadFormFiles(draft, folder.path),
    printers: await loadPrinters(request, draft),
    voters: progress.voters?.voters,
    wards: list && wardColumns(list),
    removed: (await loadRemoved(folder))?.text,
  })

  const hasPreview = !into && (step === 'details' || step === 'ballot')
  return {
    title: into ? `${texts.draft.translate}: ${LANGUAGES[into].name}` : texts.draft.steps[step],
    errors,
    body: [
      drawSteps(texts, uuid, step),
      hasPreview ? block({ class: 'beside' }, [form, previewFrame(texts, uuid)]) : form,
    ],
  }
}

/** Finds the first of these steps that has problems. */
async function findFaultyStep(
  request: DeskPageRequest,
  draft: DraftContent,
  steps: readonly DraftStep[] = STEPS,
): Promise<Pick<DraftView, 'step' | 'errors'> | undefined> {
  const problems = await fetchDraftProblems(request, draft)
  for (const step of steps) {
    const ofStep = problems.filter((problem) => stepOf(problem) === step)
    if (ofStep.length > 0)
      return { step: step as FormStep, errors: toFieldErrors(request.texts, ofStep, draft) }
  }
  return undefined
}

async function submit(
  request: DeskPageRequest,
  election: DeskElection,
  posted: SubmittedForm,
): Promise<PageResponse> {
  const { texts, now } = request
  const { folder } = election
  const file = folder.draft
  const isQuiet = posted.does === 'quietly'
  const { step = 'ballot', into } = formLocationOf(posted.text('step'), posted.text('into'))
  const address = linkTo('draft', election.uuid, present({ step, into }))
  const before = await file.read()
  if (isSent(election, before, now)) return isQuiet ? autosaveResponse() : { goTo: address }

  // A button also takes in chosen files and pasted answers.
  if (!isQuiet) refusedPictures.delete(folder.path)
  const stored = isQuiet
    ? { form: posted, errors: {} }
    : await storeUploads(posted, texts, folder.path, before)
  const { form: filled, errors: unpasted } = isQuiet ? stored : addPastedAnswers(stored.form, texts)
  const refused = { ...stored.errors, ...unpasted }
  const uploads = await readProjectUploads(posted, texts, () =>
    applyDraftForm(withFields(filled, { does: 'save' }), before, request),
  )
  const errors = { ...refused, ...uploads.errors }
  const pictures = [...(await collectPictures(posted)), ...uploads.pictures]
  // Mistakes and pictures refer to the numbers in the form, so with them a button only saves.
  const isHeldUp = hasErrors(errors) || pictures.length > 0 || uploads.lists.size > 0
  const removed = posted.does === 'restore' && (await loadRemoved(folder))
  const pressed = removed ? restoreItem(filled, removed) : filled
  const form = isHeldUp ? withFields(filled, { does: 'save' }) : pressed

  const edit = (draft: DraftContent): DraftContent =>
    markedDraft(request, withProjects(applyDraftForm(form, draft, request), uploads))
  const open = Number(form.text('open')) || undefined
  const showAgain = (
    draft: DraftContent,
    errors: FieldErrors,
    version = versionOf(draft),
  ): Promise<DeskScreen> => showForm(request, election, { step, into, form, draft, errors, version, open })

  const seen = form.text('version')
  let saved: DraftContent | undefined
  try {
    saved = await saveDraft(file, { window: form.text('window'), seen, isQuiet }, edit)
  } catch (error) {
    // Saving failed, perhaps because the disk is full. The form keeps the text that the clerk typed.
    return isQuiet ? autosaveResponse() : showAgain(edit(before), { '': errorText(texts, error) }, seen)
  }

  if (isQuiet) return autosaveResponse(saved && versionOf(saved))
  if (saved === undefined) {
    const current = await file.read()
    return showAgain(edit(current), { '': texts.changedElsewhere }, versionOf(current))
  }
  const notes = joinImportNotes(errors, saved, uploads, texts)
  // A note on a list must not cost its pictures. It appears once they are ready.
  if (hasErrors(pictures.length > 0 ? refused : notes)) return showAgain(saved, notes)

  await noteRemoval(folder, form)
  if (pictures.length > 0) await addPictures(request, folder, pictures, notes)
  const focus = chooseFocus(form, saved)
  // The first number in an element's id is that of its question.
  const shown = Number(focus?.match(/\d+/) ?? open)
  const page = shown > 1 ? `${address}&open=${shown}` : address
  return (await leaveForm(request, election, form, saved)) ?? { goTo: focus ? `${page}#${focus}` : page }
}

/** Answers a button that leaves the form; undefined for all other buttons. */
async function leaveForm(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
  draft: DraftContent,
): Promise<PageResponse | undefined> {
  const { uuid } = election
  const [does, detail = ''] = form.does.split('-')
  if (does === 'look') return goToPage('draft-look', uuid)

  const offered = draft.electorates ? undefined : await storeUploadedList(request, election, 'voters', form)
  if (offered) await offerList(election, offered)
  if (offered || does === 'voters') return goToPage('voters', uuid)
  if (does === 'translate') return goToPage('draft', uuid, { into: detail })
  if (does === 'step') return { goTo: stepLink(uuid, STEPS[Number(detail)] ?? 'details') }
  if (does !== 'check') return undefined

  const { step = 'letters', into } = formLocationOf(form.text('step'), form.text('into'))
  if (into) return { goTo: stepLink(uuid, step) }
  // A correction is complete from the start.
  const next = (draft.corrects ?? election.progress.replaces) ? 'review' : STEPS[STEPS.indexOf(step) + 1]!
  const faulty = await findFaultyStep(request, draft, next === 'review' ? STEPS : [step])
  if (faulty) return showForm(request, election, { draft, ...faulty })

  // The first draft fills the gaps in the town's profile.
  const { telephone, timeZone } = draft
  if (step === 'details')
    await request.folder.settings.change((settings) => ({ telephone, timeZone, ...settings }))
  return { goTo: stepLink(uuid, next) }
}
