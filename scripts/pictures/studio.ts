/** What every scene needs: a browser, a desk, screenshots, and a way to save them as one picture. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page, ViewportSize } from 'playwright-core'
import { TEXTS as DESK } from '../../apps/locales/compiled/desk.ts'
import { startChromium } from '../../test/support/browser/chromium.ts'
import { close, openDesk } from '../../test/support/browser/clerk.ts'
import { ROOT } from '../build/settings.ts'

/** Maximum bytes of a picture, so that the README and the guides load quickly. */
const MAX_PICTURE_BYTES = 150_000

/** How long to wait for each step on a page. It allows for a busy machine. */
const MAX_STEP_MS = 90_000

const PIXELS = 1.5
const GAP = 24

export const TELEPHONE: ViewportSize = { width: 390, height: 800 }
export const WINDOW: ViewportSize = { width: 800, height: 860 }

export interface Studio {
  readonly browser: Browser
  /** An empty directory, which is removed after the scene. */
  readonly directory: string
  /** Registers a clean-up. They run after the scene, in reverse order. */
  defer(cleanUp: () => Promise<void>): void
  openPage(url: string, viewport: ViewportSize): Promise<Page>
  /** Starts an empty desk, and opens its first page. */
  openDesk(): Promise<Page>
  /** Starts a desk, and opens the overview of its practice election. */
  openPractice(): Promise<Page>
  /** Puts screenshots of one size side by side, each in a frame, and writes `docs/pictures/NAME.webp`. */
  save(name: string, screens: readonly Buffer[], size: ViewportSize): Promise<void>
}

/** Runs a scene, and then stops everything that it started. */
export async function runScene(scene: (studio: Studio) => Promise<void>): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'psephos-pictures-'))
  const browser = await startChromium()
  const cleanUps = [() => rm(directory, { recursive: true, force: true })]

  const studio: Studio = {
    browser,
    directory,
    defer: (cleanUp) => void cleanUps.unshift(cleanUp),
    openPage: (url, viewport) => openPage(browser, url, viewport),
    openDesk: async () => {
      const { url, desk } = await openDesk(await mkdtemp(join(directory, 'desk-')))
      studio.defer(() => close(desk))
      return openPage(browser, url, WINDOW)
    },
    openPractice: async () => {
      const clerk = await studio.openDesk()
      await press(clerk, DESK.practice.try)
      return clerk
    },
    save: (name, screens, size) => savePicture(browser, name, screens, size),
  }

  try {
    await scene(studio)
  } finally {
    await browser.close()
    for (const cleanUp of cleanUps) await cleanUp()
  }
}

/** Presses a button, or follows a link. */
export function press(page: Page, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).or(page.getByRole('link', { name })).click()
}

/** Returns the address of a link. */
export async function findAddress(page: Page, name: string): Promise<string> {
  const address = await page.getByRole('link', { name }).getAttribute('href')
  if (address === null) throw new Error(`the link "${name}" has no address`)
  return new URL(address, page.url()).href
}

export async function takeScreenshot(page: Page): Promise<Buffer> {
  await page.waitForLoadState()
  // Move the mouse away, because an answer under the pointer is highlighted and would look selected.
  await page.mouse.move(0, 0)
  return page.screenshot()
}

async function openPage(browser: Browser, url: string, viewport: ViewportSize): Promise<Page> {
  const page = await browser.newPage({
    viewport,
    deviceScaleFactor: PIXELS,
    colorScheme: 'light',
    locale: 'en-GB',
  })
  page.setDefaultTimeout(MAX_STEP_MS)
  await page.goto(url)
  return page
}

async function savePicture(
  browser: Browser,
  name: string,
  screens: readonly Buffer[],
  size: ViewportSize,
): Promise<void> {
  const page = await browser.newPage()
  const sources = screens.map((screen) => `data:image/png;base64,${screen.toString('base64')}`)
  const url = await page.evaluate(draw, { sources, sizes: { ...size, pixels: PIXELS, gap: GAP } })
  const picture = Buffer.from(url.replace(/^.*,/, ''), 'base64')
  if (picture.length > MAX_PICTURE_BYTES) throw new Error(`${name} has ${picture.length} bytes`)

  await writeFile(join(ROOT, 'docs/pictures', `${name}.webp`), picture)
  process.stdout.write(`${name}.webp: ${picture.length} bytes\n`)
}

/** Draws the screenshots on a canvas, and returns the picture as a data URL. Runs in the browser. */
async function draw({
  sources,
  sizes: { width, height, pixels, gap },
}: {
  readonly sources: readonly string[]
  readonly sizes: Readonly<Record<'width' | 'height' | 'pixels' | 'gap', number>>
}): Promise<string> {
  const canvas = document.createElement('canvas')
  canvas.width = (sources.length * (width + gap) - gap) * pixels
  canvas.height = height * pixels
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('the browser cannot draw on a canvas')
  context.scale(pixels, pixels)

  for (const [i, source] of sources.entries()) {
    const image = new Image()
    image.src = source
    await image.decode()
    const edge = new Path2D()
    edge.roundRect(i * (width + gap) + 1, 1, width - 2, height - 2, 28)
    context.save()
    context.clip(edge)
    context.drawImage(image, i * (width + gap), 0, width, height)
    context.restore()
    context.lineWidth = 2
    context.strokeStyle = '#8a8f98'
    context.stroke(edge)
  }
  return canvas.toDataURL('image/webp', 0.75)
}
