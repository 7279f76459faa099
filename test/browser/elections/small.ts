/** Holds a scenario with a few voters on one validator. */

import { requireBuild } from '../../e2e/processes.ts'
import type { Size } from '../../rehearsals/verneuil.ts'
import { requireChromium } from '../chromium.ts'

/** Returns the body of a test. */
export function holdSmall(hold: (size: Size) => Promise<void>, scale: number): Mocha.AsyncFunc {
  return function () {
    requireChromium(this)
    requireBuild()
    return hold({ scale, validators: 1 })
  }
}
