/**
 * Runs commands of `psephos` as people do, each as a process of its own, and measures how much time and
 * memory it needs. Linux only.
 */
import { spawn } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { PSEPHOS } from './daemons.ts'

/** Characters of a failed command's output that an error shows. */
const SHOWN = 1000

export interface Used {
  /**
   * Processor time of all threads together, in milliseconds. It hardly depends on what else the machine does.
   */
  readonly cpuMs: number
  /** The most resident memory, in megabytes. */
  readonly peak: number
}

export interface Measured<T = unknown> extends Used {
  /** What the command prints with `--json`. */
  readonly answer: T
  readonly seconds: number
}

/**
 * A module that each process loads first. At its end, the process writes to descriptor 3 what it has used.
 * `resourceUsage()` would count the memory of the process that started it, too.
 */
const AT_END = `
import { readFileSync, writeSync } from 'node:fs'
import { isMainThread } from 'node:worker_threads'
if (isMainThread) process.on('exit', () => {
  const { user, system } = process.cpuUsage()
  const [, kibibytes] = /^VmHWM:\\s+(\\d+) kB$/m.exec(readFileSync('/proc/self/status', 'utf8'))
  writeSync(3, JSON.stringify({ cpuMs: (user + system) / 1000, peak: (1024 * kibibytes) / 1e6 }))
})`

/** Runs a command to its end. Fails if the command does. */
export async function measured<T = unknown>(
  args: readonly string[],
  [executable = '', ...program]: readonly string[] = PSEPHOS,
): Promise<Measured<T>> {
  const hook = ['--import', `data:text/javascript,${encodeURIComponent(AT_END)}`]
  const began = performance.now()
  const child = spawn(executable, [...hook, ...program, ...args, '--json'], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  })
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('error', reject)
    child.once('close', resolve)
  })
  const [, output, problems, used] = child.stdio as readonly (NodeJS.ReadableStream | null)[]
  const texts = [output, problems, used].map((stream) => text(stream!))
  const [code, answer = '', told = '', end = ''] = await Promise.all([ended, ...texts])
  const seconds = (performance.now() - began) / 1000
  if (code === 0) return { answer: JSON.parse(answer) as T, seconds, ...(JSON.parse(end) as Used) }
  throw new Error(`psephos ${args.join(' ')} failed: ${(answer + told).slice(-SHOWN)}`)
}
