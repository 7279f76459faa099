/** A trustee's shuffles and decryptions without threads, with randomness from a seed. */
import { mix } from '../../../core/ledger/mixing/mix.ts'
import type { Mixer } from '../../../node/chain/verifier/verifier.ts'
import { seededRandom } from '../ledger/ledger-builders.ts'

export function createInlineMixer(seed: string): Mixer {
  const random = seededRandom(`mixer of ${seed}`)
  return async (job) => mix(job, random)
}
