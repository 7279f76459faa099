/**
 * Casts yes-or-no ballots through four daemons on this machine, with the same protocol as voters, and reads
 * in certified blocks when they are final.
 *
 * First, it casts a few ballots one after the other on the idle network. Then it casts a part of the ballots
 * together, more than the network can handle. The number that becomes final each second, from the first block
 * on, is the network's capacity. Then ballots are due at a fixed rate (`--rate`, default 80% of the capacity)
 * for some time (`--seconds`, or as long as there are ballots). The benchmark reports how many became final
 * in this time, and how long each took from the moment when it was due. Only this rate is one that the
 * network can sustain; the capacity is its limit.
 *
 * Reference: the ballots that one core of this process verifies (by accelerators, in a batch of 256), times
 * the cores, divided by the validators, because each of them verifies every ballot.
 */
import { availableParallelism } from 'node:os'
import { ballotsNeeded, type LoadOutcome } from '../../apps/cli/load/run.ts'
import { assert, unwrap } from '../../core/base/index.ts'
import { arithmetic } from '../../core/crypto/index.ts'
import { encodeAnyBallot, type SentBallot, verifySentBallots } from '../../core/election/index.ts'
import { choiceElectionOf, decodeTransaction } from '../../core/ledger/index.ts'
import type { OfferedTransaction } from '../../network/index.ts'
import { systemRandom } from '../../node/index.ts'
import { type BenchDaemons, cast, castAtOnce, costsOf, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, fastestMs, progress } from './report.ts'

const VALIDATORS = 4
const WARM_UP_S = 3
/**
 * Ballots that are cast one after the other, and how many of them each second. Looking for them takes up to
 * 40 ms.
 */
const LONE = { ballots: 20, rate: 0.7 }
/** The share of the ballots that is cast together. */
const AT_ONCE = 0.2
/**
 * The share of the capacity that the network should sustain. Ballots that are cast together travel in larger
 * batches.
 */
const RATE_OF_CAPACITY = 0.8
const VERIFIED = 256
const VERIFIED_RUNS = 20

/** Prints `network.*`. */
export async function run(
  report: BenchReporter,
  { ballots, rate: wanted, seconds: longest }: BenchOptions,
): Promise<void> {
  await withNetwork({ validators: VALIDATORS, spare: LONE.ballots + ballots }, (network) =>
    withDaemons(network, async (daemons) => {
      const lone = network.spare.slice(0, LONE.ballots)
      const first = LONE.ballots + Math.ceil(AT_ONCE * ballots)
      const together = network.spare.slice(LONE.ballots, first)
      const evenly = network.spare.slice(first)
      progress(`${lone.length} ballots one after the other`)
      const alone = { ballots: lone, rate: LONE.rate, warmUp: 0, seconds: LONE.ballots / LONE.rate }
      tellTimes(report, 'network.lone', await cast(daemons, alone), 'on an idle network')

      const verified = await verifiedPerSecond(daemons, together)
      progress(`${together.length} ballots at once`)
      const { rate: capacity, perBlock } = await castAtOnce(daemons, together)
      report('network.capacity', capacity, 'ballots/s', {
        against: ['verification alone', verified],
        note: `${together.length} ballots at once, ${perBlock.toFixed(0)} a block, ${VALIDATORS} daemons, ${availableParallelism()} cores`,
      })

      const rate = wanted || Math.max(1, Math.floor(RATE_OF_CAPACITY * capacity))
      const seconds = Math.min(longest, Math.floor(evenly.length / rate - WARM_UP_S))
      if (seconds < 1)
        throw new Error(`too few ballots for ${rate} a second: give --ballots or a lower --rate`)
      await measureLoad(report, daemons, { ballots: evenly, rate, seconds, warmUp: WARM_UP_S }, verified)
    }),
  )
}

async function measureLoad(
  report: BenchReporter,
  daemons: BenchDaemons,
  load: Parameters<typeof cast>[1],
  verified: number,
): Promise<void> {
  const { rate, seconds, warmUp } = load
  progress(`${rate} ballots a second, measured for ${seconds} s`)
  let outcome: LoadOutcome | undefined
  const { cpuMs, loopbackBytes } = await costsOf([...daemons.pids, process.pid], async () => {
    outcome = await cast(daemons, load)
  })
  const { fates, window } = outcome!
  report('network.rate', window.finalisedPerSecond, 'ballots/s', {
    against: ['verification alone', verified],
    note: `${rate} a second were due for ${warmUp} + ${seconds} s, ${window.ballotsPerBlock.toFixed(0)} a block, ${window.behind} due and not final at the end of it`,
  })
  tellTimes(report, 'network.finality', outcome!, 'from when a ballot was due')
  const refused = Object.values(fates.refused).reduce((sum, count) => sum + count, fates.untaken)
  report('network.lost', fates.lost, 'ballots', { note: `of ${fates.accepted} accepted` })
  report('network.refused', refused, 'ballots', { note: `of ${fates.offered}` })
  const ballots = ballotsNeeded(load)
  const clientMs = cpuMs.at(-1)! / ballots
  const daemonMs = cpuMs.slice(0, VALIDATORS).reduce((sum, ms) => sum + ms, 0) / VALIDATORS / ballots
  report('network.cpu', daemonMs, 'ms', {
    against: ['verification alone', (1000 * availableParallelism()) / VALIDATORS / verified],
    note: `of a core, a ballot and daemon; the client took ${clientMs.toFixed(3)} ms a ballot`,
  })
  report('network.loopback', loopbackBytes / ballots, 'B', {
    note: 'a ballot, all that crossed the loopback of this machine meanwhile',
  })
}

function tellTimes(report: BenchReporter, bench: string, { window }: LoadOutcome, note: string): void {
  for (const name of ['p50', 'p95', 'p99', 'max'] as const)
    report(`${bench}.${name}`, window.fromDue[name] ?? Number.NaN, 'ms', { note })
}

/**
 * Returns how many ballots these cores would finalise each second if they only verified each ballot once for
 * every validator.
 */
async function verifiedPerSecond(
  { client, network }: BenchDaemons,
  ballots: readonly OfferedTransaction[],
): Promise<number> {
  const election = choiceElectionOf((await client.election(network.uuid)).record)
  assert(election !== undefined, 'an open election')
  const some = ballots.slice(0, VERIFIED).map(({ bytes, accelerator }): SentBallot => {
    const transaction = unwrap(decodeTransaction(bytes))
    assert(transaction.kind === 'ballot' && accelerator !== undefined, 'prepared ballots are ballots')
    return { election, encoded: encodeAnyBallot(transaction.ballot), accelerator }
  })
  const ms = fastestMs(VERIFIED_RUNS, () => {
    const outcomes = verifySentBallots(some, { withBatch: arithmetic().withBatch, random: systemRandom })
    const areGood = outcomes.every(({ accelerator }) => accelerator === 'right')
    assert(areGood, 'prepared ballots are good')
  })
  return (((1000 * some.length) / ms) * Math.min(availableParallelism(), VALIDATORS)) / VALIDATORS
}
