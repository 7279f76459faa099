/**
 * Checks the frames of a WebP file (RFC 9649). Each frame states its own size. The decoder decodes all frames
 * before it compares them with the file's header, so that header alone does not limit its work.
 */
import { PIXELS_MAX } from './limits.ts'
import type { PictureSize } from './scale.ts'

const FILE_HEADER_BYTES = 12
const CHUNK_HEADER_BYTES = 8
/** The bytes of a chunk `ANMF`, a frame of an animation, before its own chunks. */
const ANIMATION_HEADER_BYTES = 16
/** A frame states its width and its height in 14 bits each. */
const SIDE_MASK = 0x3fff

/** Whether each frame fits the canvas, and all together have few enough pixels. Throws if one is cut off. */
export function framesFit(file: Uint8Array, canvas: PictureSize): boolean {
  const chunks = Buffer.from(file.buffer, file.byteOffset, file.length).subarray(FILE_HEADER_BYTES)
  let pixels = 0
  for (const { width, height } of listFrames(chunks)) {
    pixels += canvas.width * canvas.height
    if (width > canvas.width || height > canvas.height || pixels > PIXELS_MAX) return false
  }
  return true
}

function* listFrames(chunks: Buffer, isNested = false): Generator<PictureSize> {
  for (let at = 0; at + CHUNK_HEADER_BYTES <= chunks.length;) {
    const name = chunks.toString('latin1', at, at + 4)
    const length = chunks.readUint32LE(at + 4)
    const start = at + CHUNK_HEADER_BYTES
    at = start + length + (length % 2)
    const chunk = chunks.subarray(start, at)
    if (name === 'VP8 ')
      yield { width: chunk.readUint16LE(6) & SIDE_MASK, height: chunk.readUint16LE(8) & SIDE_MASK }
    if (name === 'VP8L') {
      const bits = chunk.readUint32LE(1)
      yield { width: 1 + (bits & SIDE_MASK), height: 1 + ((bits >> 14) & SIDE_MASK) }
    }
    if (name === 'ANMF' && !isNested) yield* listFrames(chunk.subarray(ANIMATION_HEADER_BYTES), true)
  }
}
