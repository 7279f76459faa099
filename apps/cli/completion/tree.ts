/**
 * Describes what the Tab key can complete in each command, in the same way for all shells.
 *
 * The scripts contain all commands. Of the libraries for commander, `@bomb.sh/tab` starts Node.js at each press of
 * Tab, and `@gutenye/commander-completion-carapace` needs another program.
 */
import { type Argument, type Command, Help, type Option } from 'commander'

/** The value of an option or an argument. Tab offers nothing for the kind `text`. */
export interface CompletedValue {
  readonly name: string
  readonly kind: 'file' | 'directory' | 'choice' | 'text'
  readonly choices: readonly string[]
  readonly isVariadic: boolean
}

export interface CompletedWord {
  readonly word: string
  readonly description: string
}

export interface CompletedOption extends CompletedWord {
  readonly value: CompletedValue | undefined
}

export interface CompletedCommand {
  /** The words of the command, from `psephos` on. */
  readonly path: readonly string[]
  readonly commands: readonly CompletedWord[]
  readonly options: readonly CompletedOption[]
  readonly arguments: readonly CompletedValue[]
}

/** The names that the definitions give to paths, as in `--key <file>`. */
const FILE = /^(?:files?|path|card|earlier|later)\b/
const DIRECTORY = /^(?:dir|directory|folder|backup)\b/

const HELP = Object.assign(new Help(), { showGlobalOptions: true })

/** Describes a command and all commands below it. Hidden options are left out. */
export function describeCommands(
  command: Command,
  above: readonly string[] = [],
): readonly CompletedCommand[] {
  const path = [...above, command.name()]
  const options = [...HELP.visibleOptions(command), ...HELP.visibleGlobalOptions(command)]
  const described: CompletedCommand = {
    path,
    commands: HELP.visibleCommands(command).map((subcommand) => ({
      word: subcommand.name(),
      description: HELP.subcommandDescription(subcommand),
    })),
    options: options.map((option) => {
      const [, name] = /[<[]([\w-]+)/.exec(option.flags) ?? []
      return {
        word: option.long ?? option.flags,
        description: option.description,
        value: name === undefined ? undefined : describeValue(name, option),
      }
    }),
    arguments: command.registeredArguments.map((argument) => describeValue(argument.name(), argument)),
  }
  return [described, ...command.commands.flatMap((subcommand) => describeCommands(subcommand, path))]
}

function describeValue(name: string, { argChoices, variadic }: Option | Argument): CompletedValue {
  // A tab character is a choice of `--separator`, but shells cannot offer it.
  const choices = (argChoices ?? []).filter((choice) => !/\s/.test(choice))
  const path = FILE.test(name) ? 'file' : DIRECTORY.test(name) ? 'directory' : 'text'
  return { name, choices, isVariadic: variadic, kind: choices.length > 0 ? 'choice' : path }
}

/** Quotes a text for bash and zsh. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`
}

/** Puts backslashes into a word that a shell reads a second time. */
export function escapeWord(word: string): string {
  return word.replace(/[^\w.,/-]/g, '\\$&')
}
