/** Turns a clerk's file into one that an election may carry, or says why it cannot. */
import { once } from 'node:events'
import { type ImageMeta, imageMeta } from 'image-meta'
import { ok, type Result } from '../../../../../core/base/result.ts'
import { decodePicture } from '../../../../../core/election/files/picture.ts'
import { isPdf } from '../../../../../core/election/files/pieces.ts'
import type { Picture } from '../../../../../core/election/files/types.ts'
import { MAX_DOCUMENT_BYTES } from '../../../../../core/election/rules/limits.ts'
import { startThread } from '../../../../../node/system/threads/start-thread.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { type RefusalData, refusal } from '../../../base/diagnostics/refusal.ts'
import type { PictureConversion } from './convert.ts'
import { CONVERSION_MS, FRAMES, PICTURE_FILE_BYTES_MAX, PIXELS_MAX, type PictureFrame } from './limits.ts'
import { framesFit } from './webp.ts'

export type FileRole = 'picture' | 'logo' | 'document'

export interface PreparedFile {
  readonly bytes: Uint8Array
  readonly extension: 'jpg' | 'png' | 'pdf'
}

export type DraftFileRejection = RefusalData<
  | 'not-a-picture'
  | 'picture-heic'
  | 'picture-svg'
  | 'too-many-pixels'
  | 'file-too-large'
  | 'picture-damaged'
  | 'not-a-pdf'
>

const t = say.publication.errors

const DAMAGED = refusal('picture-damaged', t.damagedPicture)

/** How the accepted formats begin: JPEG, PNG, WebP. */
const ACCEPTED = /^(?:\xff\xd8\xff|\x89PNG|RIFF.{4}WEBP)/s
/** How other formats begin, so that a refusal can name them. */
const OTHERS: readonly (readonly [RegExp, string, DraftFileRejection['code']?])[] = [
  [/^.{4}ftypavi/s, 'AVIF'],
  [/^.{4}ftyp(?:he|m[is]f1)/s, 'HEIC', 'picture-heic'],
  [/^%PDF/, 'PDF'],
  [/^GIF8/, 'GIF'],
  [/^BM/, 'BMP'],
  [/^(?:II\*|MM.\*)/s, 'TIFF'],
  [/<(?:!doctype )?html/i, 'HTML'],
  [/<svg/i, 'SVG', 'picture-svg'],
]

/** Checks a document, or decodes a picture and encodes it anew. A project's picture has its own `frame`. */
export async function prepareFile(
  role: FileRole,
  bytes: Uint8Array,
  frame?: PictureFrame,
): Promise<Result<PreparedFile, DraftFileRejection>> {
  const max = role === 'document' ? MAX_DOCUMENT_BYTES : PICTURE_FILE_BYTES_MAX
  if (bytes.length > max) return refusal('file-too-large', t.largeFile({ role, megabytes: max / 2 ** 20 }))
  if (role === 'document')
    return isPdf(bytes) ? ok({ bytes, extension: 'pdf' }) : refusal('not-a-pdf', t.noPdf)

  const header = readHeader(bytes)
  if (!header.ok) return header
  const { orientation = 1 } = header.value
  const conversion = { role, frame, bytes, orientation: orientation <= 8 ? orientation : 1 }
  const converted = (await convertHere(conversion)) ?? (await convertOnThread(conversion))
  const picture = converted && decodePicture(converted)
  return picture?.ok ? ok(asFile(picture.value)) : DAMAGED
}

export function asFile({ type, bytes }: Picture): PreparedFile {
  return { bytes, extension: type === 'image/png' ? 'png' : 'jpg' }
}

/** Whether a file is a picture with the format and size that `prepareFile` gives it. */
export function fitsFrame(role: FileRole, bytes: Uint8Array, own?: PictureFrame): boolean {
  const picture = decodePicture(bytes)
  if (role === 'document' || !picture.ok) return false
  const { width, height } = picture.value
  const frame = own ?? FRAMES[role]
  return width <= frame.width && height <= frame.height && bytes.length <= frame.bytes
}

function readHeader(bytes: Uint8Array): Result<ImageMeta, DraftFileRejection> {
  const start = String.fromCharCode(...bytes.subarray(0, 2048))
  if (!ACCEPTED.test(start)) {
    const [, format = 'none', code = 'not-a-picture'] = OTHERS.find(([sign]) => sign.test(start)) ?? []
    return refusal(code, t.noPicture({ format }))
  }

  try {
    const header = imageMeta(bytes)
    const { width, height } = header
    if (width * height <= PIXELS_MAX)
      return header.type !== 'webp' || framesFit(bytes, header) ? ok(header) : DAMAGED
    return refusal('too-many-pixels', t.manyPixels({ width, height, millions: PIXELS_MAX / 1e6 }))
  } catch {
    return DAMAGED
  }
}

/** Converts a small, plain picture, which takes less time than starting a thread; undefined for any other. */
async function convertHere(conversion: PictureConversion): Promise<Uint8Array | undefined> {
  if (!fitsFrame(conversion.role, conversion.bytes, conversion.frame)) return undefined
  const { convert } = await import('./convert.ts')
  try {
    return convert(conversion)
  } catch {
    return undefined
  }
}

async function convertOnThread(conversion: PictureConversion): Promise<Uint8Array | undefined> {
  const thread = startThread('picture-worker', import.meta.url, conversion)
  const signal = AbortSignal.timeout(CONVERSION_MS)
  try {
    const [converted] = await once(thread, 'message', { signal })
    return converted
  } catch (error) {
    if (signal.aborted) return undefined
    throw error
  } finally {
    await thread.terminate()
  }
}
