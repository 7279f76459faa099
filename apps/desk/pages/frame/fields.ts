/** Form components: fields, buttons and lists of error messages. All text is HTML-escaped. */

import { compact } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, type HtmlPart, html, typed } from '../../../office/base/format/html.ts'
import { versionOf } from '../../store/json-file.ts'
import type { FieldErrors } from '../page.ts'
import {
  attributesOf,
  details,
  heading,
  link,
  list,
  type PageContent,
  section,
  stack,
  type TagAttributes,
  tagged,
  withDetailBelow,
} from './components.ts'

/**
 * Draws a form that is posted to the desk page at the path `to`. Its hidden fields and its first button give it the
 * id under which the desk keeps its input. So a form about another person or an older state has other input.
 */
export function postForm(to: string, content: PageContent, more?: TagAttributes): Html {
  const fields = stack(content)
  const id = versionOf([
    to,
    fields.text.match(/<input type="hidden" name=.*?>/gs),
    /name="does" value="[^"]*/.exec(fields.text),
  ])
  return html`<form method="post" action="${to}" novalidate${attributesOf({ 'data-form': id, ...more })}>
${fields}
</form>`
}

const WITH_FILES: TagAttributes = { enctype: 'multipart/form-data' }

export function fileForm(to: string, content: PageContent, more?: TagAttributes): Html {
  return postForm(to, content, { ...WITH_FILES, ...more })
}

/** Draws a form for an `electionPage`, with the hidden field that names the election. */
export function electionForm(to: string, uuid: string, content: PageContent, more?: TagAttributes): Html {
  return postForm(to, [hidden('election', uuid), content], more)
}

export function electionFileForm(to: string, uuid: string, content: PageContent): Html {
  return electionForm(to, uuid, content, WITH_FILES)
}

export function hidden(name: string, value: string): Html {
  return html`<input type="hidden" name="${name}" value="${typed(value)}">`
}

/** Draws a hidden field whose value differs at each visit. It is no part of the form's id. */
export function hiddenNonce(name: string, value: string): Html {
  return html`<input type="hidden" data-nonce name="${name}" value="${value}">`
}

export function hiddenFields(values: Readonly<Record<string, string>>): Html {
  return stack(Object.entries(values).map(([name, value]) => hidden(name, value)))
}

/** Draws a submit button. `does` is the name of the page action that handles the form. */
export function button(
  text: HtmlPart,
  does?: string,
  kind?: 'secondary' | 'plain',
  more?: TagAttributes,
): Html {
  return tagged('button', text, { type: 'submit', name: does && 'does', value: does, class: kind, ...more })
}

/**
 * Draws a small button for a row of a list. Screen readers announce `label` instead of `text`, so `label`
 * must also say which row the button belongs to.
 */
export function rowButton(text: string, label: string, does?: string): Html {
  return button(text, does, 'plain', { 'aria-label': label })
}

/** A field of a form. Its name is also its id. */
export interface FormField {
  readonly name: string
  readonly label: string
  readonly hint?: string
  readonly value?: string
  readonly type?: 'text' | 'password' | 'date' | 'time' | 'number' | 'file' | 'search'
  /** The number of lines. A field with more than one line is drawn as a `textarea`. */
  readonly lines?: number
  /** Attributes such as `min` and `autocomplete`. */
  readonly more?: TagAttributes
}

/**
 * The kind of field for a small whole number. In a field of the type `number`, a browser would drop keys, change the
 * value at a turn of the mouse wheel, and send nothing for a text that it cannot read.
 */
export const COUNT = { more: { class: 'short', inputmode: 'numeric' } } as const

/** The attributes of a field for an id or an address, which the browser must not complete or correct. */
export const VERBATIM: TagAttributes = { autocomplete: 'off', spellcheck: 'false', autocapitalize: 'none' }

/** The kind of field whose proposed text depends on the language. Typed text comes back even if the proposal differs. */
export const PROPOSED = { more: { 'data-proposed': true } } as const

/** The kind of field for an id that an operator reads aloud. */
export const DICTATED = { lines: 2, more: { ...VERBATIM, class: 'id' } } as const

/** The kind of field for a passphrase that the browser must not fill in. */
export const OTHER_PASSPHRASE = { type: 'password', more: { autocomplete: 'new-password' } } as const

/** Draws a field below its label, its hint and its error message. */
export function field(
  { name, label, hint, value, type = 'text', lines = 1, more }: FormField,
  errors: FieldErrors = {},
): Html {
  const isWrong = errors[name] !== undefined
  const about = compact([hint !== undefined && `${name}-hint`, isWrong && `${name}-mistake`]).join(' ')
  const attributes = attributesOf({
    id: name,
    name,
    'aria-describedby': about || undefined,
    'aria-invalid': isWrong && 'true',
    ...(type === 'password' && { autocomplete: 'current-password' }),
    ...more,
  })
  const content = value === undefined ? undefined : html` value="${typed(value)}"`
  const direction = attributesOf({ dir: (type === 'text' || type === 'search') && 'auto' })
  // Browsers drop the first line break in a `textarea`.
  const text = typed((value ?? '').replace(/^\n/, '\n\n'))

  return stack([
    labelFor(name, label),
    hint !== undefined && html`<span class="hint" id="${name}-hint">${hint}</span>`,
    errorAt(name, errors),
    lines > 1
      ? html`<textarea${attributes} rows="${lines}" dir="auto">${text}</textarea>`
      : html`<input type="${type}"${attributes}${content}${direction}>`,
  ])
}

