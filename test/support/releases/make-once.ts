/** Shares a folder that is costly to make between processes, such as the workers of mocha. */
import { execFileSync } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'

/** Waits until no other process makes `directory`, and returns a function that releases the lock. */
export function lockDirectory(directory: string): () => void {
  mkdirSync(dirname(directory), { recursive: true })
  const lock = openSync(`${directory}.lock`, 'w')
  // The lock belongs to the open file. So it outlasts `flock`, and ends if this process is killed.
  execFileSync('flock', ['3'], { stdio: ['ignore', 'ignore', 'inherit', lock] })
  return () => closeSync(lock)
}

/**
 * Makes `directory` unless it exists. `fill` gets an empty folder, which is renamed at the end, so that an
 * interrupted result is never used. If another process is making the same directory, waits for it.
 */
export function makeOnce(directory: string, fill: (unfinished: string) => void): void {
  const unlock = lockDirectory(directory)
  try {
    if (existsSync(directory)) return

    const unfinished = `${directory}.unfinished`
    rmSync(unfinished, { recursive: true, force: true })
    mkdirSync(unfinished)
    fill(unfinished)
    renameSync(unfinished, directory)
  } finally {
    unlock()
  }
}
