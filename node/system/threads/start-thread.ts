/** Starts worker threads that run psephos code, either from the bundle or from TypeScript source. */
import { pathToFileURL } from 'node:url'
import { Worker, type WorkerOptions } from 'node:worker_threads'
import { IS_SOURCE, NODE_PROGRAMS, type NodeProgram, programPath } from '../installation.ts'

/**
 * Starts a thread. `program` is a URL, one of `NODE_PROGRAMS`, or the name (without extension) of a file in the
 * same directory as the module `from`.
 */
export function startThread(
  program: string | URL,
  from: string,
  workerData?: unknown,
  options: Pick<WorkerOptions, 'resourceLimits' | 'transferList'> = {},
): Worker {
  const url = typeof program === 'string' ? findProgram(program, from) : program
  // A thread inherits the options of `node`, and one of them makes it refuse every file.
  const hasInputType = process.execArgv.some((option) => option.startsWith('--input-type'))
  if (!IS_SOURCE) return new Worker(url, { ...options, workerData, ...(hasInputType && { execArgv: [] }) })

  const loader = JSON.stringify(new URL('../../../scripts/import-bundled.js', import.meta.url))
  const start = `import(${loader}).then(({ importBundled }) => importBundled(${JSON.stringify(url)}))`
  // The thread needs none of the command-line options, which import the hooks for TypeScript.
  return new Worker(start, { ...options, eval: true, workerData, execArgv: [] })
}

function findProgram(name: string, from: string): URL {
  if (name in NODE_PROGRAMS) return pathToFileURL(programPath(name as NodeProgram))
  return new URL(`./${name}.${IS_SOURCE ? 'ts' : 'js'}`, from)
}
