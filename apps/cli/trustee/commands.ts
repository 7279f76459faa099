/** Defines the commands `trustee init`, `run`, `allow`, `backup`, `restore`, `month-keys` and `forget`. */
import type { Command } from '../command.ts'
import { POLL_S, POLL_S_MAX } from '../limits.ts'

export function defineTrustee(program: Command): void {
  const trustee = program
    .subcommand(
      'trustee',
      'set up, run, back up and move a trustee, and destroy its old keys',
      'be a trustee without running a validator',
    )
    .explain(TRUSTEE_HELP)

  trustee
    .subcommand('init', 'make the home and the card of a trustee that is not a validator')
    .home('the new home')
    .requiredOption('--name <name>', "the trustee's name, as drafts and auditors will see it")
    .requiredOption('--genesis <file>', 'the genesis file of the network')
    .checkpoint()
    .option('--peer <multiaddr...>', "more peers, besides the genesis file's validators, with their peer ids")
    .protection()
    .explain(`
Send the card to the administrator, who puts it into the "trustees" of a draft. The card is public; make sure
that it arrives unchanged.`)
    .examples(
      'psephos trustee init --home ./notary --name "Notary of Athens" ' +
        '--genesis genesis.json --passphrase-file FILE',
    )
    .runs(async () => (await import('./seed.ts')).runInit)

  trustee
    .subcommand('run', 'run a trustee without a validator until SIGINT or SIGTERM')
    .home("the trustee's home")
    .option(
      '--peer <address...>',
      'web addresses or multiaddrs of peers to ask, instead of those of the home and its genesis file',
    )
    .number('--poll <seconds>', 'between two looks at elections', { max: POLL_S_MAX, preset: POLL_S })
    .daemon()
    .explain(`
The trustee does its part by itself in each election whose draft names it: first in the key ceremony, then
when the ballots are counted. So leave it running. It only acts on what a quorum of the validators signed,
and asks two peers each time. If no peer answers, it keeps trying. If validators have signed two different
chains (a fork), it ends with an error.

Before it decrypts, it waits for the closing by its own clock, so keep that clock right. Then it fetches,
verifies and adds up all ballots. It only ever decrypts one tally of an election. With trusteeMinVoters in
node.yaml, it asks before it decrypts the tally of fewer voters.

Only one process can use a home. A daemon that runs in it (psephos start) is already the trustee. When the
trustee is at work, it prints one line (with --json an object with its public key). Logs go to stderr, one
JSON line per entry.`)
    .examples(
      'psephos trustee run --home ./notary --passphrase-file FILE',
      'psephos trustee run --home ./notary --poll 10 2>> notary.log',
    )
    .runs(async () => (await import('./run.ts')).runTrustee)

  trustee
    .subcommand('allow', 'allow the trustee to decrypt a tally about which it asks, or list those tallies')
    .argument('[election]', 'the id of the election')
    .home("the trustee's home, which may also be a validator's")
    .yes()
    .explain(`
The trustee asks if fewer voters have voted than trusteeMinVoters in node.yaml says, or if a live copy lacks
the latest blocks. It also asks if it may have forgotten a decryption, as after a restore. You can answer that
question before the count. A trustee without a validator also asks before it opens tickets for a registrar's
successor. The command shows the reason before you allow anything. It works while the trustee or daemon runs.`)
    .examples('psephos trustee allow --home ./notary', 'psephos trustee allow UUID --home ./notary --yes')
    .runs(async () => (await import('./run.ts')).runAllow)

  defineBackup(trustee)
  defineRestore(trustee)
  defineMonthKeys(trustee)
  defineForget(trustee)
}

function defineBackup(trustee: Command): void {
  trustee
    .subcommand('backup', "write a trustee's keys to one file, always encrypted")
    .home('a home with a trustee')
    .requiredOption('--out <file>', 'the file for the backup; must not exist yet')
    .passphrase('of the keys in the home, if they are encrypted')
    .option('--backup-passphrase-file <file>', 'a file with the passphrase of the backup, or - for stdin')
    .explain(`
One backup is enough for all elections, future ones included. Only psephos trustee month-keys and forget
outdate it, and both write a new one. Keep the file and the passphrase in different places: anybody who has
both has the trustee's keys. Do not use a backup to run the same trustee on two machines. It does not contain
the records in the folder trustee/ of the home; psephos backup copies the whole home.`)
    .examples('psephos trustee backup --home ./notary --out notary.backup')
    .runs(async () => (await import('./seed.ts')).runBackup)
}

