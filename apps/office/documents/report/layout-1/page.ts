/**
 * Draws layout 1 of a declaration: one sheet for each result, with the verdict, the figures and the signers.
 * The rounds of a count and the checks are left to the report, which is the annex.
 *
 * What this folder draws must never change, because a verifier draws old declarations again and compares them.
 * So it shares figures and decisions with other screens, but no message, format, markup or style. Other
 * wording, or a new kind of rule, needs a new layout (../declaration.ts).
 */

import type { ElectionFigures } from '../../../../../client/result/figures.ts'
import { type ReconciliationFigures, reconciliationOf } from '../../../../../client/result/reconciliation.ts'
import { answerNames } from '../../../../../client/rules/lines.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../../../client/types.ts'
import type { DecidedElection, DecidedQuestion } from '../../../../../client/verdict/types.ts'
import { toBase64, toHex } from '../../../../../core/base/bytes.ts'
import { sumOf } from '../../../../../core/base/collections.ts'
import { sha256 } from '../../../../../core/crypto/hash.ts'
import { closingOf, openingOf } from '../../../../../core/ledger/record/course.ts'
import { registrarsOf } from '../../../../../core/ledger/record/registrars.ts'
import { hasResult } from '../../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import {
  type DeclarationLayout,
  type DeclaredResult,
  type DeclaringNetwork,
  declaredFigures,
  printedDecision,
} from '../declaration-layout.ts'
import { drawQuestion, finalityLines, questionSentences, turnoutLines } from './decision.ts'
import type { Layout1Language } from './format.ts'
import { hasLanguage, type Layout1Locale, layoutLocale } from './locale.ts'
import {
  html,
  isolated,
  type Layout1Html,
  lineHtml,
  linesHtml,
  listed,
  paragraph,
  termHtml,
  userText,
} from './markup.ts'
import { STYLE } from './style.ts'

export const LAYOUT_1: DeclarationLayout = {
  hasLanguage,
  draw: (results, network, language, timeZone) => {
    const locale = layoutLocale(language as Layout1Language, timeZone)
    const sheets = results.map((result) =>
      sheetHtml(result, network, { sentencesOf: questionSentences }, locale),
    )
    return pagesHtml(results, sheets, STYLE, locale).text
  },
}

/** The parts of a sheet in which later layouts differ. */
export interface SheetParts {
  /** Adapts the words to a question. */
  readonly localeOf?: (one: DecidedQuestion, locale: Layout1Locale) => Layout1Locale
  readonly sentencesOf: typeof questionSentences
  /** Draws the figures that follow a question's table of votes, or take its place. */
  readonly figuresOf?: (one: DecidedQuestion, locale: Layout1Locale) => Layout1Html | undefined
  readonly signatures?: Layout1Html
  /** The result's decision, if the caller has already counted it. */
  readonly decision?: DecidedElection
}

