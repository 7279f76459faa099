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
import { partSection } from './poll-page.ts'
import { type ReportStatements, sharedStatements, statementsOf, withoutStatements } from './statements.ts'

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
  const current = members.filter((_, i) => votes.includes(records[i]!))
  const others = members.filter((one) => !current.includes(one))
  const papers = [
    ...current.map((member, i) => overviewPaper(votes[i]!, locale, figuresOf(member, locale))),
    ...missing.map((name) => ({ name, state: locale.results.series.missing })),
  ]
  const descriptions = new Set(current.map((member) => figuresOf(member, locale).description))
  const [description = ''] = kind === 'papers' && descriptions.size === 1 ? descriptions : []
  const statements = sharedStatements(current.map((member) => statementsOf(member, locale)))
  const sectionOf = (member: Member): Html => memberSection(member, { description, statements }, locale)
  const changes = current[0] && changesHtml(current[0].chain.records, locale, statements)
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
      html`${statements.period}${statements.status.map((line) => html`<p>${line}</p>`)}${statements.holders}`,
      // The current papers come first, so that sections and papers have the same numbers.
      ...current.map(sectionOf),
      changes?.text.trim() ? html`<section><h2>${t.shared[kind]}</h2>${changes}</section>` : undefined,
      ...others.map(sectionOf),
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

/** The parts that all current members share, and that the report states once. */
interface SharedParts {
  readonly description: string
  readonly statements: ReportStatements
}

function memberSection(member: Member, shared: SharedParts, locale: ReportLocale): Html {
  const { chain } = member
  const figures = figuresOf(member, locale)
  const description = figures.description === shared.description ? undefined : proseHtml(figures.description)
  const { record } = chain.records.read
  const own = withoutStatements(statementsOf(member, locale), shared.statements)
  const content = isRoster(record)
    ? changesHtml(chain.records, locale)
    : html`${own.period}${partSection(member, figures, locale, own)}`
  const title =
    record.course?.successor === undefined
      ? userText(figures.name)
      : lineHtml(locale.texts.series.corrected({ name: isolated(figures.name) }))
  return html`<section><h2>${title}</h2>${description}${content}</section>`
}
