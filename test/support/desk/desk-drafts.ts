/** Drafts for tests of the clerk's desk, and the forms in which clerks write them. */
import type { DraftContent, PlainQuestion, QuestionTemplate } from '../../../apps/desk/store/draft.ts'
import type { DeskBrowser } from './desk.ts'

/** A complete draft. */
export const DRAFT: Omit<DraftContent, 'questions'> & { readonly questions: readonly PlainQuestion[] } = {
  uuid: '',
  name: 'The bridge',
  description: '',
  questions: [{ question: 'Shall it be built?', answers: ['Yes', 'No'], blank: true, min: 1, max: 1 }],
  opensAt: '2027-05-03 08:00',
  closesAt: '2027-05-14 18:00',
  timeZone: 'Europe/Athens',
  paper: false,
}

/** All days count from this moment, so that they fit together in a run that passes midnight. */
const LOADED_AT: number = Date.now()

/** Returns a day in the future, in the format of a form's date field. */
export const dayIn = (days: number): string =>
  new Date(LOADED_AT + days * 86_400_000).toISOString().slice(0, 10)

/** The values that a clerk types into the form of a draft. */
export const WRITTEN: Readonly<Record<string, string>> & { readonly name: string } = {
  name: 'The "old" <bridge>',
  'question-1': 'Shall it be rebuilt?',
  'opens-date': dayIn(20),
  'opens-time': '08:00',
  'closes-date': dayIn(30),
  'closes-time': '18:00',
  zone: 'Europe/Athens',
  paper: 'no',
}

/** Returns the fields of a page's forms with their prefilled values. */
export function formFields(html: string): Record<string, string> {
  const inputs = html.matchAll(/<input type="(?!checkbox|radio|file)[a-z]+"([^>]*)>/g)
  const unescaped = (text = ''): string =>
    text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&gt;', '>')
  const attribute = (tag: string, name: string): string =>
    unescaped(new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1])
  return {
    ...Object.fromEntries(
      [...inputs].map(([, tag = '']) => [attribute(tag, 'name'), attribute(tag, 'value')]),
    ),
    ...Object.fromEntries(
      [...html.matchAll(/<textarea([^>]*)>([^<]*)</g)].map(([, tag = '', text = '']) => [
        attribute(tag, 'name'),
        unescaped(text),
      ]),
    ),
  }
}

/** Begins an election, and returns its id and the fields of its draft. */
export async function beginDraft(
  browser: DeskBrowser,
  template: QuestionTemplate = 'yes-no',
): Promise<Record<string, string>> {
  const { election = '' } = formFields((await browser.open('new')).text)
  await browser.send('new', { election, template })
  const { text } = await browser.send('new', { election, template: 'one' })
  return formFields(withoutStep(text) + (await wholeForm(browser, election, ['ballot'])))
}

export const FORM_STEPS = ['details', 'voters', 'ballot', 'letters'] as const

/** Removes the name of a form's step. The desk then takes the form for the whole draft. */
export const withoutStep = (page: string): string =>
  page.replace(/<input type="hidden" name="step"[^>]*>/g, '')

/** Returns the pages of a draft's steps as one form. */
export async function wholeForm(
  browser: DeskBrowser,
  election = '',
  steps: readonly string[] = FORM_STEPS,
): Promise<string> {
  const pages = await Promise.all(
    steps.map((step) => browser.open(`draft?election=${election}&step=${step}`)),
  )
  return withoutStep(pages.map(({ text }) => text).join(''))
}

/** Writes a complete draft, and returns its id. */
export async function aDraftAtTheDesk(
  browser: DeskBrowser,
  more: Readonly<Record<string, string>> = {},
): Promise<string> {
  const fields = await beginDraft(browser)
  await browser.send('draft', { ...fields, ...WRITTEN, ...more, does: 'save' })
  return fields.election!
}
