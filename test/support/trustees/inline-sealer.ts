/** A trustee's envelopes without a thread, with randomness from a seed. */
import { createInlineEnvelopeSealer, type Sealer } from '../../../node/keys/trustee/sealer.ts'
import { seededRandom } from '../basics/parties.ts'

export function createInlineSealer(seed: string): Sealer {
  const seal = createInlineEnvelopeSealer(seededRandom(`sealer of ${seed}`))
  return { seal: async (job) => seal(job), stop: async () => undefined }
}
