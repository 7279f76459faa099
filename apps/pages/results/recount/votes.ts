/** Draws the result that a recount found, and its votes beside the certified ones. */
import { auditFigures } from '../../../../client/archive/audit-figures.ts'
import { checkCompanion } from '../../../../client/archive/companion.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { shownCounts } from '../../../../client/result/projects.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { AuditReport } from '../../../../core/election/audit/report.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { type AnyQuestion, isNumbers } from '../../../../core/election/question-types.ts'
import { shownQuestion } from '../../../../core/election/rules/budget-question.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { type ElementChild, paragraph } from '../../parts/element.ts'
import { type ObserverLocale, section } from '../parts.ts'
import { drawLater } from '../verdict/lazy-drawer.ts'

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
export function drawRecountedVotes(
  locale: ObserverLocale,
  { report, record, companion: file }: RecountSources,
  isCertified: boolean,
): readonly ElementChild[] {
  const { texts } = locale
  const questions = report.outcomes.map(({ question }) => question)
  const { companion } = checkCompanion({ description: report.description ?? '', questions }, file)
  const fromArchive = auditFigures(report, companion)
  const certified = record && recordFigures(record)
  let shown = fromArchive
  if (certified !== undefined) shown = isCertified ? certified : { ...fromArchive, gap: 'unverified' }

  return [
    shown.result &&
      section(
        texts.result,
        shown.gap === 'rules' && !isCertified && paragraph(texts.recount.companionMissing),
        drawLater(locale, (drawer) => drawer.result(shown)),
        exchangeIn(shown.questions) === undefined && drawLater(locale, (drawer) => drawer.turnout(shown)),
        shown.paper?.totals && paragraph(texts.paperUnchecked),
      ),
    certified?.result && section(texts.recount.comparison, drawComparisons(locale, fromArchive, certified)),
  ]
}

/**
 * Draws the certified votes under the certified names, because a forged file could swap the answers. Adds the
 * recounted votes if the file has the same question.
 */
function drawComparisons(
  locale: ObserverLocale,
  fromArchive: ElectionFigures,
  certified: ElectionFigures,
): readonly ElementChild[] {
  const { recount } = locale.texts
  const { questions, rules } = certified
  const inRecord = shownCounts(certified, certified.result ?? [], 'electronic')
  const inArchive =
    fromArchive.result &&
    shownCounts({ ...fromArchive, questions, ...(rules && { rules }) }, fromArchive.result, 'electronic')
  return questions.map((question, i) => {
    const inFile = fromArchive.questions[i]
    const isSame = inFile !== undefined && encodeLabels(inFile) === encodeLabels(question)
    const recounted = isSame && inArchive?.[i]
    const columns = compact([
      recounted && { heading: recount.recounted, votes: recounted },
      { heading: recount.certified, votes: inRecord[i] ?? [] },
    ])
    const shown = shownQuestion(question, rules?.questions[i])
    return !isNumbers(shown) && drawLater(locale, (drawer) => drawer.comparison(shown, columns, rules))
  })
}

/** Writes all that gives a row of votes its meaning. */
function encodeLabels(question: AnyQuestion): string {
  return JSON.stringify([
    question.question,
    question.answers,
    isNumbers(question),
    'blank' in question && question.blank === true,
  ])
}
