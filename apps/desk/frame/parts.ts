/** Parts of pages: fields, buttons, lists of mistakes. All texts are escaped. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html, type Part, typed } from '../../office/html.ts'
import type { Mistakes } from '../page.ts'

/** A field of a form. Its name is also its id. */
export interface Field {
  readonly name: string
  readonly label: string
  readonly hint?: string
  readonly value?: string
  readonly type?: 'text' | 'password' | 'date' | 'time' | 'number' | 'file' | 'search'
  /** Number of lines; more than one makes a large field. */
  readonly lines?: number
  /** Attributes such as `min` and `autocomplete`. */
  readonly more?: Readonly<Record<string, string | number>>
}

/** A label, what helps to fill in the field, what is wrong with it, and the field. */
export function field(
  { name, label, hint, value, type = 'text', lines = 1, more = {} }: Field,
  mistakes: Mistakes = {},
): Html {
  const mistake = mistakes[name]
  const about = [hint === undefined ? '' : `${name}-hint`, mistake === undefined ? '' : `${name}-mistake`]
    .join(' ')
    .trim()
  const attributes = html`${attributesOf({
    id: name,
    name,
    ...(about !== '' && { 'aria-describedby': about }),
    ...(mistake !== undefined && { 'aria-invalid': 'true' }),
    ...(type === 'password' && { autocomplete: 'current-password' }),
    ...more,
  })}`
  return html`<label class="field" for="${name}">${label}</label>
${hint === undefined ? undefined : html`<span class="hint" id="${name}-hint">${hint}</span>`}
${mistakeAt(name, mistakes)}
${
  lines > 1
    ? html`<textarea${attributes} rows="${lines}" dir="auto">${typed(newLineBefore(value))}</textarea>`
    : html`<input type="${type}"${attributes}${value === undefined ? undefined : html` value="${typed(value)}"`}${type === 'text' || type === 'search' ? attributesOf({ dir: 'auto' }) : undefined}>`
}`
}

/** Asks for the passphrase of an office's key. The hidden name lets password programs tell the keys apart. */
export function passphraseField(texts: Texts, office: string, mistakes: Mistakes): Html {
  return html`<input type="text" name="username" value="${office}" autocomplete="username" hidden>
${field({ name: 'passphrase', label: texts.passphrase, hint: texts.passphraseHint, type: 'password' }, mistakes)}`
}

/** Browsers leave out the first new line in a text field. */
function newLineBefore(value = ''): string {
  return value.startsWith('\n') ? `\n${value}` : value
}

/** Attributes with a blank before each. */
export function attributesOf(values: Readonly<Record<string, string | number>>): Html {
  return html`${Object.entries(values).map(([name, value]) => html` ${name}="${value}"`)}`
}

/** What is wrong with a field, beside it. */
export function mistakeAt(name: string, mistakes: Mistakes): Html | undefined {
  const mistake = mistakes[name]
  return mistake === undefined
    ? undefined
    : html`<span class="mistake" id="${name}-mistake">${mistake}</span>`
}

/** Lists all mistakes at the top of a page. Each leads to its field. */
export function mistakeSummary(texts: Texts, mistakes: Mistakes): Html | undefined {
  const all = Object.entries(mistakes)
  if (all.length === 0) return undefined
  return html`<section class="mistakes" id="mistakes" tabindex="-1" aria-labelledby="mistakes-heading">
<h2 id="mistakes-heading">${texts.mistakes}</h2>
<ul>${all.map(([name, text]) => html`<li>${name === '' ? text : html`<a href="#${name}">${text}</a>`}</li>`)}</ul>
</section>`
}

/** A choice among a few things. The row of each is the label of its button. */
export interface Choices {
  readonly name: string
  readonly legend: string
  readonly hint?: string
  readonly value?: string
  readonly options: readonly { readonly value: string; readonly text: Part; readonly hint?: Part }[]
}

export function choices({ name, legend, hint, value, options }: Choices, mistakes: Mistakes = {}): Html {
  return html`<fieldset id="${name}"><legend class="field">${legend}</legend>
${hint === undefined ? undefined : html`<span class="hint">${hint}</span>`}${mistakeAt(name, mistakes)}
${options.map(
  (
    option,
  ) => html`<label class="choice"><input type="radio" name="${name}" value="${option.value}"${option.value === value ? html` checked` : undefined}>
<span>${option.text}${option.hint === undefined ? undefined : html`<br><span class="quiet">${option.hint}</span>`}</span></label>
`,
)}</fieldset>`
}

/** A form that is posted. `to` is relative to the other pages. */
export function form(to: string, content: Part, more: Readonly<Record<string, string>> = {}): Html {
  return html`<form method="post" action="${to}" novalidate${attributesOf(more)}>
${content}
</form>`
}

/** A form with files. */
export function fileForm(to: string, content: Part): Html {
  return form(to, content, { enctype: 'multipart/form-data' })
}

export function hidden(name: string, value: string): Html {
  return html`<input type="hidden" name="${name}" value="${typed(value)}">`
}

/** A button that sends the form. With `does`, the form says which button it was. */
export function button(text: string, does?: string, kind?: 'secondary' | 'plain'): Html {
  return html`<button type="submit"${attributesOf({ ...(does !== undefined && { name: 'does', value: does }), ...(kind && { class: kind }) })}>${text}</button>`
}

/** Buttons and links side by side. */
export function actions(...parts: readonly Part[]): Html {
  return html`<div class="actions">${parts}</div>`
}

/** Names and values. */
export function facts(rows: readonly (readonly [Part, Part])[]): Html {
  return html`<dl class="facts">${rows.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`
}

/** A text to send to somebody. A button copies it; without scripts, people select it. */
export function readyText(texts: Texts, id: string, label: string, text: string): Html {
  return html`<label class="field" for="${id}">${label}</label>
<textarea id="${id}" class="ready" rows="${Math.min(14, text.split('\n').length + 4)}" readonly dir="auto">${text}</textarea>
<button type="button" class="secondary" data-copies="${id}" data-copied="${texts.copied}" hidden>${texts.copy}</button>`
}
