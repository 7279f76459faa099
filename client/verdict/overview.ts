/**
 * Builds the table of a whole vote, which opens the release, the declaration, the report and the observers'
 * page. It has a row for each ballot paper, or for each question of a counted paper. Turnouts are never added
 * up, because the papers share their voters.
 */
import { compact, itemsAt, unique } from '../../core/base/lists.ts'
import { answerNames } from '../rules/lines.ts'
import { buildChart, type ChartLimit, type VerdictChart } from './chart.ts'
import { listDecidingTies } from './count.ts'
import { openTieOf } from './lots.ts'
import { moneyLine } from './projects.ts'
import type { VerdictLocale } from './texts.ts'
import type { DecidedElection, DecidedQuestion, QuestionVerdict } from './types.ts'
import { paperWarnings, resultView, turnoutShare } from './view.ts'
import type { QuestionView, VotesTable } from './view-types.ts'

/** A ballot paper, a motion, or the sum of a poll. */
export interface OverviewPaper {
  /** Missing if the vote has only this paper. Its questions then head the rows. */
  readonly name?: string | undefined
  /** The address of the paper's details. */
  readonly href?: string | undefined
  /** Missing if no ballot can count, or none can be cast yet. */
  readonly decision?: DecidedElection | undefined
  /** Says why the paper has no result. */
  readonly state?: string | undefined
  /** The figures that registrars compare before the count. They take the place of `state`. */
  readonly checks?: readonly OverviewCheck[] | undefined
  readonly notes?: readonly string[] | undefined
  /** The notes that belong to one question, by its index. */
  readonly questionNotes?: readonly (readonly string[])[]
}

export interface OverviewCheck {
  readonly label: string
  readonly value: string
  /** Whether the figure should equal the one before it, but does not. */
  readonly differs: boolean
}

/** The outcome of a question in a few words. */
export interface OverviewCall {
  /** Only a `final` outcome may look like a victory. An `open` one names no winner. */
  readonly tone: 'final' | 'provisional' | 'open'
  /** For example `Elected` or `Leading (provisional)`. */
  readonly label?: string | undefined
  readonly lines: readonly string[]
}

export interface OverviewRow extends Pick<OverviewPaper, 'name' | 'href' | 'checks'> {
  readonly question?: string | undefined
  readonly turnout?: string | undefined
  readonly call: OverviewCall
  readonly chart?: VerdictChart | undefined
  /** Takes the place of a budget's chart. Without a `limit` it has no table, because a report has that below. */
  readonly budget?: {
    readonly title: string
    readonly question: string
    readonly table: VotesTable | undefined
  }
  /** Ties and doubts, which a reader of the outcome must know. */
  readonly notes: readonly string[]
}

/** Returns a paper's rows. Without a `limit`, a chart has a bar for each answer. */
export function overviewRows(
  { name, href, decision, state, checks, notes = [], questionNotes }: OverviewPaper,
  locale: VerdictLocale,
  limit?: ChartLimit,
): readonly OverviewRow[] {
  const head = { name: name && locale.name(name), href, turnout: decision && turnoutText(decision, locale) }
  if (!decision?.isTallied)
    return [{ ...head, checks, call: { tone: 'open', lines: state ? [state] : [] }, notes }]

  const views = resultView(decision, locale).questions
  const doubts = compact([
    decision.lacksPaperTotals && locale.verdict.onlyElectronic,
    ...paperWarnings(decision, locale),
    decision.isWeightUnderstated && locale.verdict.weightUnderstated,
  ])

  return decision.questions.map((decided, i) => {
    const view = views[i]!
    // "Mayor" explains a winner's name, but only its question explains a "Yes".
    const isExplained = name !== undefined && views.length === 1 && winnersOf(decided.verdict) !== undefined
    const title = locale.name(name !== undefined && views.length === 1 ? name : view.question)
    const ownNotes = [...listNotes(decided, view, locale), ...(questionNotes?.[i] ?? [])]
    return {
      ...(i === 0 && head),
      question: isExplained || view.question === name ? undefined : locale.name(view.question),
      call: callOutcome(decided, view, decision, locale),
      ...(view.table?.isBudget
        ? { budget: { title, question: view.question, table: limit && view.table } }
        : { chart: buildChart(decided, view, decision, locale, limit) }),
      notes: unique(i === views.length - 1 ? [...doubts, ...ownNotes, ...notes] : ownNotes),
    }
  })
}

