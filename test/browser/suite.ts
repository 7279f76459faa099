/** Lets the tests of a suite share a browser, and what else takes long to start. */

import { requireChromium } from '../support/browser/chromium.ts'
import { aroundSuite } from '../support/processes/suite.ts'

/** Like {@link aroundSuite}, for a `describe` that also needs Chromium. */
export function aroundTests(hold: (runTests: () => Promise<void>) => Promise<void>): void {
  before(function () {
    requireChromium(this)
  })
  aroundSuite(hold)
}