export function pagesHtml(
  results: readonly DeclaredResult[],
  sheets: readonly Layout1Html[],
  style: string,
  locale: Layout1Locale,
): Layout1Html {
  const { name, series = name } = results[0]!
  const hash = toBase64(sha256(style))
  const policy = `default-src 'none'; style-src 'sha256-${hash}='; base-uri 'none'; form-action 'none'`

  return html`<!DOCTYPE html>
<html lang="${locale.language}" dir="${locale.language === 'ar' ? 'rtl' : 'ltr'}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${locale.page.kind}: ${results.length > 1 ? series : name}</title>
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
  { trust, genesis }: DeclaringNetwork,
  { localeOf, sentencesOf, figuresOf, signatures, decision = printedDecision(result) }: SheetParts,
  locale: Layout1Locale,
): Layout1Html {
  const { page: t, time } = locale
  const figures = declaredFigures(result)
  const scaled = { ...locale, weightScale: decision.rules?.weightScale }

  const questions = decision.questions.map((decided, i) => {
    const own = localeOf?.(decided, scaled) ?? scaled
    const lot = lotLine(figures, decided, i, locale)
    return drawQuestion(
      decided,
      sentencesOf(decided, decision, own),
      lot,
      decision,
      own,
      figuresOf?.(decided, own),
    )
  })

  const records = result.parts.flatMap(({ record }) => (record.ending?.declaration ? [record] : []))
  const above = [figures.organiser?.name, result.series].filter((name) => name !== undefined)
  const period = {
    from: time(Math.min(...records.map(openingOf))),
    to: time(Math.max(...records.map(closingOf))),
    network: isolated(trust.genesis.network),
  }
  const said = new Set(questions.flatMap(({ reasons }) => reasons))
  const turnout = turnoutLines(decision, locale).filter((line) => !said.has(line))

  return html`<article>
<header><p class="kind">${t.kind}</p>${above.map(userText).map(paragraph)}
<h1>${userText(result.name)}</h1>${trust.genesis.practice && html`<p><strong>${t.practice}</strong></p>`}
<p>${lineHtml(t.placeAndTime(period))}</p></header>
${questions.map(({ section }) => section)}
<section><h2>${locale.reconciliation.heading}</h2>
${linesHtml(turnout)}${reconciliationHtml(result, locale)}</section>
<section class="declared">${linesHtml(finalityLines(decision, locale))}
<p>${t.signers} <strong>${listed(signersOf(records, genesis))}</strong></p>${signatures}</section>
<footer>${evidenceHtml(result, trust, locale)}</footer>
</article>
`
}

function lotLine(
  { lots }: ElectionFigures,
  decided: DecidedQuestion,
  question: number,
  { page, format }: Layout1Locale,
): readonly string[] {
  const order = lots?.find((lot) => lot.question === question)?.order
  const names = order?.map((answer) => isolated(answerNames(decided.question)[answer]!))
  return names === undefined ? [] : [page.lot({ names: format.names(names) })]
}

/** Draws the numbers of voters and ballots. The sum of a poll could hide a surplus, so its doubts name it. */
function reconciliationHtml({ parts }: DeclaredResult, locale: Layout1Locale): Layout1Html {
  const counted = parts.filter(({ record }) => hasResult(record))
  const figures = counted.map(({ record }) => reconciliationOf(record))
  const doubts = counted.flatMap(({ electorate }, i) =>
    electorate === undefined
      ? []
      : doubtLines(figures[i]!, locale).map((doubt) => `${isolated(electorate)}: ${doubt}`),
  )
  const lacking = parts.flatMap((part) => (counted.includes(part) ? [] : isolated(part.electorate!)))
  if (lacking.length > 0) doubts.push(locale.page.without({ names: locale.format.names(lacking) }))
  return html`<dl>${sumsHtml(figures, locale)}</dl>${linesHtml(doubts)}`
}

function sumsHtml(
  figures: readonly ReconciliationFigures[],
  { reconciliation: t, format }: Layout1Locale,
): Layout1Html {
  const sum = (key: keyof typeof t.rows | 'cutOffStrikes'): number | undefined =>
    figures.some((part) => part[key] !== undefined) ? sumOf(figures, (part) => part[key] ?? 0) : undefined
  const row = (
    name: keyof typeof t.rows,
    value: number | string | undefined = sum(name),
  ): Layout1Html | undefined => {
    const text = typeof value === 'number' ? format.number(value) : value
    return text === undefined ? undefined : termHtml(t.rows[name], text)
  }

  const { lacksPaperTotals, waitingTickets } = figures[0]!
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
  { struckOff, cutOffStrikes, paperBallots = struckOff }: ReconciliationFigures,
  { reconciliation: t, format }: Layout1Locale,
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

function evidenceHtml(
  { id, parts }: DeclaredResult,
  trust: TrustRoot,
  { page: t }: Layout1Locale,
): Layout1Html {
  const pair = (name: string, value: Layout1Html): Layout1Html =>
    html`<tr><th scope="row">${name}</th><td>${value}</td></tr>`
  const code = (text: string): Layout1Html => html`<code>${text}</code>`
  const block = parts
    .map((part) => part.block)
    .reduce((last, later) => (later.height > last.height ? later : last))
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
