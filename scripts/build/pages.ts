/**
 * Builds the web pages into `dist/pages/`: one HTML file for each page, plus the scripts and styles.
 * The file names of these assets contain a hash of their content. The build is reproducible on any machine
 * and in any directory. `manifest.json` names the release and lists the files' hashes, so that anybody can
 * check the files that a server delivers.
 *
 * A plain vote loads four files, and a fifth for a language other than English, because a request costs a node more
 * than its bytes. So the page contains its style and icon, and `site.json` contains the genesis file. The content
 * security policy allows that style by its hash, and pictures in `data:` addresses.
 */
import { createHash } from 'node:crypto'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress } from 'node:zlib'
import { type BuildOptions, build, type Metafile, type Plugin } from 'esbuild'
import { minify } from 'oxc-minify'
import { LANGUAGES } from '../../apps/locales/languages.ts'
import { WITH_DRAWING_STYLES } from './drawing-styles.ts'
import { fewFiles, NEXT_STAGE, type PageStages, withoutFacades } from './few-files.ts'
import { LEAN_SSZ } from './lean-ssz.ts'
import { OPTIONAL_WEBASSEMBLY } from './optional-webassembly.ts'
import { bundledIn, HASH_ALIASES, ROOT } from './settings.ts'
import { WITHOUT_DEAD_PARTS, widgetModules } from './widget.ts'

const TARGET = join(ROOT, 'dist/pages')

/** All that a plain vote needs: two scripts, and a third one in a language other than English. */
const VOTE: PageStages = {
  first: 'apps/pages/vote/main.ts',
  next: [
    'apps/pages/vote/network.ts',
    'apps/pages/vote/custody.ts',
    'client/queries/custody.ts',
    'client/queries/vote-pieces.ts',
    'client/voting/voter-part.ts',
    'core/crypto/kernel/secrets.json',
  ],
  texts: Object.fromEntries(
    Object.keys(LANGUAGES).map((tag) => [
      tag,
      ['pages', 'vote', 'custody'].map((part) => `apps/locales/compiled/${part}/${tag}.ts`),
    ]),
  ),
}

/** Only series, copies and large counts need more than the first script of `<psephos-result>`. */
const WIDGET: PageStages = {
  first: 'apps/pages/widget/main.ts',
  next: ['client/queries/revoked-codes.ts'],
  texts: {},
}

/**
 * A site names only web addresses. libp2p would never load, but add its curves and hashes to shared modules.
 */
const WITHOUT_LIBP2P: Plugin = {
  name: 'without-libp2p',
  setup: ({ onLoad }) => {
    onLoad({ filter: /[\\/]network[\\/]hosts[\\/]browser-transport\.ts$/, namespace: 'file' }, () => ({
      contents: "export function createBrowserTransport() { throw new Error('this page has no libp2p') }",
    }))
  },
}
const STYLE = 'apps/pages/style.css'
/** The oldest supported browsers. */
const BROWSERS = ['es2022', 'safari16.4', 'chrome110']

/**
 * Builds `dist/pages/`, and returns the paths of the bundled source files. The pages share no scripts,
 * because each page would then load more files.
 */
export async function buildPages(): Promise<readonly string[]> {
  await mkdir(TARGET, { recursive: true })
  const built = await Promise.all([buildVotersPage(), buildObserversPage(), buildWidget()])
  await writeManifest()
  return [...new Set(built.flatMap(bundledIn))]
}

async function buildVotersPage(): Promise<Metafile> {
  const entryPoints = { vote: VOTE.first, network: NEXT_STAGE, style: STYLE }
  const { files, metafile } = await bundle(entryPoints, [WITHOUT_LIBP2P, fewFiles(VOTE), LEAN_SSZ])
  const style = outputOf(metafile, 'style')
  await writePage('index.html', withoutFacades(files, metafile, [VOTE.first, NEXT_STAGE]), {
    title: 'Vote',
    // The content security policy allows this style by its hash (`node/web/files.ts`).
    styles: `<style data-file="${style}">${files.get(style)!.trim()}</style>`,
    scripts: [outputOf(metafile, 'vote'), outputOf(metafile, 'network')],
  })
  return metafile
}

async function buildObserversPage(): Promise<Metafile> {
  const { files, metafile } = await bundle({
    results: 'apps/pages/results/main.ts',
    observing: 'apps/pages/results/observing.ts',
    style: STYLE,
    observers: 'apps/pages/results/style.css',
  })
  const [first, next] = [outputOf(metafile, 'results'), outputOf(metafile, 'observing')]
  await writePage('results.html', files, {
    title: 'Elections',
    styles: ['style', 'observers']
      .map((name) => `<link rel="stylesheet" href="${outputOf(metafile, name)}">`)
      .join('\n'),
    // `next` comes last, because it is the smallest file, and with HTTP/1.1 browsers load only six at once.
    scripts: [...new Set([first, ...staticImports(metafile, first), ...staticImports(metafile, next), next])],
  })
  return metafile
}

