/** Sends one chunk that is larger than any valid response. */
import type { LightPeer } from '../peers.ts'

export function oversized(bytes: number): LightPeer {
  return async function* () {
    yield new Uint8Array(bytes)
  }
}
