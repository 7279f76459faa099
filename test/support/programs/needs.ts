/**
 * Skips tests that need Linux, a compiler or another program if the machine lacks it, and prints the reason
 * to stderr. With PSEPHOS_REQUIRE_INTEROP=1, as in CI, these tests fail instead.
 */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** A requirement that a machine may not meet. */
export interface MachineRequirement {
  /** Completes the sentence "Some tests need ...". */
  readonly name: string
  readonly isMet: boolean
}

export const LINUX: MachineRequirement = { name: 'Linux', isMet: process.platform === 'linux' }

/** Returns the path of a program on PATH or in one of the other directories; undefined if it is missing. */
export function findProgram(name: string, ...others: readonly string[]): string | undefined {
  return [...(process.env.PATH ?? '').split(delimiter), ...others]
    .filter((directory) => directory !== '')
    .map((directory) => join(directory, name))
    .find(existsSync)
}

/** Returns the need for a program on PATH. */
export function program(name: string): MachineRequirement {
  return { name: `the program ${name}`, isMet: findProgram(name) !== undefined }
}

/** The needs that this process has reported as missing. */
const reported = new Set<string>()

/** Says once on stderr that tests are skipped because the machine lacks this. */
export function reportSkipped(need: string): void {
  if (!reported.has(need)) process.stderr.write(`\n*** SKIPPED: some tests need ${need}.\n\n`)
  reported.add(need)
}

/** Whether all needs are met. Use it to skip only a part of a test. */
export function has(...needs: readonly MachineRequirement[]): boolean {
  const missing = needs.find(({ isMet }) => !isMet)
  if (missing === undefined) return true
  if (process.env.PSEPHOS_REQUIRE_INTEROP === '1')
    throw new Error(`this test needs ${missing.name}, and PSEPHOS_REQUIRE_INTEROP=1 forbids skipping it`)
  reportSkipped(missing.name)
  return false
}

/** Skips a test, or the suite of a `before` hook, unless all needs are met. */
export function skipWithout(context: Mocha.Context, ...needs: readonly MachineRequirement[]): void {
  if (!has(...needs)) context.skip()
}
