import assert from 'node:assert/strict'
import { awaitUnlessAborted, createDeadline, iterateUntilAborted, sleep } from '../../../network/deadline.ts'
import { computeGossipMessageId } from '../../../network/hosts/gossip.ts'
import { MAX_ADDRESSES_PER_PEER } from '../../../network/limits.ts'
import { NetworkError } from '../../../network/network-error.ts'
import { createAddressBook } from '../../../network/peers/address-book.ts'
import { isWebSocket, omitWebSocketsIfPossible } from '../../../network/peers/addresses.ts'
import { networkIdHexPrefix, protocolId, topicName } from '../../../network/protocol-ids.ts'

const ID = Uint8Array.from({ length: 32 }, (_, index) => index)
const never = new Promise<never>(() => undefined)

describe('names on the wire', () => {
  it('hold the first 8 bytes of the network id', () => {
    assert.equal(networkIdHexPrefix(ID), '0001020304050607')
    assert.equal(protocolId(ID, 'status'), '/psephos/0001020304050607/status/2')
    assert.equal(topicName(ID, 'blocks'), 'psephos/0001020304050607/blocks/2')
    assert.equal(topicName(ID, 'transactions'), 'psephos/0001020304050607/transactions/2')
    assert.equal(protocolId(ID, 'submit'), '/psephos/0001020304050607/submit/2')
    assert.equal(protocolId(ID, 'transactions'), '/psephos/0001020304050607/transactions/1')
  })

  it('T15 differ between networks', () => {
    const other = ID.map((byte) => byte ^ 1)
    assert.notEqual(protocolId(ID, 'status'), protocolId(other, 'status'))
    assert.notEqual(topicName(ID, 'blocks'), topicName(other, 'blocks'))
  })
})

describe('addresses for pages', () => {
  it('are told from others, and left out where there are some', () => {
    const peer = `/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA`
    const tcp = `/ip4/192.0.2.1/tcp/7000${peer}`
    const pages = [
      `/ip4/192.0.2.1/tcp/7001/ws${peer}`,
      '/dns4/example.org/tcp/443/wss',
      '/dns4/a/tcp/443/tls/ws',
    ]
    for (const address of pages) assert.ok(isWebSocket(address), address)
    for (const address of [tcp, '/dns4/ws/tcp/1', 'ws://example.org/ws/', '/ws/?'])
      assert.ok(!isWebSocket(address), address)
    assert.deepEqual(omitWebSocketsIfPossible([...pages, tcp]), [tcp])
    assert.deepEqual(omitWebSocketsIfPossible(pages), pages)
  })
})

describe('the id of a gossiped message', () => {
  it('is 32 bytes that depend on the topic, the content, and where one ends', () => {
    const ids = [
      computeGossipMessageId('a', Uint8Array.of(1)),
      computeGossipMessageId('b', Uint8Array.of(1)),
      computeGossipMessageId('a', Uint8Array.of(2)),
      computeGossipMessageId('a', Uint8Array.of(1, 0)),
      computeGossipMessageId('ab', Uint8Array.of()),
      computeGossipMessageId('a', Uint8Array.of('b'.charCodeAt(0))),
    ]
    assert.equal(new Set(ids.map(String)).size, ids.length)
    assert.ok(ids.every(({ length }) => length === 32))
    assert.deepEqual(computeGossipMessageId('a', Uint8Array.of(1)), ids[0])
  })
})

describe('the address book', () => {
  it('has the newest address of a peer first, each once', () => {
    const book = createAddressBook()
    for (const address of ['/1', '/2', '/1']) book.add('a', address)
    assert.deepEqual(book.addressesOf('a'), ['/1', '/2'])
    assert.deepEqual(book.addressesOf('b'), [])
  })

  it('T32 keeps so many addresses of a peer, and so many peers', () => {
    const book = createAddressBook(2)
    for (let i = 0; i <= MAX_ADDRESSES_PER_PEER; i++) book.add('a', `/${i}`)
    assert.equal(book.addressesOf('a').length, MAX_ADDRESSES_PER_PEER)
    assert.equal(book.addressesOf('a').includes('/0'), false)
    book.add('b', '/b')
    book.add('a', '/again')
    book.add('c', '/c')
    assert.deepEqual(
      [book.addressesOf('a').length > 0, book.addressesOf('b'), book.addressesOf('c')],
      [true, [], ['/c']],
    )
  })
})

describe('a deadline', () => {
  const isCode =
    (code: NetworkError['code']) =>
    (error: NetworkError): boolean =>
      error.name === 'NetworkError' && error.code === code

  it('runs out when nobody restarts it', async () => {
    const deadline = createDeadline(5, 'a question')
    await assert.rejects(awaitUnlessAborted(never, deadline.signal), isCode('timeout'))
  })

  it('does not run while it is paused or after it was stopped', async () => {
    const paused = createDeadline(1, 'a question')
    paused.pause()
    const stopped = createDeadline(1, 'a question')
    stopped.stop()
    await sleep(5, new AbortController().signal)
    assert.deepEqual([paused.signal.aborted, stopped.signal.aborted], [false, false])
    paused.restart()
    await assert.rejects(awaitUnlessAborted(never, paused.signal), isCode('timeout'))
  })

  it('ends with its parent, as aborted or with the reason that a NetworkError gives', async () => {
    const parent = new AbortController()
    const deadline = createDeadline(1000, 'a question', parent.signal)
    parent.abort()
    await assert.rejects(awaitUnlessAborted(never, deadline.signal), isCode('aborted'))
    const ended = createDeadline(1000, 'a question', undefined, AbortSignal.abort())
    await assert.rejects(awaitUnlessAborted(never, ended.signal), isCode('aborted'))
    const reason = AbortSignal.abort(new NetworkError('stopped', 'the host stops'))
    await assert.rejects(
      awaitUnlessAborted(never, createDeadline(1000, 'a question', reason).signal),
      isCode('stopped'),
    )
  })

  it('lets a source go that hangs, without waiting for it', async () => {
    let isReturned = false
    const hanging: AsyncIterable<number> = {
      [Symbol.asyncIterator]: () => ({
        next: () => never,
        return: () => {
          isReturned = true
          return never
        },
      }),
    }
    const deadline = createDeadline(5, 'a question')
    await assert.rejects(async () => {
      for await (const _ of iterateUntilAborted(hanging, deadline.signal)) assert.fail()
    }, isCode('timeout'))
    assert.equal(isReturned, true)
  })

  it('ends a sleep early', async () => {
    const controller = new AbortController()
    const slept = sleep(60_000, controller.signal)
    controller.abort(new Error('enough'))
    await assert.rejects(slept, /enough/)
    await assert.rejects(sleep(60_000, AbortSignal.abort(new Error('before'))), /before/)
  })
})
