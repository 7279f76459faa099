import { strict as assert } from 'node:assert'
import type { ProtocolStatus } from '../../../../../node/chain/protocol-upgrade.ts'
import { Instruments } from '../../../../../node/monitoring/metrics/instruments.ts'
import { createGaugeUpdater } from '../../../../../node/monitoring/metrics/readings.ts'
import { readSamples } from '../../../../support/node/metrics.ts'
import { aRunningNetwork } from '../../../../support/node/node-network.ts'

describe('what is read of a node', () => {
  it('tells that a protocol was decided on which this release does not know, and how much time is left', async () => {
    const network = await aRunningNetwork(1)
    const { node } = network.running.get(0)!
    const instruments = new Instruments()
    const read = createGaugeUpdater(instruments)
    const protocolAt = async (protocol: ProtocolStatus): Promise<Readonly<Record<string, number>>> => {
      read({
        report: { ...node.diagnostics(), protocol },
        vitals: node.vitals(),
        queues: [],
        elections: [],
        signedHeight: undefined,
      })
      const samples = readSamples(await instruments.registry.metrics())
      return Object.fromEntries(
        samples
          .filter(({ name }) => name.startsWith('psephos_protocol_'))
          .map(({ name, value }) => [name.replace('psephos_protocol_', ''), value]),
      )
    }
    const now = { version: 1, knownTo: 1 }
    assert.deepEqual(await protocolAt(now), { version: 1, decided_version: 1, known_version: 1 })
    const upgrade = { version: 2, from: 100, blocksLeft: 90, aboutMs: 90_000, isKnown: false }
    assert.deepEqual(await protocolAt({ ...now, upgrade }), {
      version: 1,
      decided_version: 2,
      known_version: 1,
      upgrade_seconds: 90,
    })
    await network.stopAll()
  })
})
