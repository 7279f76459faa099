/**
 * Draws layout 1 of a declaration: one sheet for each result, with the verdict, the figures and the signers.
 * The rounds of a count and the checks are left to the report, which is the annex.
 *
 * What this folder draws must never change, because a verifier draws old declarations again and compares them.
 * So it shares figures and decisions with other screens, but no message, format, markup or style. Other
 * wording, or a new kind of rule, needs a new layout (../declaration.ts).
 */
import {
  type CertifiedGenesis,
  type Figures,
  type Reconciliation,
  reconciliationOf,
  type Trust,
} from '../../../../../client/index.ts'
import { answerNames } from '../../../../../client/rules/index.ts'
import { type DecidedQuestion, type Decision, decide } from '../../../../../client/verdict/index.ts'
import { toBase64, toHex } from '../../../../../core/base/index.ts'
import { sha256 } from '../../../../../core/crypto/index.ts'
import {
  closingOf,
  type ElectionRecord,
  hasResult,
  openingOf,
  registrarsOf,
} from '../../../../../core/ledger/index.ts'
import { type DeclaredResult, declaredFigures, type Layout, type Network } from '../declaration-layout.ts'
import { drawQuestion, finalityLines, questionSentences, turnoutLines } from './decision.ts'
import type { Language } from './format.ts'
import { type Html, html, isolated, lineHtml, linesHtml, listed, userText } from './markup.ts'
import { STYLE } from './style.ts'
import { hasLanguage, type Words, wordsIn } from './words.ts'

export const LAYOUT_1: Layout = {
  hasLanguage,
  draw: (results, network, language, timeZone) => {
    const words = wordsIn(language as Language, timeZone)
    const sheets = results.map((result) =>
      sheetHtml(result, network, { sentencesOf: questionSentences }, words),
    )
    return pagesHtml(results, sheets, STYLE, words).text
  },
}

/** The parts of a sheet in which later layouts differ. */
interface SheetParts {
  readonly sentencesOf: typeof questionSentences
  /** Draws the figures that follow a question's table of votes, or take its place. */
  readonly figuresOf?: (one: DecidedQuestion, words: Words) => Html | undefined
  readonly signatures?: Html
  /** The result's decision, if the caller has already counted it. */
  readonly decision?: Decision
}

export function pagesHtml(
  results: readonly DeclaredResult[],
  sheets: readonly Html[],
  style: string,
  words: Words,
): Html {
  const { name, series = name } = results[0]!
  const hash = toBase64(sha256(style))
  const policy = `default-src 'none'; style-src 'sha256-${hash}='; base-uri 'none'; form-action 'none'`
  return html`<!DOCTYPE html>
<html lang="${words.language}" dir="${words.language === 'ar' ? 'rtl' : 'ltr'}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${words.page.kind}: ${results.length > 1 ? series : name}</title>
<style>${{ text: style }}</style>
</head>
<body>
<main>
${sheets}</main>
</body>
</html>
`
}

export function sheetHtml(
  result: DeclaredResult,
  { trust, genesis }: Network,
  { sentencesOf, figuresOf, signatures, decision = decide(declaredFigures(result)) }: SheetParts,
  words: Words,
): Html {
  const { page: t, time } = words
  const figures = declaredFigures(result)
  const scaled = { ...words, weightScale: decision.rules?.weightScale }
  const questions = decision.questions.map((one, i) =>
    drawQuestion(
      one,
      sentencesOf(one, decision, scaled),
      lotLine(figures, i, words),
      decision,
      scaled,
      figuresOf?.(one, scaled),
    ),
  )
  const records = result.parts.flatMap(({ record }) => (record.ending?.declaration ? [record] : []))
  const above = [figures.organiser?.name, result.series].filter((name) => name !== undefined)
  const period = {
    from: time(Math.min(...records.map(openingOf))),
    to: time(Math.max(...records.map(closingOf))),
    network: isolated(trust.genesis.network),
  }
  const said = new Set(questions.flatMap(({ reasons }) => reasons))
  const turnout = turnoutLines(decision, words).filter((line) => !said.has(line))
  return html`<article>
<header><p class="kind">${t.kind}</p>${above.map((name) => html`<p>${userText(name)}</p>`)}
<h1>${userText(result.name)}</h1>${trust.genesis.practice && html`<p><strong>${t.practice}</strong></p>`}
<p>${lineHtml(t.placeAndTime(period))}</p></header>
${questions.map(({ section }) => section)}
<section><h2>${words.reconciliation.heading}</h2>
${linesHtml(turnout)}${reconciliationHtml(result, words)}</section>
<section class="declared">${linesHtml(finalityLines(decision, words))}
<p>${t.signers} <strong>${listed(signersOf(records, genesis))}</strong></p>${signatures}</section>
<footer>${evidenceHtml(result, trust, words)}</footer>
</article>
`
}

