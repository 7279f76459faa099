/**
 * Measures how long a validator with an empty home takes to sign on a network in its tenth year (`aged-network.ts`),
 * and its memory until then: by state sync, by a replay, and by state sync if the ended elections have ten times the
 * ballots. `--scale` is the age in percent.
 *
 * The time runs from the start of the process until another validator has heard it. The other three meanwhile
 * finalise a few ballots a second. Its key has signed the made blocks, so it also recovers as a restored validator.
 */
import { rm, writeFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { withClient } from '../../../apps/office/network/connection.ts'
import { assert } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { halfYearsOf } from './age.ts'
import { type AgedNetwork, extendAgedChain, withAgedNetwork } from './aged-network.ts'
import { diagnosticsOf } from './catch-up.ts'
import { type BenchDaemons, cast, DESK, prepareHome, residentMemory, withProcesses } from './daemons.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const POLL_MS = 100
const BALLOTS_A_SECOND = 2

interface Join {
  readonly seconds: number
  readonly peak: number
}

export async function run(report: BenchReporter, { scale }: BenchOptions): Promise<void> {
  const measure = (how: 'state' | 'replay', ballotsFactor = 1): Promise<Join> =>
    withAgedNetwork(halfYearsOf(scale), (network) => measureJoin(network, how), ballotsFactor)

  const [synced, replayed] = [await measure('state'), await measure('replay')]
  report('age/join', synced.seconds, 's', {
    against: ['a replay', replayed.seconds],
    note: 'the goal is 0.1 times',
  })
  report('age/join-memory', synced.peak, 'MB', { against: ['a replay', replayed.peak], note: 'at the peak' })
  report('age/join-ten-times-the-ballots', (await measure('state', 10)).seconds, 's', {
    against: ['the usual ballots', synced.seconds],
    note: 'the goal is 1.5 times',
  })
}

async function measureJoin(aged: AgedNetwork, how: 'state' | 'replay'): Promise<Join> {
  const network = await upgradeAndEmptyLast(aged)
  const [peers, joiner] = [network.nodes.slice(0, -1), network.nodes.at(-1)!]
  const addresses = peers.map(({ address }) => address)

  return withProcesses(peers, (pids) =>
    withClient(network.trust, addresses, DESK, async (connection) => {
      const daemons = { ...connection, pids, network: { ...network, nodes: peers } }
      const castFrom = (first: number) =>
        cast(daemons, {
          ballots: network.spare.slice(first, first + BALLOTS_A_SECOND),
          rate: BALLOTS_A_SECOND,
          warmUp: 0,
          seconds: 1,
        })
      await castFrom(0)

      progress(`joining ${network.old.length} ended elections by ${how}`)
      let isJoining = true
      const keepCasting = async (): Promise<void> => {
        for (let turn = 1; isJoining; turn++) await castFrom(turn * BALLOTS_A_SECOND)
      }
      const joining = timeJoin(daemons, joiner, how).finally(() => (isJoining = false))
      return (await Promise.all([joining, keepCasting()]))[0]
    }),
  )
}

function timeJoin(daemons: BenchDaemons, joiner: AgedNetwork['nodes'][number], how: string): Promise<Join> {
  const isHeard = async (): Promise<boolean> => {
    const { validators } = await diagnosticsOf(daemons, daemons.network.nodes[0]!.address)
    return validators.at(-1)?.lastHeard !== undefined
  }

  const began = performance.now()
  return withProcesses([{ ...joiner, options: how === 'replay' ? ['--replay'] : [] }], async ([pid = 0]) => {
    while (!(await isHeard())) await sleep(POLL_MS)
    const [seconds, { peak }] = [(performance.now() - began) / 1000, await residentMemory(pid)]

    const { installedHeight } = await diagnosticsOf(daemons, joiner.address)
    assert((installedHeight !== undefined) === (how === 'state'), `the node has joined by ${how}`)
    return { seconds, peak }
  })
}

/** Moves the network to the newest protocol version, and leaves the last home without data. */
async function upgradeAndEmptyLast(aged: AgedNetwork): Promise<AgedNetwork> {
  let { head } = aged
  await extendAgedChain(aged, async (chain) => {
    head = { height: chain.height(), id: toHex(chain.state().head.id) }
  })

  const network = { ...aged, head }
  for (const [index, node] of network.nodes.entries()) {
    const { data, journal, lastSigned, cleanStop } = dataPaths(node.home)
    for (const path of index === 0 ? [journal, lastSigned] : [data]) await rm(path, { recursive: true })
    if (index === network.nodes.length - 1) continue

    await prepareHome(network, node)
    // After an unclean stop, the three would wait two minutes for the fourth.
    await writeFile(cleanStop, JSON.stringify({ height: head.height, copies: {} }))
  }
  return network
}
