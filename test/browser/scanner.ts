/** Reads QR codes from pictures of a page, as a telephone's camera does. */
import type { Page } from 'playwright-core'
import decodeQR from 'qr/decode.js'

/**
 * What a camera reads in printed letters: in each picture (`svg`) or each letter (`section`). The second page
 * turns pictures into pixels.
 */
export async function codesOf(
  letters: Page,
  part: 'svg' | 'p svg' | 'section',
  pixels: Page,
): Promise<readonly string[]> {
  await letters.emulateMedia({ media: 'print' })
  const codes: string[] = []
  for (const one of await letters.locator(part).all()) {
    const picture = (await one.screenshot()).toString('base64')
    const { width, height, dots } = await pixels.evaluate(async (base64) => {
      const image = new Image()
      image.src = `data:image/png;base64,${base64}`
      await image.decode()
      const { width, height } = image
      const context = new OffscreenCanvas(width, height).getContext('2d')
      context?.drawImage(image, 0, 0)
      const data = context?.getImageData(0, 0, width, height).data ?? []
      // A text travels much faster than an array.
      let dots = ''
      for (let i = 0; i < data.length; i += 4) dots += (data[i] ?? 0) < 128 ? '#' : ' '
      return { width, height, dots }
    }, picture)
    const data = new Uint8Array(dots.length * 3).fill(255)
    for (const { 0: dark, index } of dots.matchAll(/#+/g)) data.fill(0, 3 * index, 3 * (index + dark.length))
    codes.push(decodeQR({ width, height, data }))
  }
  return codes
}
