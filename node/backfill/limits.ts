/** Limits and delays for fetching the history that a state sync has skipped. */
import { MIB } from '../system/limits.ts'

/** Maximum bytes of old blocks that a request aims at. */
export const MAX_BACKFILL_BYTES: number = 4 * MIB
/** Maximum bytes of old blocks, plus one block, that are indexed and written at once. New blocks wait meanwhile. */
export const MAX_WRITE_BYTES: number = MIB / 2
/** Maximum number of peers, besides validators and configured ones, that are asked for the same thing in one attempt. */
export const MAX_BACKFILL_PEERS = 16
/** How long the node waits after an attempt that has fetched nothing. The wait doubles up to the maximum. */
export const BACKFILL_RETRY_MS = 1000
export const MAX_BACKFILL_RETRY_MS = 60_000
/** How long the node waits for a signed header, or for each transaction that it has asked for by id. */
export const LOOKUP_TIMEOUT_MS = 5000
/** How long the node waits for one peer's transactions before it also asks the next. A vote may wait for them. */
export const LOOKUP_HEDGE_MS = 300
/** How long the node waits before it compares its cut blocks with its peers' again. That reads the whole chain. */
export const RECOMPARE_CUTS_MS = 600_000
/** How long the node waits between two lines of progress in the log. */
export const BACKFILL_PROGRESS_MS = 10_000
