/** The places for requests, and how peers and hosts share them. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { type AddressInfo, createConnection, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { MAX_CONNECTIONS } from '../../../network/limits.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import { createRequestAdmission } from '../../../network/rpc/admission.ts'
import { RequestSlots, type SlotHolder } from '../../../network/rpc/request-slots.ts'
import type { Transport } from '../../../network/types.ts'
import { libp2p } from '../../support/contract/transport-libp2p.ts'
import { eventually } from '../../support/contract/transport-suite.ts'
import { LINUX, skipWithout } from '../../support/programs/needs.ts'

const STRANGERS = Array.from({ length: MAX_CONNECTIONS }, (_, i) => `stranger ${i}`)
const isPersistent = (peer: string): boolean => peer.endsWith('validator')

describe('admission', () => {
  it('T32 has so many places in all and for one peer, and gives them back', () => {
    const admission = createRequestAdmission({ ...PROTOCOL_LIMITS.status, streams: 3, streamsPerPeer: 2 })
    assert.deepEqual(
      ['a', 'a', 'a', 'b', 'c'].map((peer) => admission.enter(peer)),
      [true, true, false, true, false],
    )
    admission.leave('a')
    assert.equal(admission.enter('c'), true)
    admission.leave('b')
    assert.equal(admission.enter('a'), true)
    assert.equal(admission.enter('a'), false)
  })

  it('T32 has places for a validator although other peers hold all of theirs', () => {
    for (const limits of Object.values(PROTOCOL_LIMITS)) {
      const admission = createRequestAdmission(limits, isPersistent)
      const entered = STRANGERS.filter((peer) => admission.enter(peer))
      assert.equal(entered.length, limits.streams)
      const faulty = STRANGERS.filter(() => admission.enter('faulty validator'))
      assert.equal(faulty.length, limits.streamsPerPeer)
      assert.ok(admission.enter('honest validator'))
    }
  })
})

describe('a host that has all places for requests', () => {
  it('is found after any order of arrivals and departures', () => {
    const holders = new RequestSlots()
    const held: SlotHolder[] = []
    const countOf = (host: string): number => held.filter((one) => one.host === host).length
    for (let step = 1, draw = 1; step <= 2000; step++) {
      draw = (draw * 48_271) % 2_147_483_647
      if (draw % 2 === 0 && held.length > 0) holders.delete(held.splice(draw % held.length, 1)[0]!)
      else holders.add(held[held.push({ host: `host ${draw % 5}`, end: () => undefined }) - 1]!)
      const most = Math.max(0, ...held.map(({ host }) => countOf(host)))
      const lost = holders.evictRequestOfBusiestHost('host 0')
      assert.equal(holders.size, held.length)
      assert.equal(lost && countOf(lost.host), most > countOf('host 0') + 1 ? most : undefined)
      assert.equal(lost, lost && held.findLast(({ host }) => host === lost.host))
    }
  })

  const harness = libp2p('tcp', '/ip4/127.0.0.1/tcp/0')
  afterEach(() => harness.close())

  it('loses its newest one to another host, until both have about as many', () => {
    const admission = createRequestAdmission({ ...PROTOCOL_LIMITS.submit, streams: 5 })
    const ended: number[] = []
    const holders = [...'aaaaaabbba'].map((host, i) => ({ host, end: () => void ended.push(i) }))
    const entered = holders.flatMap((holder, i) => (admission.enter(`peer ${i}`, holder) ? i : []))
    assert.deepEqual(entered, [0, 1, 2, 3, 4, 6, 7])
    assert.deepEqual(ended, [4, 3])
    admission.leave('peer 4', holders[4])
    assert.equal(admission.enter('peer 5', holders[5]), false, 'a lost place is not given back again')
  })

  it('cannot keep out a client at another address', async function () {
    // Other systems have only one address for themselves.
    skipWithout(this, LINUX)
    const all = await harness.create(3)
    const [node, stranger, voter] = all as [Transport, Transport, Transport]
    const { streams, streamsPerPeer } = PROTOCOL_LIMITS['left-out']
    const strangers = [stranger, ...(await harness.create(streams / streamsPerPeer - 1))]
    const held: AbortSignal[] = []
    node.handle('left-out', async function* (from, _, signal, host = '') {
      if (from !== voter.self) await once(held[held.push(signal) - 1]!, 'abort')
      yield Buffer.from(host)
    })
    for (const one of [node, voter, ...strangers]) await one.start()
    const ask = async (one: Transport): Promise<string> => {
      let text = ''
      for await (const chunk of one.request(node.self, 'left-out', Uint8Array.of(1)))
        text += Buffer.from(chunk)
      return text
    }
    const address = node.addresses()[0]!
    for (const one of strangers) {
      await one.dial(address)
      for (let i = 0; i < streamsPerPeer; i++) ask(one).catch(() => undefined)
    }
    await eventually('all places are taken', () => held.length === streams)
    const port = Number(address.split('/')[4])
    const relay = createServer((socket) => {
      const onward = createConnection({ host: '127.0.0.1', port, localAddress: '127.0.0.2' })
      pipeline(socket, onward, socket, () => undefined)
    })
    await once(relay.listen(0, '127.0.0.1'), 'listening')
    try {
      await voter.dial(address.replace(`/${port}/`, `/${(relay.address() as AddressInfo).port}/`))
      assert.equal(await ask(voter), '127.0.0.2')
      assert.deepEqual(
        held.map(({ aborted }) => aborted),
        held.map((_, i) => i === streams - 1),
      )
    } finally {
      relay.close()
    }
  })
})
