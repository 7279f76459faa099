import { strict as assert } from 'node:assert'
import { LOAD_POLL_MS, LOAD_QUIET_MS } from '../../../../apps/cli/limits.ts'
import { followBlocks } from '../../../../apps/cli/load/follow.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { aHub, aPeer, type PeerView, viewOf } from '../../../support/client/certified-peers.ts'
import { createClient } from '../../../support/client/client.ts'
import { aChain, extend } from '../../../support/ledger/ledger-builders.ts'

describe('a load that reads from one peer', () => {
  it('goes on with another one when that peer has no new blocks, and with the first when the other stops', async () => {
    const chain = aChain()
    extend(chain, [])
    const views: Record<'one' | 'two', PeerView> = { one: viewOf(chain), two: viewOf(chain) }
    const { hub, transport } = await aHub()
    const one = await aPeer(hub, 'one', () => views.one)
    const two = await aPeer(hub, 'two', () => views.two)
    const trust = { genesis: chain.genesis, networkId: chain.networkId }
    const client = createClient({ trust, peers: [one.address, two.address] }, { transport })
    const clock = createManualClock(0)
    const stop = new AbortController()
    const heights: number[] = []
    const looks = { from: 1, blockIntervalMs: 0, lookMs: LOAD_POLL_MS }
    const following = followBlocks(looks, { client, clock, signal: stop.signal }, ({ height }) =>
      heights.push(height),
    )
    const until = async (height: number): Promise<number> => {
      const from = clock.monotonic()
      while (!heights.includes(height) && clock.monotonic() < from + 10 * LOAD_QUIET_MS)
        await clock.advance(LOAD_POLL_MS)
      return clock.monotonic() - from
    }
    await until(1)
    extend(chain, [])
    views.two = viewOf(chain)
    const tookMs = await until(2)
    assert.ok(tookMs >= LOAD_QUIET_MS / 2 && tookMs <= LOAD_QUIET_MS + 2 * LOAD_POLL_MS, `${tookMs} ms`)
    extend(chain, [])
    views.one = viewOf(chain)
    await two.transport.stop()
    assert.ok((await until(3)) <= 2 * LOAD_POLL_MS)
    stop.abort()
    await clock.advance(LOAD_POLL_MS)
    await following
    assert.deepEqual(heights, [1, 2, 3])
  })
})
