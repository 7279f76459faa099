/** How the server of the pages shares answers, places and memory among its visitors. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { mock } from 'node:test'
import type { HttpResponder } from '../../../network/http/responses.ts'
import { MAX_CAST_WAIT_MS, MAX_HOLD_MS } from '../../../network/limits.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { Protocol } from '../../../network/types.ts'
import { SUBMISSION_PATIENCE_MS } from '../../../node/mempool/limits.ts'
import { QUEUE_PATIENCE_MS } from '../../../node/system/limits.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { WebRpc } from '../../../node/web/rpc.ts'
import { RPC_QUEUES } from '../../../node/web-link/limits.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { assertShows } from '../../support/doors/outcomes.ts'
import { aBridge, type TestBridge } from '../../support/node/bridge.ts'

/** Returns a promise that resolves when `arrive` has been called `count` times. */
function aGathering(count: number): { readonly isFull: Promise<void>; arrive(): void } {
  let onFull = (): void => undefined
  let missing = count
  const isFull = new Promise<void>((resolve) => (onFull = resolve))
  return { isFull, arrive: () => void (--missing === 0 && onFull()) }
}

describe("the queries of the pages' visitors", () => {
  let listener: Awaited<ReturnType<typeof startHttpListener>>
  let bridge: TestBridge
  let rpc: WebRpc
  afterEach(async () => {
    await listener.close()
    bridge.close()
  })

  /** Serves these answers at `/PROTOCOL/HOST`. Returns a promise for the end of each response. */
  async function serve(answer: HttpResponder): Promise<Promise<unknown>[]> {
    bridge = aBridge(answer)
    rpc = new WebRpc(bridge)
    const closed: Promise<unknown>[] = []
    listener = await startHttpListener('127.0.0.1:0', undefined, (call) => {
      closed.push(new Promise<void>((resolve) => call.onClose(resolve)))
      const [, protocol, host] = call.url.split('/')
      void rpc.serve(protocol as Protocol, host!, call)
    })
    return closed
  }

  const post = (path: string): Promise<Response> =>
    fetch(`http://127.0.0.1:${listener.port}/${path}`, { method: 'POST', body: 'a' })

  for (const [what, protocol, isRefused] of [
    ['list of acts', 'acts', false],
    ['refusal of a block', 'light', true],
  ] as const)
    it(`are not answered with an earlier ${what}`, async () => {
      let height = 1
      await serve(async function* () {
        if (height === 1 && isRefused) throw new NetworkError('refused', 'answer 1')
        yield Buffer.from(`answer ${height}`)
      })
      const ask = async (): Promise<string> => (await post(`${protocol}/visitor`)).text()
      assertShows(await ask(), 'answer 1')
      height++
      assertShows(await ask(), 'answer 2')
    })

  it('share a response until the next block', async () => {
    let reads = 0
    await serve(async function* () {
      yield Buffer.from(`answer ${++reads}`)
    })
    const ask = async (): Promise<string> => (await post('election/visitor')).text()
    for (const answer of await Promise.all([ask(), ask()])) assertShows(answer, 'answer 1')
    rpc.clearSharedResponses()
    assertShows(await ask(), 'answer 2')
  })

  it('take no place of other queries or hosts while they wait for envelopes', async () => {
    const { atOncePerHost } = RPC_QUEUES.envelopes
    const held: (() => void)[] = []
    let onFull = (): void => undefined
    const full = new Promise<void>((resolve) => (onFull = resolve))
    await serve(async function* (protocol, host) {
      if (protocol === 'envelopes' && host === 'stranger')
        await new Promise<void>((resolve) => held.push(resolve) === atOncePerHost && onFull())
      yield Uint8Array.of(1)
    })
    const ask = async (path: string): Promise<number> => (await post(path)).status
    const flood = Array.from({ length: atOncePerHost }, () => ask('envelopes/stranger'))
    await full
    assert.deepEqual([await ask('ballot/stranger'), await ask('envelopes/voter')], [200, 200])
    for (const release of held) release()
    await Promise.all(flood)
  })

  it('are all answered if 500 telephones at one address wait, read and cast together', async () => {
    const telephones = 500
    const crowd = { watch: aGathering(telephones), cast: aGathering(telephones) }
    await serve(async function* (protocol) {
      // The node holds each watch until all ballots have come, and these share one block.
      if (protocol === 'watch' || protocol === 'cast') crowd[protocol].arrive()
      if (protocol !== 'voter') await crowd.cast.isFull
      yield Uint8Array.of(1)
    })
    const ask = async (protocol: Protocol): Promise<void> => {
      const answer = await post(`${protocol}/hall`)
      await answer.arrayBuffer()
      assert.equal(answer.status, 200, protocol)
    }
    const vote = (): Promise<void> => crowd.watch.isFull.then(() => ask('voter')).then(() => ask('cast'))
    // A slow machine must not use up the patience of the queues.
    const real = setTimeout
    const patient = (then: () => void, ms: number, ...more: []): NodeJS.Timeout =>
      real(then, ms === QUEUE_PATIENCE_MS || ms === MAX_HOLD_MS ? MAX_WAIT_MS : ms, ...more)
    const timer = mock.method(globalThis, 'setTimeout', patient)
    const hall = Array.from({ length: telephones }, () => [ask('watch'), vote()])
    await Promise.all(hall.flat()).finally(() => timer.mock.restore())
  })

  it('are refused as busy before a proxy gives up, and the node stops working on them', async () => {
    assert.ok(QUEUE_PATIENCE_MS + Math.max(MAX_CAST_WAIT_MS, SUBMISSION_PATIENCE_MS) < MAX_HOLD_MS)
    const [asked, ended] = [aGathering(2), aGathering(2)]
    await serve(async function* (_protocol, _host, _body, signal) {
      asked.arrive()
      await once(signal, 'abort')
      ended.arrive()
      yield Uint8Array.of(1)
    })
    const timers = mock.method(globalThis, 'setTimeout')
    const answers = [post('cast/voter'), post('archive/auditor')]
    await asked.isFull
    for (const call of timers.mock.calls) if (call.arguments[1] === MAX_HOLD_MS) call.arguments[0]!()
    timers.mock.restore()
    for (const answer of answers) assert.equal((await answer).status, 503)
    await ended.isFull
  })

  it('get no more large responses while their host reads none, and other hosts get theirs', async () => {
    const chunk = new Uint8Array(8192)
    const closed = await serve(async function* (_protocol, _host, body) {
      for (let count = body.length === 0 ? 1 : 2000; count > 0; count--) yield chunk
    })
    const unread: IncomingMessage[] = []
    const ask = async (host: string, body = 'a'): Promise<number | undefined> => {
      const path = `/elections/${host}`
      const asked = request({ host: '127.0.0.1', port: listener.port, path, method: 'POST', agent: false })
      const [response] = await once(asked.end(body), 'response')
      unread.push(response.on('error', () => undefined))
      return response.statusCode
    }
    for (let count = 0; count < 4; count++) assert.equal(await ask('stranger'), 200)
    assert.equal(await ask('stranger'), 503)
    assert.equal(await ask('stranger', ''), 200)
    assert.equal(await ask('voter'), 200)
    for (const response of unread) response.destroy()
    await Promise.all(closed)
    assert.equal(await ask('stranger'), 200)
  })
})
