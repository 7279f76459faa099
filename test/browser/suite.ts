/** Lets the tests of a suite share a browser, and what else takes long to start. */
import { aroundSuite } from '../e2e/suite.ts'
import { requireChromium } from './chromium.ts'

/** Like {@link aroundSuite}, for a `describe` that also needs Chromium. */
export function aroundTests(hold: (runTests: () => Promise<void>) => Promise<void>): void {
  before(function () {
    requireChromium(this)
  })
  aroundSuite(hold)
}
