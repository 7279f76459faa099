/**
 * Draws the screen for a finished recount. It shows whether the recount passed, the recounted result next to
 * the certified one, and the outcome of each check.
 */

import { failureLines } from '../../../../client/changes/index.ts'
import { joinSentences } from '../../../../client/format/index.ts'
import { differenceOf, needsUrn } from '../../../../client/index.ts'
import { toHex } from '../../../../core/base/index.ts'
import { type AuditReport, isNotYet, isPending } from '../../../../core/election/audit/index.ts'
import { type ElectionRecord, isOpenOrAwaitingCount, statusOf } from '../../../../core/ledger/index.ts'
import { button, type ElementChild, element } from '../../parts/element.ts'
import type { PageScreen } from '../../parts/frame.ts'
import { type ObserverLocale, pairs, table, ways } from '../parts.ts'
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
  const { name, ballots, counted, election } = report

  // An archive without a result can still have the ballots of voters who are struck off.
  const isOver = report.result !== undefined
  const counting = [recount.counting, format.number(counted)] as const
  const drawSaveLink = (ending: keyof DownloadLinks, text: string): ElementChild =>
    download?.[ending] !== undefined &&
    element('p', {}, element('a', { href: download[ending], download: `${election}.${ending}` }, text))

  return {
    title: name === '' ? recount.title : recount.titleOf({ election: name }),
    body: [
      drawVerdict(locale, outcome),
      record && statusOf(record) === 'cancelled' && element('p', {}, recount.cancelled),
      ...(record ? failureLines(record, locale.plans) : []).map((line) => element('p', {}, line)),
      ...drawLimits(locale, report),
      ...drawRecountedVotes(locale, outcome, isCertified(outcome)),
      ballots > 0 &&
        pairs([
          [recount.checked, format.number(ballots)],
          ...(isOver ? [counting] : []),
          [recount.duration, recount.seconds({ seconds: format.number(Math.ceil(seconds)) })],
        ]),
      isOver && drawLeftOut(locale, outcome),
      record !== undefined && needsUrn(record) && !outcome.isWhole && element('p', {}, recount.unchecked),
      drawChecks(locale, report),
      drawSaveLink('bel', recount.save),
      drawSaveLink('proofs', recount.saveProofs),
      drawSaveLink('companion', recount.saveCompanion),
      drawSaveLink('status', recount.saveStatus),
      element('p', {}, element('a', { href: 'https://www.belenios.org/' }, recount.tool)),
      element('p', { class: 'actions' }, button(recount.again, again, { class: 'secondary' })),
      record !== undefined && element('p', {}, element('a', { href: `#${record.draft.uuid}` }, recount.back)),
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
    ...(sealed ? [recount.sealed({ number: format.number(sealed.ballots) })] : []),
    ...(onPaper > 0 ? [recount.leftOut({ ballots: format.number(onPaper), count: onPaper })] : []),
    ...(revoked > 0 ? [recount.revoked({ ballots: format.number(revoked) })] : []),
  ]
  return sentences.length > 0 && element('p', {}, joinSentences([...sentences, isWhole && recount.noOther]))
}

/** Whether the archive is sound, and is exactly the one that the network has certified. */
function isCertified({ report, record, head }: RecountOutcome): boolean {
  return (
    report.ok && record !== undefined && differenceOf(record, report) === undefined && isLast(record, head)
  )
}

function drawVerdict({ texts: { recount } }: ObserverLocale, outcome: RecountOutcome): HTMLElement {
  const { report, record } = outcome
  const panel = (isGood: boolean, title: string, ...more: readonly ElementChild[]): HTMLElement =>
    element('section', { class: isGood ? 'panel' : 'mistakes' }, element('h2', {}, title), ...more)
  const isOver = report.result !== undefined

  if (report.outcomes.length === 0 && !report.ok)
    return panel(false, recount.notARecord, element('p', {}, recount.notARecordAdvice), drawFailures(report))
  if (!report.ok)
    return panel(false, recount.unsound, drawFailures(report), element('p', {}, recount.unsoundAdvice))

  const sound = report.unproven === undefined ? recount.sound : recount.soundUnproven
  if (record === undefined)
    return panel(true, isOver ? sound : recount.soundSoFar, element('p', {}, recount.alone))
  if (isCertified(outcome)) return panel(true, isOver ? recount.agrees : recount.agreesSoFar)

  const difference = differenceOf(record, report)
  // While voting is open, a file without a result might differ from the certified board simply because the
  // file is older.
  const isOpen = isOpenOrAwaitingCount(record) && !isOver
  return panel(
    isOpen,
    recount.different,
    difference !== undefined && drawExact(difference),
    isOpen && element('p', {}, recount.earlier),
  )
}

/** Explains what a successful recount still leaves unproven. */
function drawLimits(
  { texts: { recount }, format }: ObserverLocale,
  { ok, unproven, irregular }: AuditReport,
): readonly ElementChild[] {
  if (!ok || unproven === undefined) return []
  return [
    element('p', {}, recount.unproven),
    irregular !== undefined && element('p', {}, recount.irregular({ count: format.number(irregular) })),
  ]
}

/** Whether the archive's last entry is the last entry of the certified bulletin board. */
function isLast({ board }: ElectionRecord, head: RecountResult['head']): boolean {
  return board !== undefined && head?.height === board.height && head.hash === toHex(board.hash)
}

/** Shows a message from the audit. These messages are always in English. */
function drawExact(text: string): HTMLElement {
  return element('p', { lang: 'en', dir: 'ltr', translate: 'no', class: 'exact' }, text)
}

function drawFailures({ checks }: AuditReport): HTMLElement {
  const failed = checks.filter(({ ok, detail }) => !ok && detail?.startsWith('not checked') !== true)
  return element('div', {}, ...failed.map(({ id, detail = '' }) => drawExact(`${id}: ${detail}`)))
}

function drawChecks({ texts: { recount } }: ObserverLocale, { checks }: AuditReport): HTMLElement {
  const rows = checks.map((check) => {
    const { id, ok, detail } = check
    const passed = isPending(check) ? recount.notYet : recount.passed
    const outcome = ok ? passed : recount.failed
    const description = `${id}: ${checkText(recount, id)}`
    const isNote = ok && detail !== undefined && !isNotYet(detail)
    return [
      isNote ? element('div', {}, description, drawExact(detail)) : description,
      ok ? outcome : element('strong', {}, outcome),
    ]
  })

  return element(
    'details',
    {},
    element('summary', {}, recount.checks),
    table([recount.what, recount.outcome], rows),
  )
}
