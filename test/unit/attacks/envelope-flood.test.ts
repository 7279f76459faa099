/** A stranger who floods a node's pages with requests for envelopes. The server is local. */
import assert from 'node:assert/strict'
import type { Protocol } from '../../../network/index.ts'
import { QUESTION_LINES } from '../../../node/web/limits.ts'
import { listen } from '../../../node/web/listener.ts'
import { Questions } from '../../../node/web/questions.ts'

describe('a stranger whose requests for envelopes wait for the trustee', () => {
  it("takes no place of other questions, or of another host's request", async () => {
    const { atOncePerHost } = QUESTION_LINES.envelopes
    const held: (() => void)[] = []
    let onFull = (): void => undefined
    const full = new Promise<void>((resolve) => (onFull = resolve))
    const questions = new Questions(async function* (protocol, host) {
      if (protocol === 'envelopes' && host === 'stranger')
        await new Promise<void>((resolve) => held.push(resolve) === atOncePerHost && onFull())
      yield Uint8Array.of(1)
    })
    const listener = await listen('127.0.0.1:0', undefined, (request, response) => {
      const [, protocol, host] = request.url!.split('/')
      void questions.serve(protocol as Protocol, host!, request, response)
    })
    const ask = async (path: string): Promise<number> =>
      (await fetch(`http://127.0.0.1:${listener.port}/${path}`, { method: 'POST', body: 'a' })).status
    try {
      const flood = Array.from({ length: atOncePerHost }, () => ask('envelopes/stranger'))
      await full
      assert.deepEqual([await ask('ballot/stranger'), await ask('envelopes/voter')], [200, 200])
      for (const release of held) release()
      await Promise.all(flood)
    } finally {
      await listener.close()
    }
  })
})
