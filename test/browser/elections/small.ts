/** Holds a scenario with a few voters on one validator. */

import { requireBuild } from '../../e2e/processes.ts'
import type { Size } from '../../rehearsals/verneuil.ts'
import { requireChromium } from '../chromium.ts'

/** How long a scenario may take. On a slow machine it sets later dates, and then has to wait for them. */
const TIMEOUT_MS = 3_000_000

/** Returns the body of a test. */
export function holdSmall(hold: (size: Size) => Promise<void>, scale: number): Mocha.AsyncFunc {
  return function () {
    requireChromium(this)
    requireBuild()
    this.timeout(TIMEOUT_MS)
    return hold({ scale, validators: 1 })
  }
}
