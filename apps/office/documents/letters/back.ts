/**
 * Renders the letters of an election with return codes. The check numbers begin on the back, out of sight of
 * the camera that scans the front. Each page is a box that cannot grow, and each letter has an even number of
 * pages. So if the file is printed on both sides, no sheet of paper has parts of two letters.
 */

import { sumOf } from '../../../../core/base/collections.ts'
import { compact } from '../../../../core/base/lists.ts'
import { linesOf, type ReturnCodeLine } from '../../../../core/election/return-codes/lines.ts'
import type { Translations } from '../../../../core/election/rules/companion.ts'
import type { Question } from '../../../../core/election/types.ts'
import { MAX_TEXT_BYTES } from '../../../../core/ledger/limits.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { printable } from '../../base/format/text.ts'
import { boldParagraph, paragraph } from '../report/markup.ts'
import { widthOf } from './letterhead.ts'
import { PAGE_MM, paginate, type UnbreakableBlock } from './pagination.ts'
import { textsIn } from './texts.ts'

export interface BackPaper {
  readonly name: string
  readonly questions: readonly Question[]
  readonly translations?: Translations | undefined
}

/** What the backs of all letters share. */
export interface LetterBack {
  /** The election, or all papers of a series. */
  readonly papers: readonly BackPaper[]
  /** Whether the election corrects another one, whose letters are void. */
  readonly voidsLetters?: boolean
}

/** For each paper, the check number of each line; undefined if the voter does not get that paper. */
export type LetterCheckNumbers = readonly (readonly string[] | undefined)[]

/** The facts of a letter that its back needs. */
export interface BackContent {
  readonly back: LetterBack
  readonly language: { readonly tag: string }
  readonly contact?: string
  readonly isSpare?: boolean
}

/** A text as it is printed: the original alone, or a translation and then its original. */
type Label = readonly string[]

/** The height of a line of text, and the space around a paragraph or a row. They follow {@link BACK_STYLE}. */
const LINE_MM = 4.6
const GAP_MM = 2.4
/** Maximum width of a line in Latin letters. It fits even capitals, so that a page never cuts off a row. */
const LINE_WIDTH_MAX = 56
/** The same for our own sentences, which are mostly in small letters. */
const SENTENCE_WIDTH_MAX = 72
/** How much of a question must fit on a page for it to begin there. */
const OPENING_MM = 70

/** Six digits in one run of digits, spaces and punctuation. Five would let most postcodes pass. */
const TELEPHONE = /\p{Nd}(?:[\p{Zs}\p{Cf}\p{Pd}()./（）ー−]*\p{Nd}){5}/u

/** Whether the contact details of an office have something that can be a telephone number. */
export function hasTelephone(contact: string): boolean {
  return TELEPHONE.test(contact)
}

/** Returns a whole letter: the pages of its front, then its check numbers. Samples have only zeros. */
export function drawPagedLetter(
  content: BackContent,
  { name, front }: { readonly name: string; readonly front: readonly Html[] },
  digits: LetterCheckNumbers = content.back.papers.map(({ questions }) =>
    linesOf(questions).map(() => '0000'),
  ),
): Html {
  const t = textsIn(content.language.tag).back
  const papers = content.back.papers.flatMap((paper, i) =>
    digits[i] ? drawPaper(content, paper, digits[i]) : [],
  )
  const backs = paginate([...drawRules(content), ...papers])

  const pages = [...front, ...backs.map((blocks) => html`<div class="back">${blocks}</div>`)]
  if (pages.length % 2 === 1) pages.push(paragraph(t.empty))
  const sides = pages.map((page, i) => {
    const foot = html`<div class="foot">${userText(name)} · ${t.page({ page: i + 1, pages: pages.length })}</div>`
    return html`<div class="side">\n${page}${foot}</div>\n`
  })
  return html`<section>\n${sides}</section>\n`
}

function drawRules({ back, language, contact = '', isSpare }: BackContent): readonly UnbreakableBlock[] {
  const t = textsIn(language.tag).back
  const hasSeveral = back.papers.length > 1
  const sentence = (text: string, draw = paragraph): UnbreakableBlock => ({
    html: draw(text),
    mm: estimateHeight([text], SENTENCE_WIDTH_MAX),
  })

  return compact([
    { html: html`<h2>${t.title}</h2>`, mm: 10 },
    back.voidsLetters && sentence(t.copy, boldParagraph),
    isSpare && sentence(t.spare, boldParagraph),
    sentence(compact([t.compare, hasSeveral && t.papers, hasSeveral && isSpare && t.ticked]).join(' ')),
    sentence(t.wrong, boldParagraph),
    { html: boldParagraph(userText(contact)), mm: estimateHeight([contact]) },
    sentence(t.early),
    sentence(t.secret),
  ])
}

