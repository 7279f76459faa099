/** Writes the completion script for zsh. It works as a file in `$fpath`, and also when a shell evaluates it. */
import {
  type CompletedCommand,
  type CompletedOption,
  type CompletedValue,
  escapeWord,
  quote,
} from './tree.ts'

export function zshScript(commands: readonly CompletedCommand[]): string {
  return `#compdef psephos
# Completions of psephos for zsh, from: psephos completion zsh

${commands.map((command) => (command.commands.length > 0 ? groupFunction(command) : leafFunction(command))).join('\n\n')}

if [[ $funcstack[1] == _psephos ]]; then
  _psephos "$@"
else
  compdef _psephos psephos
fi
`
}

function groupFunction({ path, commands, options }: CompletedCommand): string {
  const name = functionName(path)
  return `${name}() {
  local curcontext=$curcontext state state_descr line
  local -A opt_args
  local -a subcommands=(
${commands.map(({ word, description }) => `    ${quote(`${word}:${description}`)}`).join('\n')}
  )
  ${callArguments('-C', [...options.map(optionSpec), ': :->command', '*:: :->rest'])} && return
  case $state:$words[1] in
    command:*) _describe command subcommands ;;
    rest:help) ${name} ;;
    rest:*) (( $+functions[${name}_$words[1]] )) && ${name}_$words[1] ;;
  esac
}`
}

function leafFunction(command: CompletedCommand): string {
  const positions = command.arguments.map((value) => `${value.isVariadic ? '*' : ''}${valueSpec(value)}`)
  return `${functionName(command.path)}() {
  ${callArguments('-S', [...command.options.map(optionSpec), ...positions])}
}`
}

function functionName(path: readonly string[]): string {
  return `_${path.join('_')}`
}

function callArguments(flag: string, specs: readonly string[]): string {
  return [`_arguments ${flag}`, ...specs.map(quote)].join(' \\\n    ')
}

function optionSpec({ word, description, value }: CompletedOption): string {
  const explained = `[${description.replace(/[\\[\]:]/g, '\\$&')}]`
  // The star lets an option be repeated.
  return value === undefined ? word + explained : `*${word}=${explained}${valueSpec(value)}`
}

function valueSpec({ name, kind, choices }: CompletedValue): string {
  const actions = {
    file: '_files',
    directory: '_files -/',
    choice: `(${choices.map(escapeWord).join(' ')})`,
    text: ' ',
  }
  return `:${name}:${actions[kind]}`
}
