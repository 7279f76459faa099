/** Generates `commands.md` from the definitions that `--help` prints. */
import { type Command, Help } from 'commander'
import { fullName } from '../../apps/cli/command.ts'
import { describeProgram } from '../../apps/cli/program.ts'
import { code, fenced, linkTo, page, paragraph, table } from './markdown.ts'

const HELP = new Help()

export function commandsPage(): string {
  const program: Command = describeProgram()
  const commands = below(program)
  const groups = [...new Set(commands.map((command) => command.helpGroup()))]
  return page(
    'Commands',
    paragraph('This page has the same texts as `psephos help COMMAND`. All commands take these options:'),
    options(program),
    explanation(program),
    groups.flatMap((group) => [`**${group}**`, index(commands.filter((one) => one.helpGroup() === group))]),
    commands.flatMap((command) => section(command, '##')),
  )
}

function section(command: Command, level: string): readonly string[] {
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
    options(command),
    explanation(command),
    ...below(command).flatMap((one) => section(one, `${level}#`)),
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

function options(command: Command): string {
  const rows = command.options
    .filter(({ hidden }) => !hidden)
    .map((one) => [`${code(one.flags)}${one.mandatory ? ' (required)' : ''}`, HELP.optionDescription(one)])
  return table(['option', 'meaning'], rows)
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
