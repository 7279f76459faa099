/** The conversion of clerks' pictures. Another library made the files in `test/fixtures/pictures`. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { PhotonImage } from '@cf-wasm/photon/node'
import { convert } from '../../../../apps/office/importing/drafts/appearance/convert.ts'
import {
  FRAMES,
  PICTURE_FILE_BYTES_MAX,
  PIXELS_MAX,
} from '../../../../apps/office/importing/drafts/appearance/limits.ts'
import { fitsFrame, prepareFile } from '../../../../apps/office/importing/drafts/appearance/prepare.ts'
import { paint, shrink } from '../../../../apps/office/importing/drafts/appearance/scale.ts'
import { framesFit } from '../../../../apps/office/importing/drafts/appearance/webp.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { decodePicture } from '../../../../core/election/files/picture.ts'
import { aLogo, aPortrait } from '../../../support/ledger/appearance.ts'

/** Red, green, blue and opacity of each quarter, rounded to 0 or 1. */
const UPRIGHT = '48: 1001 0101 0011 1111'

function fixture(name: string): Buffer {
  return readFileSync(new URL(`../../../fixtures/pictures/${name}`, import.meta.url))
}

function quartersOf(bytes: Uint8Array): string {
  const data = PhotonImage.new_from_byteslice(bytes).get_raw_pixels()
  const middles = [8, 24].flatMap((y) => [12, 36].map((x) => 4 * (48 * y + x)))
  const colours = middles.map((at) =>
    data
      .slice(at, at + 4)
      .map((part) => part >> 7)
      .join(''),
  )
  return `${unwrap(decodePicture(bytes)).width}: ${colours.join(' ')}`
}

async function refusalOf(bytes: Uint8Array): Promise<string> {
  const prepared = await prepareFile('picture', bytes)
  return prepared.ok ? 'accepted' : `${prepared.error.code}: ${prepared.error.detail}`
}

/** Builds a chunk of a WebP file. */
function chunk(name: string, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts)
  const header = Buffer.from(`${name}size`)
  header.writeUint32LE(content.length, 4)
  return Buffer.concat([header, content, Buffer.alloc(content.length % 2)])
}

/** Builds a WebP file whose header states a canvas of 256 × 256 pixels. */
function aWebp(...chunks: readonly Buffer[]): Buffer {
  return chunk(
    'RIFF',
    utf8('WEBP'),
    chunk('VP8X', Uint8Array.of(0, 0, 0, 0, 255, 0, 0, 255, 0, 0)),
    ...chunks,
  )
}

/** Builds the beginnings of a lossy and a lossless frame, alone and as part of an animation. */
function framesOf(width: number, height: number): readonly Buffer[] {
  const [lossy, lossless] = [Buffer.from('0000009d012a00000000', 'hex'), Buffer.alloc(5, 0x2f)]
  lossy.writeUint32LE(width + (height << 16), 6)
  lossless.writeUint32LE(width - 1 + ((height - 1) << 14), 1)
  const stills = [chunk('VP8 ', lossy), chunk('VP8L', lossless)]
  return [
    ...stills,
    ...stills.map((still) => chunk('ANMF', Buffer.alloc(16), chunk('ALPH', utf8('odd')), still)),
  ]
}

