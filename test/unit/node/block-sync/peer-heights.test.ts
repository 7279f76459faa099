import { strict as assert } from 'node:assert'
import { STATUS_SILENCE_MS } from '../../../../node/block-sync/limits.ts'
import { PeerHeights } from '../../../../node/block-sync/peer-heights.ts'
import { instrumentTransport } from '../../../../node/monitoring/metrics/events.ts'
import { Instruments } from '../../../../node/monitoring/metrics/instruments.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { createMemoryHub } from '../../../support/network/memory-hub.ts'

describe('since when a peer answers', () => {
  const scene = () => {
    const clock = createManualClock(0)
    const peerHeights = new PeerHeights({ clock, transport: createMemoryHub().transport('one') })
    const answer = (): void => peerHeights.noteStatus('peer', { height: 7, time: 0 }, 0)
    return { clock, peerHeights, answer }
  }

  it('is its first answer, as long as it gives each', async () => {
    const { clock, peerHeights, answer } = scene()
    assert.equal(peerHeights.peerResponsiveSince('peer'), undefined)
    await clock.advance(1000)
    answer()
    await clock.advance(STATUS_SILENCE_MS)
    answer()
    assert.equal(peerHeights.peerResponsiveSince('peer'), 1000)
  })

  it('begins anew after a question without an answer, and after a long time without questions', async () => {
    const { clock, peerHeights, answer } = scene()
    answer()
    peerHeights.noteUnansweredPoll('peer')
    assert.equal(peerHeights.peerResponsiveSince('peer'), undefined)
    await clock.advance(2000)
    answer()
    assert.equal(peerHeights.peerResponsiveSince('peer'), 2000)
    await clock.advance(STATUS_SILENCE_MS + 1)
    answer()
    assert.equal(peerHeights.peerResponsiveSince('peer'), 2000 + STATUS_SILENCE_MS + 1)
  })
})

describe('T32 the peers that are asked for final blocks', () => {
  it('begin with the validators, also with metrics on', async () => {
    const [clock, hub] = [createManualClock(0), createMemoryHub()]
    const isPersistent = (peer: string): boolean => peer.endsWith('validator')
    const transport = Object.assign(hub.transport('us'), { isPersistent })
    await transport.start()
    for (const name of ['a stranger', 'another stranger', 'faulty validator', 'honest validator'])
      await hub.transport(name).start()
    const peerHeights = new PeerHeights({
      clock,
      transport: instrumentTransport(transport, new Instruments()),
    })
    peerHeights.assumeAllPeersReached(1)
    const first = peerHeights.listPeersAbove(0).slice(0, 2)
    assert.deepEqual(
      first.map(({ peer }) => isPersistent(peer)),
      [true, true],
    )
  })
})
