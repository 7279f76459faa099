/**
 * Merges the stored turnouts into their records (state/image.ts). Releases up to 0.7 can read only an image
 * without turnouts. The image holds the same state before and after each merge.
 */
import { decodeRecord, encodeRecord } from '../record/record.ts'
import { turnoutCodec, withTurnoutFields } from '../record/turnout.ts'
import {
  buildTurnoutDbKeyRange,
  electionIndexOfDbKey,
  encodeElectionRecordDbKey,
  encodeTurnoutDbKey,
} from '../state/image.ts'
import type { Change } from '../types.ts'
import type { ReadImage } from './load.ts'

/** Yields for each stored turnout the changes that merge it, which must be stored together. Skips damage. */
export async function* readTurnoutMergeChanges(read: ReadImage): AsyncIterable<readonly Change[]> {
  const turnouts = new Map<number, Uint8Array>()
  for await (const [key, value] of read(buildTurnoutDbKeyRange()))
    turnouts.set(electionIndexOfDbKey(key), value)
  if (turnouts.size === 0) return

  const range = {
    from: encodeElectionRecordDbKey(Math.min(...turnouts.keys())),
    to: encodeElectionRecordDbKey(Math.max(...turnouts.keys()) + 1),
  }
  for await (const [key, record] of read(range)) {
    const index = electionIndexOfDbKey(key)
    const turnout = turnouts.get(index)
    if (turnout === undefined) continue

    const [older, newer] = [decodeRecord(record), turnoutCodec.decode(turnout)]
    if (!older.ok || !newer.ok) continue
    yield [
      { key, value: encodeRecord(withTurnoutFields(older.value, newer.value)) },
      { key: encodeTurnoutDbKey(index), value: undefined },
    ]
  }
}
