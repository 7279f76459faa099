/** [R25] The first seconds after a crash, and the running proposers that must not be taken for crashed. */
import { strict as assert } from 'node:assert'
import { aDraft, aPreparation, aRoll } from '../../support/ledger/ledger-builders.ts'
import { type Circumstances, UnevenNetwork } from '../../support/node/uneven-network.ts'
import { createDice } from '../../tools/simulate/dice.ts'

const GAP_MS = 100
/** Longer than any patience with a fast proposer, and shorter than a round's timeout. */
const STALL_MS = 2500

/** A round trip of about 150 ms, in which some messages are much later. */
function jitter(): () => number {
  const dice = createDice('jitter')
  return () => dice.between(50, 100) + (dice.chance(0.03) ? 250 : 0)
}

describe('[R25] a network in which a validator', () => {
  let network: UnevenNetwork

  afterEach(async () => {
    for (const { failures } of network.nodes.running.values()) assert.deepEqual(failures, [])
    await network.stop()
  })

  async function open(circumstances: Partial<Circumstances> = {}): Promise<void> {
    network = new UnevenNetwork({ n: 4, voters: 100, ...circumstances })
    await network.open()
    await castAndSettle(4)
    network.resetFigures()
  }

  async function castAndSettle(count: number, gapMs = GAP_MS): Promise<void> {
    await network.cast(count, gapMs)
    await network.settle()
  }

  function assertLongestWait(limitMs: number): void {
    assert.ok(network.longestWaitMs < limitMs, `a ballot has waited ${network.longestWaitMs} ms`)
    assert.equal(network.failedRounds, 0)
  }

  describe('fails', () => {
    for (const [how, n, failed, blocks, limitMs] of [
      ['kill', 4, [2], 0, 500],
      ['kill', 4, [2], 3, 500],
      ['kill', 7, [3, 4], 1, 500],
      ['freeze', 4, [2], 0, 1200],
      ['freeze', 7, [3, 4], 3, 1300],
    ] as const)
      it(`waits under ${limitMs} ms after a ${how} of ${failed.length} of ${n}, ${blocks} blocks before the turn`, async () => {
        await open({ n })
        // At this rate, a proposer waits up to a second for a validator that lags.
        await castAndSettle(15)
        await network.castUntilTurn(failed[0], blocks)
        for (const index of failed) network[how](index)
        await castAndSettle(20)
        assertLongestWait(limitMs)
      })

    it('waits only once, and gives the validator its turns when it returns', async () => {
      await open()
      network.kill(2)
      await castAndSettle(10)
      network.resetFigures()
      await castAndSettle(12)
      assertLongestWait(200)

      network.revive(2)
      await network.nodes.run(2000)
      network.resetFigures()
      await castAndSettle(12)
      assert.deepEqual([network.failedRounds, network.proposers.size], [0, 4])
    })

    it('does not wait for a validator that is connected again, but does not sign yet', async () => {
      await open()
      network.kill(2)
      await castAndSettle(10)
      network.reconnect(2)
      await castAndSettle(10)
      assertLongestWait(500)
    })

    it('waits for one timeout while a running validator has release 0.10', async () => {
      await open({ older: [1] })
      await network.castUntilTurn(2)
      network.kill(2)
      await castAndSettle(10)
      assertLongestWait(4100)
    })
  })

  describe('only seems to fail', () => {
    function losesNoRound(circumstance: string, arrange: () => Promise<void>): void {
      it(`loses no round ${circumstance}`, async () => {
        await arrange()
        assert.equal(network.failedRounds, 0)
      })
    }

    async function stallNextProposer(): Promise<void> {
      const { nodes } = network
      const height = nodes.height(0)
      network.pause((height + 1) % nodes.genesis.validators.length, STALL_MS)
      await nodes.runUntil(() => nodes.height(0) > height, 10_000, 'the next block')
    }

    losesNoRound('at a round trip of 150 ms with jitter', async () => {
      await open({ travelMs: jitter() })
      await castAndSettle(30, 200)
    })

    for (const [circumstance, circumstances, cut, faulty] of [
      ['its links to two others close', {}, [0, 1], []],
      ['its last link is to a validator of release 0.10', { older: [3] }, [0, 1], []],
      ['it answers', {}, [], []],
      ['it is behind a sentry', { hidden: [2] }, [], []],
      ['a link closes, and a faulty validator closes another and lies', {}, [0, 3], [3]],
      ['it keeps one link of six, and two validators lie', { n: 7 }, [0, 1, 3, 5, 6], [5, 6]],
    ] as const)
      losesNoRound(`if it is late, and ${circumstance}`, async () => {
        await open(circumstances)
        network.proposalDelaysMs.set(2, 800)
        await network.castUntilTurn(2)
        for (const index of faulty) network.slander(index, 2)
        for (const index of cut) network.cut(index, 2)
        await castAndSettle(20)
      })

    losesNoRound('if two sites of two validators lose each other for a second', async () => {
      await open()
      await network.castUntilTurn(2)
      for (const index of [0, 1]) for (const other of [2, 3]) network.cut(index, other)
      await network.cast(10, GAP_MS)
      for (const index of [3, 2]) {
        network.reconnect(index)
        await network.cast(3, GAP_MS)
      }
      await network.settle()
    })

    for (const starved of [[2], [0, 1, 2, 3]])
      losesNoRound(`if ${starved.length} of 4 wait for a core again and again`, async () => {
        await open()
        const dice = createDice('starved')
        let isStarving = true
        const starve = (index: number): void => {
          const pauseMs = dice.between(0, dice.chance(0.1) ? 1500 : 500)
          if (!isStarving) return
          network.pause(index, pauseMs)
          network.nodes.clock.setTimer(pauseMs + dice.between(10, 50), () => starve(index))
        }
        starved.forEach(starve)
        await castAndSettle(30, 300)
        isStarving = false
      })

    losesNoRound('if it has answered slowly before', async () => {
      await open()
      for (const pauseMs of [800, 1500]) {
        await network.castUntilTurn(2)
        network.pause(2, pauseMs)
        await castAndSettle(40, 200)
      }
    })

    losesNoRound('while a sudden crowd of ballots keeps it busy', async () => {
      await open({ voters: 320 })
      await network.castUntilTurn(2)
      network.pause(2, STALL_MS)
      await castAndSettle(280, 0)
    })

    losesNoRound('while a transaction other than a ballot keeps it busy', async () => {
      await open()
      const { nodes } = network
      const opensAt = nodes.clock.now() + 60_000
      const draft = aDraft({
        uuid: 'BBBBBBBBBBBBBB',
        mandatoryTrustees: [],
        trustees: nodes.genesis.trustees.slice(0, 1),
        trusteeThreshold: 1,
        opensAt,
        closesAt: opensAt + 60_000,
      })
      await network.castUntilTurn(2)
      network.pause(2, STALL_MS)
      assert.equal(await nodes.submit(0, aPreparation(nodes.networkId, draft, aRoll(1)).draft), 'accepted')
      await castAndSettle(1)
    })

    losesNoRound('while a closing keeps it busy', async () => {
      await open({ openMs: 5000 })
      const { nodes, uuid } = network
      await nodes.run(nodes.record(0, uuid)!.draft.closesAt - 50 - nodes.clock.now())
      await stallNextProposer()
    })

    losesNoRound('while a count keeps it busy', async () => {
      await open({ n: 7, trustees: 2, openMs: 5000 })
      const { nodes, uuid } = network
      // Without its second trustee, the count never ends.
      network.kill(1)
      await nodes.runUntil(() => nodes.record(0, uuid)?.phase === 'decrypting', 10_000, 'the count')
      await nodes.run(3000)
      await nodes.runUntil(() => (nodes.height(0) + 1) % 7 === 3, 10_000, 'the turn')
      await nodes.run(50)
      await stallNextProposer()
    })

    losesNoRound('while it wakes up from a rest', async () => {
      await open({ openMs: 30 * 86_400_000 })
      const { nodes } = network
      await nodes.runUntil(() => nodes.running.get(0)!.node.isResting(), 3_600_000, 'a rest')
      await nodes.run(60_000)
      const proposer = (nodes.height(0) + 1) % 4
      network.pause(proposer === 0 ? 1 : proposer, STALL_MS)
      await castAndSettle(10)
    })
  })
})
