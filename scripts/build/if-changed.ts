/**
 * Skips a build that would change nothing. Most npm scripts begin with a build, and running nodes load code
 * and pages from `dist/`, so `npm start` must not delete it under them.
 */
import { hash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

export interface BuildPaths {
  /** The files and folders that the build reads. */
  readonly inputs: readonly string[]
  readonly output: string
  /** The file that records the last complete build. */
  readonly stamp: string
}

/** Calls `build`, unless the inputs, the tools' versions and the output are those of the last build. */
export async function buildIfChanged(
  { inputs, output, stamp }: BuildPaths,
  toolVersions: string,
  build: () => Promise<void>,
): Promise<void> {
  const before = [toolVersions, ...inputs.map(hashTree)].join('\n')
  const state = (): string => `${before}\n${hashTree(output)}`
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === state()) return
  await build()
  mkdirSync(dirname(stamp), { recursive: true })
  writeFileSync(stamp, state())
}

function hashTree(path: string): string {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) return 'missing'
  if (!found.isDirectory()) return hash('sha256', readFileSync(path))
  const names = readdirSync(path).sort()
  return hash('sha256', JSON.stringify(names.map((name) => [name, hashTree(join(path, name))])))
}
