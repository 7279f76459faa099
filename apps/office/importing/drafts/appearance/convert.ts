/** Decodes a picture and encodes its pixels anew. The codecs are those of Rust's `image`, in WebAssembly. */
import { PhotonImage } from '@cf-wasm/photon/node'
import { FRAMES } from './limits.ts'
import { layOnWhite, type Pixels, shrink, turnedSize, turnUpright } from './scale.ts'

export interface PictureConversion {
  readonly role: keyof typeof FRAMES
  readonly bytes: Uint8Array
  /** The Exif orientation, from 1 to 8. */
  readonly orientation: number
}

const QUALITIES = [80, 70, 60, 50]

/** Returns a small, upright picture without metadata. Throws if the file is damaged. */
export function convert({ role, bytes, orientation }: PictureConversion): Uint8Array {
  const image = PhotonImage.new_from_byteslice(bytes)
  const whole = { width: image.get_width(), height: image.get_height(), data: image.get_raw_pixels() }
  return compress(role, turnUpright(shrink(whole, turnedSize(FRAMES[role], orientation)), orientation))
}

/** Returns the best encoding that is short enough. If there is none, shrinks the picture further. */
export function compress(role: PictureConversion['role'], pixels: Pixels): Uint8Array {
  for (let scale = 1; ; scale *= 0.85) {
    const small = shrink(pixels, { width: pixels.width * scale, height: pixels.height * scale })
    for (const bytes of listEncodings(role, small)) if (bytes.length <= FRAMES[role].bytes) return bytes
  }
}

function* listEncodings(role: PictureConversion['role'], pixels: Pixels): Generator<Uint8Array> {
  const { data, width, height } = pixels
  if (role === 'logo') {
    yield new PhotonImage(data, width, height).get_bytes()
    const isTransparent = data.some((part, i) => i % 4 === 3 && part < 255)
    if (isTransparent) return
  }
  const opaque = new PhotonImage(layOnWhite(pixels).data, width, height)
  for (const quality of QUALITIES) yield opaque.get_bytes_jpeg(quality)
}
