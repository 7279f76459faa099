/**
 * Sends each change of each control to the desk (`model/unsent.ts`), and fills the controls again when their form
 * is next shown. A control that the desk now draws with another value is left alone, because that fact is newer.
 * A form about a voter is filled only after a click, because a colleague could otherwise send a code to an address
 * that the clerk had doubted.
 */

import { unique } from '../../../../core/base/lists.ts'
import { Mutex } from '../../../../core/base/mutex.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { PUBLIC_PAGES } from '../../model/public-pages.ts'
import type { ControlEdit, FormEdits } from '../../model/unsent.ts'

/** Searches, and the forms that sign or that put keys aside. */
const FORMS_NOT_KEPT = '[name=plan], [type=search], [value=aside]'
/** Secrets, texts that can have voting codes, and confirmations that the clerk must give each time. */
const NOT_KEPT =
  '[type=hidden], [type=file], [type=password], [name=code], [name=returned], ' +
  '[name=trust], [name=complete], [name=settled], [name=acceptance]'

/** How long to wait after the last key press before saving. */
const TYPING_MS = 500
/** Maximum length of a text whose request can outlive the page. Browsers allow 64 kB for all such requests. */
const LASTING_LENGTH_MAX = 8000

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement

function isBox(control: Control): control is HTMLInputElement {
  return control.type === 'radio' || control.type === 'checkbox'
}

/** Returns the value of the controls with one name, as they are or as they were drawn. */
function readValue(group: readonly Control[], isDrawn = false): string {
  const values = group.map((control) => {
    if (isBox(control)) return (isDrawn ? control.defaultChecked : control.checked) ? control.value : ''
    if (!isDrawn) return control.value
    if (!(control instanceof HTMLSelectElement)) return control.defaultValue
    return ([...control.options].find((option) => option.defaultSelected) ?? control.options[0])?.value
  })
  return values.join('')
}

function fill(group: readonly Control[], value: string): void {
  for (const control of group) {
    control.classList.toggle('unsent', value !== readValue(group, true))
    if (isBox(control)) control.checked = control.value === value
    else if (!('options' in control) || [...control.options].some((option) => option.value === value))
      control.value = value
    unfold(control)
  }
}

function unfold(element: Element): void {
  for (let fold = element.closest('details'); fold; fold = fold.parentElement!.closest('details'))
    fold.open = true
}

function addHidden(form: HTMLFormElement, name: string, value: string): HTMLInputElement {
  return form.appendChild(Object.assign(document.createElement('input'), { type: 'hidden', name, value }))
}

