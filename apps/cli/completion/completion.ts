/** `psephos completion SHELL`: prints a script that contains the whole tree of commands. */
import type { Command } from 'commander'
import type { CommandContext } from '../context.ts'
import { bashScript } from './bash.ts'
import { fishScript } from './fish.ts'
import { describeCommands } from './tree.ts'
import { zshScript } from './zsh.ts'

const SCRIPTS = { bash: bashScript, zsh: zshScript, fish: fishScript }

export type CompletedShell = 'bash' | 'zsh' | 'fish'

/** Returns a shell's completion script for a program whose commands are all defined. */
export function completionScript(program: Command, shell: CompletedShell): string {
  return SCRIPTS[shell](describeCommands(program))
}

export function runCompletion(
  program: Command,
  shell: CompletedShell,
  _options: object,
  context: CommandContext,
): void {
  const script = completionScript(program, shell)
  context.say({ verbatim: script.trimEnd() })
  context.end({ shell, script })
}
