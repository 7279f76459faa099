/** Installs the package as a user does. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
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

/** Makes a directory a project, and installs a tarball or a git URL in it. */
export async function install(project: string, source: string): Promise<void> {
  await writeFile(join(project, 'package.json'), '{ "type": "module", "private": true }')
  await run(project, 'npm', 'install', ...NPM_FLAGS, '--allow-git=root', source)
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
