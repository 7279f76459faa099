/** Puts an election's provisions and changes into words, in any language and for all screens. */
export * from './agreed-acts.ts'
export * from './count.ts'
export * from './lines.ts'
export * from './provisions.ts'
export { hasTurnout, isExchangeRecord, isMeetingRoll, isPastMeeting, stateText } from './status.ts'
export * from './texts.ts'
