/** The pace of blocks while ballots keep coming, among whole nodes on unequal machines. */
import { strict as assert } from 'node:assert'
import { BLOCK_INTERVAL_MAX_MS, BUSY_SHARE, MAX_HEIGHTS_AHEAD } from '../../../node/consensus/limits.ts'
import { type Clock, SILENT, sleep } from '../../../node/index.ts'
import {
  aNodeNetwork,
  anOpenElection,
  castThrough,
  minHeight,
  type NodeNetwork,
} from '../../support/node/node-network.ts'

/** Without `busyShare`, a node keeps the longest interval, as release 0.8 does. */
interface Machine {
  readonly busyShare?: number
  /** How long each block keeps the machine busy, apart from `busyShare`. */
  readonly blockMs?: number
  readonly writeMs?: number
}

const IDLE: Machine = { busyShare: BUSY_SHARE / 2 }
const OVERLOADED: Machine = { busyShare: 1 }
const OLDER: Machine = {}
const BALLOT_GAP_MS = 150
/** The first half of the ballots only brings the network to its pace. */
const BALLOTS = 60
const MEASURED_MS = (BALLOTS / 2) * BALLOT_GAP_MS

describe('a network in which ballots keep coming', () => {
  let network: NodeNetwork
  afterEach(async () => {
    const stopped = network.stopAll()
    await network.run(5000)
    await stopped
  })

  /** Checks that each block took one round. Returns the mean interval, and the most blocks that a node lagged. */
  async function castSteadily(machines: readonly Machine[]): Promise<{ intervalMs: number; lag: number }> {
    network = aNodeNetwork(machines.length, SILENT, () => 5)
    let isVoting = false
    for (const [index, { busyShare, blockMs = 0, writeMs }] of machines.entries()) {
      const clock: Clock = { ...network.clock }
      const countBlocks = (): number => (network.running.has(index) ? network.height(index) : 0)
      if (busyShare !== undefined) clock.busy = () => busyShare * clock.monotonic() + blockMs * countBlocks()
      const { database } = network.disks[index]!
      const write: typeof database.write = async (batch) => {
        if (isVoting && writeMs !== undefined) await sleep(clock, writeMs)
        await database.write(batch)
      }
      await network.start(index, { clock, database: { ...database, write } })
    }
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    const { uuid } = await anOpenElection(network, BALLOTS, 1)

    const rounds = new Set<number>()
    network.running.get(0)!.node.chain.onCommit(({ round }) => rounds.add(round))
    let [halfway, lag] = [0, 0]
    isVoting = true
    for (let voter = 0; voter < BALLOTS; voter++) {
      if (voter === BALLOTS / 2) halfway = network.height(0)
      await castThrough(network, 0, uuid, voter, [[1, 0]])
      await network.run(BALLOT_GAP_MS)
      lag = Math.max(lag, network.height(0) - minHeight(network))
    }
    const intervalMs = MEASURED_MS / (network.height(0) - halfway)

    await network.runUntil(() => network.record(0, uuid)?.voted === BALLOTS, 3000, 'all ballots')
    assert.deepEqual([...rounds], [0])
    return { intervalMs, lag }
  }

  it('gives each ballot a block at once while the processors have room', async () => {
    assert.equal((await castSteadily([IDLE, IDLE, IDLE, IDLE])).intervalMs, BALLOT_GAP_MS)
  })

  it('makes blocks rare when the processors are overloaded', async () => {
    const { intervalMs } = await castSteadily([OVERLOADED, OVERLOADED, OVERLOADED, OVERLOADED])
    assert.ok(intervalMs >= 0.9 * BLOCK_INTERVAL_MAX_MS, `${intervalMs} ms`)
  })

  it('gives blocks the time that other work leaves on a slow machine', async () => {
    const slow = { busyShare: BUSY_SHARE - 0.06, blockMs: 14 }
    const { intervalMs } = await castSteadily([slow, slow, slow, slow])
    assert.ok(intervalMs > 200 && intervalMs < 300, `${intervalMs} ms`)
  })

  it('agrees in one round among idle, overloaded and older validators, each at its own pace', async () => {
    const { intervalMs } = await castSteadily([IDLE, OVERLOADED, IDLE, OLDER])
    assert.ok(intervalMs > 0.4 * BLOCK_INTERVAL_MAX_MS && intervalMs < 0.7 * BLOCK_INTERVAL_MAX_MS)
  })

  it('does not leave a validator with a slow disk behind', async () => {
    const { lag } = await castSteadily([IDLE, IDLE, IDLE, IDLE, IDLE, IDLE, { ...IDLE, writeMs: 700 }])
    assert.ok(lag <= MAX_HEIGHTS_AHEAD + 1, `${lag} blocks`)
  })
})
