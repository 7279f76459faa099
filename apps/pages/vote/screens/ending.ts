/** Warns a voter shortly before voting closes. */
import { element } from '../../parts/element.ts'
import { writeTime } from '../../parts/times.ts'
import { electionOf, type Visit } from '../visit.ts'

/**
 * How long before voting closes the warning appears. This is enough time to finish without haste, or to reach
 * a polling station.
 */
const SOON_MS = 30 * 60_000

/** Returns the warning if the vote ends soon, by the clock of the device. */
export function endsSoon(visit: Visit): HTMLElement | undefined {
  const { closesAt } = electionOf(visit)
  if (closesAt - Date.now() > SOON_MS) return undefined
  return element(
    'p',
    { class: 'panel' },
    visit.texts().endsSoon({ time: writeTime(visit.language(), closesAt) }),
  )
}