function turnoutText(decision: DecidedElection, { verdict: t, format }: VerdictLocale): string | undefined {
  const { eligible, voters, ballots, struck, isByBallots } = decision.turnout
  if (!eligible) return undefined

  const { share, offRoll } = turnoutShare(decision, format)
  const turnout = t.overview.turnout({
    share,
    voted: format.number(voters.sum - offRoll),
    all: format.number(eligible),
  })

  if (isByBallots) return turnout
  // A paper ballot without a strike may be a voter's second ballot, so it stands beside the share.
  const surplus = decision.uncertain?.surplus ?? (ballots.paper ?? 0n) - struck
  return surplus > 0 ? t.overview.unmatched({ turnout, number: format.number(surplus) }) : turnout
}

/** Returns the answers that have won a seat; undefined if the verdict is of another kind. */
function winnersOf(verdict: QuestionVerdict): readonly number[] | undefined {
  if (verdict.kind === 'count') return verdict.counted.outcome.winners
  return verdict.kind === 'seats' ? verdict.elected : undefined
}

function callOutcome(
  decided: DecidedQuestion,
  { headline }: QuestionView,
  { finality }: DecidedElection,
  { verdict: { overview: t }, format, name }: VerdictLocale,
): OverviewCall {
  const { question, verdict } = decided
  if (verdict.kind === 'withheld' || verdict.kind === 'none') return { tone: 'open', lines: headline }

  const isProvisional = finality?.status === 'provisional'
  const tone = isProvisional ? 'provisional' : 'final'
  const named = (answers: readonly number[]): readonly string[] => [
    format.names(itemsAt(answerNames(question), answers).map(name)),
  ]
  const winners = winnersOf(verdict)
  const tie = openTieOf(verdict)

  // The winner of a tie has no lead.
  const undeclared = findTieBreaker(decided) ? t.provisional : t.leading
  if (winners?.length) return { tone, label: isProvisional ? undeclared : t.elected, lines: named(winners) }
  if (winners && tie) return { tone: 'open', label: t.tie, lines: named(tie.answers) }
  const isOpen = ['nobody', 'no-quorum'].includes(verdict.status)
  return { tone: isOpen ? 'open' : tone, label: isProvisional ? t.provisional : undefined, lines: headline }
}

function listNotes(
  decided: DecidedQuestion,
  { headline }: QuestionView,
  locale: VerdictLocale,
): readonly string[] {
  const { verdict: t } = locale
  const { rule, verdict, isUncertain, isInconclusive } = decided
  const breaker = findTieBreaker(decided)
  return compact([
    // The first sentence names the winners. Further ones are about tied or empty seats.
    ...(winnersOf(verdict)?.length ? headline.slice(1) : []),
    ...(verdict.kind === 'count' && verdict.counted.openTie?.isInconclusive ? headline : []),
    'emptySeats' in verdict && verdict.emptySeats > 0 && t.emptySeats({ count: verdict.emptySeats }),
    verdict.kind === 'budget' && rule.kind === 'budget' && moneyLine(rule, verdict, locale),
    breaker && t.overview[breaker],
    isUncertain &&
      verdict.kind !== 'withheld' &&
      t.uncertain[isInconclusive ? 'acceptedInconclusive' : 'accepted'],
  ])
}

function findTieBreaker(decided: DecidedQuestion): 'byLot' | 'byRule' | undefined {
  if (decided.kind !== 'votes') {
    if (decided.verdict.kind === 'count' && decided.verdict.counted.lot?.length) return 'byLot'
    return listDecidingTies(decided).length > 0 ? 'byRule' : undefined
  }

  const { verdict } = decided
  const ties = verdict.kind === 'budget' ? verdict.ties : ['tie' in verdict ? verdict.tie : undefined]
  if (ties.some((tie) => tie?.isByLot)) return 'byLot'
  return ties.some((tie) => tie?.chosen) ? 'byRule' : undefined
}
