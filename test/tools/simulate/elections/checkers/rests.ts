/**
 * A rest lasts at most ten minutes, ends ten minutes before a closing, and is not recorded as a standstill.
 */
import type { CreateElectionChecker } from '../types.ts'

/** The number of docs/specification/blocks.md, written down again. */
const REST_MS = 600_000

export const rests: CreateElectionChecker = ({ fail }) => {
  let before = 0
  return {
    block: ({ time, followsRest, elections }) => {
      const gapMs = time - before
      before = time
      if (!followsRest) return
      if (gapMs > REST_MS) fail(`the network has rested for ${gapMs} ms`)
      for (const { record } of elections) {
        const { phase, draft, course, changes } = record
        if (changes?.standstills.some(({ to }) => to === time))
          fail(`election ${draft.uuid} records a rest as a standstill`)
        if (phase === 'open' && time + REST_MS > (course?.heldUntil ?? course?.closesAt ?? draft.closesAt))
          fail(`the network has rested shortly before election ${draft.uuid} closes`)
      }
    },
  }
}
