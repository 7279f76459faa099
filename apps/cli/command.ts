/**
 * Defines the `Command` class, which extends Commander's class with the options and help texts that several
 * `psephos` commands share.
 */
import {
  Command as Base,
  type HelpContext,
  InvalidArgumentError,
  Option,
  type ParseOptionsResult,
} from 'commander'
import type { CommandContext } from './context.ts'
import { FINALITY_TIMEOUT_S, TIMEOUT_S_MAX } from './limits.ts'
import { addListOptions } from './mapping-options.ts'

/** The function that runs a command. It takes the arguments in order, then the options, then the context. */
type Body = (...args: never[]) => void | Promise<void>

/** A command with its parsed arguments and options. */
export interface Invocation {
  readonly command: Base
  readonly run: (context: CommandContext) => Promise<void>
}

/** Gives a command its context, and runs it. */
export type Invoke = (invocation: Invocation) => Promise<void>

interface Range {
  /** Default: 1. */
  readonly min?: number
  readonly max: number
  readonly preset?: number
}

export class Command extends Base {
  readonly #invoke: Invoke
  /** The commands after `$ ` in the help. At a terminal, `--help` shows the first one of this command. */
  readonly exampleLines: string[] = []
  /** If this is set, it prints the help in place of `commander`. */
  printHelp: (() => void) | undefined

  constructor(name: string | undefined, invoke: Invoke) {
    super(name)
    this.#invoke = invoke
  }

  override createCommand(name?: string): Command {
    return new Command(name, this.#invoke)
  }

  /** Adds a command below this one, and returns it. Lists of commands show its `summary`, if it has one. */
  subcommand(name: string, description: string, summary = ''): Command {
    return this.command(name).description(description).summary(summary)
  }

  get subcommands(): readonly Command[] {
    return this.commands.filter((command) => command instanceof Command)
  }

  override outputHelp(context?: HelpContext | ((text: string) => string)): void {
    if (typeof context === 'function') super.outputHelp(context)
    else if (this.printHelp === undefined || context?.error) super.outputHelp(context)
    else this.printHelp()
  }

  /** Lets `commander` name an unknown option first, because it is often the missing required one, mistyped. */
  override parseOptions(args: string[]): ParseOptionsResult {
    const parsed = super.parseOptions(args)
    const { unknown } = parsed
    if (unknown.length > 0 && !unknown.includes('--help') && !unknown.includes('-h'))
      for (const option of this.options) option.makeOptionMandatory(false)
    return parsed
  }

  /**
   * Sets the function that runs the command. `load` imports that function only when it is needed, so that
   * `--help` stays fast.
   */
  runs(load: () => Promise<Body>): this {
    return this.action(async (...args) => {
      const body = await load()
      const values = args.slice(0, -1) as never[]
      await this.#invoke({ command: this, run: async (context) => body(...values, context as never) })
    })
  }

  explain(text: string): this {
    this.exampleLines.push(...(text.replace(/ \\\n +/g, ' ').match(/(?<=^ +\$ ).*/gm) ?? []))
    return this.addHelpText('after', text)
  }

  examples(...lines: readonly string[]): this {
    return this.explain(`\nExamples:\n${lines.map((line) => `  $ ${line}`).join('\n')}`)
  }

  network(): this {
    // Every network command accepts `--passphrase-file`, so that scripts can always pass it. The passphrase
    // is needed only if the node's home directory has no peer id file.
    return this.#peers().addOption(passphraseOption('of the keys in the home').hideHelp())
  }

  /**
   * Adds the options of {@link network}, plus `--key`. Use it for commands that sign a transaction with an
   * administrator's or registrar's key and wait until the transaction is final.
   */
  networkWithKey(key: string): this {
    return this.#peers().requiredOption('--key <file>', key).passphrase('of the key, if it is encrypted')
  }

  /** Adds `--accept-disclosure`, and the option `--reason` unless the command has it. */
  disclosure(): this {
    if (!this.options.some(({ long }) => long === '--reason'))
      this.option('--reason <text>', 'the public reason for --accept-disclosure')
    return this.option(
      '--accept-disclosure',
      'publish a count of under ten voters; the first registrar also needs --reason',
    )
  }

  /** Adds the required option `--home`. */
  home(text = "the node's home directory"): this {
    return this.requiredOption('--home <dir>', text)
  }

  /** Adds the option `--checkpoint`. */
  checkpoint(): this {
    return this.option(
      '--checkpoint <file>',
      'the changes of validators (default: checkpoint.json beside the genesis file)',
    )
  }

  /** Adds the options that name a network's genesis file. `home` says what the command takes from a home. */
  genesis(home: string): this {
    return this.option('--home <dir>', home)
      .option('--genesis <file>', 'the genesis file, if there is no home')
      .checkpoint()
  }

  #peers(): this {
    return this.genesis("a node's home, for its genesis file and the addresses of nodes").option(
      '--peer <address...>',
      'web addresses or multiaddrs of peers to ask, instead of those of the home or the genesis file',
    )
  }

