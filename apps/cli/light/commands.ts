/** Defines the commands `light sync`, `watch`, `events`, `block`, `show` and `check`. */
import { type Command, wholeNumber } from '../command.ts'
import { HEIGHT_MAX, TRUSTING_DAYS_MAX } from '../limits.ts'

const STORE = 'a directory for what is trusted, where the next run continues'

export function defineLight(program: Command): void {
  const light = program.subcommand(
    'light',
    'follow a network by its headers, trusting no peer, only the signatures of a quorum',
    'follow the chain by its signatures alone',
  )

  addFollowOptions(
    light.subcommand(
      'sync',
      'fetch the newest head of two peers, and verify it from the checkpoint or the store',
    ),
  )
    .explain(`
From a trusted header, the client can jump to one far ahead if a quorum of the validators that it
knows also signed that one. Otherwise it fetches headers in between. So their number depends on how often the
validators changed, and not on the length of the chain.

The client compares two peers. If they have different certified blocks at one height, more than a third of
the validators are faulty. Then the client writes the proof into the store and into a file beside it, which
anybody can check (psephos light check), and gives no more answers.

With --trusting-period DAYS, the client refuses to go on from an older head, because former validators may
have lost their keys since. Without it, trust does not end.

With a checkpoint, the client starts from the last change of validators. It removes stored headers that do not
follow from there, and a fork that former validators have signed no longer stops it.`)
    .examples(
      'psephos light sync --genesis genesis.json --peer /ip4/192.0.2.1/tcp/7000/p2p/12D3KooW... ' +
        '--store ./light',
      'psephos light sync --home ./town/node-1 --json',
    )
    .runs(async () => (await import('./light.ts')).runLightSync)

  addFollowOptions(
    light.subcommand('watch', 'follow the newest heads until SIGINT, with a line for each on stderr'),
  )
    .examples('psephos light watch --genesis genesis.json --store ./light')
    .runs(async () => (await import('./light.ts')).runLightWatch)

  addFollowOptions(
    light.subcommand(
      'events',
      'print what happens to elections and offices until SIGINT, as one line of JSON an event',
    ),
  )
    .option(
      '--after <cursor>',
      'the cursor of the last event that was handled, or "now" (default: all events)',
    )
    .repeatable(
      '--election <id>',
      'only the events of this election, poll, series or meeting; can be repeated',
    )
    .repeatable(
      '--organiser <key>',
      "only the events of the elections that this administrator's public key drafted; can be repeated",
    )
    .explain(`
The client derives the events from certified state, so no peer can invent one. It downloads no ballots. The
types are drafted, opened, turnout, changed, closed, counted, declared, cancelled, failed, joined, left and
upgraded.`)
    .examples('psephos light events --genesis genesis.json --after now')
    .runs(async () => (await import('./light.ts')).runLightEvents)

  addFollowOptions(
    light.subcommand('block', 'fetch a block, verify it, and show its header and its transactions'),
  )
    .argument('<height>', 'the height of the block; light sync shows the newest', wholeNumber(1, HEIGHT_MAX))
    .explain(`
The client follows the validators from the genesis file to this height. It checks that a quorum of them signed
the block's header, and that the header names exactly these transactions. It does not verify the proofs inside
ballots; psephos verify does that for an election.

With --json, the output has whole ids, and the bytes of the header, the signatures and each transaction. A node
that serves pages has the same fields at api/blocks/HEIGHT.json.`)
    .examples(
      'psephos light block 1 --genesis genesis.json',
      'psephos light block 42 --home ./town/node-1 --json',
    )
    .runs(async () => (await import('./light.ts')).runLightBlock)

  light
    .subcommand('show', 'show what a store has, offline: the trusted head, its age, the validators, a fork')
    .requiredOption('--store <dir>', 'the directory that sync or watch wrote')
    .genesis("a node's home, for its genesis file")
    .explain(`
The exit code is 1 if a fork was found.`)
    .examples('psephos light show --store ./light --genesis genesis.json')
    .runs(async () => (await import('./light.ts')).runLightShow)

  light
    .subcommand('check', 'check offline that a quorum signed two blocks of one height, and who signed both')
    .argument('<file>', 'the file that sync or watch wrote')
    .genesis("a node's home, for its genesis file")
    .option('--store <dir>', 'the store of a light client that knows the validators of that height')
    .examples('psephos light check light.fork-1044.json --genesis genesis.json')
    .runs(async () => (await import('./light.ts')).runLightCheck)
}

function addFollowOptions(command: Command): Command {
  return command
    .network()
    .option('--store <dir>', STORE)
    .number(
      '--trusting-period <days>',
      'how old a trusted head may be to go on from it (default: no limit)',
      { max: TRUSTING_DAYS_MAX },
    )
}
