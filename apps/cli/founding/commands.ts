/**
 * Defines the commands `testnet`, `init`, `genesis create`, `show` and `join`, and the group `keys`.
 */
import { Option } from 'commander'
import type { Command } from '../command.ts'
import {
  HEIGHT_MAX,
  PROTOCOL_VERSION_MAX,
  PROTOCOL_VERSION_MIN,
  TESTNET_DEFAULTS,
  TESTNET_REGISTRARS_MAX,
  TESTNET_VALIDATORS_MAX,
} from '../limits.ts'

export function defineTestnet(program: Command): void {
  // No option has a preset, because only given options can contradict an existing network.
  const { validators, registrars, name } = TESTNET_DEFAULTS
  program
    .subcommand(
      'testnet',
      'create a network on this machine, with a sample election; with --start, also run it',
      'create and run a network on this machine',
    )
    .argument('<dir>', "the network's directory")
    .option('--start', 'run all nodes until Ctrl+C; if the directory has a test network, reopen it')
    .option('--sample', 'with --start, open the sample election, and cast two of its three ballots')
    .number('--validators <n>', `number of nodes (default: ${validators})`, { max: TESTNET_VALIDATORS_MAX })
    .number('--registrars <n>', `number of registrars (default: ${registrars})`, {
      max: TESTNET_REGISTRARS_MAX,
    })
    .number(
      '--base-port <port>',
      'TCP port of the first node; the others follow, then those for HTTP (default: free ones)',
      { min: 1024, max: 65_535 },
    )
    .option('--websockets', 'also listen on WebSockets, which browsers need; takes one more port per node')
    .option(
      '--pages',
      'serve the web pages; takes one more port per node (default with --start, or without --base-port)',
    )
    .option('--no-pages', 'serve no web pages')
    .option('--name <name>', `the network's name (default: "${name}")`)
    .number(
      '--protocol <version>',
      `protocol version, which every node must know (default: ${PROTOCOL_VERSION_MAX})`,
      {
        min: PROTOCOL_VERSION_MIN,
        max: PROTOCOL_VERSION_MAX,
      },
    )
    .passphrase('for all keys')
    .explain(`
DIR gets the genesis file, a home for each node, the keys of an administrator and of the registrars, and the
samples election.json and voters.csv. Existing files are kept.

With --start, the command prints where pages, metrics and logs are (with --json as one object) once all nodes
are ready. If a node ends, the others keep running.

Without --passphrase-file, all keys in DIR are unencrypted: for tests on this machine only.
To try an election without any setup, run psephos desk --open and choose "Try it on this computer".`)
    .examples(
      'psephos testnet ./town --start --sample',
      'psephos testnet ./town --validators 4',
      'psephos start --home ./town/node-1',
    )
    .runs(async () => (await import('./testnet-command.ts')).runTestnet)
}

export function defineFounding(program: Command): void {
  program
    .subcommand(
      'init',
      'make the keys, settings and card of an institution that founds a network with others',
      "make an institution's keys and card",
    )
    .home('the new home')
    .requiredOption('--name <name>', "the institution's name, as everybody will see it")
    .requiredOption('--listen <multiaddr...>', 'the addresses where the node listens')
    .option('--address <multiaddr...>', 'the addresses where others reach it (default: where it listens)')
    .option('--http-listen <host:port>', 'the address for health, status and metrics (default: none)')
    .protection()
    .explain(`
The card (DIR/card.json) has the public keys of the validator and the trustee, and the node's addresses. Both
keys sign it. The card is public: send it to the other founders. Within 90 days it can found a network, or
join a running one (psephos governance --help). If the node moves later, see
psephos governance propose address --help`)
    .examples(
      'psephos init --home ./city --name "City of Athens" --listen /ip4/0.0.0.0/tcp/7000 ' +
        '--address /dns4/vote.athens.example/tcp/7000 --passphrase-file FILE',
    )
    .runs(async () => (await import('./genesis.ts')).runInit)

  const genesis = program
    .subcommand(
      'genesis',
      'make the file that a network begins with from cards, show it, or join with it',
      'the file that a network begins with: make, show, join',
    )
    .explain(GENESIS_HELP)

  genesis
    .subcommand('create', 'make a genesis file from the cards of all founders')
    .requiredOption('--name <name>', "the network's name")
    .requiredOption('--card <file...>', 'cards of institutions, from `psephos init`')
    .requiredOption('--administrator <file...>', 'cards of administrators (`psephos keys create`)')
    .requiredOption('--registrar <file...>', 'cards of registrars (`psephos keys create`)')
    .number('--protocol <version>', 'protocol version; all nodes need a release that knows it', {
      min: PROTOCOL_VERSION_MIN,
      max: PROTOCOL_VERSION_MAX,
      preset: PROTOCOL_VERSION_MAX,
    })
    .option('--out <file>', 'the file to write', 'genesis.json')
    .explain(`
The same name and cards, in any order, give the same bytes on every machine. So anybody can check the file.`)
    .examples(
      'psephos genesis create --name "Votes of Athens" --card city.json university.json ' +
        'bar.json paper.json --administrator clerk.card.json --registrar registrar.card.json',
    )
    .runs(async () => (await import('./genesis.ts')).runGenesisCreate)

  genesis
    .subcommand('show', 'show who is in a genesis file, how many of them decide, and the network id')
    .argument('<file>', 'the genesis file')
    .examples('psephos genesis show genesis.json')
    .runs(async () => (await import('./genesis.ts')).runGenesisShow)
  genesis
    .subcommand(
      'join',
      "give a home the genesis file, after checking that it has the home's own card unchanged",
    )
    .argument('<file>', 'the genesis file')
    .home('the home that `psephos init` made')
    .option('--newcomer', 'the network is already running, and its validators will decide on the card')
    .checkpoint()
    .examples(
      'psephos genesis join --home ./city genesis.json',
      'psephos genesis join --newcomer --home ./theatre genesis.json',
    )
    .runs(async () => (await import('./genesis.ts')).runGenesisJoin)
}

