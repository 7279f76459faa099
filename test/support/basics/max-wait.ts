/**
 * How long a test waits for something that must happen. The limit only ends a test that hangs, so it is far
 * above what a slow and busy machine takes. It is below the limit of a whole test in `.mocharc.json`, so that
 * the failure says what was awaited.
 */
export const MAX_WAIT_MS = 300_000
