/**
 * Writes and checks the file that carries an election's companion beside its archive. The archive's
 * description names the file's hash, so the file needs no signature and may come from anyone.
 */
import { fromUtf8, utf8 } from '../../core/base/index.ts'
import type { AuditReport } from '../../core/election/audit/index.ts'
import { type Companion, decodeCompanion, splitDescription } from '../../core/election/rules/index.ts'
import type { ElectionDraft, ElectionRecord } from '../../core/ledger/index.ts'
import { readDescription } from '../queries/translations.ts'
import type { ElectionFigures } from '../result/index.ts'
import { claimedResult, splitVotes } from './figures.ts'
import { markArchived } from './gap.ts'

export interface CheckedCompanion {
  /** `none` if the election names no companion. A file is ignored then. */
  readonly status: 'none' | 'found' | 'missing' | 'wrong'
  /** Present if the status is `found`. */
  readonly companion?: Companion
}

/** Returns the content of the companion's file; undefined if the election has no companion. */
export function companionFileOf({ companion }: ElectionRecord): Uint8Array | undefined {
  return companion === undefined ? undefined : utf8(companion)
}

/** Checks whether `file` is the companion that an election's description names. */
export function checkCompanion(
  election: Pick<ElectionDraft, 'description' | 'questions'>,
  file: Uint8Array | undefined,
): CheckedCompanion {
  if (splitDescription(election.description).hash === undefined) return { status: 'none' }
  if (file === undefined) return { status: 'missing' }
  const decoded = decodeCompanion(fromUtf8(file) ?? '', election)
  return decoded.ok ? { status: 'found', companion: decoded.value } : { status: 'wrong' }
}

/**
 * Returns the figures of an audited archive. `companion` must come from {@link checkCompanion}. The figures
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
