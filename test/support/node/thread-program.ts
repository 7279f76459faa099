/**
 * Bundles the program of a thread into one file, because loading it from source takes more than a second of
 * processor time.
 */
import { rmSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { ROOT } from '../source/source-files.ts'

/** Returns the bundle of a file, given relative to the checkout. It is deleted when the process ends. */
export async function threadProgram(path: string): Promise<URL> {
  const directory = await mkdtemp(join(tmpdir(), 'psephos-thread-'))
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }))
  const outfile = join(directory, 'thread.mjs')
  await build({
    absWorkingDir: ROOT,
    entryPoints: [path],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    // Bundled CommonJS packages call it for the modules of Node.js.
    banner: {
      js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url)",
    },
    logLevel: 'silent',
  })
  return pathToFileURL(outfile)
}
