/**
 * A plugin of mocha that ends a parallel run with a list of its slowest files. A file's time includes its
 * loading and its hooks, which mocha's own durations leave out.
 */
import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'

const LISTED = 20

interface Times {
  readonly wallS: number
  readonly processorS: number
}

/** Returns the file in which the workers of a mocha process write a line for each file of tests. */
const logOf = (pid: number): string => join(tmpdir(), `psephos-test-times-${pid}`)

/** Returns the processor time of this process. On Linux, it includes the children that have ended. */
function processorSeconds(): number {
  const { user, system } = process.cpuUsage()
  const own = (user + system) / 1e6
  if (process.platform !== 'linux') return own
  // `cutime` and `cstime` of proc(5), in hundredths of a second.
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ')
  return own + (Number(fields[13]) + Number(fields[14])) / 100
}

let last: Times = { wallS: 0, processorS: 0 }

export const mochaHooks: Mocha.RootHookObject = {
  afterAll(this: Mocha.Context): void {
    // Only a worker of a parallel run calls this hook after each file.
    if (process.send === undefined) return
    const file = relative('.', this.test?.parent?.suites[0]?.file ?? '')
    const now = { wallS: process.uptime(), processorS: processorSeconds() }
    const row = { file, wallS: now.wallS - last.wallS, processorS: now.processorS - last.processorS }
    appendFileSync(logOf(process.ppid), `${JSON.stringify(row)}\n`)
    last = now
  },
}

export function mochaGlobalTeardown(): void {
  const log = logOf(process.pid)
  if (!existsSync(log)) return
  const lines = readFileSync(log, 'utf8').trimEnd().split('\n')
  rmSync(log)
  const rows = lines.map((line) => JSON.parse(line) as Times & { readonly file: string })
  const sum = (kind: keyof Times): number => rows.reduce((all, row) => all + row[kind], 0)
  const total = { file: `all ${rows.length} files`, wallS: sum('wallS'), processorS: sum('processorS') }
  const slowest = rows.toSorted((one, other) => other.wallS - one.wallS).slice(0, LISTED)
  const cell = (seconds: number): string => `${seconds.toFixed(0)} s`.padStart(11)
  process.stdout.write('    elapsed  processor  slowest files\n')
  for (const { file, wallS, processorS } of [...slowest, total])
    process.stdout.write(`${cell(wallS)}${cell(processorS)}  ${file}\n`)
}
