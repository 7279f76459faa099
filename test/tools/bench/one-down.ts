/**
 * Measures what a failed validator costs the voters, with real daemons. Each case first measures the whole network,
 * and then the same daemons with the fault. A ballot waits from when it was due until a certified block with it was
 * read. The figures are the p95 of these waits, and the longest one from the moment of the fault. In both halves,
 * the ballots go to the validators that will not fail.
 *
 * `one-down-longest` prints the longest wait beside that of the release. `failed-rounds` counts the rounds that fail
 * although all validators run, also beside the release: at a round trip of 150 ms with jitter, and while busy loops
 * starve the cores.
 *
 * Proxies in this process make the round trips. A library that is loaded into one daemon slows its `fsync`,
 * so that case needs GCC.
 */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { type RunningDaemons, startDaemons } from '../../../apps/cli/daemons.ts'
import type { WindowFigures } from '../../../apps/cli/load/recorder.ts'
import type { LoadOutcome } from '../../../apps/cli/load/run.ts'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { withClient } from '../../../apps/office/network/connection.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { RELEASED_VERSION } from '../../support/releases/released.ts'
import { alternate, type Build, createComparer, programOf, RELEASE } from './builds.ts'
import { type BenchDaemons, cast, DESK, prepareHome, withDaemons } from './daemons.ts'
import { buildPreload, delaySyncs, startProxy } from './faults.ts'
import { type MadeNetwork, withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'
import { metricsOf, total } from './validators.ts'

/** Seconds of ballots before the whole network is measured, and between a fault and its measurement. */
const WARM_UP_S = 10
/** Seconds of ballots before a fault, so that it finds some of them on their way. */
const LEAD_S = 1
const SLOW_DISK = { syncMs: 250, rate: 80 }
/** The busy loops for each core that starve the daemons. */
const LOOPS_PER_CORE = 8

/** A running network. Its last validators are the ones that fail. */
interface Stage {
  signalFailing(signal: NodeJS.Signals): void
  restartFailing(pauseMs: number): Promise<void>
  slowDownDisk(): void
}

interface Figures extends WindowFigures {
  /** The longest wait. With a fault, it covers the warm-up too. */
  readonly longestMs: number
}

interface Case {
  readonly validators: number
  readonly failing: number
  readonly roundTripMs?: number
  readonly hasSlowDisk?: true
  /** Whether the measurement begins with the fault, and not `WARM_UP_S` later. */
  readonly isMeasuredAtOnce?: true
  readonly fault: (stage: Stage, seconds: number) => unknown
}

const kill = (stage: Stage): void => stage.signalFailing('SIGKILL')
const freeze = (stage: Stage): void => stage.signalFailing('SIGSTOP')

const CASES: Readonly<Record<string, Case>> = {
  killed: { validators: 4, failing: 1, fault: kill },
  frozen: { validators: 4, failing: 1, fault: freeze },
  restarted: {
    validators: 4,
    failing: 1,
    isMeasuredAtOnce: true,
    fault: (stage, seconds) => stage.restartFailing(250 * seconds),
  },
  'two-of-seven': { validators: 7, failing: 2, fault: kill },
  'three-of-ten': { validators: 10, failing: 3, fault: kill },
  far: { validators: 4, failing: 1, roundTripMs: 150, fault: kill },
  'slow-disk': {
    validators: 4,
    failing: 1,
    hasSlowDisk: true,
    fault: (stage) => {
      freeze(stage)
      stage.slowDownDisk()
    },
  },
}

/** Prints `one-down.*`. `--validators` chooses the cases with a network of that size. */
export async function run(report: BenchReporter, options: BenchOptions): Promise<void> {
  for (const [name, chosen] of Object.entries(CASES)) {
    if (options.validators > 0 && options.validators !== chosen.validators) continue
    const rate = chosen.hasSlowDisk ? SLOW_DISK.rate : options.rate
    const rounds: (readonly Figures[])[] = []
    while (rounds.length < options.rounds) {
      const halves = await measure(chosen, rate, options.seconds)
      const waits = halves.map(
        ({ fromDue, longestMs }) => `p95 ${fromDue.p95?.toFixed(0)} ms, longest ${longestMs.toFixed(0)} ms`,
      )
      progress(`${name}: ${waits.join('; then ')}`)
      rounds.push(halves)
    }

    const compare = (figure: string, unit: string, read: (figures: Figures) => number): void => {
      const [whole = 0, faulty = 0] = [0, 1].map((half) => median(rounds.map((round) => read(round[half]!))))
      report(`one-down.${name}.${figure}`, faulty, unit, { against: ['the whole network', whole] })
    }
    compare('p95', 'ms', ({ fromDue }) => fromDue.p95 ?? Number.NaN)
    compare('longest', 'ms', ({ longestMs }) => longestMs)
    if (chosen.hasSlowDisk) compare('rate', 'a second', ({ finalisedPerSecond }) => finalisedPerSecond)
  }
}

/** Prints `one-down.*.longest` for a kill, a freeze and killed neighbours. */
export async function runLongest(
  report: BenchReporter,
  { rate, seconds, rounds }: BenchOptions,
): Promise<void> {
  for (const name of ['killed', 'frozen', 'two-of-seven']) {
    const chosen: Case = { ...CASES[name]!, isMeasuredAtOnce: true }
    // A closed connection is noticed at once, also if it is new.
    const length = name === 'frozen' ? seconds : Math.ceil(seconds / 3)
    const results = await alternate(rounds, (build) => measure(chosen, rate, length, build))
    createComparer(report, `one-down.${name}`, results).figure(
      'longest',
      'ms',
      ([, faulty]) => faulty!.longestMs,
    )
  }
}

/** Prints `failed-rounds.*`. Each figure is a sum over all runs, because rounds fail rarely. */
export async function runFailedRounds(report: BenchReporter, options: BenchOptions): Promise<void> {
  for (const name of ['jitter', 'starved'] as const) {
    const { own, released } = await alternate(options.rounds, (build) => countRounds(name, options, build))
    const sum = (runs: typeof own, figure: 'failed' | 'blocks'): number => sumOf(runs, (run) => run[figure])
    report(`failed-rounds.${name}`, sum(own, 'failed'), 'rounds', {
      note: `in ${sum(own, 'blocks')} blocks; ${RELEASE}: ${sum(released, 'failed')} in ${sum(released, 'blocks')}`,
    })
  }
}

async function countRounds(
  name: 'jitter' | 'starved',
  { rate, seconds }: BenchOptions,
  build: Build,
): Promise<{ readonly failed: number; readonly blocks: number }> {
  // Now and then, a packet is lost and sent again.
  const delayMs = (): number => 50 + 50 * Math.random() + (Math.random() < 0.01 ? 300 : 0)
  await using lines = await openLines(4, name === 'jitter' ? delayMs : undefined)
  const readTotals = async (): Promise<readonly [rounds: number, blocks: number]> => {
    const metrics = await metricsOf([lines.metricsHost])
    return [
      total(metrics, 'psephos_consensus_rounds_total'),
      total(metrics, 'psephos_consensus_blocks_total'),
    ]
  }

  const observe = async (daemons: BenchDaemons) => {
    const { spare } = daemons.network
    await cast(daemons, { ballots: spare, rate, warmUp: 0, seconds: WARM_UP_S })
    const before = await readTotals()
    const length = name === 'starved' ? LOOPS_PER_CORE * availableParallelism() : 0
    const loops = Array.from({ length }, () => new Worker('for (;;);', { eval: true }))
    try {
      await cast(daemons, { ballots: spare.slice(rate * WARM_UP_S), rate, warmUp: 0, seconds })
    } finally {
      await Promise.all(loops.map((loop) => loop.terminate()))
    }
    const after = await readTotals()
    const blocks = after[1] - before[1]
    return { failed: after[0] - before[0] - blocks, blocks }
  }
  const plan = {
    validators: 4,
    protocolVersion: versionOf(build),
    placeOf: lines.placeOf,
    spare: rate * (WARM_UP_S + seconds),
  }
  return await withNetwork(plan, (network) => withDaemons(network, observe, programOf(build)))
}

function versionOf(build: Build): number {
  return build === 'own' ? NEWEST_VERSION : RELEASED_VERSION
}

/** Finds ports for the validators. With `delayMs`, they are dialled through proxies. The first serves its metrics. */
async function openLines(validators: number, delayMs?: () => number) {
  const [metricsPort, ...ports] = await findFreePorts(2 * validators + 1)
  const [listening, dialled] = [ports.slice(0, validators), delayMs ? ports.slice(validators) : ports]
  const proxies = delayMs ? listening.map((port, i) => startProxy(dialled[i]!, port, delayMs)) : []
  const metricsHost = `127.0.0.1:${metricsPort}`
  const placeOf = (node: number) => ({
    address: `/ip4/127.0.0.1/tcp/${dialled[node - 1]}`,
    settings: {
      listen: [`/ip4/127.0.0.1/tcp/${listening[node - 1]}`],
      ...(node === 1 && { httpListen: metricsHost }),
    },
  })
  const close = async (): Promise<void> =>
    void (await Promise.all(proxies.map((proxy) => once(proxy.close(), 'close'))))
  return { placeOf, metricsHost, [Symbol.asyncDispose]: close }
}

/** Returns the figures of the whole network, and those with the fault. */
async function measure(
  chosen: Case,
  rate: number,
  seconds: number,
  build: Build = 'own',
): Promise<readonly Figures[]> {
  const { validators, failing, roundTripMs, isMeasuredAtOnce, fault } = chosen
  await using lines = await openLines(validators, roundTripMs ? () => roundTripMs / 2 : undefined)

  const half = rate * (WARM_UP_S + seconds)
  const castTwice = (network: MadeNetwork, stage: Stage): Promise<readonly Figures[]> => {
    const nodes = network.nodes.slice(0, -failing)
    const addresses = nodes.map(({ address }) => address)
    return withClient(network.trust, addresses, DESK, async (connection) => {
      const castHalf = async (from: number, warmUp: number): Promise<LoadOutcome> => {
        const load = { ballots: network.spare.slice(from), rate, warmUp, seconds, settle: 60 }
        const outcome = await cast({ ...connection, network: { nodes } }, load)
        const lost = outcome.fates.offered - outcome.fates.finalised
        if (lost > 0) throw new Error(`${lost} ballots are lost`)
        return outcome
      }
      const whole = await castHalf(0, WARM_UP_S)
      const [, faulty] = await Promise.all([
        sleep(1000 * LEAD_S).then(() => fault(stage, seconds)),
        castHalf(half, isMeasuredAtOnce ? 0 : LEAD_S + WARM_UP_S),
      ])
      return [
        { ...whole.window, longestMs: whole.window.fromDue.max ?? Number.NaN },
        { ...faulty.window, longestMs: faulty.book.window(0, Infinity).fromDue.max ?? Number.NaN },
      ]
    })
  }

  const plan = {
    validators,
    protocolVersion: versionOf(build),
    placeOf: lines.placeOf,
    spare: 2 * half + rate * LEAD_S,
  }
  return await withNetwork(plan, (network) =>
    withStage(network, chosen, build, (stage) => castTwice(network, stage)),
  )
}

async function withStage<T>(
  network: MadeNetwork,
  { failing, hasSlowDisk }: Case,
  build: Build,
  use: (stage: Stage) => Promise<T>,
): Promise<T> {
  const { nodes, directory } = network
  for (const node of nodes) await prepareHome(network, node)
  const switchFile = join(directory, 'slow')
  const slow = hasSlowDisk ? buildPreload(directory, delaySyncs(switchFile, SLOW_DISK.syncMs)) : []

  const started: RunningDaemons[] = []
  const start = async (
    from: number,
    to?: number,
    prefix: readonly string[] = [],
  ): Promise<RunningDaemons> => {
    const daemons = await startDaemons(
      { nodes: nodes.slice(from, to) },
      [...prefix, ...programOf(build)],
      () => {},
    )
    started.push(daemons)
    return daemons
  }

  let isFrozen = false
  const [victims] = await Promise.all([
    start(-failing),
    start(0, -failing - 1),
    start(-failing - 1, -failing, slow),
  ])
  const signalFailing = (signal: NodeJS.Signals): void => {
    isFrozen = signal === 'SIGSTOP'
    for (const pid of victims.pids) process.kill(pid, signal)
  }
  const restartFailing = async (pauseMs: number): Promise<void> => {
    await victims.stop()
    await sleep(pauseMs)
    await start(-failing)
  }

  try {
    return await use({ signalFailing, restartFailing, slowDownDisk: () => writeFileSync(switchFile, '') })
  } finally {
    if (isFrozen) signalFailing('SIGKILL')
    await Promise.all(started.map((daemons) => daemons.stop()))
  }
}
