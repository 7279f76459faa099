/** Decodes a picture and encodes its pixels anew. The codecs are those of Rust's `image`, in WebAssembly. */
import { PhotonImage } from '@cf-wasm/photon/node'
import { FRAMES, type PictureFrame } from './limits.ts'
import { layOnWhite, type Pixels, shrink, turnedSize, turnUpright } from './scale.ts'

export interface PictureConversion {
  readonly role: keyof typeof FRAMES
  /** Default: that of the role. */
  readonly frame?: PictureFrame | undefined
  readonly bytes: Uint8Array
  /** The Exif orientation, from 1 to 8. */
  readonly orientation: number
}

const QUALITIES = [80, 70, 60, 50]
/** A project's picture is shown large, so it keeps its pixels for longer. */
const PROJECT_QUALITIES = [70, 50, 35, 22]

/** Returns a small, upright picture without metadata. Throws if the file is damaged. */
export function convert({ role, frame = FRAMES[role], bytes, orientation }: PictureConversion): Uint8Array {
  const image = PhotonImage.new_from_byteslice(bytes)
  const whole = { width: image.get_width(), height: image.get_height(), data: image.get_raw_pixels() }
  return compress(role, turnUpright(shrink(whole, turnedSize(frame, orientation)), orientation), frame)
}

/** Returns the best encoding that is short enough. If there is none, shrinks the picture further. */
export function compress(
  role: PictureConversion['role'],
  pixels: Pixels,
  frame: PictureFrame = FRAMES[role],
): Uint8Array {
  const qualities = frame.width > FRAMES[role].width ? PROJECT_QUALITIES : QUALITIES
  for (let scale = 1; ; scale *= 0.85) {
    const small = shrink(pixels, { width: pixels.width * scale, height: pixels.height * scale })
    const { data, width, height } = small
    if (role === 'logo') {
      const png = new PhotonImage(data, width, height).get_bytes()
      if (png.length <= frame.bytes) return png
      // JPEG has no transparency.
      if (data.some((part, i) => i % 4 === 3 && part < 255)) continue
    }
    const opaque = new PhotonImage(layOnWhite(small).data, width, height)
    for (const quality of qualities) {
      const jpeg = opaque.get_bytes_jpeg(quality)
      if (jpeg.length <= frame.bytes) return jpeg
    }
  }
}
