/** Writes the completion script for fish. */
import { type CompletedCommand, type CompletedValue, escapeWord } from './tree.ts'

export function fishScript(commands: readonly CompletedCommand[]): string {
  return `# Completions of psephos for fish, from: psephos completion fish

set -g __psephos_commands ${commands.map(({ path }) => quote(path.join(' '))).join(' ')}

# Succeeds if the words before the cursor name this command.
function __psephos_is
    set -l found psephos
    for word in (commandline -opc)[2..]
        contains -- "$found $word" $__psephos_commands; and set found "$found $word"
    end
    test "$found" = "$argv"
end

complete -c psephos -f
${commands.flatMap(completeLines).join('\n')}
`
}

function completeLines(command: CompletedCommand): readonly string[] {
  const start = `complete -c psephos -n ${quote(`__psephos_is ${command.path.join(' ')}`)}`
  return [
    ...command.commands.map(({ word, description }) => `${start} -a ${word} -d ${quote(description)}`),
    ...command.options.map(({ word, description, value }) => {
      const takes = value === undefined ? '' : ` -r ${valueFlags(value)}`
      return `${start} -l ${word.slice('--'.length)}${takes} -d ${quote(description)}`
    }),
    ...command.arguments
      .filter(({ kind }) => kind !== 'text')
      .map((value) => `${start} ${valueFlags(value)}`),
  ]
}

function valueFlags({ kind, choices }: CompletedValue): string {
  const flags = {
    file: '-F',
    directory: "-f -a '(__fish_complete_directories)'",
    choice: `-f -a ${quote(choices.map(escapeWord).join(' '))}`,
    text: '-f',
  }
  return flags[kind]
}

function quote(text: string): string {
  return `'${text.replace(/['\\]/g, '\\$&')}'`
}
