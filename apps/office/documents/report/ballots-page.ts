/**
 * Renders the ballots of a ranked or graded question as an HTML file that people can print and count by hand.
 * Instructions come first, then each ballot on its own page. As in reports, a content security policy
 * prevents the file from loading anything.
 */

import { mistakesOf } from '../../../../client/counting/explain.ts'
import { COUNT_TEXTS } from '../../../../client/counting/texts.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { compact, sortBy } from '../../../../core/base/lists.ts'
import { optionArgs, shell } from '../../../../core/base/shell.ts'
import type { CountingMethod } from '../../../../core/election/counting/count.ts'
import type { MistakeRule } from '../../../../core/election/counting/preferences.ts'
import { type Html, html, listed, pageHead, userText } from '../../base/format/html.ts'
import { count } from '../../base/format/text.ts'
import type { FileRankings } from '../../counting/ballots/rankings.ts'
import { ENGLISH } from './locale.ts'
import { bold } from './markup.ts'
import { BASE_STYLE } from './style.ts'

/** The content of the printed ballots of one question. */
export interface BallotsContent extends Pick<FileRankings, 'answers' | 'ballots' | 'grades'> {
  readonly election: string
  readonly uuid: string
  readonly question: string
  /** The number of the question, from 1. Needed only if several questions are ranked or graded. */
  readonly number?: number
  /**
   * The counting method. Missing if the question does not name a method that psephos knows. In that case, the
   * printed ballots show the raw numbers that the voters entered.
   */
  readonly method?: CountingMethod
  /** The election's rule for mistakes in a ranking, if it has one. */
  readonly mistakes?: MistakeRule
  /** SHA-256 of the election's archive, in hexadecimal. */
  readonly record: string
}

/**
 * Yields an HTML file in chunks. The file contains the ballots from index `from` (inclusive) to `upTo`
 * (exclusive). Only the file that starts at index 0 includes the instructions.
 */
export function* streamBallots(content: BallotsContent, from: number, upTo: number): Generator<string> {
  const { election, ballots } = content
  const head = pageHead({ language: 'en', direction: 'ltr', title: `Ballots: ${election}`, style: STYLE })
  yield html`${head}\n<body>\n<main>\n${from === 0 ? drawInstructions(content) : undefined}`.text
  for (let i = from; i < upTo; i++) yield drawBallot(content, ballots[i]!, i).text
  yield '</main>\n</body>\n</html>\n'
}

function drawInstructions(content: BallotsContent): Html {
  const { election, uuid, question, number, method, ballots, record } = content
  const mistakes = method && mistakesOf(method, content.mistakes)
  const total = ENGLISH.format.number(ballots.length)
  const steps = compact([
    `Check that there are ${total} pages with ballots, numbered from 1.`,
    mistakes && `${COUNT_TEXTS.mistakes[mistakes]} ${ASIDE}`,
    ...(method ? COUNT_BY_HAND[method] : []),
  ])

  return html`<header><p class="kind">Ballots to count by hand</p><h1>${userText(election)}</h1>
<h2>${userText(question)}</h2>
<p>These are all ${count(ballots.length, 'ballot')} that count, each on a page of its own. \
The trustees have shuffled them, so their order does not show whose they are. Their numbers are
those of the result in the public record.</p>
<ol>${steps.map((step) => html`<li>${step}</li>\n`)}</ol>
<p>These pages and the commands below have only the electronic ballots. If people also voted on paper, \
<code>psephos verify</code> adds the registrars’ count.</p>
<p>Compare your count with the one that any computer makes from the public record:</p>
<pre><code>psephos audit election.bel
${shell`psephos count election.bel ${optionArgs('--question', number)}`}</code></pre>
<p>The record is the file with the SHA-256 <code>${record}</code>. Anybody gets it from any node: <code>${shell`psephos export ${uuid} --out election.bel --genesis genesis.json --peer ADDRESS`}</code></p>
</header>
`
}

const PILES = 'Sort the ballots into a pile for each answer, by the first place that counts. Count each pile.'
const ASIDE = 'Put ballots aside that count for no answer.'
const SUM = 'Read out each ballot, and write its points down for each answer. The greatest sum wins.'
const GRADES =
  'For each answer, count how often it has each grade. Go from the best grade to the worse ones until half of the ballots are counted: that is its middle grade. The best one wins.'
const ROUNDS =
  'Compare the piles with the votes in round 1 of the count. Then move the ballots as each round of the count says, and compare the piles again.'

/** The instructions for counting by hand, as a list of steps for each method. */
const COUNT_BY_HAND: Readonly<Record<CountingMethod, readonly string[]>> = {
  'instant-runoff': [
    PILES,
    'If a pile has more than half of all ballots in the piles, its answer wins.',
    'Otherwise take the smallest pile away, and put each of its ballots on the pile of the next answer that still has one. Put ballots without such an answer aside. Then look again.',
  ],
  stv: [PILES, ROUNDS],
  'scottish-stv': [PILES, ROUNDS],
  schulze: [
    'For each pair of answers, sort the ballots into two piles, by the answer that has the better place. An answer without a place is behind all others. Count both piles.',
    'An answer that wins all its pairs is elected. If there is none, psephos count explains what decides.',
  ],
  'majority-judgment': [GRADES],
  'majority-judgment-belenios': [GRADES],
  borda: ['Give each answer a point for every answer behind it, and half a point for every equal one.', SUM],
  score: [SUM],
  approval: ['Count the ballots that name each answer. The greatest number wins.'],
}

