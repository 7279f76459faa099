/** Writes the completion script for bash. It does not need the package bash-completion. */

import { collect } from '../../../core/base/lists.ts'
import { type CompletedCommand, type CompletedValue, escapeWord, quote } from './tree.ts'

/**
 * Reads the words before the cursor, and offers what can follow. Readline itself completes paths, because it
 * knows how to quote them.
 */
const COMPLETE = `_psephos() {
  local command=psephos option= position=0 current=\${COMP_WORDS[COMP_CWORD]}
  local commands options kind choices variadic word i
  _psephos_words "$command"
  for ((i = 1; i < COMP_CWORD; i++)); do
    word=\${COMP_WORDS[i]}
    # bash splits words at these signs, as in --home=DIR and in addresses.
    if [[ $word == [=:] || \${COMP_WORDS[i-1]} == [=:] && \${COMP_WORDS[i-2]} != --* ]]; then
      continue
    elif [[ $word == -* ]]; then
      option=$word
      _psephos_value "$command $option" || option=
    elif [[ $option ]]; then
      [[ $variadic ]] || option=
    elif [[ $commands ]]; then
      [[ $word == help ]] || command="$command $word"
      _psephos_words "$command"
    else
      position=$((position + 1))
    fi
  done
  [[ $current == = ]] && current=

  kind=choice
  if [[ $current == -* ]]; then
    choices=$options
  elif [[ $option ]]; then
    _psephos_value "$command $option"
  elif [[ $commands ]]; then
    choices=$commands
  elif ! _psephos_value "$command $position"; then
    choices=$options
  fi

  COMPREPLY=()
  case $kind in
    file) return ;;
    directory) compopt -o dirnames 2>/dev/null ;;
    choice)
      local IFS=' '
      for word in $choices; do
        [[ $word == "$current"* ]] && COMPREPLY+=("$word")
      done ;;
  esac
  compopt +o default 2>/dev/null
  return 0
}

complete -o default -F _psephos psephos`

export function bashScript(commands: readonly CompletedCommand[]): string {
  return `# Completions of psephos for bash, from: psephos completion bash

_psephos_words() {
  commands= options=
  case $1 in
${commands.map(wordsCase).join('\n')}
  esac
}

_psephos_value() {
  case $1 in
${commands.flatMap(valueCases).join('\n')}
    *) return 1 ;;
  esac
}

${COMPLETE}
`
}

function wordsCase({ path, commands, options }: CompletedCommand): string {
  const [names, flags] = [commands, options].map((list) => quote(list.map(({ word }) => word).join(' ')))
  return `    ${quote(path.join(' '))}) commands=${names} options=${flags} ;;`
}

/** Returns a case for each option with a value, and for each position of an argument. */
function valueCases(command: CompletedCommand): readonly string[] {
  const pattern = (last: string | number): string => quote([...command.path, last].join(' '))
  return [
    ...collect(command.options, ({ word, value }) => value && valueCase(pattern(word), value)),
    ...command.arguments.map((value, i) =>
      valueCase(value.isVariadic ? `${pattern('')}[0-9]*` : pattern(i), value),
    ),
  ]
}

function valueCase(pattern: string, { kind, choices, isVariadic }: CompletedValue): string {
  const offered = kind === 'choice' ? ` choices=${quote(choices.map(escapeWord).join(' '))}` : ''
  return `    ${pattern}) kind=${kind}${offered} variadic=${isVariadic ? 'yes' : ''} ;;`
}
