/**
 * The process behind a `Tester`. Its first message has the changed modules, and each other one is a
 * `TesterJob`.
 */
import { on } from 'node:events'
import { performance } from 'node:perf_hooks'
import { pathToFileURL } from 'node:url'
import { Worker } from 'node:worker_threads'
import Mocha from 'mocha'
import { replaceModules } from './hooks.ts'
import type { SourceTexts } from './mutants.ts'
import type { TesterCost, TesterJob, TesterReport } from './tester.ts'

/** Ends the process at a limit of processor time. It is a thread, because a mutant may loop forever. */
const WATCHDOG = `
  const { workerData } = require('node:worker_threads')
  setInterval(() => {
    const { user, system } = process.cpuUsage()
    if ((user + system) / 1000 > workerData[0]) process.kill(process.pid, 'SIGKILL')
  }, 250)`
const deadline = new Float64Array(new SharedArrayBuffer(8)).fill(Number.POSITIVE_INFINITY)
new Worker(WATCHDOG, { eval: true, execArgv: [], workerData: deadline })

const reached = new Set<string>()
/** How often the expression of each mutant has begun without giving a value, because it threw. */
const unfinished = new Map<string, number>()
/** The object that `withSwitches` refers to. */
const $mutation = {
  id: undefined as string | undefined,
  isOn(id: string): boolean {
    unfinished.set(id, (unfinished.get(id) ?? 0) + 1)
    return this.id === id
  },
  seen(id: string, value: unknown, differs: (value: unknown) => unknown): unknown {
    unfinished.set(id, (unfinished.get(id) ?? 0) - 1)
    if (this.id === undefined && !reached.has(id) && differs(value)) reached.add(id)
    return value
  },
}
Object.assign(globalThis, { $mutation })

function processorMs(): number {
  const { user, system } = process.cpuUsage()
  return Math.round((user + system) / 1000)
}

let countedMs = 0
/** Returns the time that was used, and the mutants that were reached, since the last call. */
function lap(): TesterCost {
  for (const [id, times] of unfinished) if (times > 0) reached.add(id)
  unfinished.clear()
  const cost = { ms: processorMs() - countedMs, reached: [...reached] }
  countedMs += cost.ms
  reached.clear()
  return cost
}

const suites = new Map<string, Mocha>()
async function suiteOf(file: string): Promise<Mocha> {
  if (!suites.has(file)) {
    const mocha = new Mocha({ bail: true, timeout: 0, reporter: 'base' })
    // mocha's own loading tries `require` first, which bypasses the hooks.
    mocha.cleanReferencesAfterRun(false).suite.emit('pre-require', globalThis, file, mocha)
    await import(pathToFileURL(file).href)
    suites.set(file, mocha)
  }
  return suites.get(file)!
}

async function run({ file, titles, mutant, isFromStart }: TesterJob): Promise<TesterReport> {
  lap()
  $mutation.id = isFromStart ? mutant : undefined
  const mocha = await suiteOf(file)
  $mutation.id = mutant
  const loading = lap()
  const escaped = titles?.map((title) => title.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'))
  mocha.grep(escaped === undefined ? /^/ : new RegExp(`^(?:${escaped.join('|')})$`))
  const tests: TesterReport['tests'][number][] = []
  // A hook prepares several tests, so the mutants that it reaches count for all later tests of the file.
  const prepared = new Set<string>()
  let failure: string | undefined
  await new Promise((resolve) =>
    mocha
      .run(resolve)
      .on('hook end', () => {
        for (const id of reached) prepared.add(id)
      })
      .on('pass', (test) => {
        for (const id of prepared) reached.add(id)
        tests.push({ title: test.fullTitle(), ...lap() })
      })
      .on('fail', (test) => {
        failure ??= test.fullTitle()
      }),
  )
  return { loading, tests, ...(failure !== undefined && { failure }) }
}

process.on('disconnect', () => process.exit())
const messages = on(process, 'message')
process.send!('ready')
const [modules] = (await messages.next()).value as [SourceTexts]
const data = new Map(Object.entries(modules).map(([file, code]) => [pathToFileURL(file).href, code]))
replaceModules(data)
for await (const [job] of messages as AsyncIterable<[TesterJob]>) {
  deadline[0] = processorMs() + job.limitMs
  // A mutant may also wait forever. Idle time leaves out the time in which work waits for a processor.
  const begun = performance.eventLoopUtilization()
  const timer = setInterval(() => {
    if (performance.eventLoopUtilization(begun).idle > 4 * job.limitMs) process.exit(1)
  }, 1000)
  const report = await run(job).catch((error) => ({
    loading: lap(),
    tests: [],
    failure: `loading: ${error}`,
  }))
  clearInterval(timer)
  deadline[0] = Number.POSITIVE_INFINITY
  process.send!(report)
}
