/** The files of this room that other apps may use. */
export * from './companion.ts'
export * from './export.ts'
export * from './file-source.ts'
export * from './hints.ts'
export * from './proofs.ts'
export * from './require-sound.ts'
export * from './timed-audit.ts'
export * from './verify.ts'
