import { strict as assert } from 'node:assert'
import { createServer } from 'node:net'
import { findFreePorts } from '../../../apps/cli/ports.ts'

const COUNT = 200

describe('ports for nodes that nobody gave one', () => {
  it('are free, all different, and none that a system gives to whoever asks for any', async () => {
    const ports = await findFreePorts(COUNT)
    assert.equal(new Set(ports).size, COUNT)
    for (const port of ports) {
      assert.ok(port >= 20_000 && port < 32_768)
      const server = createServer()
      await new Promise<void>((done, fail) => server.once('error', fail).listen(port, '127.0.0.1', done))
      await new Promise((done) => server.close(done))
    }
  })
})
