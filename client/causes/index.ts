/** Says in any language why an election has no result. */
export * from './stored-cause.ts'
export * from './text.ts'
