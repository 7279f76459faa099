/** Lets the pages of a browser follow the clock of `test/support/basics/shifted-clock.ts`. */
import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core'
import { GRACE_MS } from '../../../client/limits.ts'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import type { SkipTo } from '../basics/shifted-clock.ts'

/** Sets the clock of all processes and pages forward to a time in Unix milliseconds. */
export type SkipPagesTo = (time: number) => Promise<void>

/** How many milliseconds the pages of each browser are ahead of the real time. */
const shifts = new WeakMap<Browser, number>()

/** Extends `skipTo` to a browser's open pages, and to all that {@link aContext} opens later. */
export function skippingPages(browser: Browser, skipTo: SkipTo): SkipPagesTo {
  return async (time) => {
    const stepMs = time - Date.now()
    skipTo(time)
    shifts.set(browser, (shifts.get(browser) ?? 0) + stepMs)
    for (const context of browser.contexts()) {
      await Promise.all(context.pages().map((page) => page.evaluate(shiftNow, stepMs)))
      await context.addInitScript(shiftNow, stepMs)
    }
  }
}

/** Opens a context with nothing stored, whose pages have the test's clock. */
export async function aContext(
  browser: Browser,
  options: BrowserContextOptions = {},
): Promise<BrowserContext> {
  // Chromium draws a turning wheel sixty times a second, which takes processor time from other tests.
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options })
  const shiftMs = shifts.get(browser)
  if (shiftMs !== undefined) await context.addInitScript(shiftNow, shiftMs)
  return context
}

/**
 * Makes a page wait as long as the test does, so that it never gives up on a slow server. Short pauses and
 * intervals keep their length. Call this before the page loads.
 */
export async function extendTimeouts(page: Page): Promise<void> {
  await page.addInitScript(`{
    const extended = (ms) => (ms >= ${GRACE_MS} ? ms + ${MAX_WAIT_MS} : ms)
    const [start, timeout] = [setTimeout, AbortSignal.timeout.bind(AbortSignal)]
    globalThis.setTimeout = (callback, ms, ...args) => start(callback, extended(ms), ...args)
    AbortSignal.timeout = (ms) => timeout(extended(ms))
  }`)
}

/** Runs in a page. Our pages read the time only with `Date.now`. */
export function shiftNow(stepMs: number): void {
  const { now } = Date
  Date.now = () => now() + stepMs
}
