/**
 * Runs one command. Takes the arguments and the standard streams, prints any error as one line, and returns
 * the exit code.
 */

import { CommanderError } from 'commander'
import { namePresetHome } from '../../node/home/advice.ts'
import { describeCrash, type ExitCode } from '../../node/system/process/failure.ts'
import { COLUMNS_USUAL, columnsOf } from '../../node/system/terminal/text.ts'
import { OfficeError } from '../office/base/error.ts'
import { repeatOptions } from './advice.ts'
import { type Command, fullName, withInner } from './command.ts'
import type { CommandContext, CommandEnvironment, PromptOptions, PromptTerminal } from './context.ts'
import { failureOf } from './error.ts'
import { adviceFor } from './failure-advice.ts'
import { presetHome, settleHome } from './home-variable.ts'
import { layOutHelp } from './layout/help.ts'
import { helpScreen, WELCOME } from './layout/help-screen.ts'
import { atTerminal, type OutputSink } from './layout/layout.ts'
import { type CommandOutput, createOutput } from './output.ts'
import { createProgram } from './program.ts'
import { createQuestions } from './prompter.ts'
import { describeMistake, findCommand, nestHelp, refuseTilde } from './usage.ts'

export interface ProcessEnvironment extends CommandEnvironment {
  readonly stdout: OutputSink
  readonly stderr: OutputSink
  readonly canEraseLines?: boolean
  /** Rejects with the first uncaught error of this process. */
  readonly uncaught?: Promise<never>
  /** The value of PSEPHOS_HOME. */
  readonly defaultHome?: string | undefined
}

/** Commands that run until a person or a supervisor stops them. */
const DAEMONS: ReadonlySet<string> = new Set([
  'psephos start',
  'psephos trustee run',
  'psephos enrolment run',
])

/** The commands that run a node or work on its data. Their subcommands are included. */
const OF_NODES: readonly string[] = [
  ...DAEMONS,
  'psephos demo',
  'psephos testnet --start',
  'psephos setup',
  'psephos backup',
  'psephos restore',
  'psephos repair',
  'psephos db',
  'psephos trustee month-keys',
  'psephos trustee forget',
]

/**
 * The commands that root runs as the owner of `--home`, because they write there. `setup`, `backup` and
 * `restore` need root's rights for a part of their work, and use `operating/owner.ts` themselves.
 */
const CHANGING_HOMES: readonly string[] = [
  ...DAEMONS,
  'psephos repair',
  'psephos db',
  'psephos confirm-clock',
  'psephos genesis join',
  'psephos keys rotate',
  'psephos keys retire',
  'psephos keys protect',
  'psephos keys unprotect',
  'psephos trustee init',
  'psephos trustee allow',
  'psephos trustee restore',
  'psephos trustee month-keys',
  'psephos trustee forget',
]

function isAmong(commands: readonly string[], command: string): boolean {
  return commands.some((name) => `${command} `.startsWith(`${name} `))
}

/**
 * Runs the command in `args`, which does not include the paths of the executable and the script. Resolves to
 * the exit code and never rejects.
 */
