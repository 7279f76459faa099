/**
 * Draws an administrator's longer text, which is written in a small part of Markdown: headings, paragraphs,
 * lists, links and bold words. It deviates from CommonMark so that a text without Markdown reads as it was
 * typed: line breaks stay, no item is renumbered, only indented lines continue an item, and single stars,
 * HTML and images are text.
 */
import { compact } from '../../core/base/lists.ts'
import { type ProseLink, type ProseSpan, splitAddresses, splitPhrases } from './phrases.ts'
import { type Drawing, draw } from './tree.ts'

const BULLET = /^[-*•] +/
const NUMBER = /^[1-9]\d{0,2}\. +/
const VISIBLE_LETTER = /(?!\p{Default_Ignorable_Code_Point})[\p{L}\p{N}]/u
/** "# 1" is no heading, because it more likely means "number 1". */
const HEADING = /^(?!# +\d)#{1,6} +(?=\S)/
/** Maximum levels of a list. Deeper items would leave no room for their words on a telephone. */
const MAX_LEVELS = 4

interface Line {
  text: string
  readonly indent: number
  /** Whether an empty line stands before it. */
  readonly hasGap: boolean
}

/** A line. If it begins like an item, `inner` has the indented lines below it. */
interface Entry extends Line {
  readonly inner: Line[]
}

interface Block {
  readonly tag: 'p' | 'ul' | 'ol' | 'h3' | 'h4'
  readonly entries: Entry[]
}

/** Draws a text as headings, paragraphs and lists. It needs `PROSE_STYLE`. */
export function drawProse(text: string): Drawing {
  const blocks = groupBlocks(splitLines(text), 1).map((block) => drawBlock(block, 1))
  return blocks.length === 0 ? [] : draw('div', { class: 'prose', dir: 'auto' }, blocks)
}

/** Draws a text that is not Markdown, such as a question. Its web addresses become links. */
export function drawLinked(text: string): Drawing {
  return splitAddresses(tidyLines(text)).map(drawPhrase)
}

/** Writes a text for a terminal or an e-mail. A link's whole address follows its label. */
export function plainProse(text: string): string {
  const lines = text.split('\n').map((line) => line.replace(HEADING, ''))
  return splitPhrases(lines.join('\n')).map(plainPhrase).join('')
}

/**
 * Keeps only the line breaks between lines with words, and at most one empty line. Otherwise lines that only
 * look empty could push the rest of the text out of sight. Removes the marks that can reorder words.
 */
export function tidyLines(text: string): string {
  return joinLines(splitLines(text))
}

function joinLines(lines: readonly Line[]): string {
  return lines
    .map(({ text, hasGap }) => (hasGap ? `\n${text}` : text))
    .join('\n')
    .trimStart()
}

function splitLines(text: string): readonly Line[] {
  const ordered = text.replace(/[\p{Bidi_Control}\u070f]/gu, '').trimEnd()
  const lines: Line[] = []
  let hasBegun = false
  for (const [, gap = '', line = ''] of ordered.matchAll(/(\s*)([^\n]+)/g)) {
    const hasWord = VISIBLE_LETTER.test(line)
    const last = lines.at(-1)
    const gaps = gap.replace(/[\t\u3000]/g, '    ').split('\n')
    if (last && !(hasBegun && hasWord)) last.text += ` ${line.trimEnd()}`
    else lines.push({ text: line.trimEnd(), indent: gaps.at(-1)!.length, hasGap: gaps.length > 2 })
    hasBegun ||= hasWord
  }
  return lines
}

function isMarked({ text }: Line): boolean {
  return BULLET.test(text) || NUMBER.test(text)
}

function groupEntries(lines: readonly Line[], level: number): readonly Entry[] {
  const entries: Entry[] = []
  for (const line of lines) {
    const last = entries.at(-1)
    // One space is more likely a slip than an indentation.
    const isInner = last && (level < MAX_LEVELS || !isMarked(line)) && line.indent > last.indent + 1
    if (isInner && isMarked(last)) last.inner.push(line)
    else entries.push({ ...line, inner: [] })
  }
  return entries
}

function groupBlocks(lines: readonly Line[], level: number): readonly Block[] {
  const entries = groupEntries(lines, level)
  const blocks: Block[] = []
  for (const [i, entry] of entries.entries()) {
    const neighbours = [!entry.hasGap && entries[i - 1], !entries[i + 1]?.hasGap && entries[i + 1]]
    const tag = chooseTag(entry, compact(neighbours), level)
    const last = blocks.at(-1)
    if (last?.tag === tag && !entry.hasGap && !tag.startsWith('h')) last.entries.push(entry)
    else blocks.push({ tag, entries: [entry] })
  }
  return blocks
}

/** A lone line with a number or a star is no list, because it is more likely a date or a footnote. */
function chooseTag({ text, inner }: Entry, neighbours: readonly Line[], level: number): Block['tag'] {
  // The page's own headings rank higher.
  if (HEADING.test(text)) return text.startsWith('###') ? 'h4' : 'h3'

  const hasItems = inner.some(isMarked)
  const isItem = (mark: RegExp): boolean =>
    hasItems || neighbours.some((neighbour) => mark.test(neighbour.text))
  if (NUMBER.test(text) && isItem(NUMBER)) return 'ol'
  return BULLET.test(text) && (text.startsWith('-') || level > 1 || isItem(BULLET)) ? 'ul' : 'p'
}

function drawBlock({ tag, entries }: Block, level: number): Drawing {
  if (tag === 'ul' || tag === 'ol')
    return draw(
      tag,
      {},
      entries.map((entry) => drawItem(entry, tag === 'ol', level)),
    )
  return draw(tag, {}, drawWords(joinEntries(entries).replace(HEADING, '')))
}

function drawItem(entry: Entry, isNumbered: boolean, level: number): Drawing {
  const blocks = groupBlocks(entry.inner, level + 1)
  const isContinued = blocks[0]?.tag === 'p' && !entry.inner[0]!.hasGap
  const text = isContinued ? `${entry.text}\n${joinEntries(blocks[0]!.entries)}` : entry.text

  return draw(
    'li',
    isNumbered ? { value: String(Number.parseInt(entry.text, 10)) } : {},
    drawWords(text.replace(isNumbered ? NUMBER : BULLET, '')),
    blocks.slice(Number(isContinued)).map((block) => drawBlock(block, level + 1)),
  )
}

function joinEntries(entries: readonly Entry[]): string {
  return joinLines(entries.flatMap((entry) => [entry, ...entry.inner]))
}

function drawWords(text: string): Drawing {
  return splitPhrases(text).map(drawPhrase)
}

function drawPhrase(phrase: ProseSpan): Drawing {
  if (typeof phrase === 'string') return phrase
  return 'bold' in phrase ? draw('strong', {}, phrase.bold.map(drawPhrase)) : drawLink(phrase)
}

/** Draws a link that shows where it leads. On paper, the style adds the rest of the address to the host. */
function drawLink({ href, address, host, label }: ProseLink): Drawing {
  // A new tab keeps the voter's code and choices, which are only in the page's memory.
  const attributes = { href, target: '_blank', rel: 'noopener noreferrer' }
  if (label === undefined) return draw('a', { ...attributes, dir: 'ltr' }, address)
  const path = href.replace(/^\w+:\/*/, '').slice(host.length)
  return draw('a', attributes, label, ' (', draw('span', { dir: 'ltr', 'data-path': path }, host), ')')
}

function plainPhrase(phrase: ProseSpan): string {
  if (typeof phrase === 'string') return phrase
  if ('bold' in phrase) return phrase.bold.map(plainPhrase).join('')
  return phrase.label === undefined ? phrase.address : `${phrase.label} (${phrase.address})`
}
