/** The limits of budget files. */

/** Maximum size of a file: a million ballots of 128 bytes each. */
export const BUDGET_BYTES_MAX: number = 128 * 1024 * 1024
/** Maximum number of projects. The largest budgets of cities have about 200. */
export const PROJECTS_MAX = 1000
/** Maximum amount, and maximum total of a project. The sum of two amounts in cents is still exact. */
export const NUMBER_MAX = 10_000_000_000_000
