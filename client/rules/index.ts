/**
 * Puts an election's rules into words, in any language. Voters' pages load this without the counting code.
 */
export * from './budget.ts'
export * from './lines.ts'
export * from './money.ts'
export * from './texts.ts'
