/** Intervals and limits of a resting node. */

/** How often a node checks whether its rest is over, and whether its wall clock was set. */
export const REST_LOOK_MS = 1000
/** Minimum step of the wall clock that wakes the network. NTP corrects smaller errors gradually. */
export const CLOCK_STEP_MS = 1000
/** How often a resting validator sends a pulse. */
export const PULSE_INTERVAL_MS = 20_000
/** How long a rest excuses a validator's silence. One pulse may get lost. */
export const EXCUSED_SILENCE_MS: number = 2 * PULSE_INTERVAL_MS
/** Minimum time between two forwarded pulses of one validator, unless the second asks for more blocks. */
export const MIN_PULSE_GAP_MS: number = REST_LOOK_MS / 2
/**
 * Minimum number of blocks after a call or a transaction. Batches of tickets form a block after their cause.
 */
export const MIN_AWAKE_BLOCKS = 2
/** Maximum number of pulses of one peer that are verified in a second: twice what honest validators send. */
export const PEER_PULSES_PER_SECOND = 600
/** Maximum number of own pulses that wait for their signatures. A dropped pulse is repeated like a lost one. */
export const MAX_UNSENT_PULSES = 8
