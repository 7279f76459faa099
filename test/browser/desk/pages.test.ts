/**
 * Every page of the desk, in the states that the tests of `test/integration/desk` pass: axe finds no fault, and the
 * page is no wider than a telephone. So a new page is checked as soon as it has a test.
 * (`test/support/desk/desk.ts` has checked the HTML already.) The longest pages are also opened in all other
 * languages, and axe checks the texts of one of them there.
 */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { isAsset, readAsset } from '../../../apps/desk/assets.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { type SavedPage, savedIn } from '../../support/browser/kinds.ts'
import { axeViolations } from '../../support/browser/screen.ts'

const MOCHA = join(import.meta.dirname, '../../../node_modules/mocha/bin/mocha.js')
const TESTS = 'test/integration/desk/**/*.test.ts'

/** Pages that are opened in each other language. */
const LONGEST = 6

interface Chosen {
  readonly name: string
  /** The rules that axe checks, if any. */
  readonly rules: 'all' | 'texts' | undefined
}

/**
 * Runs the tests of the desk, which keep their pages. Their own faults are reported by `npm run test:long`.
 */
async function keepPages(directory: string): Promise<void> {
  const env = { ...process.env, PSEPHOS_KEEP_PAGES: directory }
  const tests = spawn(process.execPath, [MOCHA, '--parallel', '--jobs', '2', TESTS], { env, stdio: 'ignore' })
  await once(tests, 'exit')
}

/** Returns the pages with a kind that no page before them has. */
function withNewKinds(pages: readonly SavedPage[]): readonly SavedPage[] {
  const seen = new Set<string>()
  return pages.filter(({ kinds }) => {
    const { size } = seen
    for (const kind of kinds) seen.add(kind)
    return seen.size > size
  })
}

/**
 * Chooses the pages to open: all that have something new, the longest first; and the longest ones in the
 * other languages. axe leaves out a page if shorter ones among them have all its kinds.
 */
function chosenIn(directory: string): readonly Chosen[] {
  const names = readdirSync(directory)
  const chosen = withNewKinds(savedIn(directory))
  const forAxe = withNewKinds(chosen.toReversed())
  const longest = chosen
    .map(({ name }) => name)
    .filter((name) => names.includes(name.replace('.en.', '.de.')))
    .slice(0, LONGEST)
  const inEnglish = (name: string): string => name.replace(/\.\w+\.html$/, '.en.html')
  const translated = names.filter((name) => !name.endsWith('.en.html') && longest.includes(inEnglish(name)))
  return [
    ...chosen.map((one): Chosen => ({ name: one.name, rules: forAxe.includes(one) ? 'all' : undefined })),
    ...translated.map(
      (name): Chosen => ({ name, rules: inEnglish(name) === longest[0] ? 'texts' : undefined }),
    ),
  ]
}

/** Serves the kept pages, and the files that they load. */
async function serve(directory: string): Promise<{ readonly server: Server; readonly origin: string }> {
  const server = createServer(async ({ url = '' }, response) => {
    const name = url.slice(1)
    if (isAsset(name)) {
      const { type, content } = await readAsset(name)
      return response.writeHead(200, { 'content-type': type, 'cache-control': 'max-age=3600' }).end(content)
    }
    if (!name.endsWith('.html')) return response.writeHead(404).end()
    const text = readFileSync(join(directory, name), 'utf8')
    // A page whose work goes on loads itself again when it has ended.
    response.statusCode = text.includes('data-waits') ? 202 : 200
    response.setHeader('content-type', 'text/html; charset=utf-8').end(text)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return { server, origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }
}

/** Returns the faults of a page, each with the page's name. */
async function faultsAt(page: Page, origin: string, { name, rules }: Chosen): Promise<readonly string[]> {
  await page.goto(`${origin}/${name}`, { waitUntil: 'load' })
  const width = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)
  const wide = width > 0 ? [`is ${width} px wider than the window`] : []
  return [...wide, ...(rules === undefined ? [] : await axeViolations(page, rules))].map(
    (fault) => `${name}: ${fault}`,
  )
}

describe('the pages of the desk', () => {
  before(function () {
    requireChromium(this)
  })

  it('have no fault that axe finds, and fit on a telephone, in every state and language', () =>
    inTemporaryDirectory(async (temporary) => {
      const directory = process.env.PSEPHOS_KEEP_PAGES ?? join(temporary, 'pages')
      mkdirSync(directory, { recursive: true })
      if (readdirSync(directory).length === 0) await keepPages(directory)
      const chosen = chosenIn(directory)
      assert.ok(chosen.length > 50, `only ${chosen.length} pages were kept`)
      const { server, origin } = await serve(directory)
      const browser = await startChromium()
      try {
        const page = await browser.newPage({ viewport: { width: 360, height: 800 } })
        const faults: string[] = []
        for (const one of chosen) faults.push(...(await faultsAt(page, origin, one)))
        assert.deepEqual(faults, [])
      } finally {
        await browser.close()
        server.closeAllConnections()
        server.close()
      }
    }))
})
