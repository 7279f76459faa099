/** Draws the result that a recount found, and its votes beside the certified ones. */
import {
  auditFigures,
  checkCompanion,
  type ElectionFigures,
  recordFigures,
} from '../../../../client/index.ts'
import type { AuditReport } from '../../../../core/election/audit/index.ts'
import { type AnyQuestion, isNumbers } from '../../../../core/election/index.ts'
import { exchangeIn } from '../../../../core/election/internal.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'
import { type ElementChild, element } from '../../parts/element.ts'
import { type ObserverLocale, section } from '../parts.ts'
import { drawnLater } from '../verdict/lazy-drawer.ts'

/** The sources of a recount's figures. */
export interface RecountSources {
  readonly report: AuditReport
  /** The certified record of the election, if the network has answered. */
  readonly record?: ElectionRecord | undefined
  /** The content of the companion's file, if the visitor chose one. */
  readonly companion?: Uint8Array | undefined
}

/**
 * Draws the result of a recount. `isCertified` says that the archive is sound and is that of the record. Only
 * then does the result use the record's rules and paper ballots.
 */
export function recountedVotes(
  locale: ObserverLocale,
  sources: RecountSources,
  isCertified: boolean,
): readonly ElementChild[] {
  const { texts } = locale
  const { record } = sources
  const found = archiveFigures(sources)
  const certified = record && recordFigures(record)
  let shown = found
  if (certified !== undefined) shown = isCertified ? certified : { ...found, gap: 'unverified' }
  return [
    shown.result &&
      section(
        texts.result,
        shown.gap === 'rules' && !isCertified && element('p', {}, texts.recount.companionMissing),
        drawnLater(locale, (drawer) => drawer.result(shown)),
        exchangeIn(shown.questions) === undefined && drawnLater(locale, (drawer) => drawer.turnout(shown)),
        shown.paper?.totals && element('p', {}, texts.paperUnchecked),
      ),
    certified?.result && section(texts.recount.comparison, ...comparisons(locale, found, certified)),
  ]
}

function archiveFigures({ report, companion: file }: RecountSources): ElectionFigures {
  const questions = report.outcomes.map(({ question }) => question)
  const { companion } = checkCompanion({ description: report.description ?? '', questions }, file)
  return auditFigures(report, companion)
}

/**
 * Draws the certified votes under the certified names, because a forged file could swap the answers. Adds the
 * recounted votes if the file has the same question.
 */
function comparisons(
  locale: ObserverLocale,
  found: ElectionFigures,
  certified: ElectionFigures,
): readonly ElementChild[] {
  const { recount } = locale.texts
  return certified.questions.map((question, i) => {
    const inFile = found.questions[i]
    const isSame = inFile !== undefined && labelsOf(inFile) === labelsOf(question)
    const recounted = isSame ? found.result?.[i] : undefined
    const columns = [
      ...(recounted === undefined ? [] : [{ heading: recount.recounted, votes: recounted }]),
      { heading: recount.certified, votes: certified.result?.[i] ?? [] },
    ]
    return (
      !isNumbers(question) &&
      drawnLater(locale, (drawer) => drawer.comparison(question, columns, certified.rules))
    )
  })
}

/** Writes all that gives a row of votes its meaning. */
function labelsOf(one: AnyQuestion): string {
  return JSON.stringify([one.question, one.answers, isNumbers(one), 'blank' in one && one.blank === true])
}
