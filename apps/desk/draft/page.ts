/**
 * The page on which the clerk writes a draft. Every button saves the draft, and a script also saves it after
 * each change.
 */

import { foreign, html } from '../../office/html.ts'
import { readTime } from '../../office/reading/times.ts'
import { isChangeable } from '../changes/acts.ts'
import { mistakeInTrustees, printersOf } from '../digits/draft.ts'
import { electionPage } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { ElectionFolder } from '../folder/election.ts'
import { type JsonFile, versionOf } from '../folder/json-file.ts'
import { type Form, withFields } from '../forms.ts'
import { block, linkButton, panel, paragraph } from '../frame/components.ts'
import { workReport } from '../frame/working.ts'
import { withUploads } from '../look/fields.ts'
import { filesForForm } from '../look/files.ts'
import { addPictures, loosePictures, refusedPictures } from '../look/many-pictures.ts'
import { type Answer, linkTo, type Page, type Screen, type Visit } from '../page.ts'
import { markedDraft } from '../practice/mark.ts'
import { problemText } from '../problem.ts'
import { proofreaderOf } from '../trial/record.ts'
import { previewFrame } from '../trial/voters-page.ts'
import type { DraftContent } from './content.ts'
import { draftForm, draftFrom } from './form.ts'
import { mistakesOf } from './mistakes.ts'
import { focusAfter } from './order.ts'
import { type Amended, withPasted } from './paste.ts'
import { takesRules } from './surroundings.ts'
import { warningsOf } from './warnings.ts'

export const draftPage: Page = electionPage({
  path: 'draft',
  show: async (visit, election) => {
    if (election.poll !== undefined) return { goTo: linkTo('election', { election: election.poll }) }
    const draft = await election.folder.draft.read()
    if (isSent(election, draft, visit.now)) return fixed(visit, election)
    return writing(visit, draft, { mistakes: refusedPictures.get(election.folder.path) ?? {} })
  },
  take,
})

/**
 * Whether the draft might already have been sent to the network, in which case it must not change. If it is
 * still unpublished when voting is due to open, the clerk can edit it again, because the network would reject
 * the old draft by then.
 */
export function isSent({ journal, reading, poll }: ElectionVisit, draft: DraftContent, now: number): boolean {
  const opens = readTime(draft.opensAt, now, draft.timeZone)
  return (
    reading.value !== undefined ||
    poll !== undefined ||
    (journal.isPublishing && opens.ok && opens.value > now)
  )
}

async function fixed(
  { texts, now }: Visit,
  { uuid, name, reading, folder, custody }: ElectionVisit,
): Promise<Screen> {
  const t = texts.draft
  const record = reading.value?.record
  const isPublished = record !== undefined
  const proofreader = await proofreaderOf(folder)
  return {
    title: name,
    body: [
      panel(isPublished ? t.isPublished : t.isSending),
      isPublished &&
        isChangeable(record, now) &&
        paragraph(linkButton(linkTo('changes', { election: uuid }), texts.plans.title, 'secondary')),
      proofreader !== '' && paragraph(html`${t.wasProofRead} ${foreign(proofreader)}`),
      !isPublished && paragraph(linkButton(linkTo('publish', { election: uuid }), t.publishAgain)),
      custody,
    ],
  }
}

async function writing(
  visit: Visit,
  draft: DraftContent,
  { mistakes = {}, ...sent }: Partial<Amended>,
  version = versionOf(draft),
): Promise<Screen> {
  const { texts, now } = visit
  const files = await filesForForm(draft, new ElectionFolder(visit.folder, draft.uuid).path)
  const hasRules = await takesRules(visit)
  const t = texts.draft
  return {
    title: t.title,
    mistakes,
    body: [
      workReport(visit, linkTo('draft', { election: draft.uuid })),
      block({ class: 'beside' }, [
        draftForm(texts, {
          ...sent,
          files,
          draft,
          version,
          mistakes,
          hasRules,
          printers: await printersOf(visit, draft),
          warnings: warningsOf(draft, now),
        }),
        previewFrame(texts, draft.uuid),
      ]),
    ],
  }
}

async function take(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer> {
  const { texts, now } = visit
  const { draft: file } = election.folder
  const isQuiet = sent.text('does') === 'quietly'
  const address = linkTo('draft', { election: election.uuid })
  const before = await file.read()
  if (isSent(election, before, now)) return isQuiet ? quietAnswer() : { goTo: address }
  const { form: filled, mistakes } = isQuiet
    ? { form: sent, mistakes: {} }
    : await amended(visit, election.folder, sent)
  const pictures = await loosePictures(sent)
  // Mistakes and pictures refer to the numbers in the form, so with them a button only saves.
  const form =
    Object.keys(mistakes).length + pictures.length > 0 ? withFields(filled, { does: 'save' }) : filled
  const hasRules = await takesRules(visit)
  const edit = (draft: DraftContent): DraftContent =>
    markedDraft(visit, draftFrom(form, draft, texts, hasRules))
  let saved: DraftContent | undefined
  try {
    saved = await save(file, form, edit)
  } catch (error) {
    // Saving failed, perhaps because the disk is full. The form keeps the text that the clerk typed.
    if (isQuiet) return quietAnswer()
    const failure = { form, mistakes: { '': problemText(texts, error) } }
    return writing(visit, edit(before), failure, form.text('version'))
  }
  if (isQuiet) return quietAnswer(saved && versionOf(saved))
  if (saved === undefined) {
    const current = await file.read()
    return writing(
      visit,
      edit(current),
      { form, mistakes: { '': texts.changedElsewhere } },
      versionOf(current),
    )
  }
  const isChecked = form.text('does') === 'check'
  const found = isChecked
    ? { ...mistakesOf(saved, now, texts), ...(await mistakeInTrustees(visit, saved)) }
    : mistakes
  if (Object.keys(found).length > 0) return writing(visit, saved, { form, mistakes: found })
  if (isChecked) return { goTo: linkTo('publish', { election: election.uuid }) }
  if (form.text('does') === 'look') return { goTo: linkTo('draft-look', { election: election.uuid }) }
  if (pictures.length > 0) await addPictures(visit, election.folder, pictures)
  const focus = focusAfter(form, saved)
  return { goTo: focus === undefined ? address : `${address}#${focus}` }
}

/** Takes in pasted answers and chosen files. */
async function amended({ texts }: Visit, { path }: ElectionFolder, sent: Form): Promise<Amended> {
  refusedPictures.delete(path)
  const uploaded = await withUploads(sent, texts, path)
  const { form, mistakes } = withPasted(uploaded.form, texts)
  return { form, mistakes: { ...uploaded.mistakes, ...mistakes } }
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
function quietAnswer(version?: string): Answer {
  return { content: JSON.stringify({ version }), type: 'application/json' }
}
