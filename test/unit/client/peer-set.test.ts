import { strict as assert } from 'node:assert'
import { ADDRESSES_MAX, BAN_MS, ENDING_REQUESTS } from '../../../client/limits.ts'
import { createPeerSet, type PeerQuery } from '../../../client/rpc/peer-set.ts'
import { createSemaphore } from '../../../client/rpc/semaphore.ts'
import { ok, refuse } from '../../../core/base/result.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { PeerName, Transport } from '../../../network/types.ts'
import { createMemoryHub } from '../../support/network/memory-hub.ts'

/** A transport whose peers all answer with their name; `names` maps an address to a peer. */
function aTransport(names: (address: string) => PeerName): {
  readonly transport: Transport
  readonly dialled: string[]
  readonly asked: PeerName[]
} {
  const dialled: string[] = []
  const asked: PeerName[] = []
  const transport: Transport = {
    ...createMemoryHub().transport('client'),
    peers: () => [],
    dial: async (address) => {
      dialled.push(address)
      return names(address)
    },
    request: async function* (peer) {
      asked.push(peer)
      yield new TextEncoder().encode(peer)
    },
  }
  return { transport, dialled, asked }
}

const question: PeerQuery<string> = {
  protocol: 'elections',
  request: new Uint8Array(0),
  chunksMax: 1,
  bytesMax: 100,
  check: ([chunk]) => ok(new TextDecoder().decode(chunk)),
}

