/** Draws each answer's figures in a count of rankings or grades, and the invalid ballots, in layout 2. */
import type { CountedNumbers } from '../../../../../client/counting/count-numbers.ts'
import type { DecidedQuestion } from '../../../../../client/verdict/types.ts'
import { remainingAnswers } from '../../../../../core/election/counting/ballots.ts'
import { addFractions } from '../../../../../core/election/counting/fraction.ts'
import type { Fraction } from '../../../../../core/election/counting/types.ts'
import type { Layout1Locale } from '../layout-1/locale.ts'
import { figuresHead, html, type Layout1Html, lineHtml } from '../layout-1/markup.ts'
import { LABELS } from './labels.ts'

/** Maximum number of columns of figures on a sheet. A wider table is divided. */
const MAX_COLUMNS = 8

interface CountTable {
  readonly caption: string
  readonly columns: readonly string[]
  readonly rows: readonly {
    readonly name: string
    readonly cells: readonly string[]
    readonly isWinner?: boolean
  }[]
}

/** A count without a verdict has no figures, because they would name winners. */
export function figuresOf(decided: DecidedQuestion, locale: Layout1Locale): Layout1Html | undefined {
  const { verdict: t, format } = locale
  // The table of votes has a row for invalid ballots only if there are any.
  if (decided.kind === 'votes') return decided.invalid === 0n ? html`<p>${t.invalid}: 0</p>` : undefined
  if (decided.verdict.kind !== 'count') return undefined

  const { counted } = decided.verdict
  const { valid, blank, invalid } = counted.outcome
  const labels = LABELS[locale.language]
  const facts = [
    labels.methods[counted.method],
    `${labels.valid}: ${format.number(valid)}`,
    `${t.blank}: ${format.number(blank)}`,
    `${t.invalid}: ${format.number(invalid.length)}`,
  ]
  return html`${tablesHtml(countTable(counted, locale), locale)}<p>${facts.join(' · ')}</p>`
}

/** Returns the figures of all answers that have not withdrawn, the winners first. */
export function countTable(
  { answers, outcome, grades, settings }: CountedNumbers,
  locale: Layout1Locale,
): CountTable {
  const { format, name } = locale
  const t = LABELS[locale.language]
  const ranked = 'ranking' in outcome ? outcome.ranking.flat() : []
  const order = [...new Set([...outcome.winners, ...ranked, ...remainingAnswers(settings)])]

  const rowsOf = (cells: (answer: number) => readonly string[]): CountTable['rows'] =>
    order.map((i) => ({ name: name(answers[i]!), cells: cells(i), isWinner: outcome.winners.includes(i) }))
  const numbered = (items: readonly unknown[]): readonly string[] => items.map((_, i) => format.number(i + 1))
  const amount = ({ numerator, denominator }: Fraction): string =>
    format.number(Number((100n * numerator) / denominator) / 100, numerator % denominator === 0n ? 0 : 2)

  switch (outcome.kind) {
    case 'rounds': {
      const { rounds } = outcome
      const ended: Fraction[] = [{ numerator: 0n, denominator: 1n }]
      for (const { transfer } of rounds.slice(0, -1)) ended.push(addFractions(ended.at(-1)!, transfer!.ended))
      const rows = rowsOf((i) =>
        rounds.map(({ votes }, round) => {
          if (votes[i] !== undefined) return amount(votes[i])
          return round === 0 ? '0' : '–'
        }),
      )
      const rest = ended.at(-1)!.numerator > 0n ? [{ name: t.exhausted, cells: ended.map(amount) }] : []
      return {
        caption: t.rounds,
        columns: numbered(rounds).map((number) => t.round.replace('{number}', number)),
        rows: [...rows, ...rest],
      }
    }
    case 'points':
      return { caption: t.points, columns: [t.points], rows: rowsOf((i) => [amount(outcome.points[i]!)]) }
    case 'grades': {
      const rows = rowsOf((i) => [
        ...outcome.grades[i]!.map((count) => format.number(count)),
        name(grades[outcome.middles[i]! - 1] ?? '–'),
      ])
      return { caption: t.gradesGiven, columns: [...grades.map(name), t.middleGrade], rows }
    }
    case 'pairs': {
      const rows = rowsOf((i) => order.map((j) => (i === j ? '–' : format.number(outcome.pairs[i]![j]!))))
      const columns = numbered(order)
      return {
        caption: t.pairs,
        columns,
        rows: rows.map((row, i) => ({ ...row, name: `${columns[i]} ${row.name}` })),
      }
    }
  }
}

function tablesHtml(
  { caption, columns, rows }: CountTable,
  { verdict: t }: Layout1Locale,
): readonly Layout1Html[] {
  return Array.from({ length: Math.ceil(columns.length / MAX_COLUMNS) }, (_, i) => {
    const part = (items: readonly string[]): readonly Layout1Html[] =>
      items.slice(i * MAX_COLUMNS, (i + 1) * MAX_COLUMNS).map(lineHtml)

    const body = rows.map(({ name, cells, isWinner }) => {
      const figures = part(cells).map((cell) => html`<td class="number">${cell}</td>`)
      const kind = isWinner ? 'is-winner' : 'is-answer'
      return html`<tr class="${kind}"><th scope="row">${lineHtml(name)}</th>${figures}</tr>`
    })
    return html`<table class="votes count"><caption>${caption}</caption>
${figuresHead(t.columns.answer, part(columns))}<tbody>${body}</tbody></table>`
  })
}
