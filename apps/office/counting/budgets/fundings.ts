/** The rules by which a budget file can be counted. They have the names that Pabulib gives them. */

export const FUNDINGS = [
  'greedy',
  'greedy-no-skip',
  'equalshares',
  'equalshares-comparison',
  'equalshares/add1',
  'equalshares/add1-comparison',
] as const
export type FundingRule = (typeof FUNDINGS)[number]

/** Pabulib's name for `greedy` with a minimum of votes. */
export const GREEDY_WITH_MINIMUM = 'greedy-threshold'
/** Pabulib's name for a rule that the file's comments explain. */
export const GREEDY_CUSTOM = 'greedy-custom'

/** Pabulib's values of `leftover_budget`. */
export const LEFTOVERS = {
  pool: 'Fund additional projects that fit within leftover budget ordered by score',
  part: 'Partially fund one additional project with highest score',
} as const

/** The percentages of a rule. Pabulib has no keys for them, so options or comments state them. */
export const PERCENT_FIELDS = ['partFunding', 'minimumPercent', 'minimumAfterSkip'] as const
