/** The pace of blocks while ballots keep coming, among whole nodes. */
import { strict as assert } from 'node:assert'
import { MAX_HEIGHTS_AHEAD } from '../../../node/consensus/limits.ts'
import { SILENT, sleep } from '../../../node/index.ts'
import {
  aNodeNetwork,
  anOpenElection,
  castThrough,
  minHeight,
  type NodeNetwork,
} from '../../support/node/node-network.ts'

/** The first ballots only bring the network to its pace. */
const LEAD_MS = 3000
const MEASURED_MS = 3000

interface Load {
  /** Ballots a second, which go to all nodes in turn. */
  readonly rate: number
  /** How long each node takes to store a block. */
  readonly writeMs?: readonly number[]
}

interface Pace {
  readonly intervalMs: number
  /** The time from casting a ballot until it is final. */
  readonly p95Ms: number
  /** The most blocks that a node lagged. */
  readonly lag: number
}

describe('a network in which ballots keep coming', () => {
  let network: NodeNetwork
  afterEach(async () => {
    const stopped = network.stopAll()
    await network.run(5000)
    await stopped
  })

  /** Checks that each block takes one round. */
  async function castSteadily({ rate, writeMs = [0, 0, 0, 0] }: Load): Promise<Pace> {
    network = aNodeNetwork(writeMs.length, SILENT, () => 5)
    const { clock } = network
    let isVoting = false
    for (const [index, { database }] of network.disks.entries()) {
      const write: typeof database.write = async (batch) => {
        if (isVoting && writeMs[index]! > 0) await sleep(clock, writeMs[index]!)
        await database.write(batch)
      }
      await network.start(index, { database: { ...database, write } })
    }
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    const ballots = (rate * (LEAD_MS + MEASURED_MS)) / 1000
    const { uuid } = await anOpenElection(network, ballots, 1)

    const [castAt, waits, blockTimes] = [new Map<string, number>(), [] as number[], [] as number[]]
    const [rounds, start] = [new Set<number>(), clock.now()]
    network.running.get(0)!.node.chain.onCommit(({ round, block }) => {
      rounds.add(round)
      const measured = block.transactions.flatMap(({ id }) => castAt.get(id) ?? [])
      waits.push(...measured.map((at) => clock.now() - at))
      if (measured.length > 0) blockTimes.push(clock.now())
    })

    let lag = 0
    isVoting = true
    for (let voter = 0; voter < ballots; voter++) {
      await network.run(start + Math.round((1000 * voter) / rate) - clock.now())
      const id = await castThrough(network, voter % writeMs.length, uuid, voter, [[1, 0]])
      if (clock.now() >= start + LEAD_MS) castAt.set(id, clock.now())
      lag = Math.max(lag, network.height(0) - minHeight(network))
    }
    await network.runUntil(() => waits.length === castAt.size, 5000, 'all ballots')
    assert.deepEqual([...rounds], [0])

    const intervalMs = Math.round((blockTimes.at(-1)! - blockTimes[0]!) / (blockTimes.length - 1))
    return { intervalMs, p95Ms: waits.toSorted((a, b) => a - b)[Math.floor(0.95 * waits.length)]!, lag }
  }

  for (const [rate, expectedMs, maxWaitMs] of [
    [5, 200, 30],
    [30, 140, 170],
    [100, 280, 400],
  ] as const)
    it(`makes a block every ${expectedMs} ms at ${rate} ballots a second`, async () => {
      const { intervalMs, p95Ms } = await castSteadily({ rate })
      assert.ok(Math.abs(intervalMs - expectedMs) <= 10, `a block every ${intervalMs} ms`)
      assert.ok(p95Ms <= maxWaitMs, `a wait of ${p95Ms} ms`)
    })

  it('makes as many blocks on slower machines', async () => {
    const { intervalMs } = await castSteadily({ rate: 30, writeMs: [60, 60, 60, 60] })
    assert.ok(Math.abs(intervalMs - 140) <= 10, `a block every ${intervalMs} ms`)
  })

  it('does not leave a validator with a slow disk behind', async () => {
    const { lag } = await castSteadily({ rate: 7, writeMs: [0, 0, 0, 0, 0, 0, 700] })
    assert.ok(lag <= MAX_HEIGHTS_AHEAD + 1, `${lag} blocks`)
  })
})
