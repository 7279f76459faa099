import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { tcp } from '@libp2p/tcp'
import { multiaddr } from '@multiformats/multiaddr'
import { createGossip, createGossipService } from '../../../network/hosts/gossip.ts'
import { createLibp2pHost } from '../../../network/hosts/libp2p-host.ts'
import type { GossipTables } from '../../../network/patches/gossip-tables.ts'
import { topicName } from '../../../network/protocol-ids.ts'
import { MAX_DELIVERY_RECORDS, MAX_SEEN_IDS } from '../../../network/wire-limits.ts'
import { LOOPBACK, localNodes, NETWORK_ID } from '../../support/network/local-nodes.ts'
import { field, sized } from '../../support/network/protobuf.ts'

const TOPIC = topicName(NETWORK_ID, 'consensus')
const SUBSCRIBE = sized(field(1, Buffer.of(8, 1), field(2, Buffer.from(TOPIC))))
const TOO_LONG = Buffer.of(255, 255, 255, 127)

const message = (topic: string, data: Uint8Array): Buffer =>
  field(2, field(2, data), field(4, Buffer.from(topic)))

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await sleep(5, undefined, { ref: false })
}

describe('the tables of gossip', () => {
  const start = localNodes()
  const stops: (() => unknown)[] = []
  afterEach(async () => {
    for (const stop of stops.splice(0)) await stop()
  })

  /** A host on the loopback address, and a guest that is connected to it. */
  async function aPair() {
    let pubsub!: Parameters<typeof createGossip>[0] & GossipTables
    const over: typeof createGossip = (service, ...rest) => {
      pubsub = service as typeof pubsub
      return createGossip(service, ...rest)
    }
    const host = await createLibp2pHost(
      { networkId: NETWORK_ID, privateKey: randomBytes(32), listen: [LOOPBACK], bootstrap: [], gossip: true },
      { transports: [tcp()], gossip: { createService: createGossipService, createGossip: over } },
    )
    const heard: Uint8Array[] = []
    host.subscribe('consensus', async (_from, payload) => {
      heard.push(payload)
      return 'ignore'
    })
    await host.start()
    stops.push(() => host.stop())
    const { libp2p } = await start()
    await libp2p.handle('/meshsub/1.2.0', () => undefined)
    const connection = await libp2p.dial(multiaddr(host.addresses()[0]))
    const open = () => connection.newStream('/meshsub/1.2.0')
    return { pubsub, connection, open, heard, subscribers: () => pubsub.getSubscribers(TOPIC).length }
  }

  it('take no subscription on an older stream of a peer that was removed', async () => {
    const { pubsub, open, subscribers } = await aPair()
    const older = await open()
    const newer = await open()
    newer.send(SUBSCRIBE)
    await until(() => subscribers() === 1)
    newer.send(TOO_LONG)
    await until(() => pubsub.peers.size === 0)
    if (older.status === 'open') older.send(SUBSCRIBE)
    await until(() => older.status !== 'open' || subscribers() > 0)
    assert.equal(subscribers(), 0)
    assert.equal(pubsub.score.scoreCache.size, 0)
  })

  it('take the first frame of a peer that replaces its stream', async () => {
    const { open, subscribers } = await aPair()
    const older = await open()
    const newer = await open()
    await until(() => older.status !== 'open')
    newer.send(SUBSCRIBE)
    await until(() => subscribers() === 1)
  })

  it('forget a peer that ends its stream and then its connection', async () => {
    const { pubsub, connection, open, subscribers } = await aPair()
    const stream = await open()
    stream.send(SUBSCRIBE)
    await until(() => subscribers() === 1)
    await stream.close()
    await connection.close()
    await until(() => pubsub.peers.size === 0 && subscribers() === 0)
  })

  it('keep a message without the frame that brought it', async () => {
    const { open, heard } = await aPair()
    const stream = await open()
    stream.send(sized(message('other', new Uint8Array(10_000)), message(TOPIC, new Uint8Array(100))))
    await until(() => heard.length === 1)
    assert.equal(heard[0]!.buffer.byteLength, 100)
  })

  it('keep no message of the topic by which validators say that they are direct', async () => {
    const { pubsub, open, heard } = await aPair()
    const stream = await open()
    stream.send(sized(message(topicName(NETWORK_ID, 'direct'), Buffer.of(1)), message(TOPIC, Buffer.of(2))))
    await until(() => heard.length === 1)
    assert.equal(pubsub.seenCache.entries.size, 1)
  })

  it('keep only the newest entries about messages', async () => {
    const { score, seenCache } = (await aPair()).pubsub
    for (let i = 0; i <= MAX_SEEN_IDS; i++) {
      score.deliveryRecords.ensureRecord(String(i))
      seenCache.put(String(i))
    }
    assert.equal(score.deliveryRecords.records.size, MAX_DELIVERY_RECORDS)
    for (const table of [score.deliveryRecords.records, seenCache.entries])
      assert.deepEqual([table.has('0'), table.has(String(MAX_SEEN_IDS))], [false, true])
  })
})
