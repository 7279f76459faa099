import '../../../network/hosts/older-engines.ts'
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { tcp } from '@libp2p/tcp'
import { multiaddr } from '@multiformats/multiaddr'
import { createGossip, gossipService } from '../../../network/gossip/gossip.ts'
import { createHost } from '../../../network/hosts/libp2p-host.ts'
import { createNode } from '../../../network/hosts/libp2p-node.ts'
import { topicName } from '../../../network/names.ts'
import type { Tables } from '../../../network/patches/gossip-tables.ts'
import { MAX_DELIVERY_RECORDS, MAX_SEEN_IDS } from '../../../network/wire-limits.ts'

const networkId = new Uint8Array(32).fill(9)
const TOPIC = topicName(networkId, 'consensus')
const stops: (() => unknown)[] = []

function sized(...parts: Uint8Array[]): Buffer {
  const bytes = Buffer.concat(parts)
  const { length } = bytes
  return Buffer.concat([Buffer.from(length < 128 ? [length] : [(length & 127) | 128, length >> 7]), bytes])
}
const field = (number: number, ...parts: Uint8Array[]): Buffer =>
  Buffer.concat([Buffer.of((number << 3) | 2), sized(...parts)])
const SUBSCRIBE = sized(field(1, Buffer.of(8, 1), field(2, Buffer.from(TOPIC))))
const TOO_LONG = Buffer.of(255, 255, 255, 127)

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await sleep(5, undefined, { ref: false })
}

/** A host on the loopback address, and a guest that is connected to it. */
async function aPair() {
  let pubsub!: Parameters<typeof createGossip>[0] & Tables
  const over: typeof createGossip = (service, ...rest) => {
    pubsub = service as typeof pubsub
    return createGossip(service, ...rest)
  }
  const listen = ['/ip4/127.0.0.1/tcp/0']
  const host = await createHost(
    { networkId, privateKey: randomBytes(32), listen, bootstrap: [], gossip: true },
    { transports: [tcp()], gossip: { service: gossipService, over } },
  )
  host.subscribe('consensus', async () => 'ignore')
  await host.start()
  const { libp2p } = await createNode({
    networkId,
    privateKey: randomBytes(32),
    listen: [],
    transports: [tcp()],
    isDenied: () => false,
  })
  await libp2p.handle('/meshsub/1.2.0', () => undefined)
  await libp2p.start()
  stops.push(
    () => libp2p.stop(),
    () => host.stop(),
  )
  const connection = await libp2p.dial(multiaddr(host.addresses()[0]))
  const open = () => connection.newStream('/meshsub/1.2.0')
  return { pubsub, connection, open, subscribers: () => pubsub.getSubscribers(TOPIC).length }
}

describe('what gossip leaves behind', () => {
  afterEach(async () => {
    for (const stop of stops.splice(0)) await stop()
  })

  it('a peer that was removed cannot subscribe on an older stream', async () => {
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

  it('a peer that replaces its stream is heard from its first frame', async () => {
    const { open, subscribers } = await aPair()
    const older = await open()
    const newer = await open()
    await until(() => older.status !== 'open')
    newer.send(SUBSCRIBE)
    await until(() => subscribers() === 1)
  })

  it('a peer that ends its stream and then its connection is forgotten', async () => {
    const { pubsub, connection, open, subscribers } = await aPair()
    const stream = await open()
    stream.send(SUBSCRIBE)
    await until(() => subscribers() === 1)
    await stream.close()
    await connection.close()
    await until(() => pubsub.peers.size === 0 && subscribers() === 0)
  })

  it('the tables by message keep only their newest entries @long', async () => {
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
