/** Limits for checking a database. */

/** Maximum number of faults that are listed. Further faults are only counted. */
export const MAX_REPORTED_FAULTS = 50