describe("a client's peers", () => {
  it('counts two addresses of one peer as one', async () => {
    const { transport, asked } = aTransport((address) => address.slice(0, 1))
    const found = await createPeerSet(['a1', 'a2', 'b1'], transport, () => {}).query(question, 2)
    assert.deepEqual(
      found.answers.map(({ peer }) => peer),
      ['a', 'b'],
    )
    assert.deepEqual(asked, ['a', 'b'])
  })

  it('names the address of a silent peer once', async () => {
    const { transport } = aTransport((address) => {
      throw new Error(`${address}: the port is closed`)
    })
    const { silent } = await createPeerSet(['a'], transport, () => {}).query(question, 1)
    assert.deepEqual(silent, [{ peer: 'a', detail: 'the port is closed' }])
  })

  it('begins each query with the next peer where it is told to, and gives silent ones a new chance each time round', async () => {
    let isThere = false
    const { transport, asked } = aTransport((address) => {
      if (address === 'c' && !isThere) throw new Error('the port is closed')
      return address
    })
    const peers = createPeerSet(['a', 'b', 'c', 'd'], transport, () => {}, { rotates: true })
    const round = async (): Promise<string> => {
      const pairs: string[] = []
      for (let i = 0; i < 4; i++) {
        asked.length = 0
        await peers.query(question, 2)
        pairs.push(asked.join(''))
      }
      return pairs.join(' ')
    }
    assert.equal(await round(), 'ab bd da da')
    isThere = true
    assert.equal(await round(), 'ab bc cd da')
    const fixed = createPeerSet(['a', 'b', 'd'], transport, () => {})
    asked.length = 0
    for (let i = 0; i < 2; i++) await fixed.query(question, 2)
    assert.deepEqual(asked, ['a', 'b', 'a', 'b'])
  })

  it('asks for others once, where all that it knows are fewer than it needs', async () => {
    const { transport, asked } = aTransport((address) => address)
    let finds = 0
    const peers = createPeerSet(['a', 'b'], transport, () => {}, {
      more: async () => {
        finds++
        // Whoever looks for others asks those that there are.
        const { answers } = await peers.query(question, 4)
        return ['b', 'c', 'c', ...answers.map(({ value }) => `next to ${value}`)]
      },
    })
    await peers.query(question, 2)
    assert.equal(finds, 0)
    asked.length = 0
    const { answers } = await peers.query(question, 4)
    assert.deepEqual(
      answers.map(({ peer }) => peer),
      ['a', 'b', 'c', 'next to a'],
    )
    assert.equal((await peers.query(question, 9)).answers.length, 5)
    assert.equal(finds, 1)
  })

  it('forgets learned addresses that a validator has replaced, unless the search fails', async () => {
    const { transport } = aTransport((address) => address)
    const finds = [['b', 'c'], [], ['a', 'c', 'd']]
    const peers = createPeerSet(['a'], transport, () => {}, {
      rotates: true,
      more: async () => finds.shift()!,
    })
    for (const expected of ['abc', 'abc', 'acd']) {
      // A whole rotation allows the next search.
      for (const _ of 'abc') peers.addresses()
      await peers.learn()
      assert.equal(peers.addresses().toSorted().join(''), expected)
    }
  })

  it('asks no more peers than are enough', async () => {
    const { transport, asked } = aTransport((address) => address)
    await createPeerSet(['a', 'b', 'c'], transport, () => {}).query(question, 2)
    assert.deepEqual(asked, ['a', 'b'])
  })

  it('goes on to the next peer when one is silent, and asks the silent one after the others the next time', async () => {
    let isDown = true
    const { transport } = aTransport((address) => {
      if (address === 'a' && isDown) throw new Error('the port is closed')
      return address
    })
    const peers = createPeerSet(['a', 'b', 'c'], transport, () => {})
    const found = await peers.query(question, 2)
    assert.deepEqual(found.silent, [{ peer: 'a', detail: 'the port is closed' }])
    assert.equal(found.answers.length, 2)
    isDown = false
    const next = async (enough: number) => {
      return (await peers.query(question, enough)).answers.map(({ peer }) => peer)
    }
    assert.deepEqual(await next(2), ['b', 'c'])
    assert.deepEqual(await next(3), ['b', 'c', 'a'])
    assert.deepEqual(await next(1), ['a'], 'it has answered')
  })

  it('never asks again a peer whose response cannot be true', async () => {
    const { transport, asked } = aTransport((address) => address)
    const warnings: string[] = []
    const peers = createPeerSet(['a', 'b'], transport, (warning) => warnings.push(warning))
    const liar: PeerQuery<string> = {
      ...question,
      check: ([chunk]) =>
        new TextDecoder().decode(chunk) === 'a' ? refuse('bad-proof', 'a false proof') : ok('fine'),
    }
    await peers.query(liar, 2)
    const found = await peers.query(liar, 2)
    assert.deepEqual(found.lies, [{ peer: 'a', detail: 'a false proof' }])
    assert.deepEqual(asked, ['a', 'b', 'b'])
    assert.deepEqual(warnings, ['peer a is left out: a false proof'])
  })

  it('asks a banned peer again after a minute', async () => {
    const { transport } = aTransport((address) => address)
    let now = 5
    const peers = createPeerSet(['a'], transport, undefined, { now: () => now })
    peers.ban('a', 'a damaged block')
    now += BAN_MS - 1
    assert.equal((await peers.query(question, 1)).lies.length, 1)
    now += 1
    assert.equal((await peers.query(question, 1)).answers.length, 1)
  })

  it('takes answers up to their limits and not beyond', async () => {
    const { transport } = aTransport((address) => address)
    const exactly = { ...question, bytesMax: 1 }
    assert.equal((await createPeerSet(['a'], transport, () => {}).query(exactly, 1)).answers.length, 1)
    const less = { ...question, bytesMax: 0 }
    assert.equal((await createPeerSet(['a'], transport, () => {}).query(less, 1)).silent.length, 1)
    const fewer = { ...question, chunksMax: 0 }
    assert.equal((await createPeerSet(['a'], transport, () => {}).query(fewer, 1)).silent.length, 1)
  })

  it('keeps a bounded number of addresses', async () => {
    const { transport, dialled } = aTransport((address) => address)
    const many = Array.from({ length: ADDRESSES_MAX + 1 }, (_, i) => `peer-${i}`)
    await createPeerSet(many, transport, () => {}).query(question, many.length)
    assert.equal(dialled.length, ADDRESSES_MAX)
  })

  it('takes back the response of a peer that was found out by the response of another, and asks somebody else', async () => {
    const { transport, asked } = aTransport((address) => address)
    const warnings: string[] = []
    const peers = createPeerSet(['a', 'b', 'c', 'd'], transport, (warning) => warnings.push(warning))
    const finding = (find: () => void): PeerQuery<string> => ({
      ...question,
      check: ([chunk]) => {
        const name = new TextDecoder().decode(chunk)
        if (name === 'b') find()
        return ok(name)
      },
    })
    const doubted = await peers.query(
      finding(() => peers.discardResponse('a', 'does not say what it has')),
      2,
    )
    assert.deepEqual(
      doubted.answers.map(({ peer }) => peer),
      ['b', 'c'],
    )
    assert.deepEqual(doubted.silent, [{ peer: 'a', detail: 'does not say what it has' }])
    asked.length = 0
    await peers.query(question, 4)
    assert.deepEqual(asked, ['b', 'c', 'd', 'a'], 'the next time it is asked after the others')
    const others = createPeerSet(['a', 'b', 'c'], transport, (warning) => warnings.push(warning))
    const left = await others.query(
      finding(() => others.ban('a', 'was found out')),
      2,
    )
    assert.deepEqual(
      left.answers.map(({ peer }) => peer),
      ['b', 'c'],
    )
    assert.deepEqual(left.lies, [{ peer: 'a', detail: 'was found out' }])
    assert.deepEqual(warnings, ['peer a is left out: was found out'])
  })

  it('passes the signal of a query on to whom it asks', async () => {
    const { transport } = aTransport((address) => address)
    const signals: (AbortSignal | undefined)[] = []
    const listening: Transport = {
      ...transport,
      dial: async (address, signal) => {
        signals.push(signal)
        return address
      },
      request: async function* (_peer, _protocol, _request, signal) {
        signals.push(signal)
        yield new Uint8Array(1)
      },
    }
    const signal = AbortSignal.abort('given up')
    await createPeerSet(['a'], listening, () => {}).query({ ...question, signal }, 1)
    assert.deepEqual(
      signals.map((one) => one?.reason),
      ['given up', 'given up'],
    )
  })

  it('asks a hundred queries at once, although a peer answers only some at a time and refuses the others', async () => {
    const hub = createMemoryHub()
    const [client, peer] = [hub.transport('client'), hub.transport('peer')]
    let underWay = 0
    let most = 0
    peer.handle('election', async function* () {
      most = Math.max(most, ++underWay)
      await new Promise(setImmediate)
      underWay--
      yield new TextEncoder().encode('an election')
    })
    await Promise.all([client.start(), peer.start()])
    const peers = createPeerSet(peer.addresses(), client, () => {})
    const outcomes = await Promise.all(
      Array.from({ length: 100 }, () => peers.query({ ...question, protocol: 'election' }, 1)),
    )
    assert.deepEqual(
      outcomes.flatMap(({ silent }) => silent),
      [],
    )
    assert.equal(most, PROTOCOL_LIMITS.election.streamsPerPeer - ENDING_REQUESTS)
  })

  it('gives up a query that still waits for its turn, and goes on with the next one', async () => {
    const inTurn = createSemaphore()
    const stop = new AbortController()
    let end = (): void => {}
    const first = inTurn('a peer', 1, () => new Promise<void>((resolve) => (end = resolve)))
    const second = inTurn('a peer', 1, async () => assert.fail('it began'), stop.signal)
    const third = inTurn('a peer', 1, async () => 'third')
    stop.abort(new Error('given up'))
    await assert.rejects(second, /given up/)
    end()
    await first
    assert.equal(await third, 'third')
  })
})