function lotLine({ lots, questions }: Figures, question: number, { page, format }: Words): readonly string[] {
  const order = lots?.find((lot) => lot.question === question)?.order
  const names = order?.map((answer) => isolated(answerNames(questions[question]!)[answer]!))
  return names === undefined ? [] : [page.lot({ names: format.names(names) })]
}

/** Draws the numbers of voters and ballots. The sum of a poll could hide a surplus, so its doubts name it. */
function reconciliationHtml({ parts }: DeclaredResult, words: Words): Html {
  const counted = parts.filter(({ record }) => hasResult(record))
  const all = counted.map(({ record }) => reconciliationOf(record))
  const doubts = counted.flatMap(({ electorate }, i) =>
    electorate === undefined
      ? []
      : doubtLines(all[i]!, words).map((doubt) => `${isolated(electorate)}: ${doubt}`),
  )
  const lacking = parts.flatMap((part) => (counted.includes(part) ? [] : isolated(part.electorate!)))
  if (lacking.length > 0) doubts.push(words.page.without({ names: words.format.names(lacking) }))
  return html`<dl>${sumsHtml(all, words)}</dl>${linesHtml(doubts)}`
}

function sumsHtml(all: readonly Reconciliation[], { reconciliation: t, format }: Words): Html {
  const sum = (key: keyof typeof t.rows | 'cutOffStrikes'): number | undefined =>
    all.some((one) => one[key] !== undefined)
      ? all.reduce((total, one) => total + (one[key] ?? 0), 0)
      : undefined
  const row = (
    name: keyof typeof t.rows,
    value: number | string | undefined = sum(name),
  ): Html | undefined => {
    const text = typeof value === 'number' ? format.number(value) : value
    return text === undefined ? undefined : html`<div><dt>${t.rows[name]}</dt><dd>${text}</dd></div>`
  }
  const { lacksPaperTotals, waitingTickets } = all[0]!
  const hasPaper =
    lacksPaperTotals || sum('paperBallots') !== undefined || sum('struckOff')! + sum('cutOffStrikes')! > 0
  const paper = [
    row('struckOff'),
    waitingTickets > 0 ? row('waitingTickets', waitingTickets) : undefined,
    // A release has overruled all unfinished strikes, except those that a deadline cut off.
    row('halfSigned', sum('cutOffStrikes')),
    row('paperBallots', sum('paperBallots') ?? t.notAgreed),
  ]
  return html`${row('eligible')}${row('cast')}${row('counting')}${hasPaper ? paper : []}`
}

function doubtLines(
  { struckOff, cutOffStrikes, paperBallots = struckOff }: Reconciliation,
  { reconciliation: t, format }: Words,
): readonly string[] {
  const doubts: string[] = []
  if (cutOffStrikes > 0) doubts.push(t.cutOff({ voters: format.number(cutOffStrikes) }))
  if (paperBallots !== struckOff)
    doubts.push(t.differs({ ballots: format.number(paperBallots), voters: format.number(struckOff) }))
  return doubts
}

/** Names the registrars who signed the declaration, each once. */
function signersOf(records: readonly ElectionRecord[], genesis: CertifiedGenesis): readonly string[] {
  const keys = records.flatMap((record) =>
    (record.ending?.declaration?.signers ?? []).map((seat) => registrarsOf(record)[seat]!),
  )
  return [
    ...new Map(
      keys.map((key) => [toHex(key), genesis.nameOf('registrar', key) ?? toHex(key).slice(0, 16)]),
    ).values(),
  ]
}

function evidenceHtml({ id, parts }: DeclaredResult, trust: Trust, { page: t }: Words): Html {
  const pair = (name: string, value: Html): Html =>
    html`<tr><th scope="row">${name}</th><td>${value}</td></tr>`
  const code = (text: string): Html => html`<code>${text}</code>`
  const block = parts.map((part) => part.block).reduce((last, one) => (one.height > last.height ? one : last))
  const archives = parts.map(({ record: { board, result }, electorate }) => {
    const whose = electorate === undefined ? undefined : html`${userText(electorate)}: `
    return result && board && html`<div>${whose}${code(toHex(board.hash))}</div>`
  })
  return html`<table><tbody>${pair(t.identifier, code(id))}
${pair(t.network, code(toHex(trust.networkId)))}
${pair(t.archive, html`${archives}`)}
${pair(t.block({ height: block.height }), html`${code(block.blockId)}<br>${listed(block.signers)}`)}
${pair(t.annex, html`${t.report}<br><code>psephos records ${id} --html report.html</code>`)}
${pair(t.verify, code('psephos verify FILE.html --genesis genesis.json'))}</tbody></table>`
}