/** Builds `widget.js`, whose name never changes, and the scripts that it loads. */
async function buildWidget(): Promise<Metafile> {
  const names = { chunkNames: 'widget-[hash]' }
  const entryPoints = { 'widget-main': WIDGET.first, 'widget-next': NEXT_STAGE }
  const { files, metafile } = await bundle(
    entryPoints,
    [WITHOUT_DEAD_PARTS, WITHOUT_LIBP2P, fewFiles(WIDGET), LEAN_SSZ],
    names,
  )
  const code = withoutFacades(files, metafile, [WIDGET.first, NEXT_STAGE])

  const modules = widgetModules(outputOf(metafile, 'widget-main'), [...code.values()].join())
  const loader = await bundle({ widget: 'widget:loader' }, [modules], { ...names, entryNames: '[name]' })
  await writeFiles([...code, ...loader.files])
  return metafile
}

/**
 * Builds the operator's dashboard as one file, and returns the paths of the bundled source files. It is outside
 * `dist/pages/`, because a node serves that folder to everybody.
 */
export async function buildDashboard(): Promise<readonly string[]> {
  const { files, metafile } = await bundle({
    script: 'apps/pages/operator/main.ts',
    style: 'apps/pages/operator/style.css',
  })
  const textOf = (name: string): string => files.get(outputOf(metafile, name)) ?? ''
  const html = await fillPage('operator/page.html', {
    script: `<script type="module">${textOf('script')}</script>`,
    style: `<style>${textOf('style')}</style>`,
  })

  await mkdir(join(ROOT, 'dist/operator'), { recursive: true })
  await writeFile(join(ROOT, 'dist/operator/index.html'), html)
  return bundledIn(metafile)
}

/** Bundles the scripts and styles of a page, and returns their texts by name. */
async function bundle(
  entryPoints: Record<string, string>,
  plugins: readonly Plugin[] = [],
  options: BuildOptions = {},
): Promise<{ readonly files: ReadonlyMap<string, string>; readonly metafile: Metafile }> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints,
    outdir: TARGET,
    entryNames: '[name]-[hash]',
    chunkNames: 'part-[hash]',
    bundle: true,
    splitting: true,
    minify: true,
    // Browsers read modules as UTF-8, whatever the server says.
    charset: 'utf8',
    format: 'esm',
    platform: 'browser',
    target: BROWSERS,
    // Paths affect the hashes in the file names. Without this option, the hashes would differ if
    // `node_modules` is a symbolic link.
    preserveSymlinks: true,
    alias: HASH_ALIASES,
    plugins: [...plugins, WITH_DRAWING_STYLES, OPTIONAL_WEBASSEMBLY],
    logLevel: 'warning',
    ...options,
    write: false,
    metafile: true,
  })
  return { files: new Map(outputFiles.map(({ path, text }) => [basename(path), text])), metafile }
}

interface Head {
  /** The title that is shown until the first script runs. */
  readonly title: string
  readonly styles: string
  /** The script that runs first, and those that are preloaded. */
  readonly scripts: readonly string[]
}

/** Writes a page's files and its HTML. */
async function writePage(name: string, files: ReadonlyMap<string, string>, head: Head): Promise<void> {
  const [script = '', ...later] = head.scripts
  const html = await fillPage('page.html', {
    title: head.title,
    styles: head.styles,
    needs: await needsNotice(),
    script,
    // Preload at normal priority. At low priority, Chromium would wait for the first script before requesting
    // the files with the network client's code.
    preloads: later.map((part) => `<link rel="modulepreload" href="${part}">`).join('\n'),
  })
  await writeFiles([...files, [name, html]])
}

/** Writes files into `dist/pages/`. A second minifier makes esbuild's compressed scripts 4% smaller. */
async function writeFiles(files: readonly (readonly [name: string, text: string])[]): Promise<void> {
  for (const [name, text] of files)
    await writeFile(join(TARGET, name), name.endsWith('.js') ? await shrinkScript(name, text) : text)
}

async function shrinkScript(name: string, text: string): Promise<string> {
  const options = { module: true, compress: { target: BROWSERS }, codegen: { legalComments: 'eof' } } as const
  const { code, errors } = await minify(name, text, options)
  if (errors.length > 0) throw new Error(`${name}: ${errors[0]!.message}`)
  // A chunk can be empty, and WebKit fails to import an empty module over HTTP/2.
  return code || ';\n'
}

/** Reads a template of `apps/pages/`, and fills in the icon and these values. */
async function fillPage(template: string, values: Readonly<Record<string, string>>): Promise<string> {
  const read = (source: string): Promise<string> => readFile(join(ROOT, 'apps/pages', source), 'utf8')
  const icon = `data:image/svg+xml,${encodeURIComponent((await read('icon.svg')).trim())}`
  return (await read(template)).replace(/\{(\w+)\}/g, (_, key: string) =>
    key === 'icon' ? icon : (values[key] ?? ''),
  )
}

/**
 * Returns the notice for browsers that run no script. It has all languages, because only a script can choose.
 */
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
 *
 * HTML files get no copy, so a node sends them with gzip. ModSecurity searches HTML responses without
 * decompressing them. Rule 953120 of the OWASP Core Rule Set 3 refuses a body with the bytes `<?`, unless the
 * body is gzip. Compressed data has these bytes by chance.
 */
export async function compressPages(): Promise<void> {
  const names = (await readdir(TARGET)).filter((name) => !/\.(?:br|html)$/.test(name))
  const write = async (name: string): Promise<void> => {
    const content = await readFile(join(TARGET, name))
    const compressed = await promisify(brotliCompress)(content)
    if (compressed.length < content.length) await writeFile(join(TARGET, `${name}.br`), compressed)
  }
  await Promise.all(names.map(write))
}
