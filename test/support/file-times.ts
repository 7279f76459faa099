/**
 * A plugin of mocha that appends the time of each file in a parallel run to `.cache/test-times.jsonl`. A file's
 * time includes its loading and its hooks, which mocha's own durations leave out.
 */
import { appendFileSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

export const TIMES_LOG: string = join(import.meta.dirname, '../../.cache/test-times.jsonl')

interface Times {
  readonly wallS: number
  readonly processorS: number
}

export interface FileTimes extends Times {
  readonly file: string
}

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
    const row: FileTimes = {
      file,
      wallS: now.wallS - last.wallS,
      processorS: now.processorS - last.processorS,
    }
    appendFileSync(TIMES_LOG, `${JSON.stringify(row)}\n`)
    last = now
  },
}
