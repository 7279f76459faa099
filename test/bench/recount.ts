/**
 * Compares "Recount here" of the observers' pages with `psephos audit` on the same archive and all cores. The
 * page is the built one, in headless Chromium; its time is that from the choice of a file to the outcome,
 * with the start of the workers. The command's time is that of a whole process. They take turns, and their
 * medians are compared.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { startChromium } from '../browser/chromium.ts'
import { serveOffline } from '../browser/results/offline-site.ts'
import type { LoopbackSite } from '../browser/site.ts'
import { aLargeArchive } from '../support/election/large-archive.ts'
import { timed } from './audit-vs-belenios.ts'
import { PSEPHOS } from './daemons.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

const ROUNDS = 3
const LIMIT_MS = 600_000

/** Prints `recount.chromium`. */
export async function run(report: BenchReporter, { ballots }: BenchOptions): Promise<void> {
  progress(`making ${ballots} ballots`)
  const { archive } = aLargeArchive(ballots)
  const directory = await mkdtemp(join(tmpdir(), 'psephos-bench-'))
  const file = join(directory, 'large.bel')
  const site = await serveOffline()
  const browser = await startChromium()
  try {
    await writeFile(file, archive)
    const [pages, audits]: [number[], number[]] = [[], []]
    for (let round = 0; round < ROUNDS; round++) {
      audits.push(timed([...PSEPHOS, 'audit', file, '--json'], directory))
      pages.push(await recounted(browser, site, file))
    }
    report('recount.chromium', ballots / median(pages), 'ballots/s', {
      against: ['psephos audit', ballots / median(audits)],
      note: `${ballots} ballots of 6 ciphertexts, ${(archive.length / 1e6).toFixed(1)} MB; ${availableParallelism()} cores; median of ${ROUNDS}`,
    })
  } finally {
    await browser.close()
    await site.close()
    await rm(directory, { recursive: true })
  }
}

/** Recounts a file in a new page, and returns the seconds that it took. */
async function recounted(browser: Browser, { origin }: LoopbackSite, file: string): Promise<number> {
  const page = await browser.newPage()
  await page.goto(`${origin}/results.html#recount`)
  const input = page.locator('#file')
  await input.waitFor()
  const start = performance.now()
  await input.setInputFiles(file)
  const outcome = page.locator('.panel, .mistakes')
  await outcome.waitFor({ timeout: LIMIT_MS })
  const seconds = (performance.now() - start) / 1000
  if ((await outcome.getAttribute('class')) !== 'panel') throw new Error(await outcome.innerText())
  await page.close()
  return seconds
}