const GENESIS_HELP = `
Each institution makes a home and a card (psephos init), and sends the card to the others. One of them makes
the genesis file from all cards. Each institution looks at the file, compares the network id with the others
by telephone, and joins. psephos setup found does all these steps.`

export function defineKeys(program: Command): void {
  const keys = program
    .subcommand(
      'keys',
      "make clerks' keys; replace an institution's keys; set, change or remove passphrases",
      'make and replace keys; passphrases',
    )
    .explain(KEYS_HELP)

  keys
    .subcommand(
      'create',
      'make the key of an administrator or registrar, and their card for the genesis file',
    )
    .addOption(
      new Option('--office <office>', 'the office that the key is for')
        .choices(OFFICES)
        .makeOptionMandatory(),
    )
    .requiredOption('--name <name>', 'the name of the person or office, as everybody will see it')
    .requiredOption('--out <file>', 'the file for the key; its card goes beside it')
    .protection()
    .explain(`
The owner keeps the key. The card (clerk.card.json beside clerk.key) is public. Send it to the founder who
makes the genesis file. If the network is already running, send it to one of its validators (psephos
governance propose join).`)
    .examples(
      'psephos keys create --office administrator ' +
        '--name "Clerk of Athens" --out clerk.key --passphrase-file FILE',
    )
    .runs(async () => (await import('./keys.ts')).runKeysCreate)

  defineRotation(keys)

  addKeyOptions(keys.subcommand('protect', 'encrypt keys, or change their passphrase'))
    .passphrase('that the keys have now, if they are encrypted')
    .option('--new-passphrase-file <file>', 'a file with the new passphrase, or - for standard input')
    .explain(`
Without these options, the command asks for the passphrases at the terminal. It replaces each file as a
whole, and skips keys that already have the new passphrase. So after a power cut, give the same command
again. A running node has already read its keys and is not affected.

The command cannot reach earlier copies: backups of the directory, and data that the disk has not overwritten
yet. If others may have seen a key, a passphrase does not make it safe again.`)
    .examples(
      'psephos keys protect --home ./home --new-passphrase-file /run/secrets/psephos',
      'psephos keys protect --home ./home --passphrase-file OLD --new-passphrase-file NEW',
      'psephos keys protect --key registrar.key --office registrar',
    )
    .runs(async () => (await import('./keys.ts')).runKeysProtect)

  addKeyOptions(
    keys.subcommand('unprotect', 'decrypt keys: anybody who can read the files then has the keys'),
  )
    .passphrase('that the keys have now')
    .examples('psephos keys unprotect --home ./home --passphrase-file OLD')
    .runs(async () => (await import('./keys.ts')).runKeysUnprotect)
}

function defineRotation(keys: Command): void {
  const define = (name: string, description: string): Command =>
    keys
      .subcommand(name, description)
      .home("the node's home")
      .option(
        '--peer <address...>',
        'web addresses or multiaddrs of peers to ask, instead of those of the home',
      )
      .passphrase('of the keys in the home')
      .signs()

  define('rotate', 'give a running institution new keys, in its home and at its address')
    .option('--backup <folder>', 'the folder for the backup (default: that of setup, or of the last backup)')
    .number('--at <height>', 'after a theft: the height from which the old keys make no election key', {
      max: HEIGHT_MAX,
    })
    .option('--trustee', "also replace a trustee's key that this home has lost")
    .option('--again', 'begin a further rotation, although the home still has the old keys of the last one')
    .explain(`
The command makes the keys, hands them to the running node, backs up the home, and proposes the change. The
other validators approve it with psephos governance approve. The node then changes keys by itself, and keeps
the old trustee's key for the elections that have it. If the command is interrupted, or its motion ends without
effect, run it again. Without a terminal or --yes, it only previews. The node's peer id and its key stay.`)
    .examples('psephos keys rotate --home ./home')
    .runs(async () => (await import('./rotate.ts')).runKeysRotate)

  define(
    'retire',
    'destroy the keys that a rotation has replaced, or has never used, if no election needs them',
  )
    .option('--give-up <uuid...>', 'elections that the network lacks, and that will never be held')
    .examples('psephos keys retire --home ./home')
    .runs(async () => (await import('./retire.ts')).runKeysRetire)
}

const OFFICES = ['administrator', 'registrar']

function addKeyOptions(command: Command): Command {
  return command
    .option('--home <dir>', "a node's or trustee's home, for all its keys")
    .option('--key <file>', 'one key outside a home')
    .choice('--office <office>', 'the office of the one key', OFFICES)
}

const KEYS_HELP = `
A key file is either plain (64 hexadecimal digits) or an encrypted keystore. A keystore uses AES-256-GCM with
a key that scrypt derives from a passphrase. Every command that opens keys takes --passphrase-file, or asks
at the terminal. Commands refuse a key file if its group or other users have access to it.`
