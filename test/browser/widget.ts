/** A newspaper's site with `<psephos-result>`, on another origin than the nodes. */
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'
import { REFRESH_MS } from '../../apps/pages/results/limits.ts'
import { sumOf } from '../../core/base/collections.ts'
import { until } from '../support/processes/processes.ts'
import { ROOT } from '../support/source/source-files.ts'
import { type LoopbackSite, type StaticFiles, serve } from './site.ts'

/** The line that loads the site's own copy of the widget. */
export const OWN_SCRIPT = '<script type="module" src="/widget.js"></script>'

/** Skips most of the widget's pause between two reads. */
const HURRY = `{
  const [start, now] = [setTimeout, performance.now.bind(performance)]
  let skipped = 0
  performance.now = () => now() + skipped
  globalThis.setTimeout = (callback, ms, ...args) =>
    ms === ${REFRESH_MS} ? start(() => callback(void (skipped += ms)), 300) : start(callback, ms, ...args)
}`

/** Packs the library, and returns the folder of its export `psephos/widget`. */
export async function packWidget(directory: string): Promise<string> {
  const run = promisify(execFile)
  const { stdout } = await run('npm', ['pack', '--ignore-scripts', '--silent', ROOT], { cwd: directory })
  await run('tar', ['xzf', stdout.trim().split('\n').at(-1)!, 'package/package.json', 'package/dist/pages'], {
    cwd: directory,
  })
  const { exports } = JSON.parse(readFileSync(join(directory, 'package/package.json'), 'utf8'))
  return dirname(join(directory, 'package', exports['./widget']))
}

export interface Newspaper extends LoopbackSite {
  readonly files: Record<string, StaticFiles[string]>
  /** Adds a page, and returns its address. */
  publish(body: string): string
}

/** Serves the widget's files. The policy allows no style and no WebAssembly. */
export async function serveNewspaper(
  nodes: readonly string[],
  folder: string = join(ROOT, 'dist/pages'),
): Promise<Newspaper> {
  const head =
    '<!doctype html><html lang="en"><meta charset="utf-8"><title>News</title><script src="/hurry.js"></script>'
  const script = (content: Uint8Array | string) => ({ type: 'text/javascript', content })
  const files: Record<string, StaticFiles[string]> = { '/hurry.js': script(HURRY) }
  for (const name of readdirSync(folder))
    if (/^widget.*\.js$/.test(name)) files[`/${name}`] = script(readFileSync(join(folder, name)))
  const hosts = nodes.join(' ')
  const site = await serve(
    files,
    `default-src 'none'; script-src 'self' ${hosts}; connect-src 'self' ${hosts}; require-trusted-types-for 'script'`,
  )
  const publish = (body: string): string => {
    const path = `/${Object.keys(files).length}`
    files[path] = { type: 'text/html', content: `${head}<main><h1>News</h1>${body}</main>` }
    return site.origin + path
  }
  return { ...site, files, publish }
}

/** Waits until the elements of a page say this, and returns their text. */
export async function untilShown(
  page: { evaluate(expression: string): Promise<unknown> },
  text: RegExp,
): Promise<string> {
  const read = `[...document.querySelectorAll('psephos-result')].map((one) => one.shadowRoot?.firstChild?.innerText).join('\\n')`
  let shown = ''
  const look = async (): Promise<string | undefined> => {
    shown = String(await page.evaluate(read)).replace(/[\u2068\u2069]/g, '')
    return text.test(shown) ? shown : undefined
  }
  return until(`the widget says ${text}`, look).catch((cause: unknown) => {
    throw new Error(`the widget does not say ${text}, but:\n${shown}`, { cause })
  })
}

/** Opens a page, and returns the size with gzip of all that it loads from other sites until it says `text`. */
export async function weighVisit(page: Page, address: string, text: RegExp): Promise<number> {
  const sizes: Promise<number>[] = []
  page.on('response', (response) => {
    if (response.url().startsWith(new URL('/', address).href)) return
    // The page drops a response that it no longer needs.
    sizes.push(
      response.body().then(
        (body) => gzipSync(body, { level: 9 }).length,
        () => 0,
      ),
    )
  })
  await page.goto(address)
  await untilShown(page, text)
  return sumOf(await Promise.all(sizes))
}
