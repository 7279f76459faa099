/** How often the observers' page and `<psephos-result>` read again. */

/** How long a page waits at least before it asks the network again for new figures and results. */
export const REFRESH_MS = 20_000
/** How long it waits if no election changes. It also shows the time of a block, and the network's offices. */
export const READ_ANYWAY_MS = 120_000
