/**
 * The report of a poll over several electorates: the sum first, then each electorate. Like the report in
 * `page.ts`, it is one file for the archives.
 */

import { addFigures, custodyOf, type Figures, lacksPaperTotals, resultModel } from '../../../client/index.ts'
import { assert } from '../../../core/base/index.ts'
import { foreign, type Html, html, listed } from '../html.ts'
import { outcomeText } from './checks.ts'
import { custodyHtml } from './custody.ts'
import { figuresOf, pair, type ReportContent } from './figures.ts'
import { reportFile } from './page.ts'
import { questionSection, turnoutSection } from './result.ts'
import { standingText } from './rules.ts'

export interface PollContent {
  readonly id: string
  readonly name: string
  /** The names of the electorates; `contents` has the same order. */
  readonly names: readonly string[]
  readonly contents: readonly ReportContent[]
  /** Says that the descriptions differ. Then each electorate is shown with its own. */
  readonly warnings: readonly string[]
}

export function pollPage({ id, name, names, contents, warnings }: PollContent): string {
  const all = contents.map(figuresOf)
  const [first] = all
  assert(first !== undefined && names.length === all.length, 'a poll has electorates, each with a name')
  const [counted, ...others] = all.filter(({ result }) => result !== undefined)
  const missing = names.filter((_, i) => all[i]?.result === undefined)
  const sum = counted && addFigures([counted, ...others])
  const problems = names.filter((_, i) => contents[i]?.problem !== undefined)
  const unfinished = names.filter((_, i) => all[i]?.result !== undefined && lacksPaperTotals(all[i]))
  const lacking =
    unfinished.length === 0
      ? undefined
      : html`<p><strong>This sum lacks the votes on paper of: ${listed(unfinished)}.</strong></p>`
  const chain = contents[0]?.chain
  const electorates = contents.map((content, i) => {
    const own = all[i] ?? first
    const description = warnings.length > 0 ? html`<p>${foreign(own.description)}</p>` : undefined
    return html`<section><h2>${foreign(names[i] ?? '')}</h2>
${description}${electorateSection(content, own)}</section>`
  })
  const without = missing.length > 0 && sum ? html` Without a result: ${listed(missing)}.` : undefined
  const unsound =
    problems.length > 0 ? html` <strong>The record is NOT SOUND in: ${listed(problems)}.</strong>` : undefined
  const verdict = html`<strong>${standing(names.length - missing.length, names.length)}</strong>${without}\n${unsound}`
  const heading =
    missing.length + unfinished.length === 0
      ? 'Result of all electorates'
      : 'Sum of the results that there are'
  const figures = { name, description: warnings.length > 0 ? '' : first.description }
  const kind = `Report of a poll over ${names.length} electorates`
  return reportFile({ kind, title: `Report of the poll: ${name}`, id, figures, chain, verdict }, [
    ...warnings.map((line) => html`<p class="panel"><strong>${line}</strong></p>`),
    sum && html`<section><h2>${heading}</h2>${lacking}${figuresHtml(sum)}</section>`,
    ...electorates,
    html`<section><h2>How to verify this report again</h2>
<p>Each electorate is an election of its own, with its own roll, key and public record. That they are one poll shows in their identifiers: they begin
with a fingerprint of the questions, the times, the administrator and the names of all electorates. A report proves nothing by itself; these commands repeat
all of it, and write a full report of one electorate, with every act and every check:</p>
<pre><code>psephos election result ${id} --genesis genesis.json --peer ADDRESS
psephos export ${id} --out archives --genesis genesis.json --peer ADDRESS
psephos records IDENTIFIER --html report.html --genesis genesis.json --peer ADDRESS</code></pre></section>`,
  ])
}

/** Draws the result, if there is one, and the turnout. */
function figuresHtml(figures: Figures): Html {
  const result = resultModel(figures)
  return html`${result.isTallied ? questionSection(result) : undefined}${turnoutSection(result.turnout, figures.paper)}`
}

function standing(counted: number, electorates: number): string {
  if (counted === 0) return 'There is no result yet.'
  return counted === electorates
    ? 'The poll is over, and there is a result of every electorate.'
    : `There are results of ${counted} of ${electorates} electorates.`
}

function electorateSection({ chain, board, problem }: ReportContent, figures: Figures): Html {
  const hash = board?.facts.hash
  const outcome =
    problem === undefined
      ? board && outcomeText(board.audit)
      : html`<strong>This record is NOT SOUND: ${problem}.</strong>`
  return html`<p><strong>${chain && standingText(chain.records.read.record)}</strong> ${outcome}</p>
    ${figuresHtml(figures)}
    ${chain && custodyHtml(custodyOf(chain.records.read, chain.records.genesis))}
    <table class="pairs hashes"><tbody>${pair('Identifier', html`<code>${figures.uuid}</code>`)}
    ${hash && pair('Public record (.bel file)', html`<code>${hash}</code>`)}</tbody></table>`
}
