/** A network whose validators run on hosts that are far apart, each as the program `psephos`. */
import { createWriteStream, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { type RunningDaemons, startDaemons } from '../../../apps/cli/daemons.ts'
import { encodeBallotFile } from '../../../apps/cli/load/ballot-file.ts'
import { PSEPHOS, prepareHome } from '../daemons.ts'
import type { MadeNetwork } from '../made-network.ts'
import { progress } from '../report.ts'
import type { Hosts } from './hosts.ts'
import { run, type WanCommandResult } from './run.ts'

/** Where every validator listens, and where its host can ask it for metrics. */
export const PORT = 7000
export const HTTP = '127.0.0.1:9700'

export interface WanSite {
  readonly hosts: Hosts
  readonly network: MadeNetwork
  readonly pids: readonly number[]
  /** The host of the voters. The others have the validators of the same numbers. */
  readonly voters: number
  /** The file with all spare ballots of the network. */
  readonly ballots: string
}

/** A block that became final, from a node's log. */
export interface LoggedBlock {
  readonly at: number
  readonly height: number
  readonly round: number
}

/** Starts all validators, and stops them after `use`. */
export async function withSite(
  hosts: Hosts,
  network: MadeNetwork,
  use: (site: WanSite) => Promise<void>,
): Promise<void> {
  const { nodes, directory, trust, uuid, electionHash, spare } = network
  for (const node of nodes) await prepareHome(network, node)
  const ballots = join(directory, 'load.ballots')
  const purpose = { networkId: trust.networkId, uuid, electionHash }
  await pipeline(Readable.from(encodeBallotFile(purpose, spare.length, [spare])), createWriteStream(ballots))
  const started = await Promise.allSettled(
    nodes.map((node, i) =>
      startDaemons({ nodes: [node] }, [...hosts.on(i + 1), ...PSEPHOS], (name, how) =>
        progress(`${name} ended: ${how}`),
      ),
    ),
  )
  const daemons = started.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
  try {
    for (const one of started) if (one.status === 'rejected') throw one.reason
    const pids = daemons.flatMap((one: RunningDaemons) => one.pids)
    await use({ hosts, network, pids, voters: hosts.count, ballots })
  } finally {
    await Promise.all(daemons.map((one) => one.stop()))
  }
}

/** Runs a command of the program on a host. */
export function psephos(
  { hosts }: Pick<WanSite, 'hosts'>,
  host: number,
  ...args: readonly string[]
): Promise<WanCommandResult> {
  return run([...hosts.on(host), ...PSEPHOS, ...args])
}

/** Returns the blocks that became final at a validator between two times. */
export function blocksAt(
  { network }: WanSite,
  validator: number,
  from: number,
  to: number = Date.now(),
): readonly LoggedBlock[] {
  const log = readFileSync(join(network.nodes[validator - 1]!.home, 'log.jsonl'), 'utf8')
  return log
    .split('\n')
    .filter((line) => line.includes('"msg":"finalised"'))
    .map((line) => {
      const { time, height, round } = JSON.parse(line)
      return { at: Date.parse(time), height, round }
    })
    .filter(({ at }) => at >= from && at <= to)
}
