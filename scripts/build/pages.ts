/**
 * Builds the web pages into `dist/pages/`: one HTML file for each page, plus the scripts, styles and icon.
 * The file names of these assets contain a hash of their content. The build is reproducible on any machine
 * and in any directory. `manifest.json` names the release and lists the files' hashes, so that anybody can
 * check the files that a server delivers.
 */
import { createHash } from 'node:crypto'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress } from 'node:zlib'
import { build, type Metafile, type Plugin } from 'esbuild'
import { LANGUAGES } from '../../apps/locales/languages.ts'
import { WITH_DRAWING_STYLES } from './drawing-styles.ts'
import { fewFiles } from './few-files.ts'
import { OPTIONAL_WEBASSEMBLY } from './optional-webassembly.ts'
import { BROWSER_ALIASES, bundledIn, ROOT } from './settings.ts'

const TARGET = join(ROOT, 'dist/pages')

/**
 * Leaves out the SIMD WebAssembly of `@chainsafe/as-sha256`, which then uses its smaller build without SIMD.
 * The SIMD build is worth its loading time only on a page that recounts an election.
 */
const WITHOUT_VECTORS: Plugin = {
  name: 'without-vectors',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]as-sha256[\\/]lib[\\/]wasmSimdCode\.js$/ }, () => ({
      contents: 'export const wasmSimdCode = new Uint8Array(0)',
    }))
  },
}

/**
 * The web pages. `scripts` names the script that runs first and the script that is loaded next. `title` is
 * shown until the first script runs.
 */
const PAGES = [
  {
    file: 'index.html',
    scripts: { vote: 'apps/pages/vote/main.ts', network: 'apps/pages/vote/network.ts' },
    styles: { style: 'apps/pages/style.css' },
    title: 'Vote',
    plugins: [fewFiles('apps/pages/vote/main.ts', 'apps/pages/vote/network.ts'), WITHOUT_VECTORS],
  },
  {
    file: 'results.html',
    scripts: { results: 'apps/pages/results/main.ts', observing: 'apps/pages/results/observing.ts' },
    styles: { style: 'apps/pages/style.css', observers: 'apps/pages/results/style.css' },
    title: 'Elections',
    plugins: [],
  },
]
const ICON = { icon: 'apps/pages/icon.svg' }

/** Builds `dist/pages/`, and returns the paths of the bundled source files. */
export async function buildPages(): Promise<readonly string[]> {
  await mkdir(TARGET, { recursive: true })
  const built = await Promise.all(PAGES.map(buildPage))
  await writeManifest()
  return [...new Set(built.flat())]
}

/**
 * Builds one page. Pages share no script files, because on a slow connection each extra file adds more delay
 * than its size would suggest.
 */
async function buildPage({
  file,
  scripts,
  styles,
  title,
  plugins,
}: (typeof PAGES)[number]): Promise<readonly string[]> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: { ...scripts, ...styles, ...ICON },
    outdir: TARGET,
    entryNames: '[name]-[hash]',
    chunkNames: 'part-[hash]',
    loader: { '.svg': 'copy' },
    bundle: true,
    splitting: true,
    minify: true,
    format: 'esm',
    platform: 'browser',
    // The oldest supported browsers.
    target: ['es2022', 'safari16.4', 'chrome110'],
    // Paths affect the hashes in the file names. Without this option, the hashes would differ if
    // `node_modules` is a symbolic link.
    preserveSymlinks: true,
    alias: BROWSER_ALIASES,
    plugins: [...plugins, WITH_DRAWING_STYLES, OPTIONAL_WEBASSEMBLY],
    metafile: true,
    logLevel: 'warning',
  })
  const template = await readFile(join(ROOT, 'apps/pages/page.html'), 'utf8')
  const [script = '', next = ''] = Object.keys(scripts).map((name) => outputOf(metafile, name))
  const first = staticImports(metafile, script)
  // Preload `next` last, because it is the smallest file and browsers load only six files at once.
  const later = [...staticImports(metafile, next), next].filter((part) => !first.includes(part))
  const values: Readonly<Record<string, string>> = {
    title,
    needs: await needsNotice(),
    script,
    styles: Object.keys(styles)
      .map((style) => `<link rel="stylesheet" href="${outputOf(metafile, style)}">`)
      .join('\n'),
    icon: outputOf(metafile, 'icon'),
    // Preload at normal priority. At low priority, Chromium would wait for the first script before requesting
    // the files with the network client's code.
    preloads: [...first, ...later].map((part) => `<link rel="modulepreload" href="${part}">`).join('\n'),
  }
  await writeFile(
    join(TARGET, file),
    template.replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? ''),
  )
  return bundledIn(metafile)
}

/** Returns the notice for browsers that run no script. It has all languages, because only a script can choose. */
async function needsNotice(): Promise<string> {
  const paragraphs = Object.entries(LANGUAGES).map(async ([tag, { direction }]) => {
    const texts = JSON.parse(await readFile(join(ROOT, 'apps/locales', tag, 'pages.json'), 'utf8'))
    const text = String(texts.browserNeeded).replaceAll('&', '&amp;').replaceAll('<', '&lt;')
    return `<p lang="${tag}" dir="${direction}">${text}</p>`
  })
  return (await Promise.all(paragraphs)).join('')
}

/** Returns the name of the output file for the entry point `name`. */
function outputOf({ outputs }: Metafile, name: string): string {
  const found = Object.keys(outputs)
    .map((path) => basename(path))
    .find((file) => file.startsWith(`${name}-`))
  if (found === undefined) throw new Error(`nothing was built for ${name}`)
  return found
}

/**
 * Returns the files that a script imports statically. The page preloads them, so that the browser fetches
 * them in parallel.
 */
function staticImports({ outputs }: Metafile, script: string): readonly string[] {
  const found = new Set<string>()
  const visit = (path: string): void => {
    for (const { path: next, kind } of outputs[path]?.imports ?? []) {
      if (kind !== 'import-statement' || found.has(next)) continue
      found.add(next)
      visit(next)
    }
  }
  visit(`dist/pages/${script}`)
  return [...found].map((path) => path.replace(/^dist\/pages\//, ''))
}

async function writeManifest(): Promise<void> {
  const { version: release } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
  const files: Record<string, string> = {}
  for (const name of (await readdir(TARGET)).filter((one) => one !== 'manifest.json').sort())
    files[name] = createHash('sha256')
      .update(await readFile(join(TARGET, name)))
      .digest('hex')
  await writeFile(join(TARGET, 'manifest.json'), `${JSON.stringify({ release, files }, null, 2)}\n`)
}

/**
 * Writes a Brotli-compressed copy (`.br`) of each file of `dist/pages/`, if the copy is smaller. The copies
 * are not in the manifest.
 */
export async function compressPages(): Promise<void> {
  const names = (await readdir(TARGET)).filter((name) => !name.endsWith('.br'))
  const write = async (name: string): Promise<void> => {
    const content = await readFile(join(TARGET, name))
    const compressed = await promisify(brotliCompress)(content)
    if (compressed.length < content.length) await writeFile(join(TARGET, `${name}.br`), compressed)
  }
  await Promise.all(names.map(write))
}
