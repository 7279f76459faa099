#!/usr/bin/env node
/**
 * The entry point of the `psephos` executable. Scripts call `--version` often, so it is answered without
 * loading any commands.
 */
import { writeSync } from 'node:fs'
import { enableCompileCache } from '../../node/system/process/compile-cache.ts'
import { closeUnwantedDebugger, ignoreUserSignals } from '../../node/system/process/user-signals.ts'
import { loadVersion } from '../../node/system/version.ts'

const [first, ...others] = process.argv.slice(2)
if ((first === '--version' || first === '-V') && others.length === 0) print(`${loadVersion()}\n`)
else void run()

async function run(): Promise<void> {
  ignoreUserSignals()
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
