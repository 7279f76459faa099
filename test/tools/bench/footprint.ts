/**
 * How much code is in the process with the keys, and how much memory an idle validator takes with its web server.
 * Both builds run as a network of one validator, with pages and metrics on and a log in JSON.
 *
 * A hook notes each module that the process loads, and esbuild's comments say which files a module has. A file of
 * ours counts once, with all its lines, if any part of it is there. The threads that run only during an election
 * count as loaded. `contained` adds all that these modules could import later. Memory is measured without the hook.
 */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { settingsPath } from '../../../node/home/home.ts'
import { packagesOf } from '../../../scripts/build/packages.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { RELEASED_VERSION } from '../../support/releases/released.ts'
import { alternate, type Build, createComparer, programOf } from './builds.ts'
import { withProcesses } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

const MAX_TRIES = 60
const WORKERS = ['verifier-worker.js', 'mixer-worker.js', 'sealer-worker.js', 'recorder-worker.js']

/** Notes the modules of each thread. A main thread begins a new list, because `execve` replaces the program. */
const HOOK = `
  const { appendFileSync, writeFileSync } = require('node:fs')
  const { isMainThread } = require('node:worker_threads')
  const list = __dirname + '/' + process.pid
  if (isMainThread) writeFileSync(list, '')
  require('node:module').registerHooks({
    load(url, context, next) {
      appendFileSync(list, (isMainThread ? 'main ' : 'worker ') + url + '\\n')
      return next(url, context)
    },
  })`

const SOURCE_COMMENT = /^\/\/ ((?:apps|client|consensus|core|network|node|node_modules|storage)\/\S+)/gm
const IMPORT = /^(?:import |(?:import|export|\}).* from )"(\.\/[^"]+)";$/gm
const LATE_IMPORT = /\bimport\("(\.\/[^"]+)"\)/g

interface CodeSize {
  readonly lines: number
  readonly packages: number
}

interface Footprint {
  readonly main: CodeSize
  readonly process: CodeSize
  readonly contained: CodeSize
  readonly megabytes: number
}

export async function run(report: BenchReporter, { rounds, idle }: BenchOptions): Promise<void> {
  const results = await alternate<Footprint>(rounds, async (build) => ({
    ...(await measureCode(build)),
    megabytes: await withValidator(programOf(build), async (pid) => {
      await wait(1000 * idle)
      return readProportionalMemory(pid)
    }),
  }))

  const { figure } = createComparer(report, 'footprint', results)
  for (const part of ['main', 'process', 'contained'] as const)
    for (const unit of ['lines', 'packages'] as const)
      figure(`${part}.${unit}`, unit, (one) => one[part][unit])
  figure('idle', 'MB', ({ megabytes }) => megabytes, `PSS of node and web server after ${idle} s`)
}

/** Runs `use` while a validator runs that has served a page, its head and its metrics. */
function withValidator<T>(program: readonly string[], use: (pid: number) => Promise<T>): Promise<T> {
  return withNetwork({ validators: 1, protocolVersion: RELEASED_VERSION }, async ({ nodes }) => {
    const [metrics, pages] = (await findFreePorts(2)).map((port) => `127.0.0.1:${port}`)
    appendFileSync(settingsPath(nodes[0]!.home), `\nhttpListen: ${metrics}\npages:\n  listen: ${pages}\n`)

    const visit = async ([pid]: readonly number[]): Promise<T> => {
      for (const address of [`${pages}/`, `${pages}/api/head.json`, `${metrics}/metrics`])
        await fetchWhenReady(`http://${address}`)
      return use(pid!)
    }
    return withProcesses(nodes, visit, program)
  })
}

/** Reads a response. A node has the status 503 before its first block. */
async function fetchWhenReady(url: string): Promise<void> {
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const response = await fetch(url)
    await response.arrayBuffer()
    if (response.ok) return
    await wait(1000)
  }
  throw new Error(`${url} is not served`)
}

function measureCode(build: Build): Promise<Omit<Footprint, 'megabytes'>> {
  const [node = '', command = ''] = programOf(build)
  const root = join(command, '../../..')
  return inTemporaryDirectory(async (directory) => {
    const hook = join(directory, 'hook.cjs')
    writeFileSync(hook, HOOK)
    const list = await withValidator(['env', `NODE_OPTIONS=--require=${hook}`, node, command], async (pid) =>
      readFileSync(join(directory, String(pid)), 'utf8'),
    )
    const loadedBy = (thread: string): readonly string[] =>
      [...list.matchAll(new RegExp(`^${thread} (file:.*)$`, 'gm'))].map(([, url = '']) => fileURLToPath(url))

    const main = loadedBy('main')
    const workers = WORKERS.map((name) => join(dirname(main[0]!), name))
    const all = followImports([...main, ...loadedBy('worker'), ...workers], [IMPORT])
    return {
      main: measureModules(root, main),
      process: measureModules(root, all),
      contained: measureModules(root, followImports(all, [IMPORT, LATE_IMPORT])),
    }
  })
}

/** Adds the modules that these modules import in one of the given forms. */
function followImports(modules: readonly string[], forms: readonly RegExp[]): readonly string[] {
  const found = new Set(modules)
  for (const module of found) {
    if (module.includes('/node_modules/')) continue
    const code = readFileSync(module, 'utf8')
    for (const form of forms)
      for (const [, path = ''] of code.matchAll(form)) found.add(join(dirname(module), path))
  }
  return [...found]
}

/** Counts the lines of our files in these modules, and the packages, whether bundled or installed. */
function measureModules(root: string, modules: readonly string[]): CodeSize {
  const files = modules.flatMap((module) =>
    module.includes('/node_modules/')
      ? [module.slice(module.indexOf('node_modules/'))]
      : [...readFileSync(module, 'utf8').matchAll(SOURCE_COMMENT)].map(([, path = '']) => path),
  )
  const own = [...new Set(files)].filter((path) => /^(?!node_modules\/|apps\/locales\/compiled\/)/.test(path))
  const lines = own.map((path) => readFileSync(join(root, path), 'utf8').split('\n').length - 1)
  return { lines: lines.reduce((sum, count) => sum + count), packages: packagesOf(files).length }
}

/** Returns the proportional set size (PSS) of a process and its children, in megabytes. */
function readProportionalMemory(pid: number): number {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean)
  const kibibytes = /^Pss:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))![1]
  const own = (Number(kibibytes) * 1024) / 1_000_000
  return children.reduce((sum, child) => sum + readProportionalMemory(Number(child)), own)
}
