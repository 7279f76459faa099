/** Renders the one report of several ballot papers, or of a meeting's motions, with a section for each. */

import { shell } from '../../../../core/base/index.ts'
import { isRoster } from '../../../../core/ledger/index.ts'
import { type Html, html, userText } from '../../html.ts'
import type { WholeSeries } from '../../reading/chain/series.ts'
import { changesHtml } from './changes.ts'
import { lineHtml } from './custody.ts'
import { proseHtml } from './drawing.ts'
import { callsHtml, figuresOf, type ReportContent } from './figures.ts'
import { reportFile } from './page.ts'
import { partSection } from './poll-page.ts'
import { placeAndTime } from './rules.ts'
import { isolated, type Words } from './words.ts'

type Member = ReportContent & Required<Pick<ReportContent, 'chain'>>

export function seriesPage(
  { id, kind, name, missing }: WholeSeries,
  members: readonly Member[],
  words: Words,
  calls?: number,
): string {
  const { texts, format } = words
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
  // The roster comes last, so that sections and motions have the same numbers.
  const ordered = kind === 'meeting' ? [...members.slice(1), ...members.slice(0, 1)] : members
  const figures = { name, description: '' }
  const called = callsHtml(calls, words)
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
      ...ordered.map((member) => memberSection(member, words)),
      called && html`<section><h2>${texts.calls.title}</h2>${called}</section>`,
      html`<section><h2>${texts.evidence.how}</h2>
<p>${t.story}</p>
<pre><code>${shell`psephos verify ${id} --genesis genesis.json --peer ADDRESS`}
${shell`psephos export ${id} --out archives --genesis genesis.json --peer ADDRESS`}
psephos records IDENTIFIER --html report.html --genesis genesis.json --peer ADDRESS</code></pre></section>`,
    ],
    words,
  )
}

function memberSection(member: Member, words: Words): Html {
  const { chain } = member
  const figures = figuresOf(member, words)
  const description = proseHtml(figures.description)
  const content = isRoster(chain.records.read.record)
    ? changesHtml(chain.records, words)
    : html`${placeAndTime(chain, words)}${partSection(member, figures, words)}`
  return html`<section><h2>${userText(figures.name)}</h2>${description}${content}</section>`
}
