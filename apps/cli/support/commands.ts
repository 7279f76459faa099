/** Defines the command `support`. */
import { MAX_PROFILE_SECONDS } from '../../../node/monitoring/recorder/limits.ts'
import type { Command } from '../command.ts'

export function defineSupport(program: Command): void {
  program
    .subcommand(
      'support',
      "write one file about a node for colleagues, or compare several institutions' files",
      'write or compare files for colleagues',
    )
    .argument('[file...]', 'support files to show side by side')
    .option('--home <dir>', "a node's home; the node may run, hang or be down")
    .option('--out <file>', 'the zip to write (default: support-NAME-TIME.zip)')
    .number('--profile <seconds>', "also profile the node's main thread", { max: MAX_PROFILE_SECONDS })
    .explain(`
The zip has the status, settings, metrics and their last hour, the recent log, the state of consensus, and
facts about the machine. It has no key, passphrase, token or memory of the node, and no address except those
of validators and those in the settings. Run the command as root or as the node's user. A node whose main
thread is blocked is profiled without --profile. Chrome's developer tools open a profile.

With files, the command says where the nodes differ, and why ballots are slow. Each file is its sender's claim.`)
    .examples(
      'psephos support --home ./town/node-1',
      'psephos support --home ./town/node-1 --profile 10 --out city.zip',
      'psephos support city.zip library.zip university.zip',
    )
    .runs(async () => (await import('./support.ts')).runSupport)
}
