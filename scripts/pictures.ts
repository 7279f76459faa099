/**
 * Creates the README's pictures from the real pages of the desk's practice. One shows three phones: a
 * question with portraits, the confirmation after voting, and the result. The other shows two pages of the
 * desk.
 *
 * Run it with `npm run build && npx tsx scripts/pictures.ts`. It needs Chromium.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page, ViewportSize } from 'playwright-core'
import { TEXTS as DESK } from '../apps/locales/compiled/desk.ts'
import { TEXTS } from '../apps/locales/compiled/vote.ts'
import { startChromium } from '../test/support/browser/chromium.ts'
import { close, openDesk } from '../test/support/browser/clerk.ts'
import { ROOT } from './build/settings.ts'

/** Maximum bytes of a picture, so that the README loads quickly. */
const BYTES_MAX = 150_000

const TELEPHONE = { width: 390, height: 800 }
const WINDOW = { width: 800, height: 860 }
const PIXELS = 1.5
const GAP = 24

/** How long to wait for each step on a page. It allows for a busy machine. */
const PATIENCE_MS = 90_000

async function pageAt(browser: Browser, url: string, viewport: ViewportSize): Promise<Page> {
  const page = await browser.newPage({
    viewport,
    deviceScaleFactor: PIXELS,
    colorScheme: 'light',
    locale: 'en-GB',
  })
  page.setDefaultTimeout(PATIENCE_MS)
  await page.goto(url)
  return page
}

function press(page: Page, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).or(page.getByRole('link', { name })).click()
}

async function screenshot(page: Page): Promise<Buffer> {
  await page.waitForLoadState()
  // Move the mouse away, because an answer under the pointer is highlighted and would look selected.
  await page.mouse.move(0, 0)
  return page.screenshot()
}

async function vote(page: Page): Promise<readonly Buffer[]> {
  await press(page, TEXTS.start)
  await press(page, TEXTS.next)
  await page.getByRole('radio').first().check()
  const question = await screenshot(page)
  await press(page, TEXTS.next)
  await page.getByRole('radio', { name: 'Yes' }).check()
  await press(page, TEXTS.next)
  await press(page, TEXTS.cast)
  await page.getByRole('heading', { name: TEXTS.done }).waitFor()
  return [question, await screenshot(page)]
}

/** Puts the screenshots side by side, each in a frame. */
async function compose(browser: Browser, screens: readonly Buffer[], size: ViewportSize): Promise<Buffer> {
  const page = await browser.newPage()
  const sources = screens.map((screen) => `data:image/png;base64,${screen.toString('base64')}`)
  const sizes = { ...size, pixels: PIXELS, gap: GAP }
  const url = await page.evaluate(draw, { sources, sizes })
  return Buffer.from(url.replace(/^.*,/, ''), 'base64')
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
  const context = canvas.getContext('2d')!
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

async function save(name: string, picture: Buffer): Promise<void> {
  if (picture.length > BYTES_MAX) throw new Error(`${name} has ${picture.length} bytes`)
  await writeFile(join(ROOT, 'docs/pictures', name), picture)
  process.stdout.write(`${name}: ${picture.length} bytes\n`)
}

const directory = await mkdtemp(join(tmpdir(), 'psephos-pictures-'))
const browser = await startChromium()
const { url, desk } = await openDesk(directory)
try {
  const t = DESK.practice
  const clerk = await pageAt(browser, url, WINDOW)
  const addressOf = async (name: string): Promise<string> =>
    (await clerk.getByRole('link', { name }).getAttribute('href'))!
  await press(clerk, t.try)
  const voter = await pageAt(browser, await addressOf(t.vote), TELEPHONE)
  const overview = await screenshot(clerk)
  const screens = await vote(voter)
  const results = await addressOf(t.observe)
  await press(clerk, t.close)
  await press(clerk, t.result)
  await voter.goto(results)
  for (const page of [clerk, voter]) await page.getByRole('table').first().waitFor()
  await save('voting.webp', await compose(browser, [...screens, await screenshot(voter)], TELEPHONE))
  await save('desk.webp', await compose(browser, [overview, await screenshot(clerk)], WINDOW))
} finally {
  await browser.close()
  await close(desk)
  await rm(directory, { recursive: true, force: true })
}
