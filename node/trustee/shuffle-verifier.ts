import type { ShuffleVerifier } from '../../core/ledger/trustee/board-counter.ts'
import type { Mixer } from '../chain/verifier/verifier.ts'

/** Lets a recount verify its shuffles with a mixer. */
export function createShuffleVerifier(mixer: Mixer): ShuffleVerifier {
  return ({ json }, rows, shuffle, signal) => mixer({ kind: 'check', election: json, rows, shuffle }, signal)
}
