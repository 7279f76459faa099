/**
 * The page on which the clerk writes a draft. Every button saves the draft, and a script also saves it after
 * each change.
 */

import { isChangeable } from '../../../office/changes/scope.ts'
import { html, userText } from '../../../office/html.ts'
import { readTime } from '../../../office/reading/times.ts'
import type { DeskElection } from '../../model/situation.ts'
import { takesRules } from '../../model/surroundings.ts'
import { proofreaderOf } from '../../store/checks.ts'
import type { DraftContent } from '../../store/draft.ts'
import { ElectionFolder } from '../../store/election.ts'
import { type JsonFile, versionOf } from '../../store/json-file.ts'
import { withUploads } from '../appearance/fields.ts'
import { filesForForm } from '../appearance/files.ts'
import { addPictures, loosePictures, refusedPictures } from '../appearance/many-pictures.ts'
import { electionPage } from '../elections/election-page.ts'
import { electionSummary } from '../elections/summary.ts'
import { type Form, withFields } from '../forms.ts'
import { block, linkButton, panel, paragraph } from '../frame/components.ts'
import { problemText } from '../frame/problem.ts'
import { workReport } from '../frame/working.ts'
import { linkTo, type Page, type PageRequest, type PageResponse, type Screen } from '../page.ts'
import { markedDraft } from '../practice/mark.ts'
import { mistakeInTrustees, printersOf } from '../return-codes/draft.ts'
import { previewFrame } from '../trial/voters-page.ts'
import { draftForm, draftFrom } from './form.ts'
import { mistakesOf } from './mistakes.ts'
import { focusAfter } from './order.ts'
import { type Amended, withPasted } from './paste.ts'
import { warningsOf } from './warnings.ts'

export const draftPage: Page = electionPage({
  path: 'draft',
  show: async (request, election) => {
    if (election.poll !== undefined) return { goTo: linkTo('election', { election: election.poll }) }
    const draft = await election.folder.draft.read()
    if (isSent(election, draft, request.now)) return fixed(request, election)
    return writing(request, draft, { errors: refusedPictures.get(election.folder.path) ?? {} })
  },
  submit,
})

/**
 * Whether the draft might already have been sent to the network, in which case it must not change. If it is
 * still unpublished when voting is due to open, the clerk can edit it again, because the network would reject
 * the old draft by then.
 */
export function isSent({ journal, reading, poll }: DeskElection, draft: DraftContent, now: number): boolean {
  const opens = readTime(draft.opensAt, now, draft.timeZone)
  return (
    reading.value !== undefined ||
    poll !== undefined ||
    (journal.isPublishing && opens.ok && opens.value > now)
  )
}

async function fixed(request: PageRequest, election: DeskElection): Promise<Screen> {
  const { texts, now } = request
  const { uuid, name, reading, folder } = election
  const t = texts.draft
  const record = reading.value?.record
  const isPublished = record !== undefined
  const terms = record && (await electionSummary(request, election, { hasSeenBallot: false }))
  const proofreader = await proofreaderOf(folder)
  return {
    title: name,
    body: [
      panel(isPublished ? t.isPublished : t.isSending),
      isPublished &&
        isChangeable(record, now) &&
        paragraph(linkButton(linkTo('changes', { election: uuid }), texts.plans.title, 'secondary')),
      proofreader !== '' && paragraph(html`${t.wasProofRead} ${userText(proofreader)}`),
      !isPublished && paragraph(linkButton(linkTo('publish', { election: uuid }), t.publishAgain)),
      terms?.summary,
      terms?.more,
    ],
  }
}

async function writing(
  request: PageRequest,
  draft: DraftContent,
  { errors = {}, ...sent }: Partial<Amended>,
  version = versionOf(draft),
): Promise<Screen> {
  const { texts, now } = request
  const files = await filesForForm(draft, new ElectionFolder(request.folder, draft.uuid).path)
  const hasRules = await takesRules(request)
  const t = texts.draft
  return {
    title: t.title,
    errors,
    body: [
      workReport(request, linkTo('draft', { election: draft.uuid })),
      block({ class: 'beside' }, [
        draftForm(texts, {
          ...sent,
          files,
          draft,
          version,
          errors,
          hasRules,
          printers: await printersOf(request, draft),
          warnings: warningsOf(draft, now),
        }),
        previewFrame(texts, draft.uuid),
      ]),
    ],
  }
}

