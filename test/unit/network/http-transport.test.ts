import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { createHttpTransport } from '../../../network/http/transport.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'

const END_FRAME = Uint8Array.of(0, 0, 0, 1, 1)

describe('a request over HTTP', () => {
  afterEach(() => mock.timers.reset())

  it('waits no longer for a body that never ends than for a silent server', async () => {
    mock.timers.enable({ apis: ['setTimeout'] })
    let signal: AbortSignal | undefined
    const transport = createHttpTransport(new Uint8Array(32), async (_, request) => {
      signal = request.signal!
      const body = new ReadableStream({
        start: (stream) => {
          stream.enqueue(END_FRAME)
          signal!.addEventListener('abort', () => stream.error(signal!.reason))
        },
      })
      return new Response(body)
    })
    const answer = transport.request('https://vote.example/', 'summary', new Uint8Array())
    const next = answer[Symbol.asyncIterator]().next()
    await new Promise((resolve) => setImmediate(resolve))
    mock.timers.tick(PROTOCOL_LIMITS.summary.idleMs)
    assert.ok(signal!.aborted)
    await assert.rejects(next, { code: 'timeout' })
  })
})
