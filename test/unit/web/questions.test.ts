/** How the server of the pages shares answers, places and memory among its visitors. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { type Answerer, NetworkError, type Protocol } from '../../../network/index.ts'
import { QUESTION_LINES } from '../../../node/web/limits.ts'
import { listen } from '../../../node/web/listener.ts'
import { Questions } from '../../../node/web/questions.ts'
import { aBridge, type Bridge } from '../../support/node/bridge.ts'

describe("the questions of the pages' visitors", () => {
  let listener: Awaited<ReturnType<typeof listen>>
  let bridge: Bridge
  let questions: Questions
  afterEach(async () => {
    await listener.close()
    bridge.close()
  })

  /** Serves these answers at `/PROTOCOL/HOST`. Returns a promise for the end of each response. */
  async function serve(answer: Answerer): Promise<Promise<unknown>[]> {
    bridge = aBridge(answer)
    questions = new Questions(bridge)
    const closed: Promise<unknown>[] = []
    listener = await listen('127.0.0.1:0', undefined, (asked, response) => {
      closed.push(once(response, 'close'))
      const [, protocol, host] = asked.url!.split('/')
      void questions.serve(protocol as Protocol, host!, asked, response)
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
      assert.match(await ask(), /answer 1/)
      height++
      assert.match(await ask(), /answer 2/)
    })

  it('share an answer until the next block', async () => {
    let reads = 0
    await serve(async function* () {
      yield Buffer.from(`answer ${++reads}`)
    })
    const ask = async (): Promise<string> => (await post('election/visitor')).text()
    for (const answer of await Promise.all([ask(), ask()])) assert.match(answer, /answer 1/)
    questions.afterCommit()
    assert.match(await ask(), /answer 2/)
  })

  it('take no place of other questions or hosts while they wait for envelopes', async () => {
    const { atOncePerHost } = QUESTION_LINES.envelopes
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

  it('get no more large answers while their host reads none, and other hosts get theirs', async () => {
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
