/**
 * The report of an election as one HTML file for the archives. It has no script, no link and no external font
 * or picture, and its content security policy forbids them. It prints on A4 and Letter in black and white,
 * with page numbers and repeated headings.
 */
import { type Figures, resultModel } from '../../../client/index.ts'
import type { AuditReport } from '../../../core/election/audit/index.ts'
import { type ByteSource, isUuid } from '../../../core/election/index.ts'
import { writeNewFile } from '../files.ts'
import { foreign, type Html, html, pageHead } from '../html.ts'
import { archiveFacts } from './archive.ts'
import { checksSection, outcomeText } from './checks.ts'
import { courseSection, trusteesSection } from './course.ts'
import { evidenceSection } from './evidence.ts'
import { figuresOf, type ReportContent } from './figures.ts'
import { questionSection, turnoutSection } from './result.ts'
import { placeAndTime, rulesSection, standingText } from './rules.ts'
import { styleOf } from './style.ts'

export function reportPage(content: ReportContent): string {
  const { chain, board } = content
  const figures = figuresOf(content)
  const result = resultModel(figures, chain === undefined ? 'archive' : 'network')
  const paper = chain === undefined ? 'unknown' : figures.paper
  const isReadable = figures.uuid !== ''
  const sections: readonly (readonly [string, Html | undefined])[] = [
    [questionTitle(content, figures), isReadable ? questionSection(result) : undefined],
    ['Turnout', isReadable ? turnoutSection(result.turnout, paper) : undefined],
    ['Verification', board && checksSection(board.audit)],
    ['Rules of the election', isReadable ? rulesSection(content, figures) : undefined],
    ['Who held the key', chain && trusteesSection(chain.records)],
    ['Course of events', chain && courseSection(chain.records)],
    ['Evidence', evidenceSection(content)],
  ]
  const body = sections.map(([title, part]) => part && html`<section><h2>${title}</h2>${part}</section>`)
  return reportFile(
    {
      kind: 'Report of an election',
      title: `Report of the election: ${figures.name}`,
      id: isUuid(figures.uuid) ? figures.uuid : '',
      figures,
      chain,
      verdict: verdict(content, figures),
    },
    body,
  )
}

/** The content of a report's first page. */
interface Cover {
  readonly chain: ReportContent['chain'] | undefined
  readonly kind: string
  readonly title: string
  /** Printed at the foot of each page. */
  readonly id: string
  readonly figures: Pick<Figures, 'name' | 'description'>
  readonly verdict: Html
}

export function reportFile(cover: Cover, sections: readonly (Html | undefined)[]): string {
  const { kind, title, id, figures, chain, verdict } = cover
  const { name, description } = figures
  const described = description === '' ? undefined : html`<p class="description">${foreign(description)}</p>`
  const page = html`${pageHead({ language: 'en', direction: 'ltr', title, style: styleOf(id) })}
<body>
<main>
<header><p class="kind">${kind}</p><h1>${foreign(name)}</h1>
${described}
${chain && placeAndTime(chain)}
<p class="verdict">${verdict}</p></header>
${sections}
</main>
</body>
</html>
`
  // Missing parts leave lines that have only white space.
  return page.text.replace(/[ \t]+$/gm, '')
}

function questionTitle({ board, problem }: ReportContent, { result }: Figures): string {
  if (result === undefined) return 'Questions'
  return problem === undefined && board?.audit.ok !== false ? 'Result' : 'Result, as it is claimed'
}

/** Summarises the outcome in two sentences, or in one if something is wrong. */
function verdict({ chain, board, problem }: ReportContent, { result }: Figures): Html {
  if (board !== undefined && !board.audit.ok) return html`<strong>${outcomeText(board.audit)}</strong>`
  if (problem !== undefined) return html`<strong>This record is NOT SOUND: ${problem}.</strong>`
  const alone =
    result === undefined ? 'There is no result yet.' : 'The voting is over, and there is a result.'
  const standing = chain === undefined ? alone : standingText(chain.records.read.record)
  return html`<strong>${standing}</strong> ${board && outcomeText(board.audit)}`
}

export async function writeReport(file: string, archive: ByteSource, audit: AuditReport): Promise<void> {
  await writeNewFile(file, reportPage({ board: { facts: archiveFacts(archive), audit } }), 0o644)
}
