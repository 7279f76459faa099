/**
 * axe needs up to seconds for a page of the desk, and the pages consist of the same components. So it checks
 * each path and each kind of tag once.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Page } from 'playwright-core'
import { kindsIn } from '../desk/saved-pages.ts'
import { axeViolations } from './screen.ts'

export interface SavedPage {
  readonly name: string
  readonly length: number
  /** Its path, and its kinds of tags. */
  readonly kinds: readonly string[]
}

/** Browsers write an empty value for attributes without one. */
const kindsOf = (path: string, html: string): readonly string[] => [
  path,
  ...kindsIn(html.replaceAll('=""', '')),
]

/** Returns the English pages that the desk's unit tests have kept in a directory, the longest first. */
export function savedIn(directory: string): readonly SavedPage[] {
  return readdirSync(directory)
    .filter((name) => name.endsWith('.en.html'))
    .map((name) => {
      const html = readFileSync(join(directory, name), 'utf8')
      return { name, length: html.length, kinds: kindsOf(name.replace(/-\w+\.en\.html$/, ''), html) }
    })
    .sort((a, b) => b.length - a.length)
}

let checked: Set<string> | undefined

/**
 * Returns what axe finds in a page of the desk, unless earlier pages had all its kinds. Kept pages count as
 * earlier ones, because `pages.test.ts` checks them.
 */
export async function newViolationsOf(page: Page): Promise<readonly string[]> {
  const kept = process.env.PSEPHOS_KEEP_PAGES ?? ''
  checked ??= new Set(existsSync(kept) ? savedIn(kept).flatMap(({ kinds }) => kinds) : [])
  const known = checked
  const html = await page.evaluate(() => document.documentElement.outerHTML)
  const kinds = kindsOf(basename(new URL(page.url()).pathname), html)
  if (kinds.every((kind) => known.has(kind))) return []
  const faults = await axeViolations(page)
  if (faults.length === 0) for (const kind of kinds) known.add(kind)
  return faults
}
