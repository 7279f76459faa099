/** The words that a rule can choose from (`types.ts`). */

export const COMPARISONS = ['more-than', 'at-least'] as const
export const BASES = ['valid', 'ballots', 'eligible'] as const
export const BASE_PARTS = ['abstentions', 'blank', 'invalid'] as const
export const APPORTIONMENTS = ['dhondt', 'sainte-lague', 'largest-remainder'] as const
