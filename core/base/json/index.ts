/** Exports the strict readers of untrusted JSON. */
export * from './strict.ts'
