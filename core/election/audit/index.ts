/**
 * Exports the audit and its report. This is a separate entry point, so that a process that only runs audits
 * needs to load just one small file.
 */

export { type ByteSource, createReadAhead, sourceOf } from '../archive/read-tar.ts'
export { type AuditProgress, auditArchive, type OpenAudit, openAudit } from './audit.ts'
export type { AuditHints } from './batch-verify.ts'
export { createExaminer, type ExaminedBallots } from './examine.ts'
export { type FileLocation, type FileTable, loadFile, readFiles } from './files.ts'
export { createHintMaker, type HintMaker } from './hints.ts'
export type { AuditFiles } from './limits.ts'
export {
  type AuditCheck,
  type AuditReport,
  isIncomplete,
  isNotYet,
  isPending,
  type QuestionOutcome,
} from './report.ts'
export { type BadCredential, findBadCredential, findRoll, rollAt } from './roll.ts'
export { BALLOTS_AT_ONCE, BALLOTS_WITH_HINTS, type BallotWork, ballotCount } from './work.ts'
