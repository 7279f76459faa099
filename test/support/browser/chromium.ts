/** Chromium without a window, for the tests and measurements that need a browser. */
import { existsSync } from 'node:fs'
import { type Browser, chromium } from 'playwright-core'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { coverPages } from '../coverage.ts'
import { findProgram, skipWithout } from '../programs/needs.ts'

const NAMES = ['chromium', 'chromium-browser', 'google-chrome']
const NEEDED = "Debian's package chromium, or the path of another Chromium in CHROMIUM"

/** No page uses WebGL, so Chromium need not imitate a graphics card. */
const WITHOUT_GPU = ['--disable-gpu', '--disable-software-rasterizer']

/** Turning these off saves a quarter of the processor time of loading a page. */
const COSTLY_FEATURES = [
  'RenderDocument',
  'SpareRendererForSitePerProcess',
  'ProactivelySwapBrowsingInstance',
]

/**
 * Drawing and networking in the main process saves about a tenth of a visit's processor time. The limit makes
 * the pages of a context share one renderer. Otherwise our pages' opener policy starts a new one for each visit.
 */
const FEWER_PROCESSES = [
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2',
  '--renderer-process-limit=1',
]

/** Playwright relies on these being off in the headless shell, and our list replaces its own. */
const DISTURBING_FEATURES = [
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
]

/** Returns the path in `CHROMIUM`, or else one on PATH; undefined if the program is missing. */
export function findChromium(): string | undefined {
  const named = process.env.CHROMIUM
  if (named !== undefined && named !== '') return existsSync(named) ? named : undefined
  return NAMES.map((name) => findProgram(name)).find((path) => path !== undefined)
}

/** Skips a test, or the suite of a `before` hook, if Chromium is missing. */
export function requireChromium(context: Mocha.Context): void {
  skipWithout(context, { name: NEEDED, isMet: findChromium() !== undefined })
}

/**
 * Starts Chromium. Prefers its headless shell, which has the same engine and needs less than half of the
 * processor time to open and load pages. For root, as in a container, it has no sandbox. Each wait in its
 * pages has the limit {@link MAX_WAIT_MS}.
 */
export async function startChromium(args: readonly string[] = []): Promise<Browser> {
  const shell = process.env.CHROMIUM ? undefined : findProgram('chromium-headless-shell')
  const executablePath = shell ?? findChromium()
  if (executablePath === undefined) throw new Error(`this needs ${NEEDED}`)
  const isRoot = process.getuid?.() === 0
  const features =
    shell === undefined
      ? []
      : [...FEWER_PROCESSES, `--disable-features=${[...COSTLY_FEATURES, ...DISTURBING_FEATURES]}`]
  const browser = await chromium.launch({
    executablePath,
    chromiumSandbox: !isRoot,
    args: [...WITHOUT_GPU, ...features, ...args],
    timeout: MAX_WAIT_MS,
  })
  coverPages(browser)
  return browser.on('context', (context) => context.setDefaultTimeout(MAX_WAIT_MS))
}
