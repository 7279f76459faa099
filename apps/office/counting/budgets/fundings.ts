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
