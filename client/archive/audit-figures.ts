/**
 * Makes an archive's figures, with all that they may lack. An archive has only the electronic ballots of one
 * electorate, and the roll as it was signed. The companion says what else the draft allows.
 */
import type { AuditReport } from '../../core/election/audit/index.ts'
import { exchangeIn } from '../../core/election/internal.ts'
import { type Companion, MAX_SPARES } from '../../core/election/rules/index.ts'
import { pollIdIn } from '../../core/ledger/record/poll-id.ts'
import { readDescription } from '../queries/translations.ts'
import { type ElectionFigures, lowerHurdles, voteRows } from '../result/index.ts'
import { dependsOnEligible } from '../rules/index.ts'
import { claimedResult, splitVotes, statedRules } from './figures.ts'

/** The votes that an archive can be known to lack: those of other electorates, and those on paper. */
export type MissingVotes = 'part-of-poll' | 'paper'

/** Lists the votes that an election's archive is known to lack. */
export function missingVotes(
  uuid: string,
  { corrects = '', provisions }: Companion = {},
): readonly MissingVotes[] {
  const missing: MissingVotes[] = []
  if ((pollIdIn(uuid) ?? pollIdIn(corrects)) !== undefined) missing.push('part-of-poll')
  if (provisions?.paper) missing.push('paper')
  return missing
}

/**
 * Returns the figures of an audited archive. `companion` must come from `checkCompanion`. The figures
 * give no verdict if a check has failed, or if the archive lacks facts that could change the verdict.
 */
export function auditFigures(report: AuditReport, companion: Companion | undefined): ElectionFigures {
  const { election: uuid, name, description = '', roll, ballots, countedWeight } = report
  const questions = report.outcomes.map(({ question }) => question)
  const counted: ElectionFigures = {
    uuid,
    name,
    description: readDescription(description).text,
    questions,
    ...splitVotes(questions, claimedResult(report)),
    ...(roll && { roll }),
    ballots,
    voted: report.counted,
    ...(countedWeight !== undefined && { votedWeight: countedWeight }),
  }
  const figures = markArchived(counted, description, companion)
  return report.ok ? figures : { ...figures, gap: 'unverified' }
}

/** Adds the rules to an archive's figures, and all that these figures may lack. */
export function markArchived(
  counted: ElectionFigures,
  description: string,
  companion: Companion | undefined,
): ElectionFigures {
  const { paper, spares } = companion?.provisions ?? {}
  const missing = missingVotes(counted.uuid, companion)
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
  const gap = figures.gap ?? findGap(figures, missing, companion)
  return gap === undefined ? figures : { ...figures, gap }
}

function findGap(
  figures: ElectionFigures,
  missing: readonly MissingVotes[],
  { provisions = {} }: Companion = {},
): 'paper' | 'changes' | undefined {
  const { questions, rules, voted, mayLackPaper, mayHaveSpares } = figures
  if (exchangeIn(questions) !== undefined) return undefined
  // Too few ballots stay sealed if people voted on paper. The archive then has none.
  const mayBeSealed = mayLackPaper && provisions.leastBallots !== undefined && voted === 0
  if (missing.includes('paper') || mayBeSealed) return 'paper'

  const lacksVoters = mayHaveSpares && rules !== undefined && dependsOnEligible(rules)
  return provisions.withdrawals || lacksVoters || canRemovalsDecide(figures) ? 'changes' : undefined
}

/**
 * Whether removals could have lowered a hurdle so far that the votes reach it. From protocol version 6 on,
 * every election allows them, and an archive does not show its version.
 */
function canRemovalsDecide(figures: ElectionFigures): boolean {
  const { roll, voted, votedWeight = 0n } = figures
  if (roll === undefined) return false
  // A removed voter has no ballot that counts. The ledger allows as many removals as spares.
  const voters = Math.min(roll.voters - voted, MAX_SPARES)
  const weight = roll.isWeighted ? roll.totalWeight - votedWeight : BigInt(voters)

  return lowerHurdles(figures, { voters, weight }).some(({ question, counts, before, after }) => {
    const turnout = counts === 'people' ? BigInt(voted) : votedWeight
    const reached = question === undefined ? [turnout] : contendingVotes(figures, question)
    return reached.some((votes) => after <= votes && votes < before)
  })
}

/** Returns the votes of each answer or list that needs a question's majority. */
function contendingVotes({ questions, result, rules }: ElectionFigures, index: number): readonly bigint[] {
  const question = questions[index] as Parameters<typeof voteRows>[0]
  const rows = voteRows(question, result?.[index]).filter(({ kind }) => kind === 'answer' || kind === 'list')
  const rule = rules?.questions[index]
  return (rule?.kind === 'motion' ? [rows[rule.yes]!] : rows).map(({ sum }) => sum)
}
