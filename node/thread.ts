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
  // Do not inherit the command-line options that import a loader. If the thread runs TypeScript, the code
  // below imports one.
  const execArgv: string[] = []
  if (!url.pathname.endsWith('.ts')) return new Worker(url, { ...options, workerData, execArgv })
  const loader = JSON.stringify(new URL('../scripts/loader.js', import.meta.url))
  const start = `import(${loader}).then(() => import(${JSON.stringify(url)}))`
  return new Worker(start, { ...options, eval: true, workerData, execArgv })
}
