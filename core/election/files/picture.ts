/**
 * Checks a picture before a browser decodes it, because an administrator can bypass our encoder. Only the
 * parts that a still picture needs are allowed: a JPEG (ITU T.81, annex B) has one baseline frame and one
 * scan, and a PNG has no chunk for animation or metadata.
 */

import { toBase64 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { MAX_PICTURE_BYTES, MAX_PICTURE_SIDE } from '../rules/limits.ts'
import type { Picture } from './types.ts'

type Header = Omit<Picture, 'bytes'>

const JPEG = {
  start: 0xffd8,
  end: 0xffd9,
  jfif: 0xffe0,
  frame: 0xffc0,
  scan: 0xffda,
  tables: [0xffc4, 0xffdb],
}
/** The length of a JFIF segment without a thumbnail. */
const JFIF_LENGTH = 16

/** Returns a picture's type and size. Refuses all other formats, and too many bytes or pixels. */
export function decodePicture(bytes: Uint8Array): Result<Picture, CodedError<'file-invalid'>> {
  if (bytes.length > MAX_PICTURE_BYTES)
    return refuse('file-invalid', `a picture has more than ${MAX_PICTURE_BYTES} bytes`)

  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const header = bytes.length < 24 ? undefined : (readJpegHeader(view) ?? readPngHeader(bytes, view))
  if (header === undefined) return refuse('file-invalid', 'a picture is neither a plain JPEG nor a plain PNG')
  return [header.width, header.height].every((side) => side >= 1 && side <= MAX_PICTURE_SIDE)
    ? ok({ ...header, bytes })
    : refuse('file-invalid', `a picture must be 1 to ${MAX_PICTURE_SIDE} pixels wide and high`)
}

/** Returns a `data:` address with the picture. */
export function pictureUrl({ type, bytes }: Pick<Picture, 'type' | 'bytes'>): string {
  return `data:${type};base64,${toBase64(bytes)}`
}

function readJpegHeader(view: DataView): Header | undefined {
  if (view.getUint16(0) !== JPEG.start) return undefined
  let header: Header | undefined
  for (let at = 2; at + 9 <= view.byteLength; at += 2 + view.getUint16(at + 2)) {
    const marker = view.getUint16(at)
    const isJfif = marker === JPEG.jfif && view.getUint16(at + 2) === JFIF_LENGTH
    if (marker === JPEG.scan) return isLastScan(view, at) ? header : undefined
    if (marker === JPEG.frame && header === undefined)
      header = { type: 'image/jpeg', width: view.getUint16(at + 7), height: view.getUint16(at + 5) }
    else if (!isJfif && !JPEG.tables.includes(marker)) return undefined
  }
  return undefined
}

function isLastScan(view: DataView, start: number): boolean {
  const end = view.byteLength - 2
  for (let at = start + 2; at < end; at++) if (view.getUint16(at) > 0xff00) return false
  return view.getUint16(end) === JPEG.end
}

function readPngHeader(bytes: Uint8Array, view: DataView): Header | undefined {
  const letters = (from: number, to: number): string => String.fromCharCode(...bytes.subarray(from, to))
  if (letters(0, 12) !== '\x89PNG\r\n\x1a\n\0\0\0\r') return undefined

  let chunks = ''
  let at = 8
  for (; at + 12 <= bytes.length; at += 12 + view.getUint32(at)) chunks += letters(at + 4, at + 8)
  const isPlain = at === bytes.length && /^IHDR(PLTE)?(tRNS)?(IDAT)+IEND$/.test(chunks)
  return isPlain ? { type: 'image/png', width: view.getUint32(16), height: view.getUint32(20) } : undefined
}
