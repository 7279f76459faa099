/**
 * Runs the audit's check A21: every ballot keeps the limits of a budget. The limits are in the companion, and their
 * proofs in the file of proofs. If the audit has only one of the two, the check fails. If it has neither, the archive
 * looks like any other, and the report has no A21. In both cases, its `limitsNeed` names a missing file.
 */
import { equalBytes, fromBase64, fromUtf8, toBase64 } from '../../base/bytes.ts'
import {
  findLimitsError,
  limitProofBytes,
  listProvedLimits,
  type ProvedLimit,
} from '../budgets/limit-statement.ts'
import { toArchivedClaim, verifyLimitProofs } from '../budgets/verify-limits.ts'
import type { AnyElection } from '../question-types.ts'
import { decodeCompanion, splitDescription } from '../rules/companion.ts'
import type { AuditChecklist } from './checklist.ts'
import { encodeLimitLine, splitProofsFile } from './proofs-file.ts'
import type { AuditReport } from './report.ts'

/** The contents of the files beside an archive. */
export interface AuditFiles {
  readonly proofs?: Uint8Array | undefined
  readonly companion?: Uint8Array | undefined
}

/** What the threads of an audit need for A21. */
export interface LimitWork {
  readonly limits: readonly ProvedLimit[]
  /** One line for each ballot, in the archive's order. All have the same length. */
  readonly lines: Uint8Array
}

/** Finds the limits and their proofs. `work` is absent if there is nothing to verify. */
export function findLimitWork(
  election: AnyElection,
  ballots: number,
  { proofs, companion }: AuditFiles,
  checklist: AuditChecklist,
): { readonly work?: LimitWork } & Pick<AuditReport, 'limitsNeed'> {
  const decoded = companion && decodeCompanion(fromUtf8(companion) ?? '', election)
  const limits = decoded?.ok ? listProvedLimits(election.questions, decoded.value.rules) : []
  const { lines } = splitProofsFile(proofs ?? new Uint8Array())
  if (limits.length > 0 || lines.length > 0) checklist.withLimits()

  if (!decoded?.ok && splitDescription(election.description).hash !== undefined) {
    if (lines.length > 0)
      checklist.unchecked(
        'A21',
        'the file of proofs has limit proofs, but no companion (.companion) states the limits',
      )
    return { limitsNeed: 'companion' }
  }
  if (limits.length === 0) {
    if (lines.length > 0)
      checklist.fail('A21', 'the file of proofs has limit proofs, but the election has no limits')
    return {}
  }

  const error = findLimitsError(limits)
  if (error) checklist.fail('A21', error)
  else if (lines.length > 0 || ballots === 0) return { work: { limits, lines } }
  else checklist.unchecked('A21', 'the limit proofs are missing; psephos export writes them (.proofs)')
  return error ? {} : { limitsNeed: 'proofs' }
}

/** Counts the ballots for which the file has a line, or a part of one. */
export function countLimitLines(work: LimitWork): number {
  return Math.ceil(work.lines.length / measureLine(work))
}

function measureLine({ limits }: LimitWork): number {
  return encodeLimitLine(new Uint8Array(32), new Uint8Array(limitProofBytes(limits))).length
}

/** Verifies the proofs of valid ballots, and describes each fault. `index` is a ballot's place in the archive. */
export function findLimitFaults(
  election: AnyElection,
  work: LimitWork,
  ballots: readonly { readonly index: number; readonly json: Uint8Array }[],
): readonly (string | undefined)[] {
  const length = measureLine(work)
  const lines = ballots.map(({ index }) => work.lines.slice(index * length, (index + 1) * length))
  const claims = ballots.map(({ json }, i) => {
    const [, proof = ''] = (fromUtf8(lines[i]!) ?? '').split(/\s/)
    return toArchivedClaim(json, fromBase64(proof) ?? new Uint8Array())
  })

  return verifyLimitProofs(election, work.limits, claims).map((verdict, i) => {
    const { id, proof } = claims[i]!
    if (!equalBytes(lines[i]!, encodeLimitLine(id, proof)))
      return `the file of proofs has no limit proof of ballot ${toBase64(id)} in its place; export the election again`
    return verdict.ok
      ? undefined
      : 'its limit proof does not verify, so it breaks a limit or the file of proofs was changed'
  })
}
