/**
 * The voters' page for drafts, without a desk and without a network: it has all screens, and encrypts
 * nothing.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TrialFile } from '../../../apps/pages/trial/file.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { type LoopbackSite, policyOf, type StaticFiles, serve } from '../site.ts'

const PAGE = `<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>Trial</title><link rel="icon" href="data:,"><link rel="stylesheet" href="/voters.css"><script type="module" src="/voters.js"></script></head><body data-mark="Trial"></body></html>`

/** Serves the page for these drafts, and the files that they name. */
export function serveTrial(file: TrialFile, more: StaticFiles = {}): Promise<LoopbackSite> {
  const built = (name: string): Uint8Array => readFileSync(join(ROOT, 'dist/desk', name))
  return serve(
    {
      ...more,
      '/': { type: 'text/html; charset=utf-8', content: PAGE },
      '/voters.js': { type: 'text/javascript', content: built('voters.js') },
      '/voters.css': { type: 'text/css', content: built('voters.css') },
      '/drafts.json': { type: 'application/json', content: JSON.stringify(file) },
    },
    // Nothing here encrypts, so there is no WebAssembly either.
    `${policyOf([]).replace(" 'wasm-unsafe-eval'", '')}; style-src 'self'; img-src data:`,
  )
}
