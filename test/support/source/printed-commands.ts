/** Checks that the program knows the commands and options that a text tells people to type. */
import { type Command, fullName } from '../../../apps/cli/command.ts'

/** A command ends with its line, its clause, its markup, or the next command. */
const COMMAND =
  /(?<![\w/.@-])psephos ((?:"[^"\n]*"|'[^'\n]*'|(?![.,;:](?:\s|$)| psephos | (?:and|or|with) )[^\n()<>|`"'])+)/g

/** Returns a fault for each command in a text that the program would refuse. U+0000 stands for any value. */
export function findUnparsedCommands(text: string, program: Command): readonly string[] {
  return [...text.replace(/ \\\n */g, ' ').matchAll(COMMAND)].flatMap(([line, typed]) => {
    const words: string[] = typed!.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []
    const flags = words.flatMap((word) => /^--[a-z][a-z-]*(?==|$)/.exec(word) ?? [])
    let command = program
    for (const word of words.filter((word) => word !== 'help')) {
      if (command.commands.length === 0 || /^(?:\0|-|[A-Z]+$)/.test(word)) break
      const inner = command.subcommands.find((subcommand) => subcommand.name() === word)
      if (inner === undefined) return flags.length > 0 ? [`${line}: no command ${word}`] : []
      command = inner
    }

    if (command.commands.length > 0) return []
    const known = ['--help', ...[...command.options, ...program.options].map(({ long }) => long)]
    return flags.flatMap((flag) =>
      known.includes(flag) ? [] : `${line}: ${fullName(command)} lacks ${flag}`,
    )
  })
}
