/**
 * Canonical SSZ. This folder has its own `index.ts`, so that programs that do not use SSZ do not load the SSZ
 * libraries.
 */
export * from './codec.ts'
export * from './lists.ts'
export * from './schema.ts'