export async function runCommandLine(
  args: readonly string[],
  around: ProcessEnvironment,
): Promise<0 | ExitCode> {
  const { stdout, stderr, uncaught, defaultHome, ...environment } = around
  // Look for --json before parsing, so that parse errors are printed as JSON too.
  const output = createOutput(args.includes('--json'), stdout, stderr, around)
  const program = createProgram(
    around.version,
    async (invocation) => {
      const context = createContext(environment, output, invocation.command.opts())
      const name = fullName(invocation.command)
      if (!isAmong(CHANGING_HOMES, name)) return invocation.run(context)
      return (await import('./service.ts')).runInHome(name, invocation, context)
    },
    args.find((arg) => !arg.startsWith('-')),
  )

  const helpArgs = nestHelp(args, program)
  configureHelp(program, stdout, helpArgs === undefined)
  if (args.length === 0 && stdout.isTTY) program.printHelp = () => stdout.write(WELCOME)
  if (defaultHome !== undefined) {
    for (const command of withInner(program)) presetHome(command, defaultHome)
    program.hook('preAction', (_program, command) => settleHome(command))
  }

  let isDaemon = false
  program.hook('preAction', (_program, command) => {
    requirePlatform(`${fullName(command)}${command.opts().start ? ' --start' : ''}`, process.platform)
    refuseTilde(command)
    isDaemon = DAEMONS.has(fullName(command))
  })

  let crash: unknown
  const crashed = uncaught?.catch((error: unknown) => {
    crash = error
    throw error
  })
  try {
    const done = program.parseAsync(args.length === 0 ? ['--help'] : (helpArgs ?? args), { from: 'user' })
    await Promise.race([done, crashed ?? done])
    return 0
  } catch (error) {
    if (error instanceof CommanderError) {
      // `commander` also throws after `--help` and `--version`.
      if (error.exitCode === 0) return 0
      output.fail('usage', describeMistake(error, args, program, defaultHome !== undefined))
      return 2
    }

    const failure = isDaemon && error === crash ? describeCrash(error) : failureOf(error, isDaemon)
    const command = findCommand(args, program)
    const isPreset = command.getOptionValueSource('home') === 'env'
    output.fail(failure.code, namePresetHome(failure, isPreset ? command.opts().home : undefined))
    const advice = adviceFor(failure, command)
    if (advice !== undefined) output.show(atTerminal(advice))
    if (args.includes('--debug') && error instanceof Error) stderr.write(`${error.stack ?? ''}\n`)
    return failure.exitCode
  } finally {
    output.endProgress()
  }
}

/** Makes all commands throw instead of exiting, and print their help to `stdout`. */
function configureHelp(program: Command, stdout: OutputSink, prefersScreen: boolean): void {
  const columns = columnsOf(stdout)
  const quiet = {
    writeOut: (text: string) => void stdout.write(layOutHelp(text, columns)),
    writeErr: () => {},
    // At a terminal, `commander` must not wrap, because it would break commands.
    getOutHelpWidth: () => (columns === undefined ? COLUMNS_USUAL : Number.MAX_SAFE_INTEGER),
  }
  for (const command of withInner(program)) {
    command.exitOverride().configureOutput(quiet)
    if (prefersScreen && columns !== undefined)
      command.printHelp = () => stdout.write(helpScreen(command, columns))
  }
}

function createContext(
  around: CommandEnvironment,
  output: CommandOutput,
  answers: PromptOptions,
): CommandContext {
  const { passphraseFile, yes } = answers
  // Erase the line of progress before each question.
  const terminal: PromptTerminal | undefined = around.terminal && {
    ask: (...question) => {
      output.endProgress()
      return around.terminal!.ask(...question)
    },
  }
  const environment = { ...around, ...output, terminal }
  const person = yes || output.isJson ? undefined : terminal
  return {
    ...environment,
    given: repeatOptions(answers),
    passphrase: (of) => async () => {
      const { loadPresentPassphrase } = await import('./passphrase.ts')
      return loadPresentPassphrase(passphraseFile, of, environment)
    },
    ask: person && ((question) => person.ask(question, 'shown')),
    ...createQuestions(person, yes === true, output),
  }
}

/**
 * Throws on Windows if the command runs a node or works on a node's data. Windows cannot sync a directory to
 * disk, and a validator needs this to record its last signature safely.
 */
export function requirePlatform(command: string, platform: NodeJS.Platform): void {
  if (platform === 'win32' && isAmong(OF_NODES, command))
    throw new OfficeError(
      'unsupported-platform',
      `${command} does not run on Windows, because nodes need a system that makes files durable: ` +
        'use Linux, for example in WSL 2. Commands for clerks, voters and auditors work here',
    )
}
