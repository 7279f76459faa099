/** Exports the formats of the files that a companion names. Pages load this code only if there are files. */
export * from './booklet.ts'
export * from './booklet-pieces.ts'
export * from './picture.ts'
export * from './pieces.ts'
export type * from './types.ts'
