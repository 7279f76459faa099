/** Computes what an election has decided, from its rules and its votes. All arithmetic is exact. */
export { type BudgetVerdict, fundProjects } from './budget.ts'
export { apportionSeats, type ListSeats, type ListsVerdict, type ListVotes } from './lists.ts'
export { type SummedVotes, verdictStands } from './margins.ts'
export { decideMotion, type MotionVerdict } from './motion.ts'
export { electAnswers, type SeatsVerdict } from './seats.ts'
export { type BaseTotals, hurdlesOf, type MajorityHurdle, neededFor, sizeOf } from './shares.ts'
export { compareVotes, groupByVotes, type SeatTie } from './ties.ts'
