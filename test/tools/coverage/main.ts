/**
 * Says how many branches a run with `PSEPHOS_COVERAGE=FOLDER` has covered: `node test/tools/coverage/main.ts FOLDER`,
 * in the checkout of that run. The pages are minified, so their scripts have a figure of their own, which includes
 * their libraries. `FOLDER.json` gets the branches of each test file.
 */
import { existsSync, globSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import type { Profiler } from 'node:inspector'
import { basename, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { memoize } from '../../support/basics/memoize.ts'
import { ROOT, SOURCE_FOLDERS, sourceFiles } from '../../support/source/source-files.ts'
import { findBranches, selectCovered } from './branches.ts'

const { load } = await import(pathToFileURL(join(ROOT, 'scripts/loader-hooks.js')).href)
const folder = resolve(process.argv[2] ?? '')
const PAGES = globSync('dist/{pages,desk}/*.js', { cwd: ROOT })

/** Reads a file as the tests' processes run it. */
const readScript = memoize(String, (path: string) => {
  const file = join(ROOT, path)
  const text: string = load(pathToFileURL(file).href, {}, () => ({
    source: readFileSync(file, 'utf8'),
  })).source
  return { length: text.length, branches: findBranches(path, text) }
})

/** Returns the file of the checkout that a script is, or is an installed copy of. */
function findPath(url: string): string | undefined {
  if (url.startsWith('http')) return PAGES.find((path) => basename(path) === basename(new URL(url).pathname))
  const path = url.replace(`${pathToFileURL(ROOT).href}/`, '').replace(/^.*\/psephos\/(?=dist\/)/, '')
  const isOurs = [...SOURCE_FOLDERS, 'dist'].some((name) => path.startsWith(`${name}/`))
  return isOurs && existsSync(join(ROOT, path)) ? path : undefined
}

function readCovered(directory: string): ReadonlySet<string> {
  const covered = new Set<string>()
  for (const name of readdirSync(directory)) {
    const json = readFileSync(join(directory, name), 'utf8').trimEnd()
    // A program can be killed while it writes.
    const scripts: readonly Profiler.ScriptCoverage[] = /[\]}]}$/.test(json) ? JSON.parse(json).result : []
    for (const { url, functions } of scripts) {
      const path = findPath(url)
      if (path === undefined) continue
      const { length, branches } = readScript(path)
      // Another release's file, or a source that Node.js has loaded by itself, has other offsets.
      const whole = functions[0]?.ranges[0]
      if (functions[0]?.functionName === '' && whole?.startOffset === 0 && whole.endOffset !== length)
        continue
      for (const branch of selectCovered(branches, functions)) covered.add(branch.name)
    }
  }
  return covered
}

const namesIn = (paths: readonly string[]): readonly string[] =>
  paths.flatMap((path) => readScript(path).branches.map(({ name }) => name))
const parts = { source: namesIn(sourceFiles(SOURCE_FOLDERS).map(({ path }) => path)), pages: namesIn(PAGES) }
const names = Object.values(parts).flat()
const numbers = new Map(names.map((name, number) => [name, number]))

const byFile = Object.fromEntries(
  readdirSync(folder).map((name) => [
    decodeURIComponent(name),
    [...readCovered(join(folder, name))].flatMap((branch) => numbers.get(branch) ?? []),
  ]),
)
writeFileSync(`${folder}.json`, JSON.stringify({ names, byFile }))

const covered = new Set(Object.values(byFile).flat())
for (const [part, branches] of Object.entries(parts)) {
  const count = branches.filter((name) => covered.has(numbers.get(name)!)).length
  const percent = ((100 * count) / branches.length).toFixed(2)
  process.stdout.write(`${part}: ${count} of ${branches.length} branches, ${percent}%\n`)
}
