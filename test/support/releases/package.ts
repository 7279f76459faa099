/** Packs the build, and installs it as a user does. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { requireBuild } from '../processes/processes.ts'
import { ROOT } from '../source/source-files.ts'

export const NPM_FLAGS: readonly string[] = [
  '--prefer-offline',
  '--no-audit',
  '--no-fund',
  '--loglevel=error',
]

/** Runs a program, and returns its standard output. */
export async function run(cwd: string, command: string, ...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(command, args, { cwd, maxBuffer: 1 << 24 })).stdout
}

/** Writes the tarball into a directory, and returns its path. */
export async function pack(directory: string): Promise<string> {
  requireBuild()
  // Without scripts, of which `prepack` would build everything again. An installation from git runs them.
  await run(ROOT, 'npm', 'pack', '--ignore-scripts', '--silent', '--pack-destination', directory)
  return join(directory, (await readdir(directory)).find((name) => name.endsWith('.tgz')) ?? '')
}

/** Makes a directory a project, and installs a tarball or a git URL in it. */
export async function install(project: string, source: string): Promise<void> {
  await writeFile(join(project, 'package.json'), '{ "type": "module", "private": true }')
  await run(project, 'npm', 'install', ...NPM_FLAGS, source)
}

/** Compiles a project's files under `--strict`. The compiler checks the package's declarations, too. */
export async function compile(project: string, ...args: readonly string[]): Promise<void> {
  const options = ['--strict', '--target', 'es2023', '--module', 'nodenext', '--types', 'node']
  const types = ['--typeRoots', join(ROOT, 'node_modules/@types')]
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  await run(project, process.execPath, compiler, ...options, ...types, ...args).catch((error) =>
    assert.fail(`${error.stdout}`),
  )
}
