/**
 * Renders the one report of a poll, of several ballot papers or of a meeting: first the outcome, then a section
 * for each member. Like the report in `page.ts`, it is one self-contained HTML file.
 */

import { memberOf } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { addFigures } from '../../../../client/queries/record-figures.ts'
import { type ElectionFigures, gapInSum } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { assert } from '../../../../core/base/assert.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { shell } from '../../../../core/base/shell.ts'
import { overviewPaper } from '../../acts/requests/overview.ts'
import { type Html, type HtmlPart, html, userText } from '../../base/format/html.ts'
import { changesHtml } from './changes.ts'
import { auditErrorHtml, outcomeText } from './checks.ts'
import { lineHtml } from './custody.ts'
import { overviewHtml, proseHtml } from './drawing.ts'
import { callsSection, exceptionsIn, figuresOf, type ReportContent } from './figures.ts'
import { isolated, type ReportLocale } from './locale.ts'
import { bold, boldParagraph, hashesTable, panel, paragraph, section } from './markup.ts'
import { drawReportFile } from './page.ts'
import { resultSections } from './result.ts'
import { finalityHtml } from './rules.ts'
import { dropStatements, listStatements, type ReportStatements, sharedStatements } from './statements.ts'

type Part = ReportContent & Required<Pick<ReportContent, 'chain'>>
type ReportedGroup = Pick<GroupModel, 'id' | 'name' | 'missing' | 'series'> &
  Pick<GroupResult, 'otherDescriptions'> & {
    readonly members: readonly { readonly name: string }[]
  }

/** The parts in which the reports of a poll and of a series differ. */
interface GroupParts {
  readonly kind: string
  readonly title: string
  /** The command that checks the report, and the sentence before it. */
  readonly check: string
  readonly story: string
  /** The member whose times and network hold for all. */
  readonly chain?: Part['chain'] | undefined
  readonly description: string
  readonly verdict: Html
  readonly sections: readonly HtmlPart[]
}

/** `contents` has the current electorates of a poll, or all elections of a series, in order. */
export function groupPage(
  group: ReportedGroup,
  contents: readonly Part[],
  locale: ReportLocale,
  calls?: number,
): string {
  const { id, name, series } = group
  const { texts } = locale
  const [first] = contents
  const { kind, description, verdict, sections, title, check, story, chain } =
    series === undefined ? drawPollParts(group, contents, locale) : drawSeriesParts(group, contents, locale)

  return drawReportFile(
    { kind, title, id, figures: { name, description }, first, chain, verdict },
    [
      ...sections,
      callsSection(calls, locale),
      section(
        texts.evidence.how,
        html`
${paragraph(story)}
<pre><code>${check} --genesis genesis.json --peer ADDRESS
${shell`psephos export ${id} --out archives --genesis genesis.json --peer ADDRESS`}
psephos records IDENTIFIER --html report.html --genesis genesis.json --peer ADDRESS</code></pre>`,
      ),
    ],
    locale,
  )
}

/** Renders a sentence about some members; undefined if there are none. */
function drawNaming(
  message: ReportLocale['texts']['poll']['without'],
  names: readonly string[],
  { format }: ReportLocale,
): Html | undefined {
  return names.length === 0 ? undefined : lineHtml(message({ names: format.names(names.map(isolated)) }))
}

/** If descriptions differ, each electorate is shown with its own. */
function drawPollParts(
  { id, name, members, otherDescriptions = [] }: ReportedGroup,
  contents: readonly Part[],
  locale: ReportLocale,
): GroupParts {
  const t = locale.texts.poll
  const names = members.map(({ name }) => name)
  const figures = contents.map((content) => figuresOf(content, locale))
  const [first] = figures
  assert(first !== undefined && names.length === figures.length, 'a poll has electorates, each with a name')

  const sum = addFigures(figures)
  const isLeftOut = (electorate: ElectionFigures): boolean =>
    electorate.gap === 'voided' && sum?.gap !== 'voided'
  const missing = names.filter((_, i) => gapInSum(figures[i]!) === 'result' || isLeftOut(figures[i]!))
  const unfinished = names.filter((_, i) => gapInSum(figures[i]!) === 'paper')
  const problems = names.filter((_, i) => contents[i]?.problem !== undefined)
  const counted = names.length - missing.length
  const partial = counted === 0 ? locale.texts.noResult : t.partial({ counted, all: names.length })
  const state = [missing.length === 0 ? t.complete : partial, sum && finalityHtml(sum, locale)]
  const absent = sum && drawNaming(t.without, missing, locale)
  const unsound = drawNaming(t.notSound, problems, locale)

  const unlike = drawNaming(t.otherDescriptions, otherDescriptions, locale)
  const lacking = drawNaming(t.lacksPaper, unfinished, locale)
  const heading = missing.length + unfinished.length === 0 ? t.result : t.sum
  const electorates = contents.map((content, i) =>
    section(
      userText(names[i]!),
      unlike && proseHtml(figures[i]!.description),
      partSection(content, figures[i]!, locale),
    ),
  )
  return {
    kind: t.kind({ count: names.length }),
    title: t.title({ name }),
    check: shell`psephos election result ${id}`,
    story: t.story,
    chain: contents[0]?.chain,
    description: unlike ? '' : first.description,
    verdict: html`${bold(state)}${absent && html` ${absent}`}\n${unsound && html` ${bold(unsound)}`}`,
    sections: [
      unlike && panel(unlike),
      sum && overviewHtml([{ decision: decide(sum) }], locale),
      sum === undefined
        ? section(locale.results.questions, resultSections(first, locale).questions)
        : section(heading, lacking && boldParagraph(lacking), figuresHtml(sum, contents, locale)),
      ...electorates,
    ],
  }
}

