#!/usr/bin/env node
/**
 * The entry point of the `psephos` executable. Scripts call `--version` often, so it is answered without
 * loading any commands.
 */
import { readFileSync, writeSync } from 'node:fs'
import { closeUnwantedDebugger, ignoreUserSignals } from './user-signals.ts'

/**
 * Reads the version from package.json, which is two folders above this file, both in the source and in the
 * build.
 */
function loadVersion(): string {
  try {
    const { name, version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
    return name === 'psephos' ? String(version) : 'unknown'
  } catch {
    return 'unknown'
  }
}

const [first, ...others] = process.argv.slice(2)
if ((first === '--version' || first === '-V') && others.length === 0) print(`${loadVersion()}\n`)
else void run()

async function run(): Promise<void> {
  ignoreUserSignals()
  const command = process.argv.slice(2).find((word) => !word.startsWith('-'))
  if (command === 'start') (await import('./memory.ts')).restartWithMemorySettings()
  const { enableCompileCache } = await import('./compile-cache.ts')
  enableCompileCache()
  const { runProcess } = await import('./process.ts')

  await closeUnwantedDebugger()
  await runProcess(loadVersion())
}

/**
 * Writes a line without `process.stdout`, because loading Node's streams takes longer than the rest of
 * `--version`.
 */
function print(line: string): void {
  try {
    writeSync(1, line)
  } catch {
    // Ignore the error: the program that reads the output has closed the pipe.
  }
}
