/** The files of this package that other apps may use. */
export * from './chain-view.ts'
export * from './forget.ts'
export * from './forget-plan.ts'
export * from './start.ts'
export * from './trustee-home.ts'