describe("a clerk's picture", () => {
  it('keeps its colours in each format and orientation', () => {
    const turned = [2, 3, 4, 5, 6, 7, 8].map((number) => `turned-${number}.jpg`)
    for (const name of ['transparent.png', 'lossy.webp', 'progressive.jpg', 'cmyk.jpg', ...turned]) {
      const orientation = turned.indexOf(name) + 2
      assert.equal(quartersOf(convert({ role: 'picture', bytes: fixture(name), orientation })), UPRIGHT, name)
    }
  })

  it('is turned by its metadata, and loses them', async () => {
    const { bytes } = unwrap(await prepareFile('picture', fixture('turned-6.jpg')))
    assert.equal(quartersOf(bytes), UPRIGHT)
    assert.ok(!Buffer.from(bytes).includes('At home'))
  })

  it('is decoded even if it is small and plain', async () => {
    const [jpeg, png] = [aPortrait(1), Buffer.from(aLogo()).fill(7, 60, 90)]
    const stuffed = Buffer.concat([jpeg.subarray(0, -2), utf8('At home'), jpeg.subarray(-2)])
    assert.ok(fitsFrame('picture', png) && fitsFrame('picture', stuffed))
    assert.match(await refusalOf(png), /picture-damaged/)
    assert.ok(!Buffer.from(unwrap(await prepareFile('picture', stuffed)).bytes).includes('At home'))
  })

  it('stays transparent as a logo, without dark edges', () => {
    assert.match(
      quartersOf(convert({ role: 'logo', bytes: fixture('transparent.png'), orientation: 1 })),
      /0011 0000$/,
    )
    const edge = { width: 2, height: 1, data: Uint8Array.of(255, 0, 0, 255, 0, 0, 0, 0) }
    assert.deepEqual([...shrink(edge, { width: 1, height: 1 }).data], [255, 0, 0, 128])
  })

  it('fits its frame even if it is noise', () => {
    const noise = (x: number, y: number): readonly number[] =>
      [1, 2, 3, 4].map((i) => Math.sin(x * i + y * 999) * 1e6)
    const bytes = new PhotonImage(paint({ width: 300, height: 300 }, noise).data, 300, 300).get_bytes()
    for (const role of ['picture', 'logo'] as const) {
      const small = unwrap(decodePicture(convert({ role, bytes, orientation: 1 })))
      assert.ok(small.bytes.length <= FRAMES[role].bytes && small.height <= FRAMES[role].height)
    }
  })

  it('is refused by its header if it has a billion pixels', async () => {
    const [png, jpeg] = [fixture('transparent.png'), fixture('progressive.jpg')]
    const frame = jpeg.indexOf('ffc2', 'hex')
    for (const at of [16, 20]) png.writeUint32BE(32_000, at)
    for (const at of [5, 7]) jpeg.writeUint16BE(32_000, frame + at)
    for (const bytes of [png, jpeg]) assert.match(await refusalOf(bytes), /too-many-pixels.*32000 × 32000/)
  })

  it('is refused by the headers of its frames if they exceed the canvas or are too many', async () => {
    const canvas = { width: 256, height: 256 }
    const most = Math.floor(PIXELS_MAX / 256 ** 2)
    for (const frame of framesOf(256, 256)) {
      assert.ok(framesFit(aWebp(...Array(most).fill(frame)), canvas))
      assert.ok(!framesFit(aWebp(...Array(most + 1).fill(frame)), canvas))
    }
    for (const frame of [...framesOf(257, 1), ...framesOf(1, 257)])
      assert.ok(!framesFit(aWebp(frame), canvas))
    for (const frame of [...framesOf(16_000, 16_000), chunk('VP8L')])
      assert.match(await refusalOf(aWebp(frame)), /picture-damaged/)
    assert.ok(framesFit(fixture('lossy.webp'), { width: 48, height: 32 }))
  })

  it('is refused with the name of its format, or as damaged', async () => {
    for (const [bytes, message] of [
      [utf8('<?xml version="1.0"?><svg/>'), /picture-svg.*SVG.*JPEG or PNG/],
      [utf8('<!DOCTYPE html><svg/>'), /HTML/],
      [utf8('\0\0\0\x18ftypheic'), /picture-heic/],
      [utf8(''), /not-a-picture/],
      [new Uint8Array(PICTURE_FILE_BYTES_MAX + 1), /file-too-large/],
      [fixture('cmyk.jpg').subarray(0, -60), /picture-damaged/],
    ] as const)
      assert.match(await refusalOf(bytes), message)
  })
})
