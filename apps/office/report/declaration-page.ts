/**
 * Draws the pages of a declaration: one sheet for each result, with the verdict, the figures and the signers.
 * The rounds of a count and the checks are left to the report, which is the annex.
 *
 * A verifier draws these pages again (declaration.ts), so they depend on neither the clock nor the machine.
 */

import { reconciliationView } from '../../../client/changes/index.ts'
import { drawVotes, paragraphs } from '../../../client/drawing/index.ts'
import {
  addFigures,
  type CertifiedGenesis,
  type Figures,
  type ProvedElection,
  type Reconciliation,
  reconciliationOf,
  recordFigures,
  type Trust,
} from '../../../client/index.ts'
import { answerNames } from '../../../client/rules/index.ts'
import { decide, type QuestionView, resultView } from '../../../client/verdict/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { closingOf, type ElectionRecord, openingOf, registrarsOf } from '../../../core/ledger/index.ts'
import { LANGUAGES } from '../../locales/index.ts'
import { type Html, html, listed, pageHead, userText } from '../html.ts'
import { clockTime } from '../local-time.ts'
import { nameOf } from '../names.ts'
import { lineHtml } from './custody.ts'
import { drawingHtml } from './drawing.ts'
import { pair } from './figures.ts'
import { BASE_STYLE } from './style.ts'
import { isolated, type Words, zoneOf } from './words.ts'

/** The declared result of an election or a poll. */
export interface DeclaredResult {
  readonly id: string
  readonly name: string
  /** The name of the meeting or of the ballot papers to which the election belongs. */
  readonly series?: string | undefined
  /** The election, or all electorates of the poll. Some of those may be void. */
  readonly parts: readonly (ProvedElection & { readonly electorate?: string })[]
}

interface Network {
  readonly trust: Trust
  readonly genesis: CertifiedGenesis
}

/** Returns the figures of a result. Those of a poll are the sum of its electorates. */
export function declaredFigures({ parts }: DeclaredResult): Figures {
  const all = parts.map(({ record }) => recordFigures(record))
  return parts[0]!.electorate === undefined ? all[0]! : addFigures(all)!
}

export function declarationHtml(results: readonly DeclaredResult[], network: Network, given: Words): string {
  const { tag, declaration: t } = given.texts
  // The long forms of dates differ between the versions of Node.js.
  const timeWithZone = (ms: number): string =>
    `${clockTime(ms, zoneOf(given)).slice(0, 16)} (${zoneOf(given)})`
  const format = { ...given.format, timeWithZone }
  const words = { ...given, format, verdicts: { ...given.verdicts, format } }
  const { name, series = name } = results[0]!
  const title = `${t.kind}: ${results.length > 1 ? series : name}`
  return html`${pageHead({ language: tag, direction: LANGUAGES[tag].direction, title, style: STYLE })}
<body>
<main>
${results.map((result) => sheetHtml(result, network, words))}</main>
</body>
</html>
`.text
}

function sheetHtml(result: DeclaredResult, { trust, genesis }: Network, words: Words): Html {
  const { texts, format } = words
  const t = texts.declaration
  const figures = declaredFigures(result)
  const view = resultView(decide(figures), words.verdicts)
  const records = result.parts.flatMap(({ record }) => (record.ending?.declaration ? [record] : []))
  const above = [figures.organiser?.name, result.series].filter((name) => name !== undefined)
  const period = {
    from: format.timeWithZone(Math.min(...records.map(openingOf))),
    to: format.timeWithZone(Math.max(...records.map(closingOf))),
    network: isolated(trust.genesis.network),
  }
  const said = new Set(view.questions.flatMap(({ reasons }) => reasons))
  return html`<article>
<header><p class="kind">${t.kind}</p>${above.map((name) => html`<p>${userText(name)}</p>`)}
<h1>${userText(result.name)}</h1>${trust.genesis.practice && html`<p><strong>${texts.practice}</strong></p>`}
<p>${lineHtml(texts.placeAndTime(period))}</p></header>
${view.questions.map((one, i) => questionHtml(one, lotLine(figures, i, words), words))}
<section><h2>${words.changes.changes.reconciliation.heading}</h2>
${linesHtml(view.turnout.filter((line) => !said.has(line)))}${reconciliationHtml(result, words)}</section>
<section class="declared">${linesHtml(view.finality)}
<p>${t.signers} <strong>${listed(signersOf(records, genesis))}</strong></p></section>
<footer>${evidenceHtml(result, trust, words)}</footer>
</article>
`
}

function linesHtml(lines: readonly string[]): Html {
  return drawingHtml(paragraphs(lines))
}

function questionHtml(view: QuestionView, lot: readonly string[], { texts }: Words): Html {
  const { question, headline, reasons, table, rule } = view
  const rows = table?.rows.map(({ bar: _, ...row }) => row)
  const notes = [...(table?.notes ?? [texts.declaration.countInAnnex]), ...rule]
  return html`<section><h2>${userText(question)}</h2>
<div class="headline">${linesHtml(headline)}</div>${linesHtml([...reasons, ...lot])}
${table && rows && drawingHtml(drawVotes(question, { ...table, rows, lines: [] }))}
<div class="note">${linesHtml(notes)}</div></section>
`
}

function lotLine(
  { lots, questions }: Figures,
  question: number,
  { texts, format }: Words,
): readonly string[] {
  const order = lots?.find((lot) => lot.question === question)?.order
  const names = order?.map((answer) => isolated(answerNames(questions[question]!)[answer]!))
  return names === undefined ? [] : [texts.declaration.lot({ names: format.names(names) })]
}

