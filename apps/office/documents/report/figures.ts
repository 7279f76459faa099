/** Defines the content of a report, which comes either from the network's records or from an archive. */
import { auditFigures } from '../../../../client/archive/audit-figures.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionRecords } from '../../../../client/records/types.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { assert } from '../../../../core/base/assert.ts'
import type { AuditReport } from '../../../../core/election/audit/report.ts'
import type { Picture } from '../../../../core/election/files/types.ts'
import type { Companion } from '../../../../core/election/rules/companion.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { madeChanges } from '../../../../core/ledger/record/course.ts'
import { type ElectionStatus, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { Html } from '../../base/format/html.ts'
import type { ArchiveFacts } from './archive.ts'
import type { ReportLocale } from './locale.ts'
import { paragraph, section } from './markup.ts'

export interface ReportContent {
  /**
   * The election's records on the chain, with every act. Missing if the report is made from an archive alone.
   */
  readonly chain?: { readonly records: ElectionRecords; readonly trust: TrustRoot }
  /** The content of the archive, and its audit. Undefined before the election opens. */
  readonly board?: { readonly facts: ArchiveFacts; readonly audit: AuditReport }
  /** The checked companion of the archive, if the report is made from an archive alone. */
  readonly companion?: Companion | undefined
  /** The organiser's logo, if it could be fetched. */
  readonly logo?: Picture | undefined
  /**
   * Describes the first problem found, if any. Some problems cannot be seen in the archive alone, such as a
   * mismatch between the archive and the certified record.
   */
  readonly problem?: string | undefined
  /** The number of calls about wrong or missing check numbers, as the report's writer counted them. */
  readonly calls?: number | undefined
}

/**
 * Returns the figures that the validators certified. If the report is made from an archive alone, returns the
 * archive's figures. They give no verdict if the report has found a problem.
 */
export function figuresOf(content: ReportContent, { texts }: ReportLocale): ElectionFigures {
  const { chain, board, companion, problem } = content
  assert((chain ?? board) !== undefined, 'a report is made from the chain or from an archive')
  const figures = chain ? recordFigures(recordOf(chain)) : auditFigures(board!.audit, companion)
  const isSound = problem === undefined && board?.audit.ok !== false
  return { ...figures, name: figures.name || texts.unreadable, ...(!isSound && { gap: 'unverified' }) }
}

export function provisionsIn(content: ReportContent): Provisions {
  return companionIn(content)?.provisions ?? {}
}

export function companionIn({ chain, companion }: ReportContent): Companion | undefined {
  return chain === undefined ? companion : companionOf(recordOf(chain))
}

/** Returns the certified record of a report's election. */
export function recordOf({ records }: NonNullable<ReportContent['chain']>): ElectionRecord {
  return records.read.record
}

/** The exceptions to the rule that the last of a voter's ballots counts. */
export interface BallotExceptions {
  readonly isOneBallot?: boolean
  readonly isCancelled?: boolean
  readonly hasFailed?: boolean
  /** Whether a code was revoked after it had cast a ballot. */
  readonly hasRevoked?: boolean
}

/** Returns the exceptions in one election, or in any electorate of a sum. */
export function exceptionsIn(...contents: readonly ReportContent[]): BallotExceptions {
  const records = contents.map(({ chain }) => chain && recordOf(chain))
  const areAll = (status: ElectionStatus): boolean =>
    records.every((record) => record && statusOf(record) === status)
  return {
    isOneBallot: contents.some((content) => provisionsIn(content).oneBallot),
    isCancelled: areAll('cancelled'),
    hasFailed: areAll('failed'),
    hasRevoked: records.some((record) => record && madeChanges(record).some(({ hadBallot }) => hadBallot)),
  }
}

export function callsSection(calls: number | undefined, { texts, format }: ReportLocale): Html | undefined {
  if (calls === undefined) return undefined
  return section(texts.calls.title, paragraph(texts.calls.count({ count: format.number(calls) })))
}
