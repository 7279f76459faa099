/** Defines the command `completion`. */
import { Argument } from 'commander'
import type { Command } from '../command.ts'

/** Defines the command. `createWhole` returns the program with all commands defined. */
export function defineCompletion(program: Command, createWhole: () => Command): void {
  program
    .subcommand(
      'completion',
      'print a script with which the Tab key completes commands, options and files',
      'let the Tab key complete commands and options',
    )
    .addArgument(new Argument('<shell>', 'your shell').choices(['bash', 'zsh', 'fish']))
    .explain(`
The Debian package installs the scripts for all three shells. Otherwise, add one line to your shell's settings:
  ~/.bashrc                    eval "$(psephos completion bash)"
  ~/.zshrc, after compinit     eval "$(psephos completion zsh)"
  ~/.config/fish/config.fish   psephos completion fish | source

The script contains all commands, so the Tab key does not start psephos. If you save the script in a file,
save it again after an upgrade.`)
    .examples('eval "$(psephos completion bash)"')
    .runs(async () => (await import('./completion.ts')).runCompletion.bind(undefined, createWhole()))
}
