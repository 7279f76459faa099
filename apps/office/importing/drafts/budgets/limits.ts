/** The limits of reading a budget's projects and rules. */

/** Maximum number of steps in the search for a ballot that keeps all limits. They take a few milliseconds. */
export const SEARCH_STEPS_MAX = 20_000
/** Maximum length of an imported name. A longer one is cut, and begins the project's statement. */
export const IMPORTED_NAME_LENGTH_MAX = 200
/** Maximum size of a list of projects. The largest Pabulib file has 10 MB, mostly of ballots. */
export const PROJECTS_BYTES_MAX: number = 64 * 1024 * 1024
