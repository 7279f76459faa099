/** The files of this package that other apps may use. */
export * from './checkpoint.ts'
export * from './dictation.ts'
export * from './founder-home.ts'
export * from './founding.ts'
export * from './invitation.ts'
export * from './officer-keys.ts'
export * from './reply.ts'
