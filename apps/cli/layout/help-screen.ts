/**
 * Makes the help that a terminal shows: one screen, with an example first. It selects from the same
 * definitions as the whole help, so no command has a second text.
 */

import { Help, type Option } from 'commander'
import { collect, intersect, sortBy, unique, without } from '../../../core/base/lists.ts'
import { COLUMNS_USUAL } from '../../../node/system/terminal/text.ts'
import { fill, wordsIn } from '../../../node/system/terminal/wrap.ts'
import { type Command, fullName } from '../command.ts'
import { readsHomeVariable } from '../home-variable.ts'

/** Maximum lines of a screen. A terminal has 24, and also shows the typed command and the next prompt. */
const LINES_MAX = 22
/** Maximum width of the first column. A longer term pushes its own text to the right. */
const TERM_COLUMNS_MAX = 22

/** Many commands share these options, and few users need them. Only an example brings them onto a screen. */
const RARE: readonly string[] = ['--checkpoint', '--peer', '--passphrase-file', '--timeout', '--log-level']
/** Nearly all commands have these options. They stand last, below those that tell commands apart. */
const USUAL: readonly string[] = ['--home', '--genesis', '--yes']

/** Matches a word of a command with the blank before it, or an option with its first value. */
const COMMAND_PART = / ?(?:(?:--[\w-]+|>) (?!-))?(?:"[^"]*"|'[^']*'|[^ ])+/g

const HELP = new Help()

type Row = readonly [term: string, text: string]

/** The screen of `psephos` without arguments. */
export const WELCOME = `psephos holds elections that anybody can recount.

  psephos demo      see a whole election
  psephos desk      hold one in your browser
  psephos vote      cast a ballot
  psephos verify    recount an election
  psephos setup     run a validator
  psephos status    see whether a node works

All commands: psephos --help
`

/** Returns the screen of `--help` for a terminal of this width. */
export function helpScreen(command: Command, columns: number): string {
  const width = Math.min(columns, COLUMNS_USUAL)
  const sentence = command.description().replace(/^./, (first) => first.toUpperCase())
  const head = [...fill(wordsIn(sentence.replace(/(?<![.?])$/, '.')), width, 0), '']
  if (command.parent === null) return [...head, ...listGroups(command, width), ''].join('\n')

  const examples = firstExamples(command).flatMap((example) => wrapCommand(example, width))
  const isGroup = command.commands.length > 0
  const more = `psephos help${fullName(command).slice('psephos'.length)}`
  const foot = ['', ...fill([isGroup ? 'Details:' : 'All options and details:', ` ${more}`], width, 2)]
  const room = LINES_MAX - head.length - examples.length - 1 - foot.length
  const body = isGroup ? listCommands(command, width, room) : listOptions(command, width, room)
  return [...head, ...examples, '', ...body, ...foot, ''].join('\n')
}

/** Returns the first example of a command. If the example before it names one of its files, returns both. */
function firstExamples(command: Command): readonly string[] {
  const { exampleLines, subcommands } = command
  const index = exampleLines.findIndex((line) => isExampleOf(command, line))
  const [before, example] = [exampleLines[index - 1], exampleLines[index]]
  if (example === undefined) return subcommands.slice(0, 1).flatMap(firstExamples)

  const files = example.match(/ [\w-]+\.[a-z]+\b/g) ?? []
  return before !== undefined && files.some((file) => before.includes(file)) ? [before, example] : [example]
}

function isExampleOf(command: Command, line: string): boolean {
  return `${line} `.includes(`${fullName(command)} `)
}

/** Breaks a command with backslashes, so that it still works when it is pasted. */
function wrapCommand(example: string, width: number): readonly string[] {
  if (example.length + 2 <= width) return [`  ${example}`]
  const [program = '', ...parts] = example.match(COMMAND_PART) ?? []
  const lines = fill([`  ${program}`, ...parts], width - ' \\'.length, 4)
  return lines.map((line, i) => (i < lines.length - 1 ? `${line} \\` : line))
}

