import assert from 'node:assert/strict'
import type { MultiaddrConnection } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { raceStaggered } from '../../../network/peers/happy-eyeballs.ts'
import {
  createPerHostHandshakeLimit,
  hostOfMultiaddr,
  pickConnectionToPrune,
} from '../../../network/sockets/connection-pruning.ts'

describe('room for newcomers', () => {
  const guest = (host: string, usedAt: number, isPersistent = false) => ({ host, usedAt, isPersistent })

  it('comes from the peer that was of no use for longest, and never from a kept one', () => {
    const guests = [guest('a', 1, true), guest('b', 3), guest('c', 2), guest('d', 4)]
    assert.equal(pickConnectionToPrune(guests, 2), guests[2])
    assert.equal(pickConnectionToPrune([guest('a', 1, true)], 2), undefined)
  })

  it('comes from a host with more than its share first, however busy it is', () => {
    const crowd = [guest('a', 8), guest('a', 7), guest('a', 9)]
    const guests = [guest('b', 1), ...crowd]
    assert.equal(pickConnectionToPrune(guests, 3), guests[0])
    assert.equal(pickConnectionToPrune(guests, 2), crowd[1])
  })

  it('takes an IPv6 network of 64 bits for one host', () => {
    const host = (address: string): string => hostOfMultiaddr(multiaddr(address))
    assert.equal(host('/ip4/192.0.2.1/tcp/1'), '192.0.2.1')
    assert.equal(host('/ip6/2001:db8::1/tcp/1'), host('/ip6/2001:db8:0:0:5:6:7:8/tcp/1/ws'))
    assert.notEqual(host('/ip6/2001:db8::1/tcp/1'), host('/ip6/2001:db8:0:1::1/tcp/1'))
    assert.notEqual(host('/ip6/::1/tcp/1'), host('/ip6/2001:db8::1/tcp/1'))
  })

  it('T32 is kept at the door: silent connections of one host leave places for others', () => {
    const connection = (host: string): MultiaddrConnection =>
      Object.assign(new EventTarget(), {
        remoteAddr: multiaddr(`/ip4/${host}/tcp/1`),
      }) as unknown as MultiaddrConnection
    const door = createPerHostHandshakeLimit(2)
    const [first, second] = [connection('192.0.2.1'), connection('192.0.2.1')]
    const enters = (host: string): boolean => door.enter(connection(host))
    assert.deepEqual([door.enter(first), door.enter(second)], [true, true])
    assert.deepEqual([enters('192.0.2.1'), enters('192.0.2.2')], [false, true])
    door.pass(first)
    assert.deepEqual([enters('192.0.2.1'), enters('192.0.2.1')], [true, false])
    second.dispatchEvent(new Event('close'))
    assert.equal(enters('192.0.2.1'), true)
  })
})

describe('the first answer of several addresses', () => {
  const never = (signal: AbortSignal): Promise<never> =>
    new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))

  it('is taken, and the others are given up', async () => {
    const given: string[] = []
    const answer = await raceStaggered(
      ['silent', 'dead', 'good', 'late'],
      1,
      new AbortController().signal,
      (target, signal) => {
        signal.addEventListener('abort', () => given.push(target))
        if (target === 'silent') return never(signal)
        return target === 'dead' ? Promise.reject(new Error('refused')) : Promise.resolve(target)
      },
    )
    assert.equal(answer, 'good')
    assert.deepEqual(given, ['silent'])
  })

  it('fails with all errors, or with the reason of whoever gives up', async () => {
    const { signal } = new AbortController()
    const refuse = (target: string): Promise<never> => Promise.reject(new Error(target))
    await assert.rejects(raceStaggered(['a', 'b'], 1, signal, refuse), (error: AggregateError) => {
      assert.deepEqual(error.errors.map(String), ['Error: a', 'Error: b'])
      return true
    })
    const enough = AbortSignal.timeout(5)
    await assert.rejects(
      raceStaggered(['a'], 1, enough, (_, one) => never(one)),
      { name: 'TimeoutError' },
    )
  })
})
