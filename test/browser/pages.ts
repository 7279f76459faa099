/** Pages of the tests in a browser: made, served, and called. */
import type { Page } from 'playwright-core'
import { bundleForBrowsers } from '../support/source/bundle.ts'
import { pageOf, type StaticFiles } from './site.ts'

/** A page with one script, by its path from the checkout, and more files of its site. */
export async function filesOf(script: string, more: StaticFiles = {}): Promise<StaticFiles> {
  const { code } = await bundleForBrowsers({ path: script }, { 'node:assert': './test/browser/assert.ts' })
  return {
    '/': { type: 'text/html', content: pageOf('/page.js') },
    '/page.js': { type: 'text/javascript', content: code },
    ...more,
  }
}

type Functions<P> = {
  [K in keyof P]: P[K] extends (...args: infer A) => infer R ? (...args: A) => Promise<Awaited<R>> : never
}

/** The functions that a page of ours offers, called from here. */
export function callsOf<P extends object>(page: Page): Functions<P> {
  return new Proxy({} as Functions<P>, {
    get:
      (_, name) =>
      (...args: unknown[]) =>
        page.evaluate(
          ([called, given]) =>
            (globalThis as unknown as { page: Record<string, (...values: unknown[]) => unknown> }).page[
              called
            ]?.(...given),
          [String(name), args] as const,
        ),
  })
}
