/** Makes shuffles with a false proof, and behaves honestly otherwise. */
import type { Mixer } from '../../../../node/chain/verifier/verifier.ts'
import { createInlineMixer } from '../inline-mixer.ts'

export function falseShuffler(name: string): Mixer {
  const honest = createInlineMixer(name)
  return async (job, signal) => {
    const whole = await honest(job, signal)
    return job.kind === 'shuffle' ? whole.with(-1, whole.at(-1)! ^ 1) : whole
  }
}
