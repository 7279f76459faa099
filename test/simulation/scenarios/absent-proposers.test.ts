/** [R24] [T5] What a failed validator costs the voters, among whole nodes on virtual time. */

import { strict as assert } from 'node:assert'
import { proposerOf } from '../../../consensus/quorum.ts'
import { isBeforeClosing } from '../../../core/ledger/record/status.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { STORE_SIZES } from '../../../storage/limits.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { aBallot, cast } from '../../support/ledger/ledger-builders.ts'
import {
  aNodeNetwork,
  anOpenElection,
  castThrough,
  electionAt,
  type GossipDelay,
  minHeight,
  type NodeNetwork,
  nameOf,
} from '../../support/node/node-network.ts'
import type { TestPorts } from '../../support/node/start-node.ts'

const BALLOT_GAP_MS = 150
/** Far less than a round's timeout, and more than a block with skipped rounds needs. */
const PROMPT_MS = 300
/** The longest silence of a validator that is not absent: a heartbeat and two round timeouts. */
const SILENCE_MS = 7000

describe('a network in which validators fail', () => {
  let network: NodeNetwork
  let uuid: string
  let closesAt: number
  let voter: number
  /** The proposers of the blocks since the last call of `castBallots`. */
  let proposers: Set<number>

  afterEach(async () => {
    for (const { failures } of network.running.values()) assert.deepEqual(failures, [])
    const stopped = network.stopAll()
    await network.run(5000)
    await stopped
  })

  /** The ports of a machine. Each write of a block or signature takes `diskMs()`. */
  function portsOf(index: number, diskMs = (): number => 0): Partial<TestPorts> {
    const { clock } = network
    const { database, lastSigned } = network.disks[index]!
    const wait = async (): Promise<void> => (diskMs() > 0 ? sleep(clock, diskMs()) : undefined)
    return {
      // With the tests' small sizes, each block would be a candidate, and wait for one more write.
      database: {
        ...database,
        sizes: STORE_SIZES,
        write: (batch) => wait().then(() => database.write(batch)),
      },
      lastSigned: {
        sign: (...args) => wait().then(() => lastSigned.sign(...args)),
        lastSlot: () => lastSigned.lastSlot(),
        mayHaveSigned: (...args) => lastSigned.mayHaveSigned(...args),
        close: () => lastSigned.close(),
      },
    }
  }

  async function openElection(
    n: number,
    voters: number,
    { travel = () => 5, openMs = 3_600_000, diskMs = () => 0 }: Circumstances = {},
  ): Promise<void> {
    network = aNodeNetwork(n, SILENT, travel)
    for (let index = 0; index < n; index++)
      await network.start(
        index,
        portsOf(index, () => diskMs(index)),
      )
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')

    const election = await anOpenElection(network, voters, 1, openMs)
    ;[uuid, closesAt, voter, proposers] = [election.uuid, election.draft.closesAt, 0, new Set()]
    network.running.get(0)!.node.chain.onCommit(({ height, round }) => {
      proposers.add(proposerOf(height, round, n))
    })
  }

  /** Casts ballots one after another. Returns the longest time until one was final. */
  async function castBallots(count: number): Promise<number> {
    let longestMs = 0
    proposers.clear()
    for (let i = 0; i < count; i++) {
      const from = network.clock.now()
      await castThrough(network, 0, uuid, voter++, [[1, 0]])
      await network.runUntil(() => network.record(0, uuid)?.voted === voter, 60_000, 'the ballot')
      longestMs = Math.max(longestMs, network.clock.now() - from)
      await network.run(Math.max(0, from + BALLOT_GAP_MS - network.clock.now()))
    }
    return longestMs
  }

  function setLinks(index: number, change: 'cut' | 'heal'): void {
    for (const other of network.running.keys())
      if (other !== index) network.hub[change](nameOf(index), nameOf(other))
  }

  const sizes = [
    [4, [2]],
    [7, [3, 4]],
    [10, [4, 5, 6]],
  ] as const
  for (const [n, failed] of sizes.slice(0, byDepth(2, sizes.length)))
    it(`waits only once for ${failed.length} of ${n}, which propose again soon after their return`, async () => {
      await openElection(n, 4 * n)
      for (const index of failed) setLinks(index, 'cut')
      assert.ok((await castBallots(n)) > PROMPT_MS)
      assert.ok((await castBallots(n)) < PROMPT_MS)

      for (const index of failed) setLinks(index, 'heal')
      await network.run(3000)
      assert.ok((await castBallots(n)) < PROMPT_MS)
      assert.equal(proposers.size, n)
    })

  for (let turn = 0; turn < 7; turn += byDepth(3, 1))
    it(`stops waiting for two neighbours as soon as they are absent, if they fail after ${turn} more blocks`, async () => {
      await openElection(7, 14)
      await castBallots(turn)
      const failedAt = network.clock.now()
      for (const index of [3, 4]) setLinks(index, 'cut')
      await castBallots(7)
      const lostMs = network.clock.now() - failedAt - 7 * BALLOT_GAP_MS
      assert.ok(lostMs < SILENCE_MS + PROMPT_MS, `${lostMs} ms were lost`)
    })

  for (const turn of byDepth([0, 2], [0, 1, 2, 3]))
    it(`never waits for a validator that stops cleanly after ${turn} more blocks, and starts again`, async () => {
      await openElection(4, 20)
      await castBallots(turn)
      await network.stop(2)
      assert.ok((await castBallots(4)) < PROMPT_MS)

      await network.start(2, portsOf(2))
      assert.ok((await castBallots(4)) < PROMPT_MS)
      assert.ok((await castBallots(4)) < PROMPT_MS)
      assert.equal(proposers.size, 4)
    })

  it('does not wait for a validator that failed during a rest', async () => {
    await openElection(4, 4, { openMs: 30 * 86_400_000 })
    const isResting = (): boolean => network.running.get(0)!.node.isResting()
    await network.runUntil(isResting, 3_600_000, 'a rest')
    setLinks(2, 'cut')
    await network.run(60_000)
    assert.ok(isResting())
    assert.ok((await castBallots(4)) < PROMPT_MS)
  })

  it('gives a distant validator its turns, although the others always decide without it', async () => {
    const isDistant = (name: string): boolean => name === nameOf(2)
    await openElection(4, 40, { travel: ({ from, to }) => (isDistant(from) || isDistant(to) ? 400 : 1) })
    await castBallots(36)
    await castBallots(4)
    assert.equal(proposers.size, 4)
  })

  it('gives a validator with a slow disk its turns again, although blocks come faster than it writes', async () => {
    let slowMs = 0
    await openElection(4, 80, { diskMs: (index) => (index === 2 ? slowMs : 0) })
    setLinks(2, 'cut')
    await castBallots(20)
    slowMs = 700
    setLinks(2, 'heal')
    await castBallots(50)
    await castBallots(8)
    assert.equal(proposers.size, 4)
  })

  it('makes larger blocks if a slow disk delays each of them', async () => {
    let slowMs = 0
    const [rate, seconds] = [50, 12]
    await openElection(4, rate * seconds, { diskMs: (index) => (index === 2 ? slowMs : 0) })
    await network.stop(3)
    slowMs = 750
    while (voter < rate * seconds) {
      for (let i = 0; i < rate; i++) await castThrough(network, 0, uuid, voter++, [[1, 0]])
      await network.run(1000)
    }
    await network.runUntil(() => network.record(0, uuid)?.voted === voter, 6000, 'all ballots')
  })

  for (const failed of [1, 2, 3])
    for (const beforeMs of byDepth([failed === 2 ? 2500 : 900], [900, 2500]))
      it(`counts each punctual ballot if validator ${failed} fails ${beforeMs} ms before the closing`, async () => {
        await openElection(4, 24, { openMs: 5000 })
        await network.run(closesAt - 3010 - network.clock.now())
        while (network.clock.now() < closesAt - 50) {
          if (network.clock.now() >= closesAt - beforeMs) setLinks(failed, 'cut')
          await castThrough(network, 0, uuid, voter++, [[1, 0]])
          await network.run(BALLOT_GAP_MS)
        }

        await network.run(Math.max(0, closesAt - network.clock.now()))
        const late = aBallot(electionAt(network, 0, uuid), voter, [[1, 0]])
        assert.notEqual(await network.submit(0, cast(late)), 'accepted')
        await network.runUntil(() => !isBeforeClosing(network.record(0, uuid)), 10_000, 'the closing')
        assert.equal(network.record(0, uuid)?.voted, voter)
      })
})

interface Circumstances {
  readonly travel?: GossipDelay
  readonly openMs?: number
  readonly diskMs?: (index: number) => number
}