  /**
   * Adds the option `--passphrase-file` for encrypted keys. If the user omits the option, the command asks at
   * the terminal.
   */
  passphrase(of: string): this {
    return this.addOption(passphraseOption(of))
  }

  /** Adds the option `--page`. It takes one address each time, so that no argument is taken for a further one. */
  votersPage(text: string): this {
    return this.repeatable('--page <address>', text)
  }

  /** Adds an option whose values are collected in a list. */
  repeatable(flags: string, text: string): this {
    return this.option(flags, text, (value, before: readonly string[] = []) => [...before, value])
  }

  listOfPeople(): this {
    addListOptions(this)
    return this
  }

  /**
   * Adds the options that say how new keys are protected. The user must give one of the two options, or type
   * a passphrase at the terminal.
   */
  protection(): this {
    return this.passphrase('for the new keys').option('--unencrypted', 'leave the new keys unencrypted')
  }

  daemon(): this {
    return this.passphrase('of its keys, if they are encrypted')
      .choice('--log-level <level>', 'how much to log, instead of the level in node.yaml', LOG_LEVELS)
      .addOption(new Option('--stop-with-stdin', 'stop when standard input ends').hideHelp())
  }

  yes(text = 'do it without asking'): this {
    return this.option('--yes', text)
  }

  question(text: string): this {
    return this.number('--question <n>', text, { max: 64 })
  }

  /** Adds `--yes` and `--timeout`, for a command that asks, signs, and waits until its transaction is final. */
  signs(yesText?: string): this {
    return this.yes(yesText).timeout()
  }

  timeout(): this {
    return this.number('--timeout <seconds>', 'how long to wait until it is final', {
      max: TIMEOUT_S_MAX,
      preset: FINALITY_TIMEOUT_S,
    })
  }

  number(flags: string, text: string, { min = 1, max, preset }: Range): this {
    return this.addOption(new Option(flags, text).argParser(wholeNumber(min, max)).default(preset))
  }

  /** Like {@link number}, for an option that must be given. */
  requiredNumber(flags: string, text: string, { min = 1, max }: Range): this {
    return this.addOption(new Option(flags, text).argParser(wholeNumber(min, max)).makeOptionMandatory())
  }

  choice(flags: string, text: string, values: readonly string[]): this {
    return this.addOption(new Option(flags, text).choices(values))
  }
}

/** Returns the words that name a command, from `psephos` on. */
export function fullName(command: Base): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`
}

/** Returns a command and all commands below it. */
export function withInner(command: Command): readonly Command[] {
  return [command, ...command.subcommands.flatMap(withInner)]
}

export const LOG_LEVELS: readonly string[] = ['silent', 'error', 'warn', 'info', 'debug']

function passphraseOption(of: string): Option {
  return new Option('--passphrase-file <file>', `a file with the passphrase ${of}, or - for standard input`)
}

export function wholeNumber(min: number, max: number): (value: string) => number {
  return (value) => {
    const number = /^[0-9]{1,9}$/.test(value) ? Number(value) : Number.NaN
    if (!(number >= min && number <= max))
      throw new InvalidArgumentError(`It must be a whole number from ${min} to ${max}.`)
    return number
  }
}
