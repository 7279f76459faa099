/** Finds the command that a user means, and describes mistakes in a command line. */
import type { CommanderError } from 'commander'
import { usageError } from '../office/base/error.ts'
import { type Command, fullName, withInner } from './command.ts'

/** What to do instead of the commands that people know from other programs. */
const INSTEAD: Readonly<Record<string, string>> = {
  'psephos version': 'type psephos --version',
  'psephos stop':
    'stop a node with Ctrl+C, with systemctl stop psephos@NAME, or in the background with kill $(cat HOME/node.pid)',
  'psephos logs':
    'a node logs to its terminal, to journalctl -u psephos@NAME, or in the background to HOME/node.log',
  'psephos election close':
    'an election closes at its time. To close it sooner, see psephos change closing --help',
}

/**
 * Refuses a value that begins with `~/`, which would name a folder `~`. A shell leaves it so after `=` and in
 * quotation marks. It is not expanded here, because `sudo` changes whose home it would mean.
 */
export function refuseTilde(command: Pick<Command, 'args' | 'options' | 'getOptionValue'>): void {
  const values = command.options.flatMap((option) => {
    const optionValues = [command.getOptionValue(option.attributeName())].flat()
    // Alone, the sign can also separate names.
    return option.flags.endsWith('<sign>') ? [] : optionValues
  })
  const path = [...command.args, ...values].find(
    (value) => typeof value === 'string' && /^~(?:[/\\]|$)/.test(value),
  )
  if (path !== undefined)
    throw usageError(
      `the shell has not replaced the ~ in "${path}"; write the whole path, or $HOME instead of ~`,
    )
}

/** Returns the innermost command that the arguments name. */
export function findCommand(args: readonly string[], program: Command): Command {
  let command = program
  for (const arg of args)
    command = command.subcommands.find((subcommand) => subcommand.name() === arg) ?? command
  return command
}

/**
 * Turns `help roll publish` into `roll help publish`, because the `help` of `commander` reads only one name.
 * Returns undefined if the arguments do not run the command `help`.
 */
export function nestHelp(args: readonly string[], program: Command): readonly string[] | undefined {
  const at = args.indexOf('help')
  if (at < 0 || findCommand(args.slice(0, at), program).commands.length === 0) return undefined

  const others = args.toSpliced(at, 1)
  const last = others.indexOf(findCommand(others, program).name(), at)
  return last < 0 ? args : others.toSpliced(last, 0, 'help')
}

/** Returns the line for a usage error that `commander` has thrown. */
export function describeMistake(
  error: CommanderError,
  args: readonly string[],
  program: Command,
  hasHomeVariable: boolean,
): string {
  const command = findCommand(args, program)
  const seeHelp = `see ${fullName(command)} --help`
  const isMissing = error.code === 'commander.help'

  if (isMissing || error.code === 'commander.unknownCommand') {
    const word = command.args.find((arg) => arg !== 'help')
    const meant = withInner(command)
      .slice(1)
      .filter((subcommand) => subcommand.name() === word)
    const advice =
      INSTEAD[`${fullName(command)} ${word}`] ??
      (meant.length > 0
        ? `type ${meant.map(fullName).join(', or ')}`
        : isMissing && word !== undefined && seeHelp)
    if (advice) return `unknown command '${word}'; ${advice}`
  }
  if (isMissing)
    return `a command is missing: ${command.commands.map((subcommand) => subcommand.name()).join(', ')}; ${seeHelp}`

  const reason = error.message.replace(/^error: |\.$/g, '').replace(/\n\s*/g, ' ')
  const lacksHome = error.code === 'commander.missingMandatoryOptionValue' && reason.includes("'--home ")
  return `${reason}${lacksHome && hasHomeVariable ? ', and PSEPHOS_HOME does not apply here' : ''}; ${seeHelp}`
}
