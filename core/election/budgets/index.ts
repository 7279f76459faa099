/** Checks, encodes and reads the ballots of participatory budgets. Ordinary ballots need none of this. */
export * from './limits.ts'
export * from './marks.ts'
