/** Draws the first sheet of a declaration with several results: the table of the vote, in layout 2. */
import { answerRows } from '../../../../../client/verdict/rows.ts'
import type { DecidedElection, DecidedQuestion } from '../../../../../client/verdict/types.ts'
import { companionOf } from '../../../../../core/ledger/record/companion.ts'
import type { DeclaredResult, DeclaringNetwork } from '../declaration-layout.ts'
import { turnoutLines } from '../layout-1/decision.ts'
import { type Layout1Locale, weightText } from '../layout-1/locale.ts'
import {
  html,
  type Layout1Html,
  lineHtml,
  linesHtml,
  paragraph,
  termHtml,
  userText,
} from '../layout-1/markup.ts'
import type { SheetParts } from '../layout-1/page.ts'
import { countTable } from './figures.ts'
import { LABELS } from './labels.ts'

type Decided = DeclaredResult & { readonly decision: DecidedElection }

export function coverHtml(
  results: readonly Decided[],
  { trust }: DeclaringNetwork,
  sheet: SheetParts,
  locale: Layout1Locale,
): Layout1Html {
  const t = LABELS[locale.language]
  const { name, series = name, parts, absent = [] } = results[0]!
  const organiser = companionOf(parts[0]!.record).appearance?.organiser
  const heads = [t.subject, t.outcome, locale.verdict.columns.votes].map(
    (heading) => html`<th scope="col">${heading}</th>`,
  )
  const rows = [
    results.map((result) =>
      rowsHtml(result, sheet, { ...locale, weightScale: result.decision.rules?.weightScale }),
    ),
    absent.map(
      (paper) => html`<tr><th scope="row">${userText(paper)}</th><td colspan="2">${t.absent}</td></tr>`,
    ),
  ]
  const practice = trust.genesis.practice && html`<p><strong>${locale.page.practice}</strong></p>`

  return html`<section class="cover">
<p class="kind">${locale.page.kind}</p>${organiser && paragraph(userText(organiser.name))}
<h1>${userText(series)}</h1>${practice}
<table><caption>${t.title}</caption><thead><tr>${heads}</tr></thead><tbody>${rows}</tbody></table>
${sheet.signatures}</section>
`
}

function rowsHtml(
  { name, decision }: Decided,
  { localeOf, sentencesOf }: SheetParts,
  locale: Layout1Locale,
): readonly Layout1Html[] {
  const turnout = linesHtml(turnoutLines(decision, locale).slice(0, 1))
  return decision.questions.map((decided) => {
    const { headline, reasons } = sentencesOf(decided, decision, localeOf?.(decided, locale) ?? locale)
    return html`<tr><th scope="row"><strong>${userText(name)}</strong><p>${userText(decided.question.question)}</p>
<div class="note">${turnout}</div></th>
<td><div class="headline">${linesHtml(headline)}</div><div class="note">${linesHtml(reasons)}</div></td>
<td>${votesHtml(decided, locale)}</td></tr>
`
  })
}

/** Lists each answer's votes, points or middle grade. Of a count in rounds, it has the first and the last. */
function votesHtml(decided: DecidedQuestion, locale: Layout1Locale): Layout1Html | undefined {
  const item = (name: string, value: string): Layout1Html => termHtml(lineHtml(name), lineHtml(value))
  if (decided.kind === 'votes') {
    const items = [...answerRows(decided).entries()]
      .sort(([, row], [, other]) => Number(other.sum - row.sum))
      .map(([answer, row]) => {
        const name = locale.name('name' in row ? row.name : '')
        const isOut = decided.withdrawn.some((left) => left.answer === answer && left.candidate === undefined)
        return item(isOut ? `${name} (${locale.verdict.marks.withdrawn})` : name, weightText(row.sum, locale))
      })
    return html`<dl>${items}</dl>`
  }

  if (decided.verdict.kind !== 'count' || decided.verdict.counted.outcome.kind === 'pairs') return undefined
  const { counted } = decided.verdict
  const { columns, rows } = countTable(counted, locale)
  const hasRounds = counted.outcome.kind === 'rounds'
  const ends = (cells: readonly string[]): string =>
    cells.filter((_, i) => i === cells.length - 1 || (hasRounds && i === 0)).join(' / ')
  return html`<dl>${rows.map(({ name, cells }) => item(name, ends(cells)))}</dl><p class="note">${ends(columns)}</p>`
}