function defineRestore(trustee: Command): void {
  trustee
    .subcommand('restore', 'bring a trustee to this machine from its backup')
    .argument('<file>', 'the backup')
    .home('a new home, or one without a trustee')
    .option('--genesis <file>', 'the genesis file of the network, for a new home')
    .checkpoint()
    .option('--peer <multiaddr...>', "more peers, besides the genesis file's validators, for a new home")
    .option('--backup-passphrase-file <file>', 'a file with the passphrase of the backup, or - for stdin')
    .option('--old-is-stopped', 'the trustee no longer runs anywhere else, and never will')
    .protection()
    .explain(`
First stop the old machine's trustee for good. Two machines with one seed contradict each other, which can
spoil an election. If a validator stays on the old machine, delete keys/trustee.seed from its home and
restart it.

The restored trustee asks before it decrypts elections that may already have closed: see psephos trustee allow
--help. The command never overwrites an existing seed. If the keys of the home are encrypted, the seed gets
the same passphrase.`)
    .examples(
      'psephos trustee restore notary.backup --home ./notary ' +
        '--genesis genesis.json --old-is-stopped --passphrase-file FILE',
      'psephos trustee restore notary.backup --home ./node --old-is-stopped --passphrase-file FILE',
    )
    .runs(async () => (await import('./seed.ts')).runRestore)
}

/** Adds the options that `month-keys` and `forget` share. */
function withKeyOptions(command: Command): Command {
  return command
    .passphrase('of the keys in the home, if they are encrypted')
    .option('--backup-passphrase-file <file>', 'a file with the passphrase of the new backup, or - for stdin')
    .option('--peer <address...>', "web addresses or multiaddrs of peers to ask, instead of the home's")
}

function defineMonthKeys(trustee: Command): void {
  const command = trustee
    .subcommand(
      'month-keys',
      'give month keys to a trustee from release 0.9 or earlier; a new trustee has them',
    )
    .home("the trustee's home, which may also be a validator's")
    .requiredOption('--out <file>', 'the file for the new backup; must not exist yet')
  withKeyOptions(command)
    .explain(`
A trustee's seed opens its shares for ever. With month keys, an election's share follows from the key of the
month in which its draft closes, and psephos trustee forget can destroy that key. This only helps elections
whose key ceremony comes later, so do it once, before the next election. The trustee keeps its card and its
part in all elections, also in those under way.

Stop the node or trustee first. The trustee uses the new keys only when the backup is written and read back.
That one file serves all future elections; older backups do not. If the command is interrupted, repeat it.`)
    .examples('psephos trustee month-keys --home ./notary --out notary.backup')
    .runs(async () => (await import('./forget.ts')).runMonthKeys)
}

function defineForget(trustee: Command): void {
  const command = trustee
    .subcommand('forget', "destroy a trustee's keys of past months, or show which it could destroy")
    .home("the trustee's home, which may also be a validator's")
    .option('--before <month>', 'the first month to keep, in UTC: 2031-03 keeps March 2031')
    .option('--out <file>', 'the file for the new backup; must not exist yet')
    .option('--give-up <election...>', 'ids of elections that the network lacks, and that will never be held')
  withKeyOptions(command)
    .yes()
    .explain(`
Without --before, the command only shows each election of the trustee, and the latest month that works. That
is possible while the node runs. A trustee from release 0.9 or earlier needs psephos trustee month-keys first.

With --before, stop the node or trustee first. The command shows what is lost and asks. Then it writes a new
backup, replaces the stored key, and leaves a record in trustee/forgotten/. If it is interrupted, repeat it.
It refuses a month that is not over, and a month whose key an election still needs.

Afterwards, destroy all older backups, also those of psephos backup: they still have the old keys. If three of
four trustees decrypt, no ballot can be opened once two have done all this. Results, receipts and audits need
no key. psephos never forgets by itself.`)
    .examples(
      'psephos trustee forget --home ./notary',
      'psephos trustee forget --home ./notary --before 2031-03 --out notary-2031-03.backup',
    )
    .runs(async () => (await import('./forget.ts')).runForget)
}

const TRUSTEE_HELP = `
A trustee holds a share of the key of each election whose draft names it. Its secrets are in one file,
keys/trustee.seed: a seed and a month key. The shares of each election follow from that file and the finalised
chain. The file trustee/decrypted.json records which tallies it has
decrypted, and trustee/decrypted/ does when that file is full. If the record is missing after a restore, the
trustee asks before it decrypts elections that may already have closed.`