/** Keeps the input of a form. `source` has the stored edits, and the line that offers them. */
export function keepInput(form: HTMLFormElement, source: HTMLElement): void {
  const data = source.dataset
  const path = form.getAttribute('action')!
  const id = form.dataset.form!
  addHidden(form, 'unsent', unique([id, ...(data.sent?.split(' ') ?? [])]).join(' '))
  const sender = addHidden(form, 'unsent-by', '')
  if (form.querySelector(FORMS_NOT_KEPT)) return

  const controls = [...form.querySelectorAll<Control>(`:is(input, textarea, select)[name]:not(${NOT_KEPT})`)]
  const stored: Readonly<Record<string, ControlEdit>> = JSON.parse(data.edits!)[id] ?? {}
  // A form that comes back with a mistake is drawn with the typed values, but has not stored them.
  const isAnswer = data.sent?.includes(id)
  const fields = unique(controls.map(({ name }) => name)).map((name) => {
    const group = controls.filter((control) => control.name === name)
    const drawn = readValue(group, true)
    const [earlier = drawn, typed = drawn] = Object.hasOwn(stored, name) ? stored[name]! : []
    // A proposal in another language is no newer fact.
    const before = !isAnswer && 'proposed' in group[0]!.dataset ? drawn : earlier
    // The clerk can type before this script has loaded.
    const isOffered = !isAnswer && before === drawn && typed !== drawn && readValue(group) === drawn
    const base = isAnswer ? before : drawn
    const saved = isOffered ? drawn : before === base ? typed : undefined
    return { name, group, base, saved, offer: isOffered ? typed : undefined }
  })

  let [window, turn] = [crypto.randomUUID(), 0]
  const saveEdits = async (): Promise<void> => {
    const changed = fields
      .map((field) => ({ field, value: readValue(field.group) }))
      .filter(({ field, value }) => value !== field.saved)
    if (changed.length === 0) return

    // Until the desk has answered, each request repeats these controls.
    for (const { field } of changed) field.saved = undefined
    const own = ++turn
    const edits = JSON.stringify({
      form: id,
      path,
      election: form.querySelector<Control>('[name=election]')?.value ?? '',
      edits: Object.fromEntries(
        changed.map(({ field, value }) => [field.name, value === field.base ? null : [field.base, value]]),
      ),
    } satisfies FormEdits)
    const body = new FormData()
    for (const [name, value] of Object.entries({ edits, 'unsent-by': window, turn }))
      body.set(name, `${value}`)
    await (
      await fetch('unsent', { method: 'POST', body, keepalive: edits.length < LASTING_LENGTH_MAX })
    ).json()
    if (own === turn) for (const { field, value } of changed) field.saved = value
  }

  const trySaving = (): Promise<void> => saveEdits().catch(ignoreError)
  const saveDraft = form.dataset.saves === undefined ? undefined : connectDraft(form)
  const status = form.querySelector<HTMLElement>('#saving')
  let typing: ReturnType<typeof setTimeout> | undefined
  let isUnsaved = false
  let saves = 0
  const save = async (): Promise<void> => {
    clearTimeout(typing)
    const own = ++saves
    const outcomes = await Promise.allSettled([saveEdits(), saveDraft?.()])
    if (own !== saves) return
    isUnsaved = outcomes[0].status === 'rejected'
    // Only a button sends a file.
    const hasFile = [...form.querySelectorAll<Control>('[type=file]')].some(({ value }) => value !== '')
    const text = outcomes.some(({ status }) => status === 'rejected') ? 'unsaved' : hasFile ? '' : 'saved'
    if (status) status.textContent = status.dataset[text] ?? ''
  }

  form.addEventListener('change', save)
  form.addEventListener('input', () => {
    clearTimeout(typing)
    if (status) status.textContent = ''
    saves++
    typing = setTimeout(save, TYPING_MS)
  })
  form.addEventListener('submit', () => {
    clearTimeout(typing)
    void trySaving()
    // The desk ignores late requests of a window whose form has done its work.
    sender.value = window
    window = crypto.randomUUID()
    isUnsaved = false
    for (const field of fields) field.saved = readValue(field.group)
  })
  addEventListener('beforeunload', (event) => {
    if (isUnsaved) event.preventDefault()
    else void trySaving()
  })

  const offered = fields.filter(({ offer }) => offer !== undefined)
  if (offered.length > 0) {
    const line = source.firstElementChild!.cloneNode(true) as HTMLElement
    const [bringBack, discard] = line.querySelectorAll('button')
    const fillAll = (isDiscarded: boolean): void => {
      for (const field of offered) {
        fill(field.group, isDiscarded ? field.base : field.offer!)
        field.saved = field.offer
      }
      ;(isDiscarded ? line : bringBack!).remove()
    }
    for (const button of [bringBack!, discard!])
      button.addEventListener('click', () => {
        fillAll(button === discard)
        offered[0]!.group[0]!.focus()
        void save()
      })
    form.prepend(line)
    unfold(form)
    if (PUBLIC_PAGES.test(path) || offered.every(({ name }) => name === 'pasted')) fillAll(false)
  }

  if (fields.some(({ group }) => readValue(group) !== readValue(group, true))) void save()
  else void trySaving()
}

/**
 * Returns a function that sends a draft's form without leaving the page, because preview and review show the stored
 * draft. After an edit, the links to the other steps send the form as a button does.
 */
function connectDraft(form: HTMLFormElement): () => Promise<void> {
  let isEdited = false
  form.addEventListener('input', () => {
    isEdited = true
  })
  for (const [i, step] of document.querySelectorAll('.draft-steps a').entries())
    step.addEventListener('click', (event) => {
      if (!isEdited) return
      event.preventDefault()
      const does = addHidden(form, 'does', `step-${i}`)
      form.requestSubmit()
      does.remove()
    })

  const saves = new Mutex()
  return () => {
    isEdited = true
    return saves.runExclusive(async () => {
      const body = new FormData(form)
      for (const [name, value] of [...body]) if (value instanceof File) body.delete(name)
      body.set('does', 'quietly')
      const { version } = await (await fetch(form.action, { method: 'POST', body })).json()
      if (version === undefined) throw new Error('another window has changed the draft')
      form.querySelector<Control>('[name=version]')!.value = version
      form.dispatchEvent(new Event('saved'))
    })
  }
}