function drawPaper(
  content: BackContent,
  paper: BackPaper,
  digits: readonly string[],
): readonly UnbreakableBlock[] {
  const { back, language, isSpare } = content
  const t = textsIn(language.tag).back
  const texts = paper.translations?.[language.tag] ?? paper.translations?.[language.tag.split('-')[0]!] ?? {}
  // The check numbers do not cover translations, so the letter also shows the original.
  const label = (text: string): Label => {
    const translation = Object.hasOwn(texts, text) ? texts[text]! : text
    // A longer translation might not fit on one page with its original.
    return translation === text || widthOf(translation) > MAX_TEXT_BYTES ? [text] : [translation, text]
  }
  const lines = linesOf(paper.questions).map((line, i) => ({ ...line, digits: digits[i]! }))

  const blocks = paper.questions.flatMap((question, index) =>
    drawQuestion(
      question,
      lines.filter((line) => line.question === index),
      label,
      t,
    ),
  )

  const box = isSpare && back.papers.length > 1 ? html`<span class="box"></span>` : undefined
  const title = label(paper.name)
  const { mm, aheadMm = 0 } = blocks[0]!
  const heading = html`<h3>${box}${labelHtml(title)}</h3>\n`
  return [{ html: heading, mm: 2 * GAP_MM + estimateHeight(title), aheadMm: mm + aheadMm }, ...blocks]
}

function drawQuestion(
  { question, answers, blank }: Question,
  lines: readonly (ReturnCodeLine & { readonly digits: string })[],
  label: (text: string) => Label,
  t: ReturnType<typeof textsIn>['back'],
): readonly UnbreakableBlock[] {
  const rows = lines.map(({ kind, value, digits }): UnbreakableBlock => {
    const answer = kind === 'choice' ? answers[value - Number(blank)] : undefined
    const ours = kind === 'count' ? t.count({ count: value }) : t.blank
    // Our own labels are in italics, so that no answer can pass for one.
    const shown = answer === undefined ? html`<em>${ours}</em>` : labelHtml(label(answer))
    const mm = estimateHeight(answer === undefined ? [ours] : label(answer))
    return { html: html`<div class="line"><b>${digits}</b><span>${shown}</span></div>\n`, mm }
  })

  const countsCrosses = lines.some(({ kind, value }) => kind === 'count' && value > 0)
  const notes = countsCrosses ? [blank ? `${t.crosses} ${t.blankAlone}` : t.crosses] : []
  const heading = {
    html: html`<h4>${labelHtml(label(question))}</h4>${notes.map(paragraph)}\n`,
    mm: estimateHeight(label(question)) + estimateHeight(notes, SENTENCE_WIDTH_MAX),
    aheadMm: Math.min(
      OPENING_MM,
      sumOf(rows, ({ mm }) => mm),
    ),
  }
  return [heading, ...rows]
}

function labelHtml(label: Label): Html {
  const [shown = '', original] = label.map(printable)
  return html`${userText(shown)}${original && html`<br><small>${userText(original)}</small>`}`
}

function estimateHeight(label: Label, width = LINE_WIDTH_MAX): number {
  return label.reduce((mm, text) => mm + LINE_MM * Math.ceil(widthOf(text) / width), GAP_MM)
}

/** The CSS of letters with check numbers. */
export const BACK_STYLE: string = `.side { position: relative; padding-bottom: 6mm }
.side + .side { margin-top: 2rem }
.foot { position: absolute; bottom: 0; width: 100%; font-size: 7.5pt; line-height: 1.2; text-align: end;
  white-space: nowrap; overflow: hidden }
.back { font-size: 10pt; line-height: ${LINE_MM}mm; overflow-wrap: anywhere }
.back p { margin: 0 0 ${GAP_MM}mm }
.back h3 { font-size: 11pt; margin: ${2 * GAP_MM}mm 0 0; padding-top: 1.5mm; border-top: 1pt solid #111 }
.back h4 { font-size: 10pt; margin: ${GAP_MM}mm 0 1mm }
.back small { font-size: 8.5pt; font-weight: normal; line-height: 1 }
.line { display: flex; gap: 5mm; padding: 1mm 0; border-top: .5pt solid #999 }
.line b { flex: none; font: bold 12pt/${LINE_MM}mm "Liberation Mono", Consolas, monospace }
.box { display: inline-block; width: 3.5mm; height: 3.5mm; margin-inline-end: 2mm; border: 1pt solid #111 }
@media print { .side { height: ${PAGE_MM}mm; overflow: hidden; break-inside: avoid }
  .side + .side { margin: 0; break-before: page }
  section .side > p { margin: .4em 0; font-size: 9pt; line-height: 1.3 } }
`
