/** Defines the commands `load prepare`, `load run` and `load crowd`. */
import type { Command } from '../command.ts'
import { LOAD_RATE_MAX, LOAD_S_MAX, MAX_PREPARED_BALLOTS } from '../limits.ts'

export function defineLoad(program: Command): void {
  const load = program
    .subcommand(
      'load',
      'rehearse an election: cast prepared ballots at a fixed rate, and see what happens to them',
      'rehearse: cast many ballots, on a test network',
    )
    .explain(LOAD_HELP)
    .examples(
      'psephos load prepare UUID --credentials ./letters/credentials.csv --out load.ballots --home ./town/node-1',
      'psephos load run UUID --ballots load.ballots --rate 100 --seconds 30 --home ./town/node-1',
    )

  load
    .subcommand('prepare', 'make ballots with random choices, one for each private credential, on all cores')
    .network()
    .argument('<uuid>')
    .requiredOption('--credentials <file>', 'the credentials.csv of `credentials generate`')
    .number('--count <n>', 'number of ballots, for the first credentials of the file (default: all)', {
      max: MAX_PREPARED_BALLOTS,
    })
    .requiredOption('--out <file>', 'the file for the ballots')
    .explain(`
The election must have its key and its roll (phase frozen or open). Anybody who has the file can cast the ballots in it.`)
    .examples(
      'psephos load prepare UUID --credentials ./letters/credentials.csv --out load.ballots --home ./town/node-1',
    )
    .runs(async () => (await import('./prepare.ts')).runLoadPrepare)

  withSchedule(load.subcommand('run', 'cast prepared ballots at a fixed rate: every ballot counts'))
    .explain(RUN_HELP)
    .examples(
      'psephos load run UUID --ballots load.ballots --rate 100 --seconds 30 --home ./town/node-1',
      'psephos load run UUID --ballots load.ballots --skip 3500 --rate 200 --seconds 10 --home ./town/node-1 --json',
    )
    .runs(async () => (await import('./load.ts')).runLoadRun)

  withSchedule(load.subcommand('crowd', 'let separate voters cast prepared ballots: every ballot counts'))
    .requiredOption('--pages <addresses>', "the addresses of the voters' page, with commas between them")
    .explain(CROWD_HELP)
    .examples(
      'psephos load crowd UUID --ballots load.ballots --rate 50 --pages https://a.example/,https://b.example/ --home ./town/node-1',
    )
    .runs(async () => (await import('./separate-voters.ts')).runLoadCrowd)
}

/** Adds the options that say which ballots are cast, and when. */
function withSchedule(command: Command): Command {
  return command
    .network()
    .argument('<uuid>')
    .requiredOption('--ballots <file>', 'the file of `load prepare`')
    .requiredNumber('--rate <n>', 'ballots per second, to all peers together', { max: LOAD_RATE_MAX })
    .number('--seconds <s>', 'how long to measure', { max: LOAD_S_MAX, preset: 60 })
    .number('--warm-up <s>', 'how long the load runs before that', { min: 0, max: LOAD_S_MAX, preset: 5 })
    .number('--settle <s>', 'ballots that are not final this long after the last one was due count as lost', {
      max: LOAD_S_MAX,
      preset: 30,
    })
    .number('--skip <n>', 'skip this many ballots of the file, which an earlier run has cast', {
      min: 0,
      max: MAX_PREPARED_BALLOTS,
      preset: 0,
    })
}

const LOAD_HELP = `
A load is a rehearsal, for a test network. The ballots are real: in any network every one of them counts. Each is
a first ballot, so it is refused if its voter has voted.`

const RUN_HELP = `
Every ballot counts, so run this against a test network, in an election made for it.

Each ballot is due at a fixed time, however slowly the network answers. If the network falls behind, the figures include
the time that ballots wait. The ballots that are due go to the peers in turn, in batches. If a peer is too busy or does
not answer, its ballots go to another one. To see which ballots are final, the command reads the blocks from one peer,
each certified by a quorum. If that peer stops or has no new blocks, it reads from another one.

  offered     ballots that were due          busy       a peer said: try again later (and the load did)
  accepted    taken by a peer, or final      refused    by code; "known" was cast before this load
  finalised   in a certified block           lost       accepted, but in no block when the time to settle was over
                                             untaken    still being offered then

The ballots finalised per second and the times to finality are those of the window after the warm-up. Without --peer,
all validators with known addresses take ballots. The exit code is 1 if ballots were lost or if none became final.`

const CROWD_HELP = `
Every ballot counts, so run this against a test network, in an election made for it.

The batches of "load run" cost a network much less than voters do. Here each ballot comes from a voter with connections
of its own, who makes the requests of the voters' page, without its files. These voters check no proofs. They all have
this machine's IP address, so a node gives them only one address's share of its queues. The exit code is 1 if a voter
got no receipt.`
