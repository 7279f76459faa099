/**
 * Renders the report of a poll that spans several electorates: first the overall result, then each
 * electorate. Like the report in `page.ts`, it is one self-contained HTML file.
 */

import { addFigures, type ElectionFigures, gapInSum } from '../../../../client/index.ts'
import { decide } from '../../../../client/verdict/index.ts'
import { assert, shell } from '../../../../core/base/index.ts'
import { type Html, html, userText } from '../../format/html.ts'
import { changesHtml } from './changes.ts'
import { auditErrorHtml, outcomeText } from './checks.ts'
import { lineHtml } from './custody.ts'
import { proseHtml } from './drawing.ts'
import { exceptionsIn, figuresOf, pair, type ReportContent } from './figures.ts'
import { isolated, type ReportLocale } from './locale.ts'
import { overviewHtml } from './overview.ts'
import { reportFile } from './page.ts'
import { resultSections } from './result.ts'
import { finalityHtml } from './rules.ts'
import { type ReportStatements, statementsOf } from './statements.ts'

export interface PollContent {
  readonly id: string
  readonly name: string
  /** The names of the electorates; `contents` has the same order. */
  readonly names: readonly string[]
  readonly contents: readonly ReportContent[]
  /**
   * The names of the electorates whose description differs from the first electorate's. If there are any,
   * every electorate is shown with its own description.
   */
  readonly otherDescriptions: readonly string[]
}

export function pollPage(
  { id, name, names, contents, otherDescriptions }: PollContent,
  locale: ReportLocale,
): string {
  const { texts, format } = locale
  const t = texts.poll
  const naming = (message: typeof t.without, some: readonly string[]): Html =>
    lineHtml(message({ names: format.names(some.map(isolated)) }))
  const isVaried = otherDescriptions.length > 0
  const all = contents.map((content) => figuresOf(content, locale))
  const [first] = all
  assert(first !== undefined && names.length === all.length, 'a poll has electorates, each with a name')
  const sum = addFigures(all)
  const isLeftOut = (one: ElectionFigures): boolean => one.gap === 'voided' && sum?.gap !== 'voided'
  const missing = names.filter((_, i) => gapInSum(all[i]!) === 'result' || isLeftOut(all[i]!))
  const problems = names.filter((_, i) => contents[i]?.problem !== undefined)
  const unfinished = names.filter((_, i) => gapInSum(all[i]!) === 'paper')
  const lacking =
    unfinished.length === 0 ? undefined : html`<p><strong>${naming(t.lacksPaper, unfinished)}</strong></p>`
  const chain = contents[0]?.chain
  const electorates = contents.map((content, i) => {
    const own = all[i] ?? first
    const description = isVaried ? proseHtml(own.description) : undefined
    return html`<section><h2>${userText(names[i] ?? '')}</h2>
${description}${partSection(content, own, locale)}</section>`
  })
  const without = missing.length > 0 && sum ? html` ${naming(t.without, missing)}` : undefined
  const unsound = problems.length > 0 ? html` <strong>${naming(t.notSound, problems)}</strong>` : undefined
  const state = standing(names.length - missing.length, names.length, locale)
  const verdict = html`<strong>${state}${sum && finalityHtml(sum, locale)}</strong>${without}\n${unsound}`
  const heading = missing.length + unfinished.length === 0 ? t.result : t.sum
  const figures = { name, description: isVaried ? '' : first.description }
  const kind = t.kind({ count: names.length })
  return reportFile(
    { kind, title: t.title({ name }), id, figures, first: contents[0], chain, verdict },
    [
      isVaried
        ? html`<p class="panel"><strong>${naming(t.otherDescriptions, otherDescriptions)}</strong></p>`
        : undefined,
      sum && overviewHtml([{ decision: decide(sum) }], locale),
      sum === undefined
        ? html`<section><h2>${locale.results.questions}</h2>${resultSections(first, locale).questions}</section>`
        : html`<section><h2>${heading}</h2>${lacking}${figuresHtml(sum, contents, locale)}</section>`,
      ...electorates,
      html`<section><h2>${texts.evidence.how}</h2>
<p>${t.story}</p>
<pre><code>${shell`psephos election result ${id} --genesis genesis.json --peer ADDRESS`}
${shell`psephos export ${id} --out archives --genesis genesis.json --peer ADDRESS`}
psephos records IDENTIFIER --html report.html --genesis genesis.json --peer ADDRESS</code></pre></section>`,
    ],
    locale,
  )
}

/** Renders the result, if there is one, and the turnout. */
function figuresHtml(
  figures: ElectionFigures,
  contents: readonly ReportContent[],
  locale: ReportLocale,
): Html {
  const { questions, turnout } = resultSections(figures, locale, exceptionsIn(...contents))
  return html`${figures.result && questions}${turnout}`
}

function standing(counted: number, electorates: number, { texts }: ReportLocale): string {
  if (counted === 0) return texts.noResult
  return counted === electorates ? texts.poll.complete : texts.poll.partial({ counted, all: electorates })
}

/** Renders one electorate of a poll, or one member of a series. */
export function partSection(
  content: ReportContent,
  figures: ElectionFigures,
  locale: ReportLocale,
  statements: ReportStatements = statementsOf(content, locale),
): Html {
  const { status, holders } = statements
  const { chain, board, problem } = content
  const hash = board?.facts.hash
  const isCorrected = chain?.records.read.record.course?.successor !== undefined
  const isUnused = isCorrected && figures.ballots === 0 && !figures.paper?.struck && !figures.result
  const outcome =
    problem === undefined ? board && outcomeText(board.audit, locale) : auditErrorHtml(problem, locale)
  return html`${status.length > 0 || outcome ? html`<p>${status} ${outcome}</p>` : undefined}
    ${isUnused ? undefined : figuresHtml(figures, [content], locale)}
    ${holders}
    <table class="pairs hashes"><tbody>${pair(locale.texts.rules.identifier, html`<code>${figures.uuid}</code>`)}
    ${hash && pair(locale.texts.evidence.record, html`<code>${hash}</code>`)}</tbody></table>
    ${chain && changesHtml(chain.records, locale, statements)}`
}
