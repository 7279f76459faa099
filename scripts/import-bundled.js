/**
 * Imports the TypeScript program of a thread as one bundle. With `loader.js`, each thread would start a second
 * thread for the hooks, and load hundreds of files through it. A bundle is kept in `.cache/threads` until one of
 * its files changes.
 */
import { hash } from 'node:crypto'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { save } from './loader-hooks.js'

const ROOT = join(import.meta.dirname, '..')

/** Keeps `import.meta.url` of each file, by which it finds its neighbours. */
const OWN_URLS = {
  name: 'own-urls',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path))),
      loader: 'ts',
    })),
}

let lastBundling = Promise.resolve()

export async function importBundled(url) {
  await import(pathToFileURL(await bundleProgram(url)))
}

/** Returns the path of the bundle. Bundles one program at a time, because the end of a build stops esbuild. */
export function bundleProgram(url) {
  const place = join(ROOT, '.cache/threads', hash('sha256', url))
  const bundling = lastBundling.then(() => isCurrent(place) || bundle(fileURLToPath(url), place))
  lastBundling = bundling.catch(() => undefined)
  return bundling.then(() => `${place}.mjs`)
}

function changeTimeOf(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs
}

function isCurrent(place) {
  if (!existsSync(`${place}.json`)) return false
  return JSON.parse(readFileSync(`${place}.json`, 'utf8')).every(
    ([path, time]) => changeTimeOf(path) === time,
  )
}

async function bundle(program, place) {
  const { build, stop } = await import('esbuild')
  const { dependencies } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  const { outputFiles, metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: [program],
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" },
    external: Object.keys(dependencies),
    plugins: [OWN_URLS],
    metafile: true,
    write: false,
    logLevel: 'silent',
  }).finally(stop)
  // The name of a JSON module ends with the attributes of its import.
  const inputs = Object.keys(metafile.inputs).map((name) => join(ROOT, name.replace(/ with \{.*/, '')))
  save(`${place}.mjs`, outputFiles[0].text)
  save(
    `${place}.json`,
    JSON.stringify([import.meta.filename, ...inputs].map((path) => [path, changeTimeOf(path)])),
  )
}
