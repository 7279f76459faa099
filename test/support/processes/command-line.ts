/** Runs a command line in this process, with its streams in memory. */

import assert from 'node:assert/strict'
import type { PromptTerminal } from '../../../apps/cli/context.ts'
import { describeProgram } from '../../../apps/cli/program.ts'
import { type ProcessEnvironment, runCommandLine } from '../../../apps/cli/run.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import type { LogStream } from '../../../node/system/log/logger.ts'
import { keepHeapSmall } from '../../../node/system/process/garbage-collection.ts'
import { assertFields } from '../promises/json-fields.ts'
import { findUnparsedCommands } from '../source/printed-commands.ts'

const PROGRAM = describeProgram()

/** What a run printed and how it ended. */
export interface CommandRun {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

/** Runs `psephos` with these arguments; `stdin` is what standard input holds. Keystores are made cheap. */
export function runCommand(
  args: readonly string[],
  stdin = '',
  terminal?: PromptTerminal,
  signal: AbortSignal = new AbortController().signal,
): Promise<CommandRun> {
  return runCommandIn({ input: stdin, signal: () => signal, ...(terminal && { terminal }) }, args)
}

/** How a run differs from the usual one. With `columns`, stdout is a terminal of this width. */
export interface RunSetting extends Partial<ProcessEnvironment> {
  readonly input?: string
  readonly columns?: number
}

/** Like {@link runCommand}, in another setting. */
export async function runCommandIn(
  { input = '', columns, ...environment }: RunSetting,
  args: readonly string[],
): Promise<CommandRun> {
  const { signal } = new AbortController()
  let stdout = ''
  let stderr = ''
  const exitCode = await runCommandLine(args, {
    stdout: { write: (text) => (stdout += text), ...(columns !== undefined && { isTTY: true, columns }) },
    stderr: { write: (text) => (stderr += text) },
    stdin: (async function* () {
      yield input
    })(),
    // A daemon would otherwise open this process's stderr, and listen for its exit.
    ...runDaemonsHere(environment.log ?? { write: () => undefined }),
    scryptN: MIN_SCRYPT_N,
    signal: () => signal,
    self: ['psephos'],
    version: '1.2.3',
    ...environment,
  })
  // Some commands make V8 collect garbage sooner, which would slow down all later tests of this process.
  keepHeapSmall(false)
  if (exitCode === 0 && args.includes('--json')) checkFields(args, stdout)
  // The check of the source cannot see the values in a command.
  for (const line of (stdout + stderr).match(/^ +psephos .*/gm) ?? [])
    assert.deepEqual(findUnparsedCommands(line, PROGRAM), [])
  return { exitCode, stdout, stderr }
}

/** Lets `psephos start` run the validator in this process, whose code is loaded and optimised already. */
export function runDaemonsHere(log: LogStream): Pick<ProcessEnvironment, 'log' | 'startValidator'> {
  return {
    log,
    startValidator: async (request, signal) => {
      const { startValidator } = await import('../../../node/run-validator.ts')
      return startValidator(request, { signal: signal(), releaseName: '1.2.3', log })
    },
  }
}

function checkFields(args: readonly string[], stdout: string): void {
  const printed = JSON.parse(stdout) as { readonly ok?: boolean }
  if (printed.ok === true) assertFields(args, printed)
}

/** A person who gives these answers, one after the other, and writes down the questions. */
export interface ScriptedPerson extends PromptTerminal {
  readonly questions: string[]
}

/** Returns a {@link ScriptedPerson}. */
export function aPerson(...answers: readonly string[]): ScriptedPerson {
  const questions: string[] = []
  return {
    questions,
    ask: async (question, typing) => {
      questions.push(`${question}(${typing})`)
      const answer = answers[questions.length - 1]
      if (answer === undefined) throw new Error(`no answer to: ${question}`)
      return answer
    },
  }
}
