/** Draws the logo and the portraits of the sample election from ellipses. */
import { PhotonImage } from '@cf-wasm/photon/node'

/** A colour as 0xRRGGBB, a centre and two radii. Lengths are hundredths of the picture's side. */
type Ellipse = readonly [colour: number, x: number, y: number, radiusX: number, radiusY: number]

/** The colours of a portrait, and how far its hair reaches down from the middle of the head. */
export type PortraitStyle = Readonly<Record<'wall' | 'shirt' | 'skin' | 'hair' | 'hairLength', number>>

/** The side of a picture in pixels. Publishing shrinks the picture, which smooths its edges. */
const SIDE = 400
const INK = 0x2b1d16

export function drawPortrait({ wall, shirt, skin, hair, hairLength }: PortraitStyle): Uint8Array {
  return drawPng([
    [wall, 50, 50, 75, 75],
    [hair, 50, 13 + hairLength, 24, hairLength],
    [shirt, 50, 106, 38, 32],
    [skin, 50, 70, 8, 12],
    [skin, 50, 46, 19, 23],
    [hair, 47, 25, 18, 9],
    // The second ellipse leaves a smile of the first.
    [INK, 50, 56, 7, 4.5],
    [skin, 50, 54, 9, 4.5],
    [INK, 42.5, 45, 1.8, 2.2],
    [INK, 57.5, 45, 1.8, 2.2],
  ])
}

/** Draws a mill wheel. */
export function drawLogo(colour: number): Uint8Array {
  const white = 0xffffff
  return drawPng([
    [colour, 50, 50, 50, 50],
    [white, 50, 50, 34, 34],
    [colour, 50, 50, 27, 27],
    [white, 50, 50, 44, 4],
    [white, 50, 50, 4, 44],
    [white, 50, 50, 10, 10],
  ])
}

function drawPng(ellipses: readonly Ellipse[]): Uint8Array {
  const pixels = Buffer.alloc(4 * SIDE * SIDE)
  const step = 100 / SIDE
  for (const [colour, x, y, radiusX, radiusY] of ellipses)
    for (let row = 0; row < SIDE; row++)
      for (let column = 0; column < SIDE; column++) {
        const isInside = ((column * step - x) / radiusX) ** 2 + ((row * step - y) / radiusY) ** 2 <= 1
        if (isInside) pixels.writeUInt32BE(colour * 0x100 + 0xff, 4 * (row * SIDE + column))
      }
  return new PhotonImage(pixels, SIDE, SIDE).get_bytes()
}
