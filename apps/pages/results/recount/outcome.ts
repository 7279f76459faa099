/**
 * Draws the screen for a finished recount. It shows whether the recount passed, the recounted result next to
 * the certified one, and the outcome of each check.
 */

import { failureLines } from '../../../../client/changes/lines.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import { differenceOf, needsUrn } from '../../../../client/records/compare-audit.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import {
  type AuditReport,
  isIncomplete,
  isNotYet,
  isPending,
} from '../../../../core/election/audit/report.ts'
import { provedLimitsOf } from '../../../../core/ledger/record/ballot-limits.ts'
import { isOpenOrAwaitingCount, statusOf } from '../../../../core/ledger/record/status.ts'
import {
  actionsLine,
  bold,
  button,
  disclosure,
  div,
  type ElementChild,
  element,
  h2,
  link,
  paragraph,
  paragraphs,
  SECONDARY,
  styled,
} from '../../parts/element.ts'
import { englishLine } from '../../parts/errors.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { table } from '../../parts/table.ts'
import { linkTo, type ObserverLocale, pairs, ways } from '../parts.ts'
import { checkText } from './running.ts'
import { drawRecountedVotes, type RecountSources } from './votes.ts'
import type { RecountResult } from './worker-messages.ts'

/** The download links for the archive and the files beside it, keyed by file extension. */
export type DownloadLinks = {
  readonly bel: string
  readonly proofs?: string
  readonly companion?: string
  readonly status?: string
}

/** The findings of a recount, and the certified record to compare them with. */
export interface RecountOutcome extends RecountResult, RecountSources {
  readonly seconds: number
  /**
   * Whether the only ballots missing from the archive are those of voters on paper and of revoked codes.
   * Undefined if this was not checked.
   */
  readonly isWhole?: boolean | undefined
  /** The links for saving the archive. Set only if the archive was loaded from the network. */
  readonly download?: DownloadLinks | undefined
}

/**
 * Draws the outcome of a recount. The `again` callback goes back to the screen on which a recount is started.
 */
export function drawOutcome(locale: ObserverLocale, outcome: RecountOutcome, again: () => void): PageScreen {
  const { texts, format } = locale
  const { recount } = texts
  const { report, seconds, record, download } = outcome
  const { name, ballots, counted, election, unproven, irregular } = report

  // An archive without a result can still have the ballots of voters who are struck off.
  const isOver = report.result !== undefined
  const drawSaveLink = (ending: keyof DownloadLinks, text: string): ElementChild =>
    download?.[ending] !== undefined &&
    paragraph(element('a', { href: download[ending], download: `${election}.${ending}` }, text))

  return {
    title: name === '' ? recount.title : recount.titleOf({ election: name }),
    body: [
      drawVerdict(locale, outcome),
      record && [
        statusOf(record) === 'cancelled' && paragraph(recount.cancelled),
        paragraphs(failureLines(record, locale.plans)),
      ],
      // A successful recount can still leave decryptions unproven.
      report.ok &&
        unproven && [
          paragraph(recount.unproven),
          irregular !== undefined && paragraph(recount.irregular({ count: format.number(irregular) })),
        ],
      !lacksFile(outcome) && drawRecountedVotes(locale, outcome, isCertified(outcome)),
      ballots > 0 &&
        pairs([
          [recount.checked, format.number(ballots)],
          [recount.counting, isOver && format.number(counted)],
          [recount.duration, recount.seconds({ seconds: format.number(Math.ceil(seconds)) })],
        ]),
      isOver && drawLeftOut(locale, outcome),
      record !== undefined && needsUrn(record) && !outcome.isWhole && paragraph(recount.unchecked),
      drawChecks(locale, report),
      drawSaveLink('bel', recount.save),
      drawSaveLink('proofs', recount.saveProofs),
      drawSaveLink('companion', recount.saveCompanion),
      drawSaveLink('status', recount.saveStatus),
      paragraph(link('https://www.belenios.org/', recount.tool)),
      actionsLine(button(recount.again, again, SECONDARY)),
      record !== undefined && paragraph(linkTo(record.draft.uuid, recount.back)),
      ways(locale, record?.draft.uuid),
    ],
  }
}