function listGroups(program: Command, width: number): readonly string[] {
  const groups = Map.groupBy(HELP.visibleCommands(program), (command) => command.helpGroup())
  const rows = [...groups].map(
    ([heading, commands]): Row => [heading, commands.map((command) => command.name()).join(', ')],
  )

  const more: readonly Row[] = [
    ['psephos COMMAND --help', 'an example, and the usual options'],
    ['export PSEPHOS_HOME=DIR', 'then commands need no --home DIR'],
    ['psephos help', 'what each command does, and the exit codes'],
  ]
  return [...drawRows(rows, width), '', ...drawRows(more, width, Number.POSITIVE_INFINITY)]
}

/** Lists all commands of a group. If they need too many lines, each gets only one. */
function listCommands(group: Command, width: number, room: number): readonly string[] {
  const rows = group.subcommands.map((command): Row => [command.name(), HELP.subcommandDescription(command)])
  const whole = drawRows(rows, width)
  if (whole.length <= room) return whole

  const textWidth = width - termWidth(rows) - 4
  return drawRows(
    rows.map(([term, text]) => {
      // Keep the first clauses that fit, or else the first one.
      const ends = [...text.matchAll(/(?<!'s)[,;:] | \(|$/g)].map(({ index }) => index)
      return [term, text.slice(0, ends.findLast((end) => end <= textWidth) ?? ends[0])]
    }),
    width,
  )
}

/** Lists the arguments, the required options, and as many other options as fit, the most needed first. */
function listOptions(command: Command, width: number, room: number): readonly string[] {
  const required = command.options.filter(({ mandatory }) => mandatory)
  const terms = command.registeredArguments.map((argument) => {
    const term = `${argument.name().toUpperCase()}${argument.variadic ? '...' : ''}`
    return { argument, term: argument.required ? term : `[${term}]` }
  })
  const usage = [
    fullName(command),
    ...terms.map(({ term }) => term),
    ...required.map(optionTerm),
    '[options]',
  ]

  const described = terms.filter(({ argument }) => argument.description !== '')
  const rankOf = ({ long = '', mandatory }: Option): number => (mandatory ? -2 : USUAL.indexOf(long))
  const ordered = sortBy(command.options, rankOf)
  const draw = (options: readonly Option[]): readonly string[] => {
    const rows: readonly Row[] = [
      ...described.map(({ argument, term }): Row => [term, HELP.argumentDescription(argument)]),
      ...intersect(ordered, options).map((option): Row => {
        const variable =
          option.long === '--home' && readsHomeVariable(command) ? ' (or set PSEPHOS_HOME)' : ''
        return [optionTerm(option), HELP.optionDescription(option) + variable]
      }),
    ]
    return [...fill(['Usage:', ...usage.map((part) => ` ${part}`)], width, 7), ...drawRows(rows, width)]
  }

  const shown = [...required]
  for (const option of rankOptions(command)) if (draw([...shown, option]).length <= room) shown.push(option)
  return draw(shown)
}

/** Returns the optional options that a screen may show, the most needed first. */
function rankOptions(command: Command): readonly Option[] {
  const examples = command.exampleLines.filter((line) => isExampleOf(command, line))
  const [first = [], ...others] = examples.map((line) => line.split(' '))
  const optional = command.options.filter(({ hidden, mandatory }) => !hidden && !mandatory)
  const plain = collect(optional, ({ long, helpGroupHeading }) =>
    helpGroupHeading === undefined ? long : undefined,
  )
  const flags = [...first, ...USUAL, ...others.flat(), ...without(plain, RARE)]
  return unique(flags).flatMap((flag) => optional.filter(({ long }) => long === flag))
}

/** Writes an option's value in capitals, as examples and advice do. */
function optionTerm({ flags }: Option): string {
  return flags.replace(/<(.*)>/, (_all, value: string) => value.toUpperCase().replace('|NONE', '|none'))
}

function termWidth(rows: readonly Row[], max = TERM_COLUMNS_MAX): number {
  return Math.max(0, ...rows.map(([term]) => term.length).filter((length) => length <= max))
}

function drawRows(rows: readonly Row[], width: number, termColumnsMax?: number): readonly string[] {
  const termColumns = termWidth(rows, termColumnsMax)
  return rows.flatMap(([term, text]) =>
    fill([`  ${term.padEnd(termColumns)} `, ...wordsIn(` ${text}`)], width, termColumns + 4),
  )
}
