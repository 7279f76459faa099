/**
 * Makes an archive's figures, with all that they may lack. An archive has only the electronic ballots of one
 * electorate, and the roll as it was signed. The companion says what else the draft allows.
 */
import { present } from '../../core/base/present.ts'
import type { AuditReport } from '../../core/election/audit/report.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import type { Companion } from '../../core/election/rules/companion.ts'
import { MAX_SPARES } from '../../core/election/rules/limits.ts'
import { hasElectorateIdentity } from '../../core/ledger/record/electorate.ts'
import { pollIdIn } from '../../core/ledger/record/poll-id.ts'
import { readDescription } from '../queries/translations.ts'
import { claimedResult, splitVotes, statedRules } from '../result/archive-figures.ts'
import type { ElectionFigures } from '../result/figures.ts'
import { voteRows } from '../result/rows.ts'
import { type LoweredHurdle, lowerHurdles } from '../verdict/eligible.ts'

/** The votes that an archive can be known to lack: those of other electorates, and those on paper. */
export type MissingVotes = 'part-of-poll' | 'paper'

type Named = Pick<ElectionFigures, 'uuid' | 'name'>

/** Returns the uuid of the electorate whose votes an archive has; undefined for an ordinary election. */
export function archivedElectorate(election: Named, { corrects = '' }: Companion = {}): string | undefined {
  if (hasElectorateIdentity(election)) return election.uuid
  // A copy can have any name.
  return pollIdIn(corrects) === undefined ? undefined : corrects
}

/** Lists the votes that an election's archive is known to lack. */
export function missingVotes(election: Named, companion?: Companion): readonly MissingVotes[] {
  const missing: MissingVotes[] = []
  if (archivedElectorate(election, companion) !== undefined) missing.push('part-of-poll')
  if (companion?.provisions?.paper) missing.push('paper')
  return missing
}

/**
 * Returns the figures of an audited archive. `companion` must come from `checkCompanion`. The figures
 * give no verdict if a check has failed, or if the archive lacks facts that could change the verdict.
 */
export function auditFigures(report: AuditReport, companion: Companion | undefined): ElectionFigures {
  const { election: uuid, name, description = '', roll, ballots, countedWeight } = report
  const questions = report.outcomes.map(({ question }) => question)
  const counted: ElectionFigures = present({
    uuid,
    name,
    description: readDescription(description).text,
    questions,
    ...splitVotes(questions, claimedResult(report)),
    roll,
    ballots,
    voted: report.counted,
    votedWeight: countedWeight,
  })

  const figures = markArchived(counted, description, companion)
  return report.ok ? figures : { ...figures, gap: 'unverified' }
}

/** Adds the rules to an archive's figures, and all that these figures may lack. */
export function markArchived(
  counted: ElectionFigures,
  description: string,
  companion: Companion | undefined,
): ElectionFigures {
  const { paper, spares, leastBallots, withdrawals } = companion?.provisions ?? {}
  const missing = missingVotes(counted, companion)
  const figures: ElectionFigures = {
    ...counted,
    ...statedRules(
      { description, questions: counted.questions },
      companion,
      missing.includes('part-of-poll'),
    ),
    isArchived: true,
    ...(paper !== false && { mayLackPaper: true }),
    ...(spares !== undefined && { mayHaveSpares: true }),
  }
  if (figures.gap !== undefined || exchangeIn(figures.questions) !== undefined) return figures

  // An archive has no ballot if they stay sealed, as they can beside paper or with weights.
  const isEmpty = leastBallots !== undefined && figures.voted === 0
  if (missing.includes('paper') || (isEmpty && figures.mayLackPaper)) return { ...figures, gap: 'paper' }
  if (isEmpty && figures.roll?.isWeighted) return { ...figures, gap: 'uncertain' }

  const hurdles = findUnknownHurdles(figures)
  if (hurdles.some(({ question }) => question === undefined)) return { ...figures, gap: 'changes' }
  const openQuestions = [...figures.questions.keys()].filter((index) => {
    const allowsWithdrawal = withdrawals && figures.rules?.questions[index]?.kind !== 'motion'
    return allowsWithdrawal || hurdles.some(({ question }) => question === index)
  })
  return openQuestions.length === 0 ? figures : { ...figures, openQuestions }
}

/**
 * Returns the hurdles that depend on unused spares, or that removals could have lowered so far that the votes
 * reach them. From protocol version 6 on, every election allows removals, and an archive does not show its
 * version.
 */
function findUnknownHurdles(figures: ElectionFigures): readonly LoweredHurdle[] {
  const { roll, voted, votedWeight = 0n } = figures
  if (roll === undefined) return []
  // A removed voter has no ballot that counts. The ledger allows as many removals as spares.
  const voters = Math.min(roll.voters - voted, MAX_SPARES)
  const weight = roll.isWeighted ? roll.totalWeight - votedWeight : BigInt(voters)

  return lowerHurdles(figures, { voters, weight }).filter(({ question, counts, before, after }) => {
    const turnout = counts === 'people' ? BigInt(voted) : votedWeight
    const reached = question === undefined ? [turnout] : listContendingVotes(figures, question)
    return figures.mayHaveSpares || reached.some((votes) => after <= votes && votes < before)
  })
}

/** Returns the votes of each answer or list that needs a question's majority. */
function listContendingVotes(
  { questions, result, rules }: ElectionFigures,
  index: number,
): readonly bigint[] {
  const question = questions[index] as Parameters<typeof voteRows>[0]
  const rows = voteRows(question, result?.[index]).filter(({ kind }) => kind === 'answer' || kind === 'list')

  const rule = rules?.questions[index]
  return (rule?.kind === 'motion' ? [rows[rule.yes]!] : rows).map(({ sum }) => sum)
}
