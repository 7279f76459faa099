/**
 * Measures what a web page that uses the library loads: one file, minified by esbuild, and the same file
 * compressed by gzip at its highest level.
 */
import { bundleForBrowsers } from '../support/source/bundle.ts'
import type { BenchReporter } from './report.ts'

/** Prints `bundle.minified` and `bundle.gzip`. */
export async function run(report: BenchReporter): Promise<void> {
  const { code, gzipBytes, byOrigin } = await bundleForBrowsers({ path: 'client/pages.ts' })
  const largest = [...byOrigin].slice(0, 6).map(([origin, bytes]) => `${origin} ${Math.round(bytes / 1000)}`)
  const note = `${byOrigin.size} packages and folders; kB of the largest: ${largest.join(', ')}`
  report('bundle.minified', code.length, 'B', { note })
  report('bundle.gzip', gzipBytes, 'B')
}
