/** Starts worker threads that run psephos code, either from the bundle or from TypeScript source. */
import { Worker, type WorkerOptions } from 'node:worker_threads'

const IS_SOURCE = import.meta.url.endsWith('.ts')

/**
 * Starts a thread. `program` is either a URL, or the name (without extension) of a file in the same directory
 * as the module `from`.
 */
export function startThread(
  program: string | URL,
  from: string,
  workerData?: unknown,
  options: Pick<WorkerOptions, 'resourceLimits'> = {},
): Worker {
  const url = typeof program === 'string' ? new URL(`./${program}.${IS_SOURCE ? 'ts' : 'js'}`, from) : program
  if (!IS_SOURCE) return new Worker(url, { ...options, workerData })
  // Do not inherit the command-line options that load tsx. If the thread runs TypeScript, the code below
  // registers tsx in it.
  const execArgv: string[] = []
  if (!url.pathname.endsWith('.ts')) return new Worker(url, { ...options, workerData, execArgv })
  const loader = JSON.stringify(import.meta.resolve('tsx/esm/api'))
  const start = `import(${loader}).then(({ register }) => { register(); return import('${url}') })`
  return new Worker(start, { ...options, eval: true, workerData, execArgv })
}
