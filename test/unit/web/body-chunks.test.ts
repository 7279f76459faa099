import { strict as assert } from 'node:assert'
import { encodeIds } from '../../../network/messages/transactions.ts'
import { startHttpListener } from '../../../node/web/listener.ts'
import { WebRpc } from '../../../node/web/rpc.ts'
import { aBridge } from '../../support/node/bridge.ts'

describe('a chunk of a file', () => {
  it('is shared by a hall of voters behind one address, even if a stranger asked too early', async () => {
    const voters = 100
    let [arrived, reads] = [0, 0]
    let release = (): void => {}
    const allAsked = new Promise<void>((resolve) => (release = resolve))
    const bridge = aBridge(async function* () {
      if (arrived === 1) return
      reads++
      await allAsked
      yield Buffer.from('the piece')
    })
    const rpc = new WebRpc(bridge)
    const listener = await startHttpListener('127.0.0.1:0', undefined, (call) => {
      if (++arrived > voters) release()
      void rpc.serve('transactions', 'the hall', call)
    })
    const body = Buffer.from(encodeIds([new Uint8Array(32)]))
    const ask = async (): Promise<string> =>
      (await fetch(`http://127.0.0.1:${listener.port}/`, { method: 'POST', body })).text()
    try {
      await ask()
      for (const answer of await Promise.all(Array.from({ length: voters }, ask)))
        assert.match(answer, /the piece/)
      assert.ok(reads < voters / 2)
    } finally {
      await listener.close()
      bridge.close()
    }
  })
})