/** Draws the numbers of voters and ballots. The sum of a poll could hide a surplus, so its doubts name it. */
function reconciliationHtml({ parts }: DeclaredResult, words: Words): Html {
  const counted = parts.filter(({ record }) => record.result !== undefined)
  const all = counted.map(({ record }) => atDeclaration(record))
  const { rows } = reconciliationView(all.reduce(added), words.changes)
  const doubts = counted.flatMap(({ electorate }, i) =>
    electorate === undefined
      ? []
      : reconciliationView(all[i]!, words.changes).doubts.map((doubt) => `${isolated(electorate)}: ${doubt}`),
  )
  const lacking = parts.flatMap((part) => (counted.includes(part) ? [] : isolated(part.electorate!)))
  if (lacking.length > 0) doubts.push(words.texts.poll.without({ names: words.format.names(lacking) }))
  const items = rows.map(({ label, value }) => html`<div><dt>${label}</dt><dd>${value}</dd></div>`)
  return html`<dl>${items}</dl>${linesHtml(doubts)}`
}

/** States only the strikes that a deadline cut off. A release has overruled any others. */
function atDeclaration(record: ElectionRecord): Reconciliation {
  const { leastBallots: _, ...figures } = reconciliationOf(record)
  return { ...figures, halfSigned: figures.cutOffStrikes }
}

function added(sum: Reconciliation, one: Reconciliation): Reconciliation {
  const keys = ['eligible', 'cast', 'counting', 'struckOff', 'halfSigned', 'paperBallots'] as const
  const stated = keys.filter((key) => (sum[key] ?? one[key]) !== undefined)
  return { ...sum, ...Object.fromEntries(stated.map((key) => [key, (sum[key] ?? 0) + (one[key] ?? 0)])) }
}

/** Names the registrars who signed the declaration, each once. */
export function signersOf(records: readonly ElectionRecord[], genesis: CertifiedGenesis): readonly string[] {
  const keys = records.flatMap((record) =>
    (record.ending?.declaration?.signers ?? []).map((seat) => registrarsOf(record)[seat]!),
  )
  return [...new Map(keys.map((key) => [toHex(key), nameOf(genesis, 'registrar', key)])).values()]
}

function evidenceHtml({ id, parts }: DeclaredResult, trust: Trust, { texts }: Words): Html {
  const t = texts.declaration
  const code = (text: string): Html => html`<code>${text}</code>`
  const block = parts.map((part) => part.block).reduce((last, one) => (one.height > last.height ? one : last))
  const archives = parts.map(({ record: { board, result }, electorate }) => {
    const whose = electorate === undefined ? undefined : html`${userText(electorate)}: `
    return result && board && html`<div>${whose}${code(toHex(board.hash))}</div>`
  })
  return html`<table><tbody>${pair(texts.rules.identifier, code(id))}
${pair(texts.evidence.network, code(toHex(trust.networkId)))}
${pair(t.archive, html`${archives}`)}
${pair(t.block({ height: block.height }), html`${code(block.blockId)}<br>${listed(block.signers)}`)}
${pair(t.annex, html`${t.report}<br>${code(`psephos records ${id} --html report.html`)}`)}
${pair(t.verify, code('psephos verify FILE.html --genesis genesis.json'))}</tbody></table>`
}

const STYLE = `
@page { margin: 12mm 16mm }
${BASE_STYLE}html { font-size: 9.5pt; line-height: 1.25 }
main { max-width: 46rem; margin: 0 auto; padding: 0 1.25rem }
article { padding: 2rem 0 }
article + article { border-top: 1pt dashed; break-before: page }
h1 { font-size: 17pt; line-height: 1.2; margin: .2em 0 }
h2 { font-size: 11.5pt; margin: 1em 0 .3em; padding-top: .4em; border-top: 1pt solid; break-after: avoid }
h1, h2, p, th, td { overflow-wrap: anywhere }
p { margin: .25em 0 }
.kind { letter-spacing: .04em; text-transform: uppercase; font-weight: bold }
.headline { font-size: 12pt; font-weight: bold }
.note, footer { font-size: 8pt }
.note p { display: inline; margin-inline-end: .4em }
table { width: 100%; border-collapse: collapse; margin: .3em 0 }
caption { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%) }
th, td { text-align: start; vertical-align: top; font-weight: normal; padding: .12em 0 }
tr, .declared, footer { break-inside: avoid }
.votes tr { border-bottom: .5pt solid #999 }
.votes tbody th { width: 100% }
.number { text-align: end; padding-inline-start: 1em; font-variant-numeric: tabular-nums; overflow-wrap: normal }
td.number { white-space: nowrap }
.is-winner th, .is-list th { font-weight: bold }
.is-candidate th { padding-inline-start: 1.2em }
.outcome { font-size: 8pt; font-weight: normal; padding: 0 .4em; border: .5pt solid; border-radius: .3em }
dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 20em), 1fr)); gap: 0 2em; margin: .3em 0 }
dl div { display: flex; justify-content: space-between; gap: 1em; padding: .12em 0; border-bottom: .5pt solid #999 }
dd { margin: 0 }
.declared { border: 1.5pt solid; padding: .4em .8em; margin: 1em 0 .6em }
footer th { width: 40%; padding-inline-end: 1em }
code { font: 7.5pt/1.4 "Liberation Mono", Consolas, monospace; direction: ltr; unicode-bidi: isolate }
@media print { main, article { max-width: none; padding: 0 } article + article { border: 0 } }
`
