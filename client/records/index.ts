/** Gives the figures and rows of a certified record, and the cursors of events, without the code of the network. */
export type * from '../api/events.ts'
export { groupDecision } from '../queries/group-decision.ts'
export { recordFigures } from '../queries/record-figures.ts'
export { differenceOf } from './compare-audit.ts'
export * from './event-cursor.ts'
export type { EventBatch, EventFeed } from './event-feed.ts'
export * from './result-rows.ts'
