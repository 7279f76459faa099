/**
 * The desk's pages consist of the same components, and axe is slow. So a story checks only pages with a new kind
 * of tag, and in a deep run also those with a known tag in a new parent.
 * `test/browser/desk/pages.test.ts` checks every path.
 */
import type { Page } from 'playwright-core'
import { byDepth } from '../basics/depth.ts'
import { axeViolations, kindsIn } from './screen.ts'

const checked = new Set<string>()

/** Returns what axe finds in a page of the desk, unless earlier pages had all its kinds of tags. */
export async function newViolationsOf(page: Page): Promise<readonly string[]> {
  const withParents = kindsIn(await page.evaluate(() => document.documentElement.outerHTML))
  const kinds = byDepth(
    withParents.map((kind) => kind.slice(kind.indexOf(' '))),
    withParents,
  )
  if (kinds.every((kind) => checked.has(kind))) return []
  const faults = await axeViolations(page)
  if (faults.length === 0) for (const kind of kinds) checked.add(kind)
  return faults
}
