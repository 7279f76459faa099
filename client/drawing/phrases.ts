/**
 * Finds the links and the bold words in a text that an administrator wrote. All else stays as it was typed.
 * The time is linear, because each pattern ends where the next one of its kind could begin.
 */

/** A part of a text. */
export type ProseSpan = string | ProseLink | { readonly bold: readonly ProseSpan[] }

export interface ProseLink {
  readonly href: string
  /** The address as it was typed, without `mailto:`. */
  readonly address: string
  /** The host or the mailbox to which the link leads. */
  readonly host: string
  readonly label?: string
}

/** Matches `**words**`, but not the stars of `2**8` or of a footnote. */
const BOLD = /(?<![\p{sc=Latin}\d*/=])\*\*(?![\s*])((?:[^*\n]|\*(?!\*)){1,2000})(?<!\s)\*\*(?!\*)/gu
/** Matches `[label](address)`, but not an image. The address may have one pair of brackets. */
const LABELLED = /(?<!!)\[([^[\]\n]+)\]\(([^\s()[]+(?:\([^\s()[]*\)[^\s()[]*)?)\)/g
/**
 * Matches a web address with the punctuation after it, unless it is in an attribute of pasted HTML. Japanese
 * text may follow without a space.
 */
const BARE = /(?<!=["']?)(?:\bhttps?:\/\/|(?<![\w@./-])www\.(?=\w))[^\s<>"«»“”\u3000-\u9fff\uff00-\uffef]+/g
const PUNCTUATION = `.,;:!?)]'’،؛؟`
/**
 * Matches an address that may be a link. It has no user name, which can pose as a host, and its host is in
 * ASCII, so that it cannot imitate another host with the letters of another script.
 */
const WEB = /^https?:\/\/([\w.-]+(?::\d+)?)(?:[/?#]|$)/
/** Matches one mailbox. Further fields could add hidden recipients. */
const MAIL = /^mailto:([\w.+-]+@[\w.-]+)$/

/** Splits a text at its bold words and its links. */
export function splitPhrases(text: string): readonly ProseSpan[] {
  return split(text, BOLD, ([, words = '']) => [{ bold: splitLinks(words) }], splitLinks)
}

/** Splits a text at its bare web addresses only. */
export function splitAddresses(text: string): readonly ProseSpan[] {
  return split(text, BARE, bareLink, (between) => [between])
}

function splitLinks(text: string): readonly ProseSpan[] {
  return split(text, LABELLED, labelledLink, splitAddresses)
}

function labelledLink([typed, label = '', address = '']: RegExpMatchArray): readonly ProseSpan[] {
  const link = linkTo(address)
  if (link === undefined) return [typed]
  return [label === link.address ? link : { ...link, label }]
}

function bareLink([typed]: RegExpMatchArray): readonly ProseSpan[] {
  // A closing bracket belongs to the address if the address opens one.
  const marks = typed.includes('(') ? PUNCTUATION.replace(')', '') : PUNCTUATION
  let end = typed.length
  while (marks.includes(typed[end - 1]!)) end--

  const link = linkTo(typed.slice(0, end))
  return link === undefined ? [typed] : [link, typed.slice(end)]
}

function linkTo(address: string): ProseLink | undefined {
  const href = address.startsWith('www.') ? `https://${address}` : address
  const host = (WEB.exec(href) ?? MAIL.exec(href))?.[1]
  return host === undefined ? undefined : { href, host, address: address.replace(/^mailto:/, '') }
}

/** Gives each match of a pattern to `onMatch`, and the texts around the matches to `between`. */
function split(
  text: string,
  pattern: RegExp,
  onMatch: (match: RegExpMatchArray) => readonly ProseSpan[],
  between: (text: string) => readonly ProseSpan[],
): readonly ProseSpan[] {
  const parts: (readonly ProseSpan[])[] = []
  let end = 0
  for (const match of text.matchAll(pattern)) {
    parts.push(between(text.slice(end, match.index)), onMatch(match))
    end = match.index + match[0].length
  }
  return [...parts, between(text.slice(end))].flat()
}
