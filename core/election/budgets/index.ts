/** Checks, encodes and reads the ballots of participatory budgets. Ordinary ballots need none of this. */

export {
  countDigits,
  findLimitsError,
  limitProofBytes,
  listProvedLimits,
  MAX_LIMIT_PROOF_BYTES,
  type ProvedLimit,
} from './limit-statement.ts'
export * from './limits.ts'
export * from './marks.ts'
export * from './project-votes.ts'
export { type OpenedBallot, proveLimits } from './prove-limits.ts'
export * from './verify-limits.ts'
