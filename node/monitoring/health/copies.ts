/** Judges whether the live copies of a network's only validator protect it. */
import type { LiveCopy } from '../../safety/witnesses.ts'
import { COPY_DELAY_MS, MAX_BLOCKS_BEHIND } from './limits.ts'
import type { Vitals } from './vitals.ts'

export interface CopyReport {
  /** The copy's id in libp2p, with which its address in the settings ends. */
  readonly peerId: string
  /** Whether it follows this node's chain, or why not. */
  readonly state: 'following' | 'silent' | 'behind' | 'other-chain'
}

export function assessLiveCopySync(
  copy: LiveCopy,
  original: Pick<Vitals, 'height' | 'progressAgeMs'>,
): CopyReport {
  const { peer: peerId, height = original.height } = copy
  if (copy.hasOtherChain) return { peerId, state: 'other-chain' }
  if (copy.silentMs > COPY_DELAY_MS) return { peerId, state: 'silent' }

  // During a rest, a few missing blocks would stay few for hours.
  const maxBehind = original.progressAgeMs > COPY_DELAY_MS ? 0 : MAX_BLOCKS_BEHIND
  const isBehind = !copy.isAhead && original.height - height > maxBehind
  return { peerId, state: isBehind ? 'behind' : 'following' }
}
