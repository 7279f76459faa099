/**
 * Limits the total size of a registrar's pending rolls, which are the rolls that are not accepted yet. The
 * limit applies from protocol version 4 on. It is needed because every node keeps a pending roll in memory,
 * even if no other registrar has signed it.
 */
import { ok, refuse, remembered, toHex } from '../../base/index.ts'
import { CHUNK_ENTRIES, MAX_PENDING_CHUNKS } from '../limits.ts'
import type { Inside, State } from '../state/state.ts'
import { elementAt } from '../state/vector.ts'
import type { Checked } from '../transactions/transaction.ts'

/**
 * Counts the chunks in each registrar's pending rolls. The map's keys are the registrars' keys in
 * hexadecimal.
 */
const pendingChunks = remembered(({ elections, live }: Inside): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>()
  for (const index of live)
    for (const { registrar, chunks } of elementAt(elections, index).rolls) {
      const key = toHex(registrar)
      counts.set(key, (counts.get(key) ?? 0) + chunks.size)
    }
  return counts
})

/**
 * Checks that a registrar's pending rolls have room for another chunk. Chunks in the present block are not
 * counted yet.
 */
export function checkRollShare({ inside }: State, registrar: Uint8Array): Checked {
  if ((pendingChunks(inside).get(toHex(registrar)) ?? 0) < MAX_PENDING_CHUNKS) return ok(undefined)
  return refuse(
    'roll-invalid',
    `this registrar's rolls that wait for signatures take the room of ${MAX_PENDING_CHUNKS * CHUNK_ENTRIES} ` +
      'voters; publish this roll again when others are accepted',
  )
}
