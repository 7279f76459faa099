/** Never sends anything, like a crashed validator or one that is switched off. */
import type { ConsensusAdversary } from '../consensus-network.ts'

export function silent(): ConsensusAdversary {
  return { hear: () => {} }
}
