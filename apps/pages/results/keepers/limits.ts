/** What the page "Who keeps this record" shows and downloads at most. */

/** Number of blocks in the grid of signatures. Each costs a header with its certificate. */
export const GRID_BLOCKS = 20
/** Number of blocks that are listed with their transactions. */
export const LISTED_BLOCKS = 8
/** Maximum number of changes of members that are listed, newest first. */
export const MAX_LISTED_CHANGES = 20
/** Maximum number of institutions that are named in a sentence. The grid names all. */
export const MAX_NAMED_INSTITUTIONS = 7
/** Maximum number of headers that are requested at once. */
export const MAX_READS_AT_ONCE = 4
/** Maximum number of series that are read to find a meeting. */
export const MAX_SERIES_READ = 4

/** Maximum bytes of transactions that the page downloads in a burst. The last block can exceed the limit. */
export const MAX_BURST_BYTES = 1_000_000
/** Maximum bytes of transactions that the page downloads per minute after a burst. */
export const MAX_MINUTE_BYTES = 250_000

/** How long the page waits between two reads. */
export const REFRESH_MS = 5000
/** How long the page shows the network's condition without a newer read. */
export const OUTDATED_MS = 30_000
