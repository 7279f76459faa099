/** A firewall between two hosts forgets their connection, or one host is only slow. Only one host can dial. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
// This loads Node.js' HTTP before timers are mocked.
import 'node:http'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { mock } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { LATE_ANSWER_MS, PING_INTERVAL_MS } from '../../../network/limits.ts'
import type { Libp2pTransport } from '../../../network/peers/host.ts'
import type { Topic } from '../../../network/types.ts'
import { eventually } from '../../support/contract/transport-suite.ts'

const TOPICS: readonly Topic[] = ['transactions', 'consensus', 'pulses']
const REPLACED = 'dead connection replaced'

interface Host {
  readonly transport: Libp2pTransport
  readonly log: string[]
  /** The first byte of each message that has arrived. */
  readonly received: number[]
}

describe('a connection through a firewall', () => {
  const stops: (() => unknown)[] = []
  // The regular pings, which would close a silent connection, run only if a test says so.
  beforeEach(() => mock.timers.enable({ apis: ['setInterval'] }))
  afterEach(async () => {
    await Promise.all(stops.splice(0).map((stop) => stop()))
    mock.timers.reset()
  })

  async function aHost(listen: readonly string[], isOlderRelease = false): Promise<Host> {
    const [log, received]: [string[], number[]] = [[], []]
    const options = { networkId: new Uint8Array(32), listen, bootstrap: [], gossip: true }
    const transport = await createLibp2pTransport({ ...options, log: (message) => log.push(message) })
    for (const topic of TOPICS)
      transport.subscribe(topic, async (_, [first = 0]) => {
        received.push(first)
        return 'accept'
      })
    if (!isOlderRelease) transport.handle('links', async function* () {})
    stops.push(() => transport.stop())
    await transport.start()
    return { transport, log, received }
  }

  async function untilGossipArrives(from: Host, to: Host): Promise<void> {
    const before = to.received.length
    while (to.received.length === before) {
      await from.transport.publish('pulses', Uint8Array.of(0, ...crypto.getRandomValues(new Uint8Array(8))))
      await wait(50)
    }
  }

  async function aPair({ isOlderRelease = false } = {}) {
    const [inside, outside] = [await aHost([]), await aHost(['/ip4/127.0.0.1/tcp/0'], isOlderRelease)]
    const address = outside.transport.addresses()[0]!
    const port = /(?<=tcp\/)\d+/.exec(address)![0]
    const links: (readonly [Socket, Socket])[] = []
    let isHeld = false
    const carry = ([near, far]: readonly [Socket, Socket]): unknown => near.pipe(far).pipe(near)
    const block = (): void => {
      for (const socket of links.flat()) socket.unpipe()
    }
    const firewall = createServer((near) => {
      const link = [near, connect(Number(port), '127.0.0.1')] as const
      for (const socket of link) socket.on('error', () => undefined)
      links.push(link)
      if (!isHeld) carry(link)
    }).listen(0, '127.0.0.1')
    await once(firewall, 'listening')
    stops.push(() => [firewall.close(), links.flat().map((socket) => socket.destroy())])

    const through = address.replace(`tcp/${port}`, `tcp/${(firewall.address() as AddressInfo).port}`)
    inside.transport.setPersistentPeers([through])
    await untilGossipArrives(inside, outside)
    await untilGossipArrives(outside, inside)
    return {
      inside,
      outside,
      links,
      forget: block,
      /** Delays all bytes, also those of new connections, until the returned function is called. */
      hold: (): (() => void) => {
        isHeld = true
        block()
        return () => {
          isHeld = false
          links.forEach(carry)
        }
      },
    }
  }

  it('is replaced, and the ballot arrives that was written into it', async () => {
    const { inside, outside, forget } = await aPair()
    forget()
    await inside.transport.publish('transactions', Uint8Array.of(7))

    await eventually('the ballot arrives', () => outside.received.includes(7))
    await untilGossipArrives(outside, inside)
    for (const { log } of [inside, outside]) {
      assert.ok(log.includes(REPLACED))
      assert.ok(!log.includes('peer disconnected'))
    }
  })

  it('is replaced after a regular ping, if nothing waits', async () => {
    const { inside, outside, forget } = await aPair()
    forget()
    mock.timers.tick(PING_INTERVAL_MS)
    await eventually('both ends replace it', () =>
      [inside, outside].every(({ log }) => log.includes(REPLACED)),
    )
    await untilGossipArrives(outside, inside)
  })

  it('lasts if the peer is only slow', async () => {
    const { inside, outside, links, hold } = await aPair()
    const [peer] = inside.transport.peers()
    const release = hold()
    await inside.transport.publish('transactions', Uint8Array.of(7))
    await eventually('the host dials again', () => links.length > 1)
    await wait(LATE_ANSWER_MS)
    release()

    await eventually('the further connection ends', () => links[1]![0].destroyed)
    await eventually('the ballot arrives', () => outside.received.includes(7))
    assert.deepEqual(inside.transport.peers(), [peer])
    assert.ok(!links[0]![0].destroyed)
    assert.ok(![...inside.log, ...outside.log].includes(REPLACED))
  })

  it('is not examined after a pulse, or if the peer is an older release, which a long upload leaves silent', async () => {
    const [resting, older] = [await aPair(), await aPair({ isOlderRelease: true })]
    resting.forget()
    older.forget()
    await resting.inside.transport.publish('pulses', Uint8Array.of(7))
    await older.inside.transport.publish('transactions', Uint8Array.of(7))
    await wait(4 * LATE_ANSWER_MS)
    assert.deepEqual([resting.links.length, older.links.length], [1, 1])
  })
})
