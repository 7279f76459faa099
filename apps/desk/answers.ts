/**
 * Keeps the answers to forms in memory, so that the server can redirect after every POST. The browser then gets each
 * page by a GET, and "Back" and "Reload" never send a form again. An answer's address has a random id in place of
 * the form's fields, because the browser's history must hold no name and no code.
 */
import { randomUUID } from 'node:crypto'
import { ANSWERS_MAX } from './limits.ts'
import { type SubmittedForm, withFields } from './pages/forms.ts'
import { type DeskScreen, linkTo } from './pages/page.ts'

/** The screen that has answered a form, or a form that only reads, and that the page answers anew at each visit. */
export type FormAnswer = { readonly screen: DeskScreen } | { readonly form: SubmittedForm }

/** The fields that say which page a form belongs to. They lead to that page once the answer is forgotten. */
const PAGE_FIELDS: readonly string[] = ['election', 'act', 'mailing', 'request', 'what']

export class FormAnswers {
  readonly #kept = new Map<string, { answer: FormAnswer; readonly until: number; isShown: boolean }>()

  /** Keeps an answer to a form of the page `path`, at most until the time `until`, and returns its address. */
  keep(path: string, form: SubmittedForm, answer: FormAnswer, until: number): string {
    const id = randomUUID()
    this.#kept.set(id, { answer, until, isShown: false })
    if (this.#kept.size > ANSWERS_MAX) this.#kept.delete(this.#kept.keys().next().value!)

    const fields = PAGE_FIELDS.map((name) => [name, form.text(name)] as const)
    const known = fields.filter(([, value]) => /^[\w-]{1,64}$/.test(value))
    return linkTo(path, { ...Object.fromEntries(known), answer: id })
  }

  /** Returns the answer for a visit of its address; undefined if it is forgotten. */
  visit(id: string, now: number): FormAnswer | undefined {
    for (const [oldId, { until }] of this.#kept) if (now >= until) this.#kept.delete(oldId)
    const entry = this.#kept.get(id)
    if (entry === undefined) return undefined

    const { answer } = entry
    entry.isShown = true
    // Only a click repeats a button's action, such as the look-up of whether a person has voted.
    if ('form' in answer) entry.answer = { form: withFields(answer.form, { does: '' }) }
    return answer
  }

  /** Forgets the screens that the clerk has seen. After a change they can be wrong, or show locked or deleted names. */
  forgetScreens(): void {
    for (const [id, { answer, isShown }] of this.#kept)
      if (isShown && 'screen' in answer) this.#kept.delete(id)
  }
}
