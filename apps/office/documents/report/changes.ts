/** Renders an election's provisions, its registrars' acts and the network's outages for a report. */
import { agreedActs, agreedHeading } from '../../../../client/changes/agreed-acts.ts'
import { outageLines } from '../../../../client/changes/lines.ts'
import { originLines, provisionLines } from '../../../../client/changes/provisions.ts'
import type { ElectionRecords } from '../../../../client/records/types.ts'
import { compact } from '../../../../core/base/lists.ts'
import { applies, longestRestMs, NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import { closingOf } from '../../../../core/ledger/record/course.ts'
import { type Html, type HtmlPart, html, listed } from '../../base/format/html.ts'
import { lineHtml } from './custody.ts'
import type { ReportLocale } from './locale.ts'
import { bullets, paragraph, subheading } from './markup.ts'

export type ChangeStatements = Readonly<Record<'notes' | 'provisions' | 'acts' | 'outages', readonly Html[]>>

export function changeStatements(
  { read: { record }, genesis }: ElectionRecords,
  locale: ReportLocale,
): ChangeStatements {
  const { changes, texts } = locale
  const { draft, board, course } = record
  const acts = agreedActs(record, genesis, changes).map(({ text, signers }) => {
    const signed = signers.length === 0 ? undefined : html`<br>${texts.changes.signedBy} ${listed(signers)}`
    return html`${lineHtml(text)}${signed}`
  })

  const isUnrecorded = board !== undefined && !applies('changes', record)
  const canHaveRested =
    board !== undefined &&
    applies('standstills', record) &&
    closingOf(record) - draft.opensAt > longestRestMs(NEWEST_VERSION)
  const notes = compact([
    ...originLines(record, changes),
    course?.successor && texts.changes.successor({ uuid: course.successor }),
    isUnrecorded && texts.changes.unrecorded,
    canHaveRested && texts.changes.rests,
  ])

  return {
    notes: notes.map(lineHtml),
    provisions: provisionLines(record, changes).map(lineHtml),
    acts,
    outages: outageLines(record, changes).map(lineHtml),
  }
}

/** Returns nothing visible for a short election without provisions, changes and outages. */
export function changesHtml(
  records: ElectionRecords,
  locale: ReportLocale,
  { notes, provisions, acts, outages }: ChangeStatements = changeStatements(records, locale),
): Html {
  const { changes } = locale
  const { headings } = changes.changes
  const { record } = records.read
  const allActs = agreedActs(record, records.genesis, changes).length
  return html`${[
    notes.map(paragraph),
    listUnder(headings.provisions, provisions),
    listUnder(agreedHeading(record, allActs, changes), acts),
    listUnder(headings.outages, outages),
  ]}`
}

function listUnder(heading: string, lines: readonly Html[]): HtmlPart {
  return lines.length === 0 ? undefined : [subheading(heading), bullets(lines)]
}
