/**
 * Shrinks and turns decoded pictures. The decoder's own scaling ignores transparency, which gives logos dark
 * edges, and needs several copies of a large photo.
 */

export interface PictureSize {
  readonly width: number
  readonly height: number
}

/** Red, green, blue and opacity of each pixel, row by row. */
export interface Pixels extends PictureSize {
  readonly data: Uint8Array
}

/** Shrinks a picture until it fits a frame. Each new pixel is the mean of the area that it covers. */
export function shrink(from: Pixels, frame: PictureSize): Pixels {
  const scale = Math.min(1, frame.width / from.width, frame.height / from.height)
  const width = Math.max(1, Math.round(from.width * scale))
  const height = Math.max(1, Math.round(from.height * scale))
  const area = { width: from.width / width, height: from.height / height }
  return paint({ width, height }, (x, y) => averageArea(from, x * area.width, y * area.height, area))
}

function averageArea(
  { data, width, height }: Pixels,
  left: number,
  top: number,
  area: PictureSize,
): readonly number[] {
  const right = Math.min(width, left + area.width)
  const bottom = Math.min(height, top + area.height)

  let [red, green, blue, opacity] = [0, 0, 0, 0]
  for (let y = Math.floor(top); y < bottom; y++) {
    const rowShare = Math.min(y + 1, bottom) - Math.max(y, top)
    for (let x = Math.floor(left); x < right; x++) {
      const at = 4 * (y * width + x)
      const weight = data[at + 3]! * rowShare * (Math.min(x + 1, right) - Math.max(x, left))
      red += data[at]! * weight
      green += data[at + 1]! * weight
      blue += data[at + 2]! * weight
      opacity += weight
    }
  }

  const colour = [red, green, blue].map((part) => part / (opacity || 1))
  return [...colour, opacity / (area.width * area.height)].map(Math.round)
}

/** Swaps width and height if an Exif orientation, from 1 to 8, says that the picture lies on its side. */
export function turnedSize({ width, height }: PictureSize, orientation: number): PictureSize {
  return orientation >= 5 ? { width: height, height: width } : { width, height }
}

/** Turns and mirrors a picture as its Exif orientation says. */
export function turnUpright(from: Pixels, orientation: number): Pixels {
  return paint(turnedSize(from, orientation), (x, y) => {
    const [across, down] = orientation >= 5 ? [y, x] : [x, y]
    const column = [2, 3, 7, 8].includes(orientation) ? from.width - 1 - across : across
    const row = [3, 4, 6, 7].includes(orientation) ? from.height - 1 - down : down
    return pixelAt(from, column, row)
  })
}

export function layOnWhite(from: Pixels): Pixels {
  return paint(from, (x, y) => {
    const pixel = pixelAt(from, x, y)
    return pixel.map((part) => 255 - Math.round(((255 - part) * pixel[3]!) / 255)).with(3, 255)
  })
}

function pixelAt({ data, width }: Pixels, x: number, y: number): Uint8Array {
  const at = 4 * (y * width + x)
  return data.subarray(at, at + 4)
}

export function paint(
  { width, height }: PictureSize,
  colourAt: (x: number, y: number) => ArrayLike<number>,
): Pixels {
  const data = new Uint8Array(4 * width * height)
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) data.set(colourAt(x, y), 4 * (y * width + x))
  return { width, height, data }
}
