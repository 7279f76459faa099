/** A stranger who asks a node's pages just before an act is final. The server is local. */
import assert from 'node:assert/strict'
import { listen } from '../../../node/web/listener.ts'
import { Questions } from '../../../node/web/questions.ts'

describe('a stranger who asks for the acts of an election', () => {
  it('cannot make the next visitor get the older list', async () => {
    let asked = 0
    const questions = new Questions(async function* () {
      yield Uint8Array.of(++asked)
    })
    const listener = await listen('127.0.0.1:0', undefined, (request, response) => {
      void questions.serve('acts', 'a visitor', request, response)
    })
    const ask = async (): Promise<Uint8Array> => {
      const response = await fetch(`http://127.0.0.1:${listener.port}/`, { method: 'POST', body: 'a' })
      return new Uint8Array(await response.arrayBuffer())
    }
    try {
      assert.notDeepEqual(await ask(), await ask())
    } finally {
      await listener.close()
    }
  })
})
