/** Gives the figures and the rows of a certified record, without loading the code of the network. */
export { groupDecision } from '../queries/group-decision.ts'
export { recordFigures } from '../queries/record-figures.ts'
export { differenceOf } from './compare-audit.ts'
export * from './result-rows.ts'
