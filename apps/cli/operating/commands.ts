/** Defines the commands `start`, `status`, `top`, `config`, `confirm-clock`, `backup`, `restore`, `db` and `repair`. */
import type { Command } from '../command.ts'

export function defineNode(program: Command): void {
  program
    .subcommand(
      'start',
      'run a daemon until SIGINT or SIGTERM: validator, trustee or observer, as its keys say',
      'run a validator, trustee or observer',
    )
    .home()
    .option('--observe', 'run without a vote, even if the home has keys')
    .option('--replay', 'execute every missing block, instead of fetching a certified state')
    .option('--genesis <file>', 'with --observe: the genesis file, for the first start')
    .checkpoint()
    .option('--peer <multiaddr...>', 'with --observe: addresses of any nodes of the network')
    .option(
      '--listen <multiaddr...>',
      'with --observe, for the first start: where to listen; for browsers, an address that ends in /ws',
    )
    .option('--name <name>', 'with --observe, for the first start: the name that status shows')
    .daemon()
    .explain(`
When the daemon is ready, it prints one line (with --json an object with its addresses). Logs go to stderr,
one JSON line per entry. If the keys are encrypted, the command uses the passphrase that psephos setup stored,
or --passphrase-file, or asks at the terminal. If the daemon stops by itself with exit code 75, starting it
again may help (ops/systemd does so). After exit code 1 it would fail in the same way until a person acts.
If systemd runs this home, root's command starts that service, and ends when it is ready.

Anybody may run a node: with --observe it follows the chain, verifies each new block, and serves it to voters and
auditors. The first start makes the home DIR from the genesis file, with its own network key, settings, and a
free port on all interfaces, unless --listen says otherwise. Later starts only need --home, and --peer adds
peers for that run. In a validator's home, --observe reads neither the validator's key nor the trustee's, and
signs nothing; stop the validator first.`)
    .examples(
      'psephos start --home ./town/node-1',
      'psephos start --home ./town/node-1 --log-level debug 2> node-1.log',
      'psephos start --observe --home ./observer --genesis genesis.json ' +
        '--peer /ip4/192.0.2.1/tcp/7000/p2p/12D3KooW...',
      'psephos start --observe --home ./observer',
    )
    .runs(async () => (await import('./start.ts')).runStart)

  program
    .subcommand(
      'status',
      'show height, peers, round, when validators were last heard, and what a node waits for',
      'whether a node works, and which other nodes it is waiting for',
    )
    .network()
    .option('--can-stop', 'exit with 0 only if blocks and counts are known to go on without this node')
    .examples(
      'psephos status --home ./town/node-1',
      'psephos status --home ./town/node-1 --json',
      'psephos status --home ./town/node-1 --can-stop',
    )
    .runs(async () => (await import('./status.ts')).runStatus)

  program
    .subcommand(
      'top',
      'show what status says, live in the terminal, until you press q',
      'the same as status, live',
    )
    .network()
    .option('--once', 'print one frame as text, and end')
    .explain(`
Without a terminal, the command prints a frame every second as text.`)
    .examples('psephos top --home ./town/node-1', 'psephos top --home ./town/node-1 --once')
    .runs(async () => (await import('./top.ts')).runTop)
}

export function defineRepair(program: Command): void {
  program
    .subcommand(
      'repair',
      'show what is damaged or lost in a home, and repair it without forgetting what was signed',
      'repair damaged or lost data',
    )
    .home("the node's home directory; stop its daemon, except for --confirm-block")
    .yes()
    .option('--confirm-block <block>', 'confirm that no node has a later block than this one')
    .option('--peer <multiaddr...>', 'further nodes to ask for their chain, such as a live copy')
    .option('--backup <dir>', 'a backup from which to take damaged blocks, keys, settings and other files')
    .option('--fetch', 'another node has the right chain: this one may be set aside')
    .passphrase('of its keys, to check encrypted ones')
    .explain(`
The command checks the files, the keys and every block, and says what to do next. Without --yes, it asks at
the terminal; if there is none, it only reports. It deletes nothing: replaced data stays under a name with the
date.

A validator with an old disk votes again by itself if it can prove that this is safe. Otherwise psephos status
prints this command with --confirm-block. Compare that block with all other operators first, because ballots
in any later block would be lost. docs/guides/recovery.md has all cases.`)
    .examples(
      'psephos repair --home ./town/node-1',
      'psephos repair --home ./town/node-1 --confirm-block 1520-3fa29c1e',
      'psephos repair --home ./town/node-1 --backup /backup/2027-01-31T030000Z --yes',
      'psephos repair --home ./town/node-1 --peer /ip4/192.0.2.1/tcp/7000/p2p/12D3KooW...',
    )
    .runs(async () => (await import('./repair.ts')).runRepair)
}

