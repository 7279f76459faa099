/**
 * Matches each ballot to its voter by looking up the ballot's credential on the roll. The ballots are
 * processed in groups: each group's credentials are sorted, and then compared with the sorted roll in a
 * single pass. This saves memory, because only one group and one chunk of the roll are held at a time.
 */
import { assert } from '../../base/assert.ts'
import { POINT_BYTES } from '../../crypto/group.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { extractCredential } from '../formats/ballot-json.ts'
import { compareCredentials } from '../voters/credential-order.ts'
import { readHex, streamRoll } from '../voters/roll-stream.ts'
import { type BallotWork, ballotCount, loadBallotJson } from './work.ts'

/**
 * Stands for no voter (the ballot's credential is not on the roll), or for no ballot (the voter cast none).
 */
export const NONE = -1

/**
 * Maximum number of ballots whose credentials are in memory at once (12 MB). The roll is read once for each
 * group of this size.
 */
const BALLOTS_AT_ONCE: number = 2 ** 18

/**
 * Returns for each ballot the index of its credential on the roll, or NONE. The roll must be sorted, or the
 * result is wrong.
 */
export function findVoters(work: BallotWork, roll: ByteSource, atOnce: number = BALLOTS_AT_ONCE): Int32Array {
  const count = ballotCount(work)
  const voters = new Int32Array(count).fill(NONE)
  const room = Math.min(count, atOnce)
  const credentials = new Uint8Array(room * POINT_BYTES)
  const keys = new Float64Array(room)

  for (let from = 0; from < count; from += atOnce) {
    let read = 0
    for (let i = 0; i < Math.min(room, count - from); i++) {
      const json = loadBallotJson(work, from + i)
      const digits = json && extractCredential(json)
      if (digits && readHex(digits, 0, credentials, i * POINT_BYTES))
        keys[read++] = highestBits(credentials, i) * BALLOTS_AT_ONCE + i
    }

    const sorted = sortTies(credentials, keys.subarray(0, read).sort())
    let next = 0
    let line = 0
    for (const chunk of streamRoll(roll, 0)) {
      assert(chunk.ok, 'a roll that was read can be read again')
      const { credentials: listed, voters: lines } = chunk.value
      for (let i = 0; i < lines && next < read; i++)
        for (; next < read; next++) {
          const ballot = sorted[next]! % BALLOTS_AT_ONCE
          const order = compareCredentials(credentials, listed, ballot * POINT_BYTES, i * POINT_BYTES)
          if (order > 0) break
          if (order === 0) voters[from + ballot] = line + i
        }
      line += lines
    }
  }
  return voters
}

/** Returns the 32 highest bits of a credential, which is a little-endian number. */
function highestBits(credentials: Uint8Array, index: number): number {
  const end = (index + 1) * POINT_BYTES
  return (
    ((credentials[end - 1]! << 24) |
      (credentials[end - 2]! << 16) |
      (credentials[end - 3]! << 8) |
      credentials[end - 4]!) >>>
    0
  )
}

/**
 * Finishes sorting ballots that are already sorted by the 32 highest bits of their credentials. Ties are
 * broken by comparing the whole credentials.
 */
function sortTies(credentials: Uint8Array, sorted: Float64Array): Float64Array {
  const bitsOf = (place: number): number => Math.floor(sorted[place]! / BALLOTS_AT_ONCE)
  const placeOf = (key: number): number => (key % BALLOTS_AT_ONCE) * POINT_BYTES
  for (let from = 0, to = 1; from < sorted.length; from = to++) {
    while (to < sorted.length && bitsOf(to) === bitsOf(from)) to++
    if (to - from > 1)
      sorted
        .subarray(from, to)
        .sort((a, b) => compareCredentials(credentials, credentials, placeOf(a), placeOf(b)))
  }
  return sorted
}
