/**
 * The entry point of the validator. `psephos start` hands over to it. This file stays small, so that signals are
 * handled and the compile cache is on before the rest is loaded.
 */
const { runValidator } = await import('./run-validator.ts')
await runValidator()
