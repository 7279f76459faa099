/** Limits of the check of a database. */

/** Maximum faults that are listed: as many as a person would read. Further ones are only counted. */
export const MAX_REPORTED_FAULTS = 50