/** Says how many ballots the archive leaves out, and why. */
function drawLeftOut(
  { texts: { recount }, format }: ObserverLocale,
  { record, isWhole }: RecountOutcome,
): ElementChild {
  const revoked = record?.changes?.leftOut ?? 0
  const onPaper = (record?.paper?.leftOut ?? 0) - revoked
  const sealed = record?.reconciliation?.sealed
  const sentences = [
    sealed && recount.sealed({ number: format.number(sealed.ballots) }),
    onPaper > 0 && recount.leftOut({ ballots: format.number(onPaper), count: onPaper }),
    revoked > 0 && recount.revoked({ ballots: format.number(revoked) }),
  ]
  return sentences.some(Boolean) && paragraph(joinSentences([...sentences, isWhole && recount.noOther]))
}

/** Whether the archive is sound, and is exactly the one that the network has certified. */
function isCertified(outcome: RecountOutcome): boolean {
  const { report, record, head } = outcome
  if (!report.ok || lacksFile(outcome) || !record?.board) return false
  const isLast = head?.height === record.board.height && head.hash === toHex(record.board.hash)
  return isLast && differenceOf(record, report) === undefined
}

/** Whether the election is known to have limits, and only a missing file kept the recount from checking them. */
function lacksFile({ report, record }: RecountOutcome): boolean {
  if (!report.ok) return isIncomplete(report)
  return report.limitsNeed !== undefined && record !== undefined && provedLimitsOf(record).length > 0
}

function drawVerdict({ texts: { recount } }: ObserverLocale, outcome: RecountOutcome): HTMLElement {
  const { report, record } = outcome
  const drawPanel = (isGood: boolean, title: string, ...more: readonly ElementChild[]): HTMLElement =>
    styled('section', isGood ? 'panel' : 'mistakes', h2(title), more)
  const isOver = report.result !== undefined

  if (report.outcomes.length === 0 && !report.ok)
    return drawPanel(false, recount.notARecord, paragraph(recount.notARecordAdvice), drawFailures(report))
  if (lacksFile(outcome))
    return drawPanel(false, recount.incomplete, paragraphs([recount.limitsUnchecked, recount.proofsStory]))
  if (!report.ok)
    return drawPanel(false, recount.unsound, drawFailures(report), paragraph(recount.unsoundAdvice))

  const sound = report.unproven === undefined ? recount.sound : recount.soundUnproven
  if (record === undefined)
    return drawPanel(
      true,
      isOver ? sound : recount.soundSoFar,
      report.limitsNeed && paragraph(recount.limitsUnchecked),
      paragraph(recount.alone),
    )
  if (isCertified(outcome)) return drawPanel(true, isOver ? recount.agrees : recount.agreesSoFar)

  const difference = differenceOf(record, report)
  // While voting is open, a file without a result might differ from the certified board simply because the
  // file is older.
  const isOpen = isOpenOrAwaitingCount(record) && !isOver
  return drawPanel(
    isOpen,
    recount.different,
    difference !== undefined && englishLine(difference),
    isOpen && paragraph(recount.earlier),
  )
}

function drawFailures({ checks }: AuditReport): HTMLElement {
  const failed = checks.filter(({ ok, detail }) => !ok && detail?.startsWith('not checked') !== true)
  return div(failed.map(({ id, detail = '' }) => englishLine(`${id}: ${detail}`)))
}

function drawChecks({ texts: { recount } }: ObserverLocale, report: AuditReport): HTMLElement {
  const failed = isIncomplete(report) ? recount.notYet : recount.failed
  const rows = report.checks.map((check) => {
    const { id, ok, detail } = check
    const passed = isPending(check) ? recount.notYet : recount.passed
    const outcome = ok ? passed : failed
    const description = `${id}: ${checkText(recount, id)}`
    const isNote = ok && detail !== undefined && !isNotYet(detail)
    return [isNote ? div(description, englishLine(detail)) : description, ok ? outcome : bold(outcome)]
  })

  return disclosure(recount.checks, table([recount.what, recount.outcome], rows))
}
