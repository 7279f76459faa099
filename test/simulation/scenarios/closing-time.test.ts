/** When an election closes although a validator lies about the time, and although honest clocks are wrong. */
import { strict as assert } from 'node:assert'
import { awaitsCount, isBeforeClosing } from '../../../core/ledger/record/status.ts'
import type { Clock } from '../../../node/system/time/clock.ts'
import { aBallot, cast } from '../../support/ledger/ledger-builders.ts'
import {
  aNodeNetwork,
  anOpenElection,
  castThrough,
  electionAt,
  minHeight,
  type NodeNetwork,
} from '../../support/node/node-network.ts'

/** A clock of its own for one node: the network's, changed by `now`. */
function clockOf({ clock }: NodeNetwork, now: () => number): Clock {
  return {
    now,
    monotonic: () => clock.monotonic(),
    setTimer: (afterMs, callback) => clock.setTimer(afterMs, callback),
    pause: () => clock.pause(),
  }
}

describe('the closing time', () => {
  it('T30 is not moved by a validator that dates a block before it ten minutes later', async () => {
    const network = aNodeNetwork(4)
    const { clock } = network
    const [honest, faulty, ...others] = [0, 1, 2, 3]
    let stopsAt = Number.POSITIVE_INFINITY
    const stopped = clockOf(network, () => Math.min(clock.now(), stopsAt))
    for (let index = 0; index < 4; index++)
      await network.start(index, index === faulty ? { clock: stopped } : {})
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    const { uuid, draft } = await anOpenElection(network, 2)
    stopsAt = draft.closesAt - 1
    await castThrough(network, 0, uuid, 0, [[1, 0]])
    await network.runUntil(() => network.record(0, uuid)?.ballots === 1, 20_000, 'the ballot in time')
    // A quorum is missing while the election closes. Then a friend votes, and the faulty validator proposes
    // first.
    await network.run(draft.closesAt - 900 - clock.now())
    const away = [honest!, others[0]!]
    for (const index of away) await network.stop(index)
    await network.run(600_000)
    const late = aBallot(electionAt(network, faulty!, uuid), 1, [[0, 1]])
    assert.equal(await network.submit(faulty!, cast(late)), 'accepted')
    for (const index of away) await network.start(index)
    const hasClosed = (): boolean => awaitsCount(network.record(honest!, uuid))
    await network.runUntil(hasClosed, 60_000, 'the closing')
    assert.equal(network.record(honest!, uuid)?.ballots, 1)
    await network.stopAll()
  })

  it('comes, and ballots become final until then, while two of four clocks are a minute ahead', async () => {
    const network = aNodeNetwork(4)
    const { clock } = network
    let aheadMs = 0
    const wrong = clockOf(network, () => clock.now() + aheadMs)
    for (let index = 0; index < 4; index++) await network.start(index, index > 1 ? { clock: wrong } : {})
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    const { uuid, draft } = await anOpenElection(network, 2, 4, 120_000)
    aheadMs = 60_000
    // By the wrong clocks it closes in the middle of this.
    for (const voter of [0, 1]) {
      await network.run(voter * 60_000)
      await castThrough(network, 0, uuid, voter, [[1, 0]])
      await network.runUntil(() => network.record(0, uuid)?.ballots === voter + 1, 20_000, `ballot ${voter}`)
    }
    await network.run(draft.closesAt - clock.now())
    await network.runUntil(() => !isBeforeClosing(network.record(0, uuid)), 20_000, 'the closing')
    await network.stopAll()
  })

  it('comes, and so do blocks until then, although all clocks were set back by 20 seconds', async () => {
    const network = aNodeNetwork(4)
    let behindMs = 0
    const clock = clockOf(network, () => network.clock.now() - behindMs)
    for (let index = 0; index < 4; index++) await network.start(index, { clock })
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    const { uuid, draft } = await anOpenElection(network, 1, 4, 5000)
    behindMs = 20_000
    await castThrough(network, 0, uuid, 0, [[1, 0]])
    await network.runUntil(() => network.record(1, uuid)?.ballots === 1, 3000, 'the ballot')
    await network.run(draft.closesAt - clock.now())
    await network.runUntil(() => !isBeforeClosing(network.record(1, uuid)), 3000, 'the closing')
    await network.stopAll()
  })
})
