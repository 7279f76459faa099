/** Canonical SSZ, as the one namespace `ssz` with which files declare their schemas. */
export * from './codec.ts'
export * from './lists.ts'
export * from './schema.ts'
