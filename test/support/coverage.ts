/**
 * A plugin of mocha that saves V8's block coverage of each test file in a parallel run, if `PSEPHOS_COVERAGE` names a
 * folder. It covers the test's process, the programs that it starts, and its pages in Chromium. A program that is
 * killed or confined, or has an environment of its own, saves nothing. A confined program says so, which fails the few
 * tests that expect silence. `test/tools/coverage/` reads the folder.
 */
import { randomUUID } from 'node:crypto'
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs'
import { Session } from 'node:inspector/promises'
import { join, relative } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'

const FOLDER = process.send === undefined ? undefined : process.env.PSEPHOS_COVERAGE
const BLOCKS = { callCount: true, detailed: true }

const session = new Session()
if (FOLDER !== undefined) {
  session.connect()
  await session.post('Profiler.enable')
  await session.post('Profiler.startPreciseCoverage', BLOCKS)
}

/** Saves the counts beside those that Node.js writes for the programs of the running test file. */
function save(scripts: readonly { readonly url: string }[]): void {
  const result = scripts.filter(({ url }) => !/\/(?:node_modules|test|compiled)\/|^node:|^$/.test(url))
  writeFileSync(join(process.env.NODE_V8_COVERAGE!, `${randomUUID()}.json`), JSON.stringify({ result }))
}

export const mochaHooks: Mocha.RootHookObject = {
  beforeAll(this: Mocha.Context): void {
    if (FOLDER === undefined) return
    const file = relative('.', this.test?.parent?.suites[0]?.file ?? 'empty')
    process.env.NODE_V8_COVERAGE = join(FOLDER, encodeURIComponent(file))
    mkdirSync(process.env.NODE_V8_COVERAGE, { recursive: true })
    // Some programs run as another user.
    chmodSync(process.env.NODE_V8_COVERAGE, 0o777)
  },

  async afterAll(): Promise<void> {
    if (FOLDER !== undefined) save((await session.post('Profiler.takePreciseCoverage')).result)
  },
}

/** Saves the coverage of each page of this browser before the page is left or closed. */
export function coverPages(browser: Browser): void {
  if (FOLDER === undefined) return
  const takers = new Map<Page, () => Promise<void>>()
  const take = (pages: readonly Page[]): Promise<unknown> =>
    Promise.all(pages.map((page) => takers.get(page)?.()))

  const cover = async (page: Page): Promise<void> => {
    const protocol = await page.context().newCDPSession(page)
    await protocol.send('Profiler.enable')
    await protocol.send('Profiler.startPreciseCoverage', BLOCKS)
    // A page that has closed itself has no counts.
    takers.set(page, () =>
      protocol.send('Profiler.takePreciseCoverage').then(
        ({ result }) => save(result),
        () => void takers.delete(page),
      ),
    )
    for (const method of ['goto', 'reload', 'close'] as const) precede(page, method, () => take([page]))
  }

  precede(browser, 'close', () => take([...takers.keys()]))
  browser.on('context', (context: BrowserContext) => {
    precede(context, 'close', () => take(context.pages()))
    const newPage = context.newPage.bind(context)
    context.newPage = async () => {
      const page = await newPage()
      await cover(page)
      return page
    }
  })
}

/** Makes each call of a method wait for `first`. */
function precede<T>(object: T, method: keyof T, first: () => Promise<unknown>): void {
  const real = object[method] as (...given: unknown[]) => unknown
  object[method] = (async (...given: unknown[]) => {
    await first()
    return real.apply(object, given)
  }) as T[keyof T]
}
