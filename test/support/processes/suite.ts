/** Lets the tests of a suite share what takes long to start. */
import { requireBuild } from './processes.ts'

/** For a `describe` that needs the build: its tests run when `hold` calls `runTests`. */
export function aroundSuite(hold: (runTests: () => Promise<void>) => Promise<void>): void {
  let finish: (() => void) | undefined
  let held: Promise<void> | undefined
  before(async () => {
    requireBuild()
    await new Promise<void>((begin, reject) => {
      held = hold(
        () =>
          new Promise((resolve) => {
            finish = resolve
            begin()
          }),
      )
      held.catch(reject)
    })
  })
  after(async () => {
    if (finish === undefined) return
    finish()
    await held
  })
}
