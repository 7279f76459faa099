/** Says which rule for mistakes in a ranking a count follows. */
import type { Method, Mistakes } from '../../core/election/counting/index.ts'

/** Returns the rule for mistakes that a count uses; undefined if the method does not count in rounds. */
export function mistakesOf(method: Method, chosen?: Mistakes): Mistakes | undefined {
  if (method === 'scottish-stv') return chosen ?? 'count-until'
  return method === 'stv' || method === 'instant-runoff' ? (chosen ?? 'invalid') : undefined
}
