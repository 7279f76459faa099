/** Accepts every query and never answers. */
import type { Liar, LiarScene } from './scene.ts'

export const QUERY_PROTOCOLS = [
  'election',
  'elections',
  'summary',
  'ballot',
  'voter',
  'voters',
  'cast',
  'growth',
  'validators',
  'governance',
  'archive',
] as const

export function mute({ view }: LiarScene): Liar {
  return {
    view,
    takeOver: (transport) => {
      for (const protocol of QUERY_PROTOCOLS) transport.handle(protocol, async function* () {})
    },
  }
}
