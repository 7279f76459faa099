/** The pages give one answer to all visitors who ask the same within a second. */
import { strict as assert } from 'node:assert'
import { NetworkError } from '../../../network/index.ts'
import { listen } from '../../../node/web/listener.ts'
import { Questions } from '../../../node/web/questions.ts'

describe('a stranger who asks the pages for a block just before it is final', () => {
  it('leaves no refusal for the voters who ask afterwards', async () => {
    let isFinal = false
    const questions = new Questions(async function* () {
      if (!isFinal) throw new NetworkError('refused', 'no block yet')
      yield Buffer.from('the block')
    })
    const listener = await listen('127.0.0.1:0', undefined, (request, response) => {
      void questions.serve('light', 'a visitor', request, response)
    })
    const ask = async (): Promise<string> =>
      (await fetch(`http://127.0.0.1:${listener.port}/`, { method: 'POST', body: 'height 23' })).text()
    try {
      assert.match(await ask(), /no block yet/)
      isFinal = true
      assert.match(await ask(), /the block/)
    } finally {
      await listener.close()
    }
  })
})
