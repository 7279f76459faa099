/**
 * Exports the result model: the data that the terminal, the clerk's desk, reports, pages and the API all use
 * to show a result. This folder imports only types from the client's other folders, so that an audit can
 * start without loading the client.
 */

export type { VerdictGap } from '../api/verdict-gap.ts'
export * from './figures.ts'
export * from './former-rule.ts'
export * from './model.ts'
export { shownCounts } from './projects.ts'
export * from './rows.ts'
