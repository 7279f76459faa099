/** Generates `commands.md` from the definitions that `--help` prints. */
import { type Command, Help, type Option } from 'commander'
import { fullName } from '../../apps/cli/command.ts'
import { describeProgram } from '../../apps/cli/program.ts'
import { code, fenced, linkTo, page, paragraph, table } from './markdown.ts'

const HELP = new Help()
/** Minimum number of commands with the same option and meaning for which the page states it once. */
const MIN_SHARING = 5

/** The meanings of the shared options, by their flags. */
type SharedOptions = ReadonlyMap<string, string>

export function commandsPage(): string {
  const program: Command = describeProgram()
  const commands = below(program)
  const groups = [...new Set(commands.map((command) => command.helpGroup()))]
  const shared = findSharedOptions(program)
  return page(
    'Commands',
    paragraph('This page has the same texts as `psephos help COMMAND`. All commands take these options:'),
    options(program, new Map()),
    explanation(program),
    groups.flatMap((group) => [`**${group}**`, index(commands.filter((one) => one.helpGroup() === group))]),
    '## Shared options',
    paragraph('A command names those of these options that it takes.'),
    table(
      ['option', 'meaning'],
      [...shared].map(([flags, meaning]) => [code(flags), meaning]),
    ),
    commands.flatMap((command) => section(command, '##', shared)),
  )
}

function section(command: Command, level: string, shared: SharedOptions): readonly string[] {
  const description = command.description().replace(/^./, (first) => first.toUpperCase())
  return [
    `${level} ${fullName(command)}`,
    paragraph(description.replace(/\.?$/, '.')),
    fenced('text', HELP.commandUsage(command)),
    index(below(command)),
    table(
      ['argument', 'meaning'],
      HELP.visibleArguments(command).map((one) => [code(one.name()), HELP.argumentDescription(one)]),
    ),
    ...options(command, shared),
    explanation(command),
    ...below(command).flatMap((one) => section(one, `${level}#`, shared)),
  ]
}

function below(command: Command): readonly Command[] {
  return HELP.visibleCommands(command).filter((one) => command.commands.includes(one))
}

function index(commands: readonly Command[]): string {
  const rows = commands.map((one) => [
    linkTo(fullName(one), code(one.name())),
    HELP.subcommandDescription(one),
  ])
  return table(['command', 'purpose'], rows)
}

/** Finds the options that many commands have. Of several meanings, only the most frequent one is shared. */
function findSharedOptions(program: Command): SharedOptions {
  const all = (command: Command): readonly Option[] => [
    ...visibleOptions(command),
    ...below(command).flatMap(all),
  ]
  const optional = all(program).filter(({ mandatory }) => !mandatory)
  const shared = new Map<string, string>()
  for (const flags of [...new Set(optional.map((option) => option.flags))].sort()) {
    const meanings = optional.filter((option) => option.flags === flags).map(meaningOf)
    const uses = (meaning: string): number => meanings.filter((other) => other === meaning).length
    const usual = meanings.reduce((best, meaning) => (uses(meaning) > uses(best) ? meaning : best))
    if (uses(usual) >= MIN_SHARING) shared.set(flags, usual)
  }
  return shared
}

const visibleOptions = (command: Command): readonly Option[] =>
  command.options.filter(({ hidden }) => !hidden)
const meaningOf = (option: Option): string => HELP.optionDescription(option)

/** Returns the table of a command's own options, and the sentence that names its shared ones. */
function options(command: Command, shared: SharedOptions): readonly string[] {
  const isShared = (option: Option): boolean =>
    !option.mandatory && shared.get(option.flags) === meaningOf(option)
  const names = visibleOptions(command)
    .filter(isShared)
    .map(({ long = '' }) => code(long))
  const rows = visibleOptions(command)
    .filter((option) => !isShared(option))
    .map((option) => [`${code(option.flags)}${option.mandatory ? ' (required)' : ''}`, meaningOf(option)])
  return [
    table(['option', 'meaning'], rows),
    names.length === 0 ? '' : paragraph(`${linkTo('Shared options')}: ${names.join(', ')}.`),
  ]
}

/** Returns the text that `--help` prints below the options. */
function explanation(command: Command): string {
  const parts: string[] = []
  command
    .configureHelp({ formatHelp: () => '' })
    .configureOutput({ writeOut: (text) => parts.push(text) })
    .outputHelp()
  return fenced('text', parts.join(''))
}