function drawSeriesParts(group: ReportedGroup, members: readonly Part[], locale: ReportLocale): GroupParts {
  const { missing } = group
  const { poll, series: t } = locale.texts
  const { kind } = group.series!
  const facts = members.map(({ chain }) => memberOf(chain.records.read))
  const votes = facts.filter(({ isVotedOn, successor }) => isVotedOn && successor === undefined)
  const open = [
    ...votes.flatMap(({ record, title }) => (record.result === undefined ? title : [])),
    ...missing,
  ]
  const unsound = facts.flatMap(({ title }, i) => (members[i]!.problem === undefined ? [] : title))
  const total = votes.length + missing.length
  const standing =
    drawNaming(poll.notSound, unsound, locale) ?? t.standing({ counted: total - open.length, all: total })

  const current = members.filter((_, i) => votes.includes(facts[i]!))
  const others = without(members, current)
  const papers = [
    ...current.map((member, i) => overviewPaper(votes[i]!.record, locale.changes, figuresOf(member, locale))),
    ...missing.map((name) => ({ name, state: locale.results.series.missing })),
  ]
  const descriptions = setOf(current, (member) => figuresOf(member, locale).description)
  // Each motion keeps its own wording, even if it is the only one.
  const isShared = descriptions.size === 1 && facts.every(({ isVotedOn }) => isVotedOn)
  const [description = ''] = isShared ? descriptions : []
  const statements = sharedStatements(current.map((member) => listStatements(member, locale)))
  const sectionOf = (member: Part): Html => memberSection(member, { description, statements }, locale)
  const changes = current[0] && changesHtml(current[0].chain.records, locale, statements)
  return {
    kind: t[kind],
    title: locale.texts.title({ name: group.name }),
    check: shell`psephos verify ${group.id}`,
    story: t.story,
    description,
    verdict: html`${bold(standing)} ${drawNaming(poll.without, open, locale)}`,
    sections: [
      papers.length === 0 ? undefined : overviewHtml(papers, locale),
      statements.period,
      statements.status.map(paragraph),
      statements.holders,
      // The current papers come first, so that sections and papers have the same numbers.
      ...current.map(sectionOf),
      changes?.text.trim() ? section(t.shared[kind], changes) : undefined,
      ...others.map(sectionOf),
    ],
  }
}

/** The parts that all current members share, and that the report states once. */
interface SharedParts {
  readonly description: string
  readonly statements: ReportStatements
}

function memberSection(member: Part, shared: SharedParts, locale: ReportLocale): Html {
  const { chain } = member
  const figures = figuresOf(member, locale)
  const description = figures.description === shared.description ? undefined : proseHtml(figures.description)
  const { isVotedOn, successor } = memberOf(chain.records.read)
  const statements = dropStatements(listStatements(member, locale), shared.statements)
  const content = !isVotedOn
    ? changesHtml(chain.records, locale)
    : [statements.period, partSection(member, figures, locale, statements)]
  const title =
    successor === undefined
      ? userText(figures.name)
      : lineHtml(locale.texts.series.corrected({ name: isolated(figures.name) }))
  return section(title, description, content)
}

/** Renders the result, if there is one, and the turnout. */
function figuresHtml(
  figures: ElectionFigures,
  contents: readonly ReportContent[],
  locale: ReportLocale,
): HtmlPart {
  const { questions, turnout } = resultSections(figures, locale, exceptionsIn(...contents))
  return [figures.result && questions, turnout]
}

/** Renders one electorate of a poll, or one member of a series. */
function partSection(
  content: ReportContent,
  figures: ElectionFigures,
  locale: ReportLocale,
  statements: ReportStatements = listStatements(content, locale),
): Html {
  const { status, holders } = statements
  const { chain, board, problem } = content
  const hashes = hashesTable([
    [locale.texts.rules.identifier, figures.uuid],
    [locale.texts.evidence.record, board?.facts.hash],
  ])
  const isCorrected = chain?.records.read.record.course?.successor !== undefined
  const isUnused = isCorrected && figures.ballots === 0 && !figures.paper?.struck && !figures.result
  const outcome =
    problem === undefined ? board && outcomeText(board.audit, locale) : auditErrorHtml(problem, locale)

  return html`${status.length > 0 || outcome ? html`<p>${status} ${outcome}</p>` : undefined}
    ${isUnused ? undefined : figuresHtml(figures, [content], locale)}
    ${holders}
    ${hashes}
    ${chain && changesHtml(chain.records, locale, statements)}`
}
