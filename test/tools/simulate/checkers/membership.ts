/**
 * Membership: the validators of a height are those that a quorum of the validators before them decided on, at
 * the height that was decided, and who joined had accepted in time. Headers name them; whoever follows the
 * chain believes that.
 */
import type { CreateSimulationChecker } from '../types.ts'
import { Sets } from './sets.ts'

export const membership: CreateSimulationChecker = (facts, convict) => {
  const sets = new Sets(facts)
  return {
    observe: (happening) => {
      for (const flaw of sets.observe(happening))
        if (happening.type === 'committed')
          convict(`${happening.seat} finalises a block of height ${happening.height}: ${flaw}`)
    },
  }
}
