/** Exports the trustee that runs without a validator. */

export * from './standalone/standalone.ts'
