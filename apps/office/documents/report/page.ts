/**
 * Renders the report of an election as one HTML file for long-term storage. The file has no scripts,
 * external fonts or external images, and its content security policy forbids them. It prints on A4 and Letter
 * in black and white, with page numbers and repeated headings.
 */

import { accentsOf } from '../../../../client/drawing/accents.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { ByteSource } from '../../../../core/election/archive/read-tar.ts'
import { type AuditReport, isIncomplete } from '../../../../core/election/audit/report.ts'
import { pictureUrl } from '../../../../core/election/files/picture.ts'
import type { ElectionOrganiser } from '../../../../core/election/rules/appearance.ts'
import type { Companion } from '../../../../core/election/rules/companion.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { LANGUAGES } from '../../../locales/languages.ts'
import { writeNewFile } from '../../base/files/read-write.ts'
import { type Html, type HtmlPart, html, pageHead, userText } from '../../base/format/html.ts'
import { loadArchiveFacts } from './archive.ts'
import { auditErrorHtml, checksSection, outcomeText } from './checks.ts'
import { courseSection, trusteesSection } from './course.ts'
import { overviewHtml, proseHtml } from './drawing.ts'
import { evidenceSection } from './evidence.ts'
import {
  callsSection,
  companionIn,
  exceptionsIn,
  figuresOf,
  type ReportContent,
  recordOf,
} from './figures.ts'
import type { Language } from './languages.ts'
import { ENGLISH, loadReportLocale, type ReportLocale } from './locale.ts'
import { bold, boldParagraph, section } from './markup.ts'
import { resultSections } from './result.ts'
import { networkAndTime, rulesSection, statusHtml } from './rules.ts'
import { buildStyle } from './style.ts'

export function reportPage(content: ReportContent, locale: ReportLocale = ENGLISH): string {
  const { texts } = locale
  const { chain, board } = content
  const figures = figuresOf(content, locale)
  const { questions, turnout } = resultSections(figures, locale, exceptionsIn(content))
  const resultTitle = figures.gap === 'unverified' ? texts.result.claimed : locale.results.result
  const isReadable = figures.uuid !== ''
  const lacksFile = board !== undefined && isIncomplete(board.audit)

  const body = compact([
    isReadable && !lacksFile && section(figures.result ? resultTitle : locale.results.questions, questions),
    isReadable && section(locale.results.turnout, turnout),
    callsSection(content.calls, locale),
    board && section(texts.checks.title, checksSection(board.audit, locale)),
    isReadable && section(texts.rules.title, rulesSection(content, figures, locale)),
    chain && section(texts.key.title, trusteesSection(chain.records, locale)),
    chain && section(texts.course.title, courseSection(chain.records, locale)),
    section(texts.evidence.title, evidenceSection(content, locale)),
  ])
  return drawReportFile(
    {
      kind: texts.kind,
      title: texts.title({ name: figures.name }),
      id: isUuid(figures.uuid) ? figures.uuid : '',
      figures,
      first: content,
      chain,
      verdict: drawVerdict(content, figures, locale),
    },
    // An archive alone cannot show the outcome, because it lacks any paper ballots.
    [chain && figures.result && overviewHtml([{ decision: decide(figures) }], locale), ...body],
    locale,
  )
}

/** The content of a report's first page. */
interface Cover {
  /** The election whose organiser heads the report. */
  readonly first: ReportContent | undefined
  readonly chain: ReportContent['chain'] | undefined
  readonly kind: string
  readonly title: string
  /** The id of the election or poll, printed at the foot of each page. */
  readonly id: string
  readonly figures: Pick<ElectionFigures, 'name' | 'description'>
  readonly verdict: Html
}

export function drawReportFile(cover: Cover, sections: HtmlPart, locale: ReportLocale): string {
  const { texts } = locale
  const { direction } = LANGUAGES[texts.tag]
  const { kind, title, id, figures, first = {}, chain, verdict } = cover
  const { name, description } = figures
  const organiser = companionIn(first)?.appearance?.organiser
  const style = buildStyle(id, texts) + (organiser ? letterheadStyle(organiser) : '')
  const logo = first.logo && html`<img src="${pictureUrl(first.logo)}" alt="">`
  const letterhead = organiser && html`<p class="letterhead">${logo}${userText(organiser.name)}</p>`
  const hasPictures = first.logo !== undefined
  const practice = chain?.trust.genesis.practice && boldParagraph(texts.practice)

  const page = html`${pageHead({ language: texts.tag, direction, title, style, hasPictures })}
<body>
<main>
<header>${letterhead}<p class="kind">${kind}</p><h1>${userText(name)}</h1>
${practice}${proseHtml(description)}
${chain && networkAndTime(chain, locale)}
<p class="verdict">${verdict}</p></header>
${sections}
</main>
</body>
</html>
`
  // Remove the white space that missing parts leave at the ends of lines.
  return page.text.replace(/[ \t]+$/gm, '')
}

/**
 * Summarises the state of the election and the outcome of the audit. If there is a problem, reports only the
 * problem.
 */
function drawVerdict(
  { chain, board, problem }: ReportContent,
  { result }: ElectionFigures,
  locale: ReportLocale,
): Html {
  if (board !== undefined && !board.audit.ok) return bold(outcomeText(board.audit, locale))
  if (problem !== undefined) return auditErrorHtml(problem, locale)
  const alone = result === undefined ? locale.texts.noResult : locale.texts.hasResult
  const standing = chain === undefined ? alone : statusHtml(recordOf(chain), locale)
  return html`${bold(standing)} ${board && outcomeText(board.audit, locale)}`
}

export async function writeReport(
  file: string,
  archive: ByteSource,
  audit: AuditReport,
  language?: Language,
  companion?: Companion,
): Promise<void> {
  const locale = await loadReportLocale(language)
  await writeNewFile(
    file,
    reportPage({ board: { facts: loadArchiveFacts(archive), audit }, companion }, locale),
    0o644,
  )
}

/** Returns the style of the letterhead. Only headings and lines get the colour. */
function letterheadStyle({ colour = '#111111' }: ElectionOrganiser): string {
  const { light } = accentsOf(colour)
  return `.letterhead { display: flex; gap: 1em; align-items: center; margin: 0 0 1.4em; padding-bottom: .7em;
  border-bottom: 3pt solid; font-size: 13pt; font-weight: bold }
.letterhead img { max-height: 16mm; max-width: 40% }
.letterhead, h2 { color: ${light}; border-color: ${light} }
`
}
