/** Edits a draft at the desk as a browser does: each button sends all fields that the page has. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { draftProblems } from '../../../apps/desk/model/draft.ts'
import { toFieldErrors } from '../../../apps/desk/pages/draft/field-errors.ts'
import { drawDraftForm } from '../../../apps/desk/pages/draft/form.ts'
import { formOf, type SubmittedForm, withFields } from '../../../apps/desk/pages/forms.ts'
import type { DraftContent, DraftPresentation, QuestionTemplate } from '../../../apps/desk/store/draft.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { type DeskReply, type DeskScene, PASSPHRASE } from './desk.ts'
import { beginDraft, FORM_STEPS, formFields, WRITTEN, wholeForm, withoutStep } from './desk-drafts.ts'

/** Returns the fields of a form, with the options and ticks that a browser would send. */
export function allFields(page: string): Readonly<Record<string, string>> {
  const lists = [...page.matchAll(/<select id="([^"]+)"(.*?)<\/select>/gs)].map(([, name, options = '']) => {
    const [, value = ''] = /value="([^"]*)" selected/.exec(options) ?? /value="([^"]*)"/.exec(options) ?? []
    return [name, value]
  })
  const ticks = [...page.matchAll(/name="([^"]+)" value="([^"]*)" checked/g)].map((match) => match.slice(1))
  return { ...formFields(page), ...Object.fromEntries([...lists, ...ticks]) }
}

/** Draws all steps of a draft without a desk, and returns their form with these changes. */
export function formFor(draft: DraftContent, typed: Readonly<Record<string, string>>): SubmittedForm {
  const view = { draft, version: '', errors: {}, hasRules: true, printers: { chosen: '', options: [] } }
  const pages = FORM_STEPS.map((step) => drawDraftForm(TEXTS, { ...view, step }).text)
  return withFields(formOf(new FormData()), { ...allFields(withoutStep(pages.join(''))), ...typed })
}

/** Returns the names of the form fields that show a problem. */
export function wrongFields(draft: DraftContent, now = 0): readonly string[] {
  return Object.keys(toFieldErrors(TEXTS, draftProblems(draft, now), draft))
}

export interface DraftEditor {
  readonly election: string
  /** The draft's folder. */
  readonly path: string
  press(does: string, typed?: Readonly<Record<string, string | Uint8Array>>): Promise<DeskReply>
  /** Reads `draft.json`. */
  stored(): DraftContent & { readonly questions: readonly DraftPresentation[] }
  publish(): Promise<DeskReply>
}

export function editorOf({ browser, folder }: DeskScene, election: string): DraftEditor {
  const path = join(folder, 'elections', election)
  const stored: DraftEditor['stored'] = () => JSON.parse(readFileSync(join(path, 'draft.json'), 'utf8'))
  return {
    election,
    path,
    stored,
    press: async (does, typed) => {
      const text = await wholeForm(browser, election)
      return browser.send('draft', { ...allFields(text), ...typed, does })
    },
    publish: () => browser.send('publish', { election, name: stored().name, passphrase: PASSPHRASE }),
  }
}

/** Begins a draft that has its name, its dates and the text of its question. */
export async function anEditor(scene: DeskScene, template?: QuestionTemplate): Promise<DraftEditor> {
  const editor = editorOf(scene, (await beginDraft(scene.browser, template)).election!)
  await editor.press('save', WRITTEN)
  return editor
}

/** Copies an election, a poll or a series into a new draft. */
export async function aCopyOf(scene: DeskScene, from: string): Promise<DraftEditor> {
  const fields = formFields((await scene.browser.open(`new?from=${from}`)).text)
  await scene.browser.send('new', fields)
  return editorOf(scene, fields.election!)
}

/** Saves one step of a draft with these changes. */
export async function saveStep(
  { browser }: DeskScene,
  election: string,
  step: string,
  typed: object,
): Promise<DeskReply> {
  const { text } = await browser.open(`draft?election=${election}&step=${step}`)
  return browser.send('draft', { ...allFields(text), ...typed, does: 'save' })
}
