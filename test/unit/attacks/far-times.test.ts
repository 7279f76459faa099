/**
 * Drafts of protocol versions 1 to 3 may have times that no calendar has, and a chain keeps them for good.
 */

import { strict as assert } from 'node:assert'
import { formatOf } from '../../../apps/desk/format.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { readLanguage, timeWriter } from '../../../apps/office/letters/language.ts'
import { clockTime, localTime } from '../../../apps/office/local-time.ts'
import { isoTime } from '../../../core/base/index.ts'
import { genesisFile } from '../../../core/ledger/index.ts'
import { MAX_TEXT_BYTES, MAX_TOTAL_WEIGHT } from '../../../core/ledger/limits.ts'
import type { Answerer } from '../../../network/index.ts'
import { endpointsOf } from '../../../node/http/endpoints.ts'
import { createMetrics } from '../../../node/metrics/metrics.ts'
import { createApi } from '../../../node/web/api/addresses.ts'
import { openReading } from '../../../node/web/api/reading.ts'
import { aDraft, aPreparation, aRoll } from '../../support/ledger/ledger-builders.ts'
import { aNodeNetwork, type NodeNetwork } from '../../support/node/node-network.ts'
import { throughOlderNode } from '../../support/node/older-node.ts'

const FAR = { opensAt: 9e15, closesAt: Number.MAX_SAFE_INTEGER }

/** Returns a network whose chain has a draft with these times, the longest name and the most weight. */
async function aNetworkWithFarDraft(): Promise<{ readonly network: NodeNetwork; readonly uuid: string }> {
  const network = aNodeNetwork(1, undefined, undefined, { protocolVersion: 3 })
  await network.start(0)
  const draft = aDraft({ ...FAR, name: '"\n\\'.padEnd(MAX_TEXT_BYTES, '$&'), description: '' })
  const prepared = aPreparation(network.networkId, draft, aRoll(2, [MAX_TOTAL_WEIGHT - 1n]), true)
  for (const one of [prepared.draft, ...prepared.chunks, ...prepared.signatures.slice(0, 2)])
    await throughOlderNode(network, 0, one)
  await network.run(5000)
  assert.equal(network.record(0, draft.uuid)?.phase, 'draft')
  return { network, uuid: draft.uuid }
}

describe('a draft with the time 9e15', () => {
  it('leaves the status, the health and the metrics of a node readable', async () => {
    const { network } = await aNetworkWithFarDraft()
    const { node, failures } = network.running.get(0)!
    const endpoints = [
      ...endpointsOf({ diagnostics: () => node.diagnostics(), vitals: () => node.vitals() }),
      createMetrics().endpointOf(node, network.disks[0]!),
    ]
    for (const { path, answer } of endpoints) assert.equal((await answer({})).status, 200, path)
    assert.deepEqual(failures, [])
    await network.stopAll()
  })

  it('leaves the addresses for software readable', async () => {
    const { network, uuid } = await aNetworkWithFarDraft()
    const transport = network.hub.transport('pages')
    await transport.start()
    const peer = await transport.dial(network.running.get(0)!.transport.addresses()[0]!)
    const answer: Answerer = (protocol, _, request, signal) =>
      transport.request(peer, protocol, request, signal)
    const { genesis, networkId } = network
    const api = createApi(await openReading({ genesis: genesisFile(genesis), networkId }, answer))
    for (const address of ['elections.json', 'elections.csv', `elections/${uuid}.json`]) {
      const { status, file } = await api(address, true)
      assert.equal(status, 200, address)
      assert.match(Buffer.from(file.content).toString(), /9999-12-31T23:59:59.999Z/)
    }
    await network.stopAll()
  })

  it('is written as a time by commands, the desk and letters, in every time zone', () => {
    for (const time of Object.values(FAR)) {
      const texts = [isoTime(time), localTime(time), clockTime(time), formatOf(TEXTS).time(time)]
      for (const zone of ['Pacific/Kiritimati', 'Pacific/Pago_Pago'])
        texts.push(formatOf(TEXTS).timeInZone(time, zone), timeWriter(readLanguage('en'), zone)(time))
      for (const text of texts) assert.match(text, /9999|10000/)
    }
  })
})
