/** Shows a longer text that an administrator wrote, with its lines, paragraphs and links. */
import { type Child, element, foreign } from './element.ts'

/** Matches a web address with the punctuation after it. Japanese text may follow without a space. */
const ADDRESS = /(\bhttps?:\/\/[^\s<>"«»“”\u3000-\u9fff\uff00-\uffef]+)/
const PUNCTUATION = `.,;:!?)]'’،؛؟`
/**
 * Matches an address that may be a link. It has no user name, which can pose as a host, and its host is in
 * ASCII, so that it cannot imitate another host with the letters of another script.
 */
const SAFE = /^https?:\/\/[\w.-]+(?::\d+)?(?:[/?#]|$)/
const VISIBLE_LETTER = /(?!\p{Default_Ignorable_Code_Point})[\p{L}\p{N}]/u

/** Creates an element like {@link foreign}, but keeps the lines and links each web address. */
export function prose(text: string): HTMLElement {
  const lines = tidy(text).split('\n').length
  const made = foreign(text, (version) => {
    // A translation with many more lines could push the original out of sight.
    const isTall = tidy(version).split('\n').length > 2 * lines
    return partsOf(isTall ? version.replaceAll('\n', ' ') : tidy(version)).map(childOf)
  })
  made.classList.add('prose')
  return made
}

/**
 * Keeps only the line breaks between lines with words, and at most one empty line. Otherwise lines that only
 * look empty could push the rest of the text out of sight.
 */
function tidy(text: string): string {
  let tidied = ''
  let hasBegun = false
  for (const [, gap = '', line = ''] of text.trim().matchAll(/(\s*)([^\n]+)/g)) {
    const hasWord = VISIBLE_LETTER.test(line)
    const lineBreak = /\n\s*\n/.test(gap) ? '\n\n' : '\n'
    tidied += (hasBegun && hasWord ? lineBreak : ' ') + line
    hasBegun ||= hasWord
  }
  return tidied.trimStart()
}

/** A part of a text. A link's text is its address, so it cannot hide where it leads. */
export interface ProsePart {
  readonly text: string
  readonly isLink: boolean
}

/** Splits a text at its web addresses. */
export function partsOf(text: string): readonly ProsePart[] {
  return text.split(ADDRESS).flatMap((part, i) => {
    if (i % 2 === 0) return [{ text: part, isLink: false }]
    // A closing bracket belongs to the address if the address opens one.
    const marks = part.includes('(') ? PUNCTUATION.replace(')', '') : PUNCTUATION
    let end = part.length
    while (marks.includes(part[end - 1]!)) end--
    const address = part.slice(0, end)
    return [
      { text: address, isLink: SAFE.test(address) },
      { text: part.slice(end), isLink: false },
    ]
  })
}

function childOf({ text, isLink }: ProsePart): Child {
  // A new tab keeps the voter's code and choices, which are only in this page's memory.
  return isLink
    ? element('a', { href: text, target: '_blank', rel: 'noopener noreferrer', dir: 'ltr' }, text)
    : text
}
