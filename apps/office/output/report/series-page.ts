/** Renders the one report of several ballot papers, or of a meeting's motions, with a section for each. */

import { shell } from '../../../../core/base/index.ts'
import { isRoster } from '../../../../core/ledger/index.ts'
import { type Html, html, userText } from '../../format/html.ts'
import type { WholeSeries } from '../../reading/chain/series.ts'
import { changesHtml } from './changes.ts'
import { lineHtml } from './custody.ts'
import { proseHtml } from './drawing.ts'
import { callsHtml, figuresOf, type ReportContent } from './figures.ts'
import { isolated, type ReportLocale } from './locale.ts'
import { overviewHtml, overviewPaper } from './overview.ts'
import { reportFile } from './page.ts'
import { keyHoldersHtml, partSection } from './poll-page.ts'
import { networkAndTime } from './rules.ts'

type Member = ReportContent & Required<Pick<ReportContent, 'chain'>>

export function seriesPage(
  { id, kind, name, missing }: WholeSeries,
  members: readonly Member[],
  locale: ReportLocale,
  calls?: number,
): string {
  const { texts, format } = locale
  const t = texts.series
  const naming = (message: typeof texts.poll.without, names: readonly string[]): Html | undefined =>
    names.length === 0 ? undefined : lineHtml(message({ names: format.names(names.map(isolated)) }))
  const records = members.map(({ chain }) => chain.records.read.record)
  const votes = records.filter((record) => !isRoster(record) && record.course?.successor === undefined)
  const open = [...votes.flatMap(({ result, draft }) => (result === undefined ? draft.name : [])), ...missing]
  const unsound = records.flatMap(({ draft }, i) => (members[i]!.problem === undefined ? [] : draft.name))
  const all = votes.length + missing.length
  const standing = naming(texts.poll.notSound, unsound) ?? t.standing({ counted: all - open.length, all })
  const verdict = html`<strong>${standing}</strong> ${naming(texts.poll.without, open)}`
  // The roster and corrected papers come last, so that sections and papers have the same numbers.
  const current = members.filter((_, i) => votes.includes(records[i]!))
  const ordered = [...current, ...members.filter((one) => !current.includes(one))]
  const papers = [
    ...current.map((member, i) => overviewPaper(votes[i]!, locale, figuresOf(member, locale))),
    ...missing.map((name) => ({ name, state: locale.results.series.missing })),
  ]
  const descriptions = new Set(current.map((member) => figuresOf(member, locale).description))
  const [description = ''] = kind === 'papers' && descriptions.size === 1 ? descriptions : []
  const holders = current.map((member) => keyHoldersHtml(member, locale))
  const shared = {
    description,
    holders: holders.every(({ text }) => text === holders[0]!.text) ? holders[0] : undefined,
  }
  const figures = { name, description }
  const called = callsHtml(calls, locale)
  return reportFile(
    {
      kind: t[kind],
      title: texts.title({ name }),
      id,
      figures,
      first: members[0],
      chain: undefined,
      verdict,
    },
    [
      papers.length === 0 ? undefined : overviewHtml(papers, locale),
      shared.holders,
      ...ordered.map((member) => memberSection(member, shared, locale)),
      called && html`<section><h2>${texts.calls.title}</h2>${called}</section>`,
      html`<section><h2>${texts.evidence.how}</h2>
<p>${t.story}</p>
<pre><code>${shell`psephos verify ${id} --genesis genesis.json --peer ADDRESS`}
${shell`psephos export ${id} --out archives --genesis genesis.json --peer ADDRESS`}
psephos records IDENTIFIER --html report.html --genesis genesis.json --peer ADDRESS</code></pre></section>`,
    ],
    locale,
  )
}

/** The parts that all members share, and that the first page states once. */
interface SharedParts {
  readonly description: string
  readonly holders: Html | undefined
}

function memberSection(member: Member, shared: SharedParts, locale: ReportLocale): Html {
  const { chain } = member
  const figures = figuresOf(member, locale)
  const description = figures.description === shared.description ? undefined : proseHtml(figures.description)
  const content = isRoster(chain.records.read.record)
    ? changesHtml(chain.records, locale)
    : html`${networkAndTime(chain, locale)}${partSection(member, figures, locale, shared.holders)}`
  return html`<section><h2>${userText(figures.name)}</h2>${description}${content}</section>`
}
