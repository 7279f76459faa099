/**
 * Builds `dist/desk/`, the files that the clerk's desk serves: its style, script and icon, and the voters'
 * page for trying out drafts.
 */
import { join } from 'node:path'
import { build } from 'esbuild'
import { WITH_DRAWING_STYLES } from './drawing-styles.ts'
import { OPTIONAL_WEBASSEMBLY } from './optional-webassembly.ts'
import { bundledIn, ROOT } from './settings.ts'

/** Builds `dist/desk/`, and returns the paths of the bundled source files. */
export async function buildDesk(): Promise<readonly string[]> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: [
      { in: 'apps/desk/style.css', out: 'style' },
      { in: 'apps/desk/script.ts', out: 'script' },
      { in: 'apps/pages/icon.svg', out: 'icon' },
      { in: 'apps/pages/trial/style.css', out: 'voters' },
      { in: 'apps/pages/trial/main.ts', out: 'voters' },
    ],
    outdir: join(ROOT, 'dist/desk'),
    loader: { '.svg': 'copy' },
    bundle: true,
    minify: true,
    // The trial page has the texts of all languages, which escapes would make twice as large.
    charset: 'utf8',
    format: 'esm',
    platform: 'browser',
    target: ['es2022', 'safari16.4', 'chrome110'],
    plugins: [WITH_DRAWING_STYLES, OPTIONAL_WEBASSEMBLY],
    metafile: true,
    logLevel: 'warning',
  })
  return bundledIn(metafile)
}
