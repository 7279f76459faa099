/** Defines the command `confirm-clock`. */
import type { Command } from '../command.ts'

export function defineConfirmClock(program: Command): void {
  program
    .subcommand(
      'confirm-clock',
      "tell a running node that this machine's clock is right",
      'tell a waiting node that its clock is right',
    )
    .home()
    .yes()
    .explain(`
After its start, a node signs nothing while it doubts its clock, and psephos status says why. If the clock is
wrong, correct it instead: the node then goes on by itself. The confirmation also ends the hold of a jump
forward. It counts for neither a later jump nor a later start.`)
    .examples('psephos confirm-clock --home ./town/node-1')
    .runs(async () => (await import('./confirm-clock.ts')).runConfirmClock)
}
