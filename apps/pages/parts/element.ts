/** Creates the elements of a page. Strings always become text nodes and are never parsed as HTML. */

import type { Translations } from '../../../client/queries/translations.ts'
import { translationOf } from './original.ts'

/**
 * The content of an element. `undefined` and `false` are skipped, so a child can be conditional. A list stands
 * for its items.
 */
export type ElementChild = Node | string | undefined | false | readonly ElementChild[]

type Listeners = {
  readonly [K in keyof HTMLElementEventMap as `on${K}`]?: (event: HTMLElementEventMap[K]) => void
}

/**
 * Attributes by their HTML names. `true` sets an attribute without a value. `undefined` and `false` omit the
 * attribute.
 */
export type ElementAttributes = Readonly<Record<string, unknown>> & Listeners

/** Creates an element. Attributes whose names begin with `on` are event listeners. */
export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  attributes: ElementAttributes = {},
  ...children: readonly ElementChild[]
): HTMLElementTagNameMap[K] {
  const created = document.createElement(tag)
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined || value === false) continue
    if (typeof value === 'function') created.addEventListener(name.slice(2), value as EventListener)
    else created.setAttribute(name, value === true ? '' : String(value))
  }

  created.append(...present(children))
  return created
}

/** Returns the children as one list, without `undefined` and `false`. */
export function present(children: readonly ElementChild[]): (Node | string)[] {
  const flat = (children as readonly unknown[]).flat(Infinity)
  return flat.filter((child) => child !== undefined && child !== false) as (Node | string)[]
}

/** Creates an element whose only attribute is its class. */
export function styled<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className: string | false | undefined,
  ...children: readonly ElementChild[]
): HTMLElementTagNameMap[K] {
  return element(tag, { class: className }, children)
}

/** Returns a function that creates elements with this tag and class. */
function preset(tag: keyof HTMLElementTagNameMap, className?: string) {
  return (...children: ElementChild[]): HTMLElement => styled(tag, className, children)
}

export const div = preset('div')
export const span = preset('span')
export const h1 = preset('h1')
export const h2 = preset('h2')
export const h3 = preset('h3')
export const legend = preset('legend')
export const ul = preset('ul')
export const factList = preset('dl', 'facts')
export const li = preset('li')
export const bold = preset('strong')
export const paragraph = preset('p')
export const lead = preset('p', 'lead')
export const panel = preset('p', 'panel')
export const quietSpan = preset('span', 'quiet')
export const quietLine = preset('p', 'quiet')
export const actionsLine = preset('p', 'actions')
export const mistakeLine = preset('p', 'mistake')
export const waitingLine = preset('p', 'waiting')
export const waitingLead = preset('p', 'waiting lead')
/** Creates a paragraph for a code or an address, which people copy character by character. */
export function exactLine(text: string): HTMLElement {
  return element('p', EXACT, text)
}

/** Creates a paragraph for each line. */
export function paragraphs(lines: readonly string[]): HTMLElement[] {
  return lines.map((line) => paragraph(line))
}

export function link(href: string, text: ElementChild): HTMLElement {
  return element('a', { href }, text)
}

/** Creates the label above the field with this id. */
export function fieldLabel(id: string, text: string): HTMLElement {
  return element('label', { for: id, class: 'field' }, text)
}

/** Creates an entry of a `dl`. */
export function definition(name: ElementChild, ...value: ElementChild[]): HTMLElement {
  return div(element('dt', {}, name), element('dd', {}, value))
}

/** Creates a section that is folded at first. */
export function disclosure(
  summary: string,
  content: ElementChild,
  attributes?: ElementAttributes,
): HTMLElement {
  return element('details', attributes, element('summary', {}, summary), content)
}

/** The attributes of a button that looks like a link, and of one beside the main button. */
export const PLAIN = { class: 'plain' } as const
export const SECONDARY = { class: 'secondary' } as const

/** The attributes of a text that keeps its own direction, and that the browser must not translate. */
export const AS_WRITTEN = { dir: 'auto', translate: 'no' } as const

/** The attributes of a text that people copy character by character. */
export const EXACT = { class: 'exact', dir: 'ltr', translate: 'no' } as const

interface UserTextOptions {
  /** Makes the content of the original and of its translation. */
  readonly draw?: (text: string) => readonly ElementChild[]
  readonly tag?: 'span' | 'div'
  /** Those of the current election by default. */
  readonly translations?: Translations | undefined
}

/**
 * Creates an element for a text that an administrator wrote. If the text has a certified translation, the
 * translation is shown before the original. The browser is told to detect the original's writing direction,
 * and not to translate it.
 */
export function userText(
  text: string,
  { draw = (plain) => [plain], tag = 'span', translations }: UserTextOptions = {},
): HTMLElement {
  const original = element(tag, AS_WRITTEN, draw(inOrder(text)))
  const translation = translationOf(text, translations)
  if (translation === undefined) return original

  original.className = 'original'
  const translated = element(
    tag,
    { dir: 'auto', lang: translation.language },
    draw(inOrder(translation.text)),
  )
  return element(tag, { class: 'translated' }, translated, ' ', original)
}

/**
 * Removes invisible characters that can change the order in which words are displayed. This way, voters see
 * the same text that the registrars checked.
 */
export function inOrder(text: string): string {
  return text.replace(/[\p{Bidi_Control}\u070f]/gu, '')
}

/** Keeps a text's writing direction from affecting the sentence around it. */
export function isolated(text: string): string {
  return `\u2068${inOrder(text).replace(/[\n\x85\u2029]/g, ' ')}\u2069`
}

/** Creates a button that calls `act` when clicked. Further clicks are ignored until `act` has finished. */
export function button(
  text: ElementChild,
  act: () => unknown,
  attributes: ElementAttributes = {},
): HTMLButtonElement {
  return element('button', { type: 'button', onclick: oneAtATime(act), ...attributes }, text)
}

/** Creates a form that calls `act` when the user presses its submit button or the Enter key. */
export function form(act: () => unknown, ...children: readonly ElementChild[]): HTMLFormElement {
  const once = oneAtATime(act)
  const onsubmit = (event: Event): void => {
    event.preventDefault()
    once()
  }
  return element('form', { novalidate: true, onsubmit }, children)
}

function oneAtATime(act: () => unknown): () => void {
  let isBusy = false
  return async () => {
    if (isBusy) return
    isBusy = true
    try {
      await act()
    } finally {
      isBusy = false
    }
  }
}
