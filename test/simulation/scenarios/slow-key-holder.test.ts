/** Validators whose key holder answers late, as one in another process may. */
import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { unwrap } from '../../../core/base/result.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { decodePulse, type Pulse } from '../../../network/messages/pulse.ts'
import { MAX_UNSENT_PULSES, PULSE_INTERVAL_MS } from '../../../node/consensus/idle/limits.ts'
import { FAREWELL } from '../../../node/consensus/idle/pulses.ts'
import { ConsensusReactor } from '../../../node/consensus/reactor.ts'
import type { Signing } from '../../../node/keys/key-holder.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { withFaults } from '../../support/network/faulty-transport.ts'
import { aNodeNetwork, nameOf } from '../../support/node/node-network.ts'

const MINUTE_MS = 60_000

/** Starts four validators. The first one's signatures of one kind wait until the test releases them. */
async function aNetworkHolding(request: 'signPulse' | 'signStatement') {
  const network = aNodeNetwork(4, SILENT, undefined, { protocolVersion: NEWEST_VERSION, heartbeatMs: 10_000 })
  const releases: (() => void)[] = []
  const sent = { votes: 0, pulses: [] as Pulse[] }
  const hold = (signing: Signing): Signing => new Promise((resolve) => releases.push(() => resolve(signing)))

  const inner = network.hub.transport(nameOf(0))
  const transport = withFaults(inner, {
    onPublish: async (topic, payload) => {
      if (topic === 'consensus') sent.votes += 1
      if (topic === 'pulses') sent.pulses.push(unwrap(decodePulse(payload)))
    },
  })
  await network.start(0, {
    transport,
    wrapKeyHolder: (holder) =>
      request === 'signPulse'
        ? { ...holder, signPulse: (...asked) => hold(holder.signPulse(...asked)) }
        : { ...holder, signStatement: (...asked) => hold(holder.signStatement(...asked)) },
  })
  for (const index of [1, 2, 3]) await network.start(index)
  return { network, releases, sent }
}

describe('a validator with a slow key holder', () => {
  it('votes while a limited number of pulses wait, and sends them in order with the farewell last', async () => {
    const { network, releases, sent } = await aNetworkHolding('signPulse')
    await network.run(8 * MINUTE_MS)
    assert.deepEqual([releases.length, sent.pulses.length], [MAX_UNSENT_PULSES, 0])
    assert.equal(network.disks[0]!.lastSigned.lastSlot()?.height, network.height(1))

    const releaseLastFirst = async (): Promise<void> => {
      await network.run(0)
      for (const release of releases.splice(0).reverse()) {
        release()
        await network.run(0)
      }
    }
    await releaseLastFirst()
    const stopping = network.stop(0)
    // The next pulse falls due while the farewell waits.
    await network.run(PULSE_INTERVAL_MS - 1)
    await releaseLastFirst()
    await stopping

    const sequences = sent.pulses.map(({ sequence }) => sequence)
    assert.deepEqual(
      sequences,
      sequences.toSorted((a, b) => a - b),
    )
    assert.deepEqual([sequences.length, sent.pulses.at(-1)?.awakeUntil], [MAX_UNSENT_PULSES + 1, FAREWELL])
    await network.stopAll()
  })

  it('sends no vote whose signature comes after it was told to stop', async () => {
    const { network, releases, sent } = await aNetworkHolding('signStatement')
    await network.runUntil(() => releases.length > 0, MINUTE_MS, 'a request for a vote')
    const stopping = network.stop(0)
    await network.run(0)
    for (const release of releases) release()
    await stopping

    assert.deepEqual([releases.length, sent.votes], [1, 0])
    await network.stopAll()
  })

  it('sends no vote while voting is forbidden, even if it has asked for the signature before', async () => {
    const start = mock.method(ConsensusReactor.prototype, 'start')
    const { network, releases, sent } = await aNetworkHolding('signStatement').finally(() =>
      start.mock.restore(),
    )
    const consensus = start.mock.calls[0]!.this as ConsensusReactor
    await network.runUntil(() => releases.length > 0, MINUTE_MS, 'a request for a vote')
    const runReleasing = async (): Promise<void> => {
      do {
        for (const release of releases.splice(0)) release()
        await network.run(0)
      } while (releases.length > 0)
    }

    consensus.setMayAct(false)
    await runReleasing()
    assert.equal(sent.votes, 0)

    consensus.setMayAct(true)
    await network.runUntil(() => releases.length > 0, MINUTE_MS, 'a further request')
    await runReleasing()
    assert.ok(sent.votes > 0)
    await network.stopAll()
  })
})
