/** Damages a stored block behind the store's back, as a disk does. */
import assert from 'node:assert/strict'
import {
  buildLocationKey,
  buildWaitingKey,
  decodeLocation,
  type RecordLocation,
} from '../../../storage/segments.ts'
import type { ChainDatabase } from '../../../storage/types.ts'

/** Changes the bytes of a height's record in place, in its segment or where it waits. */
export async function changeRecord(
  database: ChainDatabase,
  height: number,
  change: (record: Uint8Array, location: RecordLocation) => void,
): Promise<void> {
  const location = decodeLocation(await database.get(buildLocationKey(height)))
  assert.ok(location, `block ${height} is stored`)
  const { segment, offset, length } = location

  const rest = await database.segments.read(segment, offset, 2 ** 25)
  if (rest.length >= length) {
    change(rest.subarray(0, length), location)
    return database.segments.append(segment, offset, rest)
  }
  const key = buildWaitingKey(offset)
  const value = (await database.get(key))!
  change(value, location)
  await database.write([{ type: 'put', key, value }])
}

/** Flips a bit of a signature in a height's certificate. */
export async function flipCertificateBit(database: ChainDatabase, height: number): Promise<void> {
  const key = buildLocationKey(height)
  const value = await database.get(key)
  if (value !== undefined && decodeLocation(value)?.certificate !== undefined) {
    value[value.length - 9]! ^= 1
    return database.write([{ type: 'put', key, value }])
  }
  return changeRecord(database, height, (record, { certificateLength }) => {
    record[20 + certificateLength - 9]! ^= 1
  })
}

/** Makes a height's block and certificate unreadable. */
export function eraseRecord(database: ChainDatabase, height: number): Promise<void> {
  return changeRecord(database, height, (record) => void record.fill(0))
}
