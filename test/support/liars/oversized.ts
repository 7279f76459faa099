/** Answers every query with one chunk that is larger than any valid response. */
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import { QUERY_PROTOCOLS } from './mute.ts'
import type { Liar, LiarScene } from './scene.ts'

export function oversized({ view }: LiarScene): Liar {
  return {
    view,
    takeOver: (transport) => {
      for (const protocol of QUERY_PROTOCOLS)
        transport.handle(protocol, async function* () {
          yield new Uint8Array(PROTOCOL_LIMITS[protocol].chunkBytes + 1)
        })
    },
  }
}
