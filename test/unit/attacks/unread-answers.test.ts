/** A stranger who asks a node's pages for large answers, and never reads them. The server is local. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { listen } from '../../../node/web/listener.ts'
import { Questions } from '../../../node/web/questions.ts'

describe('a stranger who does not read answers', () => {
  it('gets no more large ones until it leaves, and other hosts get theirs', async () => {
    const chunk = new Uint8Array(8192)
    const questions = new Questions(async function* (_protocol, _host, body) {
      for (let count = body.length === 0 ? 1 : 2000; count > 0; count--) yield chunk
    })
    const closed: Promise<unknown>[] = []
    const listener = await listen('127.0.0.1:0', undefined, (asked, response) => {
      closed.push(once(response, 'close'))
      void questions.serve('elections', asked.url!, asked, response)
    })
    const unread: IncomingMessage[] = []
    const ask = async (path: string, body = 'a'): Promise<number | undefined> => {
      const asked = request({ host: '127.0.0.1', port: listener.port, path, method: 'POST', agent: false })
      const [response] = await once(asked.end(body), 'response')
      unread.push(response.on('error', () => undefined))
      return response.statusCode
    }
    try {
      for (let count = 0; count < 4; count++) assert.equal(await ask('/stranger'), 200)
      assert.equal(await ask('/stranger'), 503)
      assert.equal(await ask('/stranger', ''), 200)
      assert.equal(await ask('/voter'), 200)
      for (const response of unread) response.destroy()
      await Promise.all(closed)
      assert.equal(await ask('/stranger'), 200)
    } finally {
      await listener.close()
    }
  })
})
