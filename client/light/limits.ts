/** Defines the limits of headers and checkpoints, which a node applies too. */

/** Maximum bytes of one response with light blocks. A light block of 256 validators has 33 kB. */
export const LIGHT_RESPONSE_BYTES_MAX: number = 4 * 1024 * 1024
/**
 * Maximum number of validator changes that the store keeps to verify past heads. This is enough for decades
 * of yearly changes.
 */
export const STORED_ENDS_MAX = 256
/**
 * Maximum number of changes in a checkpoint, as many as a receipt can hold. A node's checkpoint stays at this
 * change, and clients learn later ones from peers.
 */
export const CHECKPOINT_CHANGES_MAX: number = STORED_ENDS_MAX
/** Maximum bytes of a checkpoint's file. The most changes of the most validators take 13 MB. */
export const CHECKPOINT_BYTES_MAX: number = 16 * 1024 * 1024

// ---- light client
// -------------------------------------------------------------------------------------------------------
/**
 * How far a header's timestamp may be ahead of this device's clock, if a trusting period is set. Validators
 * allow only 2 s, but the clocks of other devices are often wrong by minutes.
 */
export const MAX_DRIFT_MS = 600_000
