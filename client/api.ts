/**
 * The interfaces and plain data types of `psephos/client`. They do not depend on types from other packages.
 * All times are in milliseconds since 1970, according to the validators' clocks.
 */
export type { Booklet, Picture, Profile } from '../core/election/files/index.ts'
export type * from './api/ballots.ts'
export type * from './api/elections.ts'
export type * from './api/light-client.ts'
export type * from './api/series.ts'
export type * from './api/voter.ts'
export type * from './custody/types.ts'
export type * from './enrolment/messages.ts'
export type * from './enrolment/types.ts'
export type { ElectionDecision } from './verdict/json-types.ts'
