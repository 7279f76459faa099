/**
 * Compares the results in a report with certified ones, whatever its release. It reads only what no rewording changes:
 * the names in each verdict, and the names, figures and winners in each table of votes. Reports have had this markup
 * since release 0.6, and must keep it.
 */
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { answerNames } from '../../../../client/rules/lines.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { openTieOf } from '../../../../client/verdict/lots.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import { isDeskLanguage } from '../../../locales/languages.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { oneLine } from '../../base/format/text.ts'
import { overviewHtml } from './drawing.ts'
import { loadReportLocale, type ReportLocale } from './locale.ts'
import { resultSections } from './result.ts'

/** Describes the first result in a report that is none of `results`; undefined if all are. */
export async function compareResults(
  file: string,
  results: readonly ElectionFigures[],
): Promise<string | undefined> {
  const tag = /<html lang="(\w+)"/.exec(file)?.[1] ?? ''
  const locale = await loadReportLocale(isDeskLanguage(tag) ? tag : 'en')
  const drawn = results.map((figures) => {
    const decision = decide(figures)
    const { questions } = resultSections(figures, locale)
    return html`${overviewHtml([{ decision }], locale)}${questions}${formerBudgetsHtml(decision, locale)}`
      .text
  })

  const certified = new Set(drawn.flatMap((page) => listFacts(page, locale).map(({ fact }) => fact)))
  const found = listFacts(file, locale)
  if (found.length === 0)
    return certified.size === 0 ? undefined : 'it shows no result that this release can read'
  const wrong = found.find(({ fact }) => !certified.has(fact))
  return wrong && `it says "${oneLine(textIn(wrong.passage)).slice(0, 200)}"`
}

/**
 * Writes the passages that a budget had up to release 0.10. Its verdict named the winners, its overview had bars, and
 * its rows ended with the cost.
 */
function formerBudgetsHtml(decision: DecidedElection, { verdicts }: ReportLocale): readonly Html[] {
  const { length } = decision.columns
  return resultView(decision, verdicts).questions.flatMap(({ question, table }, i) => {
    if (!table?.isBudget) return []
    const { question: asked, verdict } = decision.questions[i]!
    const named = verdict.kind === 'budget' ? [...verdict.funded, ...(openTieOf(verdict)?.answers ?? [])] : []
    const names = named.map((project) => userText(answerNames(asked)[project]!))
    const rows = table.rows.map(({ kind, name, cells, isWinner }) => {
      const label = kind === 'answer' ? userText(name) : name
      const figures = cells.slice(0, length + 1).map((cell) => html`<td>${cell}</td>`)
      const bar = html`<span translate="no">${label}</span><b>${cells[length - 1]!}</b>`
      return html`<tr class="is-${kind}${isWinner ? ' is-winner' : ''}"><th>${label}</th>${figures}</tr>
${isWinner ? html`<div class="is-ahead">` : html`<div>`}${bar}</div>`
    })
    return html`<h3>${userText(question)}</h3><div class="headline">${names}</div><div class="call">${names}</div>${rows}`
  })
}

/** Matches a question, a verdict or a row of votes, and a verdict or a bar of the overview. Each part is limited. */
const PASSAGE =
  /<h3><bdi>[^<]*|<div class="(?:headline|call)">.{0,99999}?<\/div>|<tr class="is-(?:answer|list|candidate|blank|invalid)\b.{0,9999}?<\/tr>|<div(?: class="is-ahead")?><span translate="no">.{0,9999}?<\/b>/gs

function listFacts(page: string, { verdicts }: ReportLocale): readonly { fact: string; passage: string }[] {
  const { carried, failed, nobody, noQuorum } = verdicts.verdict
  let question = ''
  return [...page.matchAll(PASSAGE)].flatMap(([passage]) => {
    const names = [...passage.matchAll(/<bdi>([^<]*)/g)].map(([, name]) => name)
    if (passage.startsWith('<h3>')) {
      question = names.join()
      return []
    }

    const cells = [...passage.matchAll(/(?:<td[^<>]*>|<b>)([^<%٪]*)</g)]
    const figures = cells.map(([, cell]) => cell!.replace(/\P{Nd}/gu, '')).filter(Boolean)
    const isWinner = /^<[^>]*is-(?:winner|ahead)/.test(passage)
    const isInOverview = !/^<(?:tr|div class="headline)/.test(passage)
    const place = [isInOverview ? '' : question, passage.slice(0, 3), figures.length > 0]
    // A verdict without names has only its words. Those of another release say nothing here.
    const said = [carried, failed, nobody, noQuorum].filter((sentence) => textIn(passage).includes(sentence))
    const facts = [[names, figures, isWinner], ...said]
    return facts.map((fact) => ({ fact: JSON.stringify([place, fact]), passage }))
  })
}

function textIn(markup: string): string {
  return markup
    .replace(/<\/?bdi>/g, '')
    .replace(/(?:<[^<>]*>|\s)+/g, ' ')
    .trim()
}
