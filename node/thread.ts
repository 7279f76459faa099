/** Worker threads that run a program of this project, built or from source. */
import { Worker } from 'node:worker_threads'

const IS_SOURCE = import.meta.url.endsWith('.ts')

/**
 * `program` is a URL, or the name without extension of a file beside `from`, the caller's `import.meta.url`.
 */
export function startThread(program: string | URL, from: string, workerData?: unknown): Worker {
  const url = typeof program === 'string' ? new URL(`./${program}.${IS_SOURCE ? 'ts' : 'js'}`, from) : program
  if (!IS_SOURCE) return new Worker(url, { workerData })
  // The options of a process that runs from source load tsx, which only threads from source need. These
  // register it below.
  const execArgv: string[] = []
  if (!url.pathname.endsWith('.ts')) return new Worker(url, { workerData, execArgv })
  const loader = JSON.stringify(import.meta.resolve('tsx/esm/api'))
  const start = `import(${loader}).then(({ register }) => { register(); return import('${url}') })`
  return new Worker(start, { eval: true, workerData, execArgv })
}
