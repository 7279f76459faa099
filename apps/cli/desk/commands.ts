/** Defines the command `desk`. */
import type { Command } from '../command.ts'

export function defineDesk(program: Command): void {
  program
    .subcommand(
      'desk',
      "open the clerk's desk: pages on this machine that lead through an election",
      'hold elections in your browser, without commands',
    )
    .argument('[folder]', 'the folder with your work (default: psephos-desk in your home directory)')
    .number('--port <port>', 'the port of this machine (default: any free one)', { min: 1024, max: 65_535 })
    .option('--open', 'show the desk in your browser')
    .option('--background', 'leave the terminal free; the desk stays open until you close it on its pages')
    .explain(`
The command prints an address. Open it in your browser. The desk asks for everything that it needs, and one
page for each election says what to do next. It does what the other commands do, and writes the same files
into the folder.

Only the browser that opened the address can use the desk, and only on this machine. Do not give the address
to others. Keys are locked with a passphrase, which unlocks them for 15 minutes, or for a meeting.

You can close the desk at any time with Ctrl+C, or with the button below each page. It goes on where it was
when you start it again with the same folder. While a desk is open, the same command leads to it, and opens
no second one.`)
    .examples('psephos desk', 'psephos desk --open ./school-elections')
    .runs(async () => (await import('./desk.ts')).runDesk)
}
