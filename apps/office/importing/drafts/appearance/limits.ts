/** The limits of the pictures that a clerk hands in, and of those that psephos makes of them. */

import { MAX_PICTURE_BYTES, MAX_PICTURE_SIDE } from '../../../../../core/election/rules/limits.ts'

export interface PictureFrame {
  readonly width: number
  readonly height: number
  readonly bytes: number
}

/** Maximum size of a picture's file. A telephone's photo with 50 million pixels has up to 25 MB. */
export const PICTURE_FILE_BYTES_MAX: number = 32 * 1024 * 1024
/** Maximum number of pixels in a picture's file. Decoding takes up to 15 bytes of memory for each. */
export const PIXELS_MAX = 65_000_000
/** How long the conversion of one picture may take. Only a damaged picture needs so long. */
export const CONVERSION_MS = 120_000
/** Maximum size of what voters load. Screens show it at half this width and height, or less. */
export const FRAMES = {
  picture: { width: 240, height: 240, bytes: 10_000 },
  logo: { width: 480, height: 128, bytes: 24_000 },
} as const
/** Maximum size of a project's picture, which fills a telephone's width. Many projects get fewer bytes each. */
export const PROJECT_FRAME: PictureFrame = { width: MAX_PICTURE_SIDE, height: 384, bytes: MAX_PICTURE_BYTES }
/** Minimum of the bytes that a project's picture may take. */
export const PROJECT_BYTES_MIN = 2000
/** Maximum number of full pieces that are sent before the earlier ones are final: half a block. */
export const PIECES_AT_ONCE = 8
