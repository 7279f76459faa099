/**
 * Merges the stored turnouts into their records (state/image.ts). Releases up to 0.7 can read only an image
 * without turnouts. The image holds the same state before and after each merge.
 */
import { decodeRecord, encodeRecord } from '../record/record.ts'
import { turnoutCodec, withTurnout } from '../record/turnout.ts'
import { electionOfListKey, recordKey, turnoutKey, turnoutRange } from '../state/image.ts'
import type { Change } from '../types.ts'
import type { ReadImage } from './load.ts'

/** Yields for each stored turnout the changes that merge it, which must be stored together. Skips damage. */
export async function* mergeTurnouts(read: ReadImage): AsyncIterable<readonly Change[]> {
  const turnouts = new Map<number, Uint8Array>()
  for await (const [key, value] of read(turnoutRange())) turnouts.set(electionOfListKey(key), value)

  for (const [index, turnout] of turnouts)
    for await (const [key, record] of read({ from: recordKey(index), to: recordKey(index + 1) })) {
      const [older, newer] = [decodeRecord(record), turnoutCodec.decode(turnout)]
      if (!older.ok || !newer.ok) continue
      yield [
        { key, value: encodeRecord(withTurnout(older.value, newer.value)) },
        { key: turnoutKey(index), value: undefined },
      ]
    }
}
