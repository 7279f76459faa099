/** Defines the command `doctor`. */
import type { Command } from '../command.ts'

export function defineDoctor(program: Command): void {
  program
    .subcommand(
      'doctor',
      "check a node's name, ports, certificate, pages, protocol version, clock and backup",
      'check a node from outside, and say what to mend',
    )
    .argument('[url]', "the address of the node's pages. Default: the one in --home")
    .option('--network <id>', 'the network id that the institutions have published')
    .option('--home <dir>', "the node's home, for its address, its network and your tasks")
    .option('--peer <multiaddr>', "the node's address for other nodes, if the command cannot find it")
    .option('--backup <dir>', 'the newest backup of the node')
    .option('--strict', 'exit with 1 after a warning, too')
    .explain(`
Run it on another machine, because the node's own machine cannot see its firewall. The command changes nothing
and needs no key. It says "not checked" for what it cannot see, and marks what is only the node's own word.
To trust your own certificate authority, set NODE_EXTRA_CA_CERTS to the file with its root certificate.

The exit code is 1 if a check fails. docs/guides/monitoring.md lists the checks.`)
    .examples(
      'psephos doctor vote.athens.example --network ID',
      'psephos doctor --home /var/lib/psephos/city --backup /mnt/backups/monday --json',
    )
    .runs(async () => (await import('./doctor.ts')).runDoctor)
}
