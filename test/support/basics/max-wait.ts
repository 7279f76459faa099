/**
 * How long a test waits for something that must happen. The limit only ends a test that hangs, so it is far
 * above the time that a slow, busy machine needs. It is below the timeout in `.mocharc.json`, so that the
 * failure names the awaited event.
 */
export const MAX_WAIT_MS = 300_000

/** How long a test waits for a whole installation or build, which itself needs minutes of a slow processor. */
export const MAX_BUILD_MS = 1_000_000
