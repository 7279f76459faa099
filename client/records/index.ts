/** Gives the figures and the rows of a certified record, without loading the code of the network. */
export { groupDecision } from '../verdict/group-decision.ts'
export * from '../verdict/result-rows.ts'
export { differenceOf } from './compare-audit.ts'
export { recordFigures } from './figures.ts'
