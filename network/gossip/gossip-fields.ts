/**
 * Counts the fields of a gossip frame before it is decoded, without allocating memory. The decoder's own
 * limits apply to each nesting level separately, so decoding a frame within those limits can still take
 * seconds and hundreds of megabytes.
 *
 * The decoder is lenient in three ways: it ignores the wire type of a known field, lets a field run past the
 * end of its parent, and reads the padding of a number as further fields. This module refuses any frame that
 * relies on this leniency, so that the decoder sees exactly the fields that were counted.
 */
import { MAX_GOSSIP_FRAME_FIELDS, MAX_TOPIC_NAME_BYTES } from '../limits.ts'

/** The kind of each field of a protobuf message, by field number. */
interface Shape {
  readonly [field: number]: Shape | 'number' | 'bytes' | 'topic'
}

const CONTROL: Shape = {
  1: { 1: 'topic', 2: 'bytes' }, // IHAVE
  2: { 1: 'bytes' }, // IWANT
  3: { 1: 'topic' }, // GRAFT
  4: { 1: 'topic', 2: { 1: 'bytes', 2: 'bytes' }, 3: 'number' }, // PRUNE
  5: { 1: 'bytes' }, // IDONTWANT
}
const SUBSCRIPTION: Shape = { 1: 'number', 2: 'topic' }
const MESSAGE: Shape = { 1: 'bytes', 2: 'bytes', 3: 'bytes', 4: 'topic', 5: 'bytes', 6: 'bytes' }
const FRAME: Shape = { 1: SUBSCRIPTION, 2: MESSAGE, 3: CONTROL }

const WIRE_NUMBER = 0
const WIRE_BYTES = 2
const MAX_VARINT_BYTES = 5
const MAX_VARINT = 2 ** 32 - 1

interface Scan {
  readonly bytes: Uint8Array
  at: number
  fields: number
  controls: number
}

/** Counts the fields at all depths. Returns undefined if the frame is malformed or over a limit. */
export function countGossipFrameFields(bytes: Uint8Array): number | undefined {
  const scan = { bytes, at: 0, fields: 0, controls: 0 }
  return scanProtobufFields(scan, FRAME, bytes.length) ? scan.fields : undefined
}

/** Counts the fields up to `end`. Returns false if they are malformed or over a limit. */
function scanProtobufFields(scan: Scan, shape: Shape, end: number): boolean {
  while (scan.at < end) {
    const tag = scanVarint(scan, end)
    const value = scanVarint(scan, end)
    if (tag < 0 || value < 0 || ++scan.fields > MAX_GOSSIP_FRAME_FIELDS) return false

    const wire = tag & 7
    const kind = shape[tag >>> 3] ?? (wire === WIRE_NUMBER ? 'number' : 'bytes')
    if (wire !== (kind === 'number' ? WIRE_NUMBER : WIRE_BYTES)) return false
    if (kind === 'number') continue

    const next = scan.at + value
    if (next > end || (kind === 'topic' && value > MAX_TOPIC_NAME_BYTES)) return false
    if (kind === CONTROL && ++scan.controls > 1) return false
    if (typeof kind === 'object' && !scanProtobufFields(scan, kind, next)) return false
    scan.at = next
  }
  return true
}

/** Reads a varint. Returns -1 if it is cut off, padded, or has more than 32 bits. */
function scanVarint(scan: Scan, end: number): number {
  let value = 0
  for (let i = 0, weight = 1; i < MAX_VARINT_BYTES && scan.at < end; i++, weight *= 128) {
    const byte = scan.bytes[scan.at++]!
    value += (byte & 127) * weight
    if (byte < 128) return (i > 0 && byte === 0) || value > MAX_VARINT ? -1 : value
  }
  return -1
}
