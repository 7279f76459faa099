/** Gives the figures and the rows of a certified record, without loading the code of the network. */
export * from '../verdict/result-rows.ts'
export { differenceOf } from './audited.ts'
export { recordFigures, shownFigures } from './figures.ts'
