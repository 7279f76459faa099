/** Never sends anything, like a crashed validator or one that is switched off. */
import type { Adversary } from '../consensus-network.ts'

export function silent(): Adversary {
  return { hear: () => {} }
}