export function defineConfig(program: Command): void {
  const config = program
    .subcommand(
      'config',
      "check a node's settings, and show the values in use",
      'check the settings, and show the values in use',
    )
    .explain(`
The settings are in the file node.yaml in a node's home, each with a description. After a change:
  $ psephos config check --home DIR
Then restart the node. If only the log level or the peers changed, this is enough (or systemctl reload):
  $ kill -HUP PID`)

  config
    .subcommand('check', 'name every error in the settings with its line, or say that all is well')
    .argument('[file]', 'a file of settings outside a home')
    .option('--home <dir>', "a node's home; also checks the files that its settings name")
    .explain(`
The command finds unknown settings, wrong types, invalid addresses, ports that are used twice, and a token
that is missing or that others may read. It changes nothing. The exit code is 1 if there is an error.`)
    .examples('psephos config check --home ./town/node-1', 'psephos config check node.yaml.new --json')
    .runs(async () => (await import('./config.ts')).runConfigCheck)

  config
    .subcommand(
      'show',
      'show every setting with its value, whether that is the default, and what the setting does',
    )
    .home("a node's home")
    .examples(
      'psephos config show --home ./town/node-1',
      "psephos config show --home ./town/node-1 --json | jq -r '.settings.listen.value[]'",
    )
    .runs(async () => (await import('./config.ts')).runConfigShow)
}

export function defineBackup(program: Command): void {
  program
    .subcommand(
      'backup',
      "copy a node's home, while its daemon runs or not",
      'copy a home while its daemon runs',
    )
    .home()
    .option('--out <dir>', 'a directory that does not exist yet; gets the copy, whole or not at all')
    .option('--into <folder>', 'instead of --out: a folder, in which the copy is named after the time')
    .number('--keep <n>', 'with --into: afterwards, delete all but the newest n backups of this home', {
      max: 3650,
    })
    .passphrase('of its keys, to check encrypted ones')
    .explain(`
The copy has all files of the home, and backup.json with the hash of each. It counts only after it was
read back whole. Keys are copied as they are, so the copy is as secret as the home and opens with the same
passphrase. It contains neither that passphrase nor what the validator signed last, which would be out of
date. Only psephos restore turns a copy into a home that is safe to start.

Run the command as root or as the daemon's user. Each backup is a complete new copy. With encrypted keys,
--keep needs the passphrase: the one that psephos setup stored, or --passphrase-file. It never deletes a
backup that has more blocks than the new one.`)
    .examples(
      'psephos backup --home ./home --out /backup/2027-01-31',
      'psephos backup --home ./home --into /backup --keep 7 --passphrase-file ./home.passphrase',
    )
    .runs(async () => (await import('./backup.ts')).runBackup)

  program
    .subcommand(
      'restore',
      "make a node's home from a backup, and say how it gets back to work",
      'make a home from a backup',
    )
    .argument('<backup>', 'the directory that psephos backup made')
    .home('the new home, which does not exist yet')
    .option('--peer <multiaddr...>', 'further nodes to ask for their chain, such as a live copy')
    .option('--without-chain', 'leave out the database, if it is damaged in the only backup')
    .explain(`
The command first checks everything: the hash of each file, the keys, and every block with its signatures. It
does not change the backup. Then it says how to go on. Never run the old machine again with the same keys.

The old machine may have signed until the moment it failed, and no backup contains that. So a restored
validator does not vote until a quorum of the other validators has said how far they are. This happens by
itself after psephos start, and takes a few blocks. The only validator of a network loses the ballots after
the backup, unless another node has them. docs/guides/recovery.md has all cases.`)
    .examples('psephos restore /backup/2027-01-31 --home ./home', 'psephos start --home ./home')
    .runs(async () => (await import('./backup.ts')).runRestore)

  defineDatabase(program)
}

function defineDatabase(program: Command): void {
  const db = program
    .subcommand(
      'db',
      "check, measure and compact a node's database",
      'check, measure and compact the database',
    )
    .explain(`
Stop the daemon of the home first. To look at the database of a running node, make a copy of it: psephos
backup, then psephos restore.`)
  const command = (name: string, text: string): Command => db.subcommand(name, text).home()

  command('check', 'check everything: files, blocks, signatures, indexes and state')
    .explain(`
If something is inconsistent, the command says what, and which command repairs it. It does not verify the
proofs of the ballots again; psephos audit does that, from an archive.`)
    .examples('psephos db check --home ./home')
    .runs(async () => (await import('./db.ts')).runDbCheck)

  command('stat', 'how much space each kind of data takes, and how fast the database grows')
    .examples('psephos db stat --home ./home', 'psephos db stat --home ./home --json')
    .runs(async () => (await import('./db.ts')).runDbStat)

  command('compact', 'free the space of replaced and deleted data')
    .explain(`
LevelDB also does this by itself, bit by bit. This command does all of it at once, and needs as much free
space as the state and the indexes take.`)
    .examples('psephos db compact --home ./home')
    .runs(async () => (await import('./db.ts')).runDbCompact)
}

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
