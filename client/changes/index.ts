/** Puts an election's provisions and changes into words, in any language and for all screens. */
export * from './agreed.ts'
export * from './count.ts'
export * from './lines.ts'
export * from './provisions.ts'
export { hasTurnout, stateText } from './status.ts'
export * from './words.ts'