async function submit(request: PageRequest, election: DeskElection, posted: Form): Promise<PageResponse> {
  const { texts, now } = request
  const { draft: file } = election.folder
  const isQuiet = posted.text('does') === 'quietly'
  const address = linkTo('draft', { election: election.uuid })
  const before = await file.read()
  if (isSent(election, before, now)) return isQuiet ? quietAnswer() : { goTo: address }
  const { form: filled, errors } = isQuiet
    ? { form: posted, errors: {} }
    : await amended(request, election.folder, posted)
  const pictures = await loosePictures(posted)
  // Mistakes and pictures refer to the numbers in the form, so with them a button only saves.
  const form =
    Object.keys(errors).length + pictures.length > 0 ? withFields(filled, { does: 'save' }) : filled
  const hasRules = await takesRules(request)
  const edit = (draft: DraftContent): DraftContent =>
    markedDraft(request, draftFrom(form, draft, texts, hasRules))
  let saved: DraftContent | undefined
  try {
    saved = await save(file, form, edit)
  } catch (error) {
    // Saving failed, perhaps because the disk is full. The form keeps the text that the clerk typed.
    if (isQuiet) return quietAnswer()
    const failure = { form, errors: { '': problemText(texts, error) } }
    return writing(request, edit(before), failure, form.text('version'))
  }
  if (isQuiet) return quietAnswer(saved && versionOf(saved))
  if (saved === undefined) {
    const current = await file.read()
    return writing(
      request,
      edit(current),
      { form, errors: { '': texts.changedElsewhere } },
      versionOf(current),
    )
  }
  const isChecked = form.text('does') === 'check'
  const found = isChecked
    ? { ...mistakesOf(saved, now, texts), ...(await mistakeInTrustees(request, saved)) }
    : errors
  if (Object.keys(found).length > 0) return writing(request, saved, { form, errors: found })
  if (isChecked) return { goTo: linkTo('publish', { election: election.uuid }) }
  if (form.text('does') === 'look') return { goTo: linkTo('draft-look', { election: election.uuid }) }
  if (pictures.length > 0) await addPictures(request, election.folder, pictures)
  const focus = focusAfter(form, saved)
  return { goTo: focus === undefined ? address : `${address}#${focus}` }
}

/** Takes in pasted answers and chosen files. */
async function amended({ texts }: PageRequest, { path }: ElectionFolder, posted: Form): Promise<Amended> {
  refusedPictures.delete(path)
  const uploaded = await withUploads(posted, texts, path)
  const { form, errors } = withPasted(uploaded.form, texts)
  return { form, errors: { ...uploaded.errors, ...errors } }
}

/**
 * Maps each draft's path to the browser window that saved it last. That window is allowed to send an outdated
 * version, because the clerk may submit the form before the response to an autosave has arrived.
 */
const lastSaved = new Map<string, { readonly window: string; readonly version: string }>()

/**
 * Saves a form. Returns undefined if another window has saved different content since this form was drawn.
 */
async function save(
  file: JsonFile<DraftContent>,
  form: Form,
  edit: (draft: DraftContent) => DraftContent,
): Promise<DraftContent | undefined> {
  const isQuiet = form.text('does') === 'quietly'
  let isLate = false
  // Compare the versions and save in one step, because an autosave and a button can send the form at the same
  // time.
  const saved = await file.change((current) => {
    const version = versionOf(current)
    const window = form.text('window')
    const last = lastSaved.get(file.path)
    const wanted = edit(current)
    const isOwn = form.text('version') === version || (last?.window === window && last.version === version)
    isLate = !isOwn && versionOf(wanted) !== version
    if (isLate) return current
    // If a button submitted the form, forget the window, so that a delayed autosave from that window cannot
    // overwrite the draft.
    lastSaved.set(file.path, { window: isQuiet ? window : '', version: versionOf(wanted) })
    return wanted
  })
  return isLate ? undefined : saved
}

/**
 * Answers an autosave with the draft's new version. An answer without a version means that nothing was saved.
 */
function quietAnswer(version?: string): PageResponse {
  return { content: JSON.stringify({ version }), type: 'application/json' }
}
