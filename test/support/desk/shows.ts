/** Asserts what a page or a file has: messages by their keys (see `texts.ts`), values, fields and links. */
import { strict as assert } from 'node:assert'

/** Something that a page can have. */
export class PagePart {
  readonly name: string
  /** The source of a regular expression that finds the part in HTML or in plain text. */
  readonly pattern: string

  constructor(name: string, pattern: string) {
    this.name = name
    this.pattern = pattern
  }

  toJSON(): string {
    return this.name
  }
}

/**
 * A string or a number is a value of the test, such as a voter's name, spelled as in the HTML. The parts of a
 * list are neighbours, such as a label and its value: only tags, spaces and punctuation stand between them.
 */
export type Shown = PagePart | string | number | readonly Shown[]

type Page = string | { readonly text: string }

/** Matches the tags and the marks of direction around a value. */
export const TAGS = '(?:<[^<>]*>|[\\u2066-\\u2069])*'

/** Matches any words within one paragraph, heading, item or cell. */
export const ANY_WORDS = '(?:(?!</(?:p|h\\d|li|d[dt]|t[dh]|title)>)[^]){0,2000}?'

const BETWEEN_NEIGHBOURS = '(?:<[^<>]*>|&\\w+;|[\\s.,:;()“”"])*'

/** Matches anywhere but inside a word or a number. */
const EDGE = '(?:(?<![A-Za-z\\d])|(?![A-Za-z\\d]))'

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}

/** Returns the pattern of a text, whether HTML has escaped it or not, and with any spaces and line breaks. */
export function wordsPattern(words: string): string {
  return words.replace(/\s+|[&<>"']|[^\s&<>"']+/g, (piece, at) => {
    if (piece.trim() === '') return '(?:\\s|<br>|</?p>)+'
    if (Object.hasOwn(ENTITIES, piece)) return `(?:${ENTITIES[piece]}|${piece})`
    // The desk begins a refusal of the office with a capital.
    return at === 0
      ? `(?i:${RegExp.escape(piece[0]!)})${RegExp.escape(piece.slice(1))}`
      : RegExp.escape(piece)
  })
}

/** Stands for a value of a message that has these parts in this order, among other words. */
export function including(...parts: readonly Shown[]): PagePart {
  return new PagePart(`…${JSON.stringify(parts)}…`, ['', ...parts.map(patternOf), ''].join(ANY_WORDS))
}

/** Stands for a form's field of this name. */
export function fieldNamed(name: string): PagePart {
  return new PagePart(`the field ${name}`, ` name="${RegExp.escape(name)}"`)
}

/** Stands for the note of a mistake at the field with this id, and for what the note says. */
export function mistakeAt(id: string, ...says: readonly Shown[]): PagePart {
  const start = `id="${RegExp.escape(id)}-mistake"`
  const name = `a mistake at ${id} ${JSON.stringify(says)}`
  return new PagePart(name, [start, ...says.map(patternOf)].join(ANY_WORDS))
}

/** Stands for a link to this address, which may go on with a query or more of it. */
export function linkToPage(address: string): PagePart {
  return new PagePart(`a link to ${address}`, `href="${wordsPattern(address)}(?=["?#&])`)
}

function patternOf(part: Shown): string {
  // A search that begins with any words finds the same pages without them, and much sooner.
  if (part instanceof PagePart) return `${EDGE}${withoutFirst(ANY_WORDS, part.pattern)}${EDGE}`
  if (typeof part === 'object') return part.map(patternOf).join(BETWEEN_NEIGHBOURS)
  // Tags and attributes have numbers of their own.
  if (typeof part === 'number') return `${EDGE}${part}${EDGE}(?![^<>]*>)`
  return RegExp.escape(part)
}

function withoutFirst(start: string, pattern: string): string {
  return pattern.startsWith(start) ? pattern.slice(start.length) : pattern
}

function textOf(page: Page): string {
  return typeof page === 'string' ? page : page.text
}

/** Returns the first of the parts that the page does not have after those before it. */
function findMissing(page: Page, parts: readonly Shown[]): Shown | undefined {
  let at = 0
  return parts.find((part) => {
    const pattern = new RegExp(patternOf(part), 'g')
    pattern.lastIndex = at
    if (!pattern.test(textOf(page))) return true
    at = pattern.lastIndex
    return false
  })
}

/** Says whether the page has all these parts, in this order. */
export function shows(page: Page, ...parts: readonly Shown[]): boolean {
  return findMissing(page, parts) === undefined
}

/** Counts how often the page has a part. */
export function countShown(page: Page, part: Shown): number {
  return textOf(page).match(new RegExp(patternOf(part), 'g'))?.length ?? 0
}

/** Asserts that the page has all these parts, in this order. */
export function assertShows(page: Page, ...parts: readonly [Shown, ...Shown[]]): void {
  const missing = findMissing(page, parts)
  if (missing !== undefined)
    assert.fail(`${JSON.stringify(missing)} is not at its place in:\n${textOf(page)}`)
}

/** Asserts that the page has none of these parts. */
export function assertLacks(page: Page, ...parts: readonly [Shown, ...Shown[]]): void {
  for (const part of parts)
    if (shows(page, part)) assert.fail(`${JSON.stringify(part)} is in:\n${textOf(page)}`)
}

/** Returns the address of a reply's page, without its query and its fragment. */
export function pathOf({ page }: { readonly page: string }): string {
  return page.replace(/[?#].*/, '')
}
