/** The pace of blocks while ballots keep coming, among whole nodes. */
import { strict as assert } from 'node:assert'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { type HttpResponder, withHttpResponder } from '../../../network/http/responses.ts'
import { encodeCastRequest } from '../../../network/messages/voting.ts'
import { MAX_HEIGHTS_AHEAD } from '../../../node/consensus/limits.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { aBallot, cast } from '../../support/ledger/ledger-builders.ts'
import { named } from '../../support/ledger/replacements.ts'
import {
  aNodeNetwork,
  anOpenElection,
  electionAt,
  minHeight,
  type NodeNetwork,
  nameOf,
} from '../../support/node/node-network.ts'

/** The first ballots only bring the network to its pace. */
const LEAD_MS = 3000
const MEASURED_MS = 3000

interface Load {
  /** Ballots a second, which go to all nodes in turn. */
  readonly rate: number
  /** How long each node takes to store a block. */
  readonly writeMs?: readonly number[]
  /** How long a message travels. */
  readonly travelMs?: number
}

interface Pace {
  readonly intervalMs: number
  /** The time from casting a ballot until its receipt. */
  readonly p95Ms: number
  /** The messages with ballots that a node has sent, for each block. */
  readonly batches: number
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
  async function castSteadily({ rate, writeMs = [0, 0, 0, 0], travelMs = 5 }: Load): Promise<Pace> {
    network = aNodeNetwork(writeMs.length, SILENT, () => travelMs)
    const { clock } = network
    const responders: HttpResponder[] = []
    let [start, batches] = [Number.POSITIVE_INFINITY, 0]
    const isMeasured = (): boolean =>
      clock.now() >= start + LEAD_MS && clock.now() < start + LEAD_MS + MEASURED_MS
    for (const [index, { database }] of network.disks.entries()) {
      const write: typeof database.write = async (batch) => {
        if (clock.now() >= start && writeMs[index]! > 0) await sleep(clock, writeMs[index]!)
        await database.write(batch)
      }
      const { transport, answer } = withHttpResponder(network.hub.transport(nameOf(index)))
      const publish = transport.publish.bind(transport)
      transport.publish = (topic, ...rest) => {
        if (topic === 'transactions' && isMeasured()) batches++
        return publish(topic, ...rest)
      }
      responders.push(answer)
      await network.start(index, { transport, database: { ...database, write } })
    }
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    const ballots = (rate * (LEAD_MS + MEASURED_MS)) / 1000
    const { uuid } = await anOpenElection(network, ballots, 1)

    const [rounds, waits, blockTimes] = [new Set<number>(), [] as number[], [] as number[]]
    network.running.get(0)!.node.chain.onCommit(({ round }) => {
      rounds.add(round)
      if (isMeasured()) blockTimes.push(clock.now())
    })
    const vote = async (voter: number): Promise<void> => {
      const ballot = aBallot(electionAt(network, 0, uuid), voter, [[1, 0]])
      const bytes = encodeTransaction(named(network.running.get(0)!.node.chain.state(), cast(ballot)))
      const { credential } = ballot
      const request = encodeCastRequest({
        bytes,
        uuid,
        credential,
        ballotId: ballotId(ballot),
        waitMs: 10_000,
      })
      const [castAt, counts] = [clock.now(), isMeasured()]
      const answer = responders[voter % responders.length]!
      const chunks = await Array.fromAsync(
        answer('cast', `voter ${voter}`, request, new AbortController().signal),
      )
      if (chunks.length === 2 && counts) waits.push(clock.now() - castAt)
    }

    let lag = 0
    start = clock.now()
    for (let voter = 0; voter < ballots; voter++) {
      await network.run(start + Math.round((1000 * voter) / rate) - clock.now())
      void vote(voter)
      lag = Math.max(lag, network.height(0) - minHeight(network))
    }
    await network.runUntil(() => waits.length === (rate * MEASURED_MS) / 1000, 10_000, 'all receipts')
    assert.deepEqual([...rounds], [0])

    return {
      intervalMs: Math.round((blockTimes.at(-1)! - blockTimes[0]!) / (blockTimes.length - 1)),
      p95Ms: waits.toSorted((a, b) => a - b)[Math.floor(0.95 * waits.length)]!,
      batches: batches / writeMs.length / blockTimes.length,
      lag,
    }
  }

  for (const [load, circumstances, expectedMs, maxWaitMs] of [
    [{ rate: 5 }, '', 200, 30],
    [{ rate: 30 }, '', 145, 190],
    [{ rate: 100 }, '', 285, 330],
    [{ rate: 30, writeMs: [80, 80, 80, 80] }, ' on slow disks', 300, 750],
    [{ rate: 30, travelMs: 75 }, ' and a round trip of 150 ms', 265, 580],
  ] as const)
    it(`makes a block every ${expectedMs} ms at ${load.rate} ballots a second${circumstances}`, async () => {
      const { intervalMs, p95Ms, batches } = await castSteadily(load)
      assert.ok(Math.abs(intervalMs - expectedMs) <= 10, `a block every ${intervalMs} ms`)
      assert.ok(p95Ms <= maxWaitMs, `a wait of ${p95Ms} ms`)
      assert.ok(batches < 2, `${batches} batches for each node and block`)
    })

  it('does not leave a validator with a slow disk behind', async () => {
    const { lag } = await castSteadily({ rate: 7, writeMs: [0, 0, 0, 0, 0, 0, 700] })
    assert.ok(lag <= MAX_HEIGHTS_AHEAD + 1, `${lag} blocks`)
  })
})
