/** Gives an audit the figures of an archive or a record, without loading the code of the network. */
export { auditFigures, type CheckedCompanion, checkCompanion } from '../archive/companion.ts'
export { differenceOf } from './audited.ts'
export { recordFigures } from './figures.ts'
