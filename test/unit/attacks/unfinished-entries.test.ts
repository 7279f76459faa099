/** A stranger who sends large requests to an enrolment desk, and never finishes them. The desk is local. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { request } from 'node:http'
import { createConnection } from 'node:net'
import { ENTRY_BYTES_MAX, ENTRY_VALUES_MAX, UNFINISHED_BYTES_MAX } from '../../../apps/enrolment/limits.ts'
import { startServer } from '../../../apps/enrolment/server.ts'

describe('a stranger who does not finish requests to a desk', () => {
  it('is refused when they fill their room, and small requests are still answered @long', async () => {
    const server = await startServer(
      { token: () => ({}) } as never,
      { listen: { host: '127.0.0.1', port: 0, isLoopback: true }, address: 'http://127.0.0.1/' },
      { count: { add: () => undefined }, logger: {} } as never,
    )
    const url = `http://127.0.0.1:${server.port}/token`
    const part = new Uint8Array(ENTRY_BYTES_MAX / 2 + 1)
    try {
      const status = await new Promise((resolve) => {
        for (let bytes = 0; bytes <= UNFINISHED_BYTES_MAX; bytes += part.length)
          request(url, { method: 'POST', agent: false }, ({ statusCode }) => resolve(statusCode))
            .on('error', () => undefined)
            .write(part)
      })
      assert.equal(status, 503)
      assert.equal((await fetch(url, { method: 'POST', body: '{}' })).status, 200)
      const nested = async (depth: number): Promise<number> =>
        (await fetch(url, { method: 'POST', body: '['.repeat(depth) + ']'.repeat(depth) })).status
      assert.deepEqual([await nested(ENTRY_VALUES_MAX), await nested(ENTRY_VALUES_MAX + 1)], [200, 400])
    } finally {
      await server.stop()
    }
  })

  it('loses a connection on which too many requests wait behind each other', async () => {
    const server = await startServer(
      { notice: {} } as never,
      { listen: { host: '127.0.0.1', port: 0, isLoopback: true }, address: 'http://127.0.0.1/' },
      { count: { add: () => undefined }, logger: {} } as never,
    )
    const socket = createConnection({ host: '127.0.0.1', port: server.port })
    const asked = 'GET /enrolment.json HTTP/1.1\r\nhost: a\r\n'
    socket.write(`${`${asked}\r\n`.repeat(99)}${asked}connection: close\r\n\r\n`)
    let answers = ''
    socket.on('data', (part) => {
      answers += part
    })
    await once(socket, 'close').catch(() => undefined)
    await server.stop()
    assert.ok(answers.split('HTTP/1.1 200').length < 100)
  })
})