export function fileField(name: string, label: string, errors: FieldErrors): Html {
  return field({ name, label, type: 'file' }, errors)
}

export function labelFor(id: string, label: string): Html {
  return html`<label class="field" for="${id}">${label}</label>`
}

/** Draws the error message of a field, if it has one. */
export function errorAt(name: string, errors: FieldErrors): Html | undefined {
  const mistake = errors[name]
  if (mistake === undefined) return undefined
  return html`<span class="mistake" id="${name}-mistake">${mistake}</span>`
}

/** Folds fields away, unless one of them has an error. */
export function foldedFields(summary: HtmlPart, content: PageContent, isOpen = false): Html {
  const fields = stack(content)
  return details(summary, fields, isOpen || hasMistake(fields))
}

/** Whether one of these fields has an error message. */
export function hasMistake(fields: Html): boolean {
  return fields.text.includes('<span class="mistake"')
}

/** Lists all error messages at the top of a page. Each message links to its field. */
export function errorSummary(texts: Texts, errors: FieldErrors): Html | undefined {
  const items = Object.entries(errors).map(([name, text]) => (name === '' ? text : link(`#${name}`, text)))
  if (items.length === 0) return undefined
  return section({ class: 'mistakes', id: 'mistakes', tabindex: -1, 'aria-labelledby': 'mistakes-heading' }, [
    heading(texts.mistakes, { id: 'mistakes-heading' }),
    list(items),
  ])
}

/** A group of radio buttons. */
export interface RadioGroup {
  readonly name: string
  readonly legend: string
  readonly hint?: string
  readonly value?: string
  readonly options: readonly { readonly value: string; readonly text: HtmlPart; readonly hint?: HtmlPart }[]
}

export function choices(group: RadioGroup, errors: FieldErrors = {}): Html {
  const { name, value, options } = group
  const rows = options.map(({ text, hint, value: own }) =>
    choice(hint === undefined ? text : withDetailBelow(text, hint), {
      type: 'radio',
      name,
      value: own,
      checked: own === value,
    }),
  )
  return fieldset(group, rows, errors)
}

export function checkbox(name: string, label: string, isChecked: boolean): Html {
  return choice(label, { type: 'checkbox', name, value: 'yes', checked: isChecked })
}

function choice(label: HtmlPart, input: TagAttributes): Html {
  return html`<label class="choice"><input${attributesOf(input)}> <span>${label}</span></label>`
}

/** Draws the boxes of one field below its legend, its hint and its error message. */
export function fieldset(
  {
    name,
    legend,
    hint,
  }: { readonly name: string; readonly legend: string; readonly hint?: string | undefined },
  boxes: PageContent,
  errors: FieldErrors,
): Html {
  const content = [hint && html`<span class="hint">${hint}</span>`, errorAt(name, errors), boxes]
  return html`<fieldset id="${name}"><legend class="field">${legend}</legend>
${stack(content)}</fieldset>`
}

/** Returns the attributes that tie a field to its error message, if it has one. */
export function errorAttributes(name: string, errors: FieldErrors): TagAttributes {
  return errors[name] === undefined ? {} : { 'aria-invalid': 'true', 'aria-describedby': `${name}-mistake` }
}

/** A drop-down list. The caller must draw a label that refers to the list's `id`. */
export interface SelectField {
  readonly id: string
  readonly name: string
  readonly chosen: string
  readonly options: readonly { readonly value: string; readonly text: string; readonly lang?: string }[]
}

export function select({ id, name, chosen, options }: SelectField, more?: TagAttributes): Html {
  const rows = options.map(({ value, text, lang }) =>
    tagged('option', text, { value, lang, selected: value === chosen }),
  )
  return tagged('select', rows, { id, name, ...more })
}

/** Draws a drop-down list below its label and its error message. Its name is also its id. */
export function selectField(
  list: Omit<SelectField, 'id'> & Pick<FormField, 'label'>,
  errors: FieldErrors = {},
): Html {
  const { name, label } = list
  return stack([
    labelFor(name, label),
    errorAt(name, errors),
    select({ ...list, id: name }, errorAttributes(name, errors)),
  ])
}

/** Draws a border around the fields of one question. */
export function fieldGroup(legend: Html, content: PageContent): Html {
  return tagged('fieldset', [tagged('legend', legend), stack(content)], { class: 'part' })
}

/** Draws a prepared text that the clerk can send to others. The button that copies it needs JavaScript. */
export function readyText(texts: Texts, id: string, label: string, text: string): Html {
  const rows = Math.min(14, text.split('\n').length + 4)
  const copies = attributesOf({ 'data-copies': id, 'data-copied': texts.copied })

  return stack([
    labelFor(id, label),
    html`<textarea id="${id}" class="ready" rows="${rows}" readonly dir="auto">${text}</textarea>`,
    html`<button type="button" class="secondary"${copies} hidden>${texts.copy}</button>`,
  ])
}
