/**
 * Creates the picture for the README from the real web pages. It shows three phones side by side: a question,
 * the confirmation after voting, and the result. The script runs an election on a temporary network, which
 * takes a few minutes.
 *
 * Run it with `npm run build && npx tsx scripts/pictures.ts`. It needs Chromium.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { TEXTS } from '../apps/locales/compiled/vote.ts'
import { send } from '../apps/office/transact.ts'
import { letterLink } from '../client/index.ts'
import { unwrap } from '../core/base/index.ts'
import { createBallot, credentialSecret } from '../core/election/index.ts'
import { choiceElectionOf } from '../core/ledger/index.ts'
import { systemRandom } from '../node/random.ts'
import { startChromium } from '../test/browser/chromium.ts'
import { aTownWithPages, type PagesTown } from '../test/browser/town.ts'
import { anOpenElection, type Prepared } from '../test/e2e/town.ts'
import { ROOT } from './build/settings.ts'

const TARGET = join(ROOT, 'docs/pictures/voting.webp')
/** Maximum bytes of the picture, so that the README loads quickly. */
const BYTES_MAX = 150_000

const TELEPHONE = { width: 390, height: 800 }
const PIXELS = 1.5
const GAP = 24

const ANSWERS = ['At the old mill', 'Beside the school', 'Near the station']
const ELECTION = {
  name: 'The new footbridge',
  description: 'All voters of Millbrook decide where the new footbridge is built.',
  questions: [
    {
      question: 'Where shall the footbridge cross the river?',
      answers: ANSWERS,
      blank: true,
      min: 1,
      max: 1,
    },
  ],
}
const VOTERS = 420
/**
 * How many ballots to cast: first the number of blank ballots, then the number for each answer. The browser
 * casts one more ballot.
 */
const VOTES = [9, 131, 86, 47]
/** How long the election is open: enough to cast the ballots on a busy machine. */
const OPEN_S = 240
/** How long to wait for each step on the page. It allows for a busy machine. */
const PATIENCE_MS = 120_000

async function castOthers(town: PagesTown, { uuid, credentials }: Prepared): Promise<void> {
  const { record } = unwrap(await town.client.election(uuid))
  const election = choiceElectionOf(record)
  if (election === undefined) throw new Error('the election has no key')
  const choices = VOTES.flatMap((count, chosen) =>
    Array.from({ length: count }, () => VOTES.map((_, i) => Number(i === chosen))),
  )
  const ballots = choices.map((choice, i) => {
    const secret = credentialSecret(uuid, credentials[i + 1] ?? '')
    return { kind: 'ballot', ballot: unwrap(createBallot(election, secret, [choice], systemRandom)) } as const
  })
  await send(town, ballots)
}

async function vote(page: Page, link: string): Promise<readonly Buffer[]> {
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  page.setDefaultTimeout(PATIENCE_MS)
  await page.goto(link)
  await press(TEXTS.start)
  await press(TEXTS.next)
  await page.getByRole('radio', { name: ANSWERS[0]! }).check()
  // Remove the notice that the election ends soon, because voters rarely see it.
  const [notice = ''] = TEXTS.endsSoon({ time: '' }).split(':')
  await page.getByText(notice).evaluate((element) => element.remove())
  // Move the mouse away, because an answer under the pointer is highlighted and would look selected.
  await page.mouse.move(0, 0)
  const question = await page.screenshot()
  await press(TEXTS.next)
  await press(TEXTS.cast)
  await page.getByRole('heading', { name: TEXTS.done }).waitFor()
  return [question, await page.screenshot()]
}

/** Puts the screenshots side by side, each in a phone frame. */
async function compose(browser: Browser, screens: readonly Buffer[]): Promise<Buffer> {
  const page = await browser.newPage()
  const sources = screens.map((screen) => `data:image/png;base64,${screen.toString('base64')}`)
  const sizes = { ...TELEPHONE, pixels: PIXELS, gap: GAP }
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
  return canvas.toDataURL('image/webp', 0.8)
}

const directory = await mkdtemp(join(tmpdir(), 'psephos-pictures-'))
const browser = await startChromium()
try {
  const town = await aTownWithPages(directory)
  try {
    const prepared = await anOpenElection(town, VOTERS, ELECTION, OPEN_S)
    const { uuid, credentials } = prepared
    const [address = ''] = town.pages
    const page = await browser.newPage({
      viewport: TELEPHONE,
      deviceScaleFactor: PIXELS,
      colorScheme: 'light',
      locale: 'en-GB',
      timezoneId: 'Europe/London',
    })
    await castOthers(town, prepared)
    const screens = await vote(page, letterLink(address, uuid, credentials[0] ?? ''))
    unwrap(await town.client.waitFor(uuid, ({ phase }) => phase === 'tallied', (OPEN_S + 120) * 1000))
    await page.goto(`${address}results.html#${uuid}`)
    await page.getByRole('table').first().waitFor()
    const picture = await compose(browser, [...screens, await page.screenshot()])
    if (picture.length > BYTES_MAX) throw new Error(`the picture has ${picture.length} bytes`)
    await mkdir(join(ROOT, 'docs/pictures'), { recursive: true })
    await writeFile(TARGET, picture)
    process.stdout.write(`${TARGET}: ${picture.length} bytes\n`)
  } finally {
    await town.close()
  }
} finally {
  await browser.close()
  await rm(directory, { recursive: true, force: true })
}
