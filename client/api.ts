/**
 * The interfaces and plain data types of `psephos/client`. They do not depend on types from other packages.
 * All times are in milliseconds since 1970, according to the validators' clocks.
 */
export type { Booklet, Picture, Profile } from '../core/election/files/types.ts'
export type * from './api/ballots.ts'
export type * from './api/custody.ts'
export type * from './api/decision.ts'
export type * from './api/disposal.ts'
export type * from './api/elections.ts'
export type * from './api/enrolment.ts'
export type * from './api/enrolment-messages.ts'
export type * from './api/events.ts'
export type * from './api/light-client.ts'
export type * from './api/series.ts'
export type * from './api/verdict-gap.ts'
export type * from './api/voter.ts'
