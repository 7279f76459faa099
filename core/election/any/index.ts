/** The former name of `core/election/internal.ts`. */
export * from '../internal.ts'
