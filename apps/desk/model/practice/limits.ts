/** The limits of the practice. */

/** How long the idle node waits between two blocks. Few blocks keep its file small. */
export const HEARTBEAT_MS = 2000

/** How long the desk waits between two checks for the first block after a start. */
export const BLOCK_LOOK_MS = 200

/**
 * How long after its draft the sample election opens. If a busy computer has not made key and roll by then,
 * the desk drafts another sample with the next value.
 */
export const SAMPLE_OPENS_IN_S: readonly number[] = [10, 40, 160]

/** Maximum number of invented voters who vote in one election. The desk's own thread encrypts their ballots. */
export const NEIGHBOURS_MAX = 20