/**
 * Maximum number of answers that fit on a page: `large` is the limit for large print, and `column` the limit
 * for a single column of small print.
 */
const ROWS_MAX = { large: 12, column: 28 }

function drawBallot(content: BallotsContent, ballot: readonly number[], index: number): Html {
  const { question, election, ballots } = content
  const { rows, rest, isByAnswer } = arrangeMarks(content, ballot)
  const size = rows.length <= ROWS_MAX.large ? 'large' : rows.length <= ROWS_MAX.column ? 'small' : 'columns'

  const row = ([mark, names]: Rows['rows'][number]): Html => {
    const answers = html`<span>${names.map((name, i) => html`${i > 0 ? ' = ' : undefined}${userText(name)}`)}</span>`
    const marked = bold(userText(mark))
    return html`<li>${isByAnswer ? [answers, ' ', marked] : [marked, ' ', answers]}</li>\n`
  }

  const list = html`<ul class="${size}${isByAnswer ? ' answers' : undefined}">${rows.map(row)}</ul>`
  const unranked = rest.length === 0 ? undefined : html`<p class="rest">Without a place: ${listed(rest)}</p>`
  const marks =
    rows.length === 0 ? html`<p class="empty">This ballot is empty.</p>\n` : html`${list}\n${unranked}`
  return html`<section><h2>Ballot ${ENGLISH.format.number(index + 1)} <small>of ${ENGLISH.format.number(ballots.length)}</small></h2>
<p class="question">${userText(question)}</p>
${marks}
<footer>${userText(election)}</footer></section>
`
}

interface Rows {
  /** Each row holds a rank, grade or number, and the answers that received it on this ballot. */
  readonly rows: readonly (readonly [mark: string, names: readonly string[]])[]
  /** Answers that the ballot does not rank. */
  readonly rest: readonly string[]
  /** Whether there is one row per answer, in the question's order, showing that answer's grade or points. */
  readonly isByAnswer: boolean
}

function arrangeMarks({ answers, method, grades = [] }: BallotsContent, ballot: readonly number[]): Rows {
  const named = answers.map((name, i) => ({ name, number: ballot[i] ?? 0 }))
  const marked = named.filter(({ number }) => number > 0)

  if (method === 'approval')
    return { rows: marked.map(({ name }) => ['X', [name]]), rest: [], isByAnswer: false }
  if (method === undefined || method === 'score' || grades.length > 0) {
    const markOf = (number: number): string => grades[number - 1] ?? String(number)
    const rows = named.map(({ name, number }) => [number === 0 ? '–' : markOf(number), [name]] as const)
    return { rows: marked.length === 0 ? [] : rows, rest: [], isByAnswer: true }
  }

  const places = sortBy(
    groupBy(marked, ({ number }) => number),
    ([key]) => key,
  )
  return {
    isByAnswer: false,
    rows: places.map(([place, equals]) => [String(place), equals.map(({ name }) => name)]),
    rest: named.filter(({ number }) => number === 0).map(({ name }) => name),
  }
}

const STYLE = `
@page { margin: 18mm 16mm; @bottom-right { content: "Page " counter(page); font: 8pt sans-serif; color: #333 } }
${BASE_STYLE}main { max-width: 46rem; margin: 0 auto; padding: 1.25rem }
h1, h2, p, li { overflow-wrap: anywhere }
h1 { font-size: 20pt; line-height: 1.2; margin: .1em 0 .4em }
h2 { font-size: 14pt; margin: 0 0 .4em }
.kind { letter-spacing: .04em; text-transform: uppercase; margin: 0; color: #333 }
header li { margin: .5em 0 }
code { font: 9pt "Liberation Mono", Consolas, monospace; overflow-wrap: anywhere }
section { border-top: 1pt dashed #555; padding: 2rem 0; margin-top: 2rem; break-inside: avoid }
section h2 { font-size: 20pt }
small, footer, .rest { font-size: 11pt; font-weight: normal; color: #333 }
.question { font-size: 13pt }
ul { list-style: none; padding: 0; margin: 1.5em 0 }
ul li { break-inside: avoid; border-bottom: .5pt solid #999; padding: .25em 0 }
ul strong { display: inline-block; min-width: 1.6em; margin-inline-end: .6em }
.answers li { display: flex; justify-content: space-between }
.answers strong { margin: 0; text-align: end }
.large { font-size: 20pt }
.small { font-size: 13pt }
.columns { font-size: 9.5pt; columns: 2; column-gap: 2em }
.empty { font-size: 20pt; font-style: italic }
@media print { main { max-width: none; padding: 0 } section { break-before: page; border: 0; padding: 0; margin: 0 } }
`
