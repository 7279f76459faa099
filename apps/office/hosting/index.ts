/** The files of this package that other apps may use. */
export * from './check.ts'
export * from './checkpoints.ts'
export * from './export.ts'
export * from './fetch.ts'
export * from './release.ts'
export * from './widget.ts'
