/** Creates the elements of a page. Strings always become text nodes and are never parsed as HTML. */

import type { Translations } from '../../../client/index.ts'
import { translationOf } from './original.ts'

/** The content of an element. `undefined` and `false` are skipped, so a child can be conditional. */
export type ElementChild = Node | string | undefined | false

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

/** Returns the children without `undefined` and `false`. */
export function present(children: readonly ElementChild[]): readonly (Node | string)[] {
  return children.filter((child) => child !== undefined && child !== false)
}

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
  const original = element(tag, { dir: 'auto', translate: 'no' }, ...draw(inOrder(text)))
  const translation = translationOf(text, translations)
  if (translation === undefined) return original

  original.className = 'original'
  const translated = element(
    tag,
    { dir: 'auto', lang: translation.language },
    ...draw(inOrder(translation.text)),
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
  text: string,
  act: () => unknown,
  attributes: ElementAttributes = {},
): HTMLButtonElement {
  const once = oneAtATime(act)
  return element('button', { type: 'button', onclick: once, ...attributes }, text)
}

/** Creates a form that calls `act` when the user presses its submit button or the Enter key. */
export function form(act: () => unknown, ...children: readonly ElementChild[]): HTMLFormElement {
  const once = oneAtATime(act)
  const onsubmit = (event: Event): void => {
    event.preventDefault()
    once()
  }
  return element('form', { novalidate: true, onsubmit }, ...children)
}

function oneAtATime(act: () => unknown): () => void {
  let isBusy = false
  const run = async (): Promise<void> => {
    if (isBusy) return
    isBusy = true
    try {
      await act()
    } finally {
      isBusy = false
    }
  }
  return () => void run()
}
