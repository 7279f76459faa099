/**
 * The interfaces and plain data of `psephos/client`. They use no types of other packages. All times are
 * milliseconds since 1970, by the validators' clocks.
 */
export type * from './api/ballots.ts'
export type * from './api/elections.ts'
export type * from './api/light-client.ts'
export type * from './api/voter.ts'
export type * from './custody/types.ts'
export type * from './enrolment/messages.ts'
export type * from './enrolment/types.ts'
