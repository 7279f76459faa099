import { strict as assert } from 'node:assert'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { encodeIds } from '../../../../network/messages/transactions.ts'
import type { Protocol, RequestHandler } from '../../../../network/types.ts'
import { aNodeNetwork, nameOf } from '../../../support/node/node-network.ts'

describe('a request for transactions that its sender has cancelled', () => {
  for (const protocol of ['transactions', 'offered'] as const)
    it(`causes no further reads of the database (${protocol})`, async () => {
      const network = aNodeNetwork(4)
      const transport = network.hub.transport(nameOf(0))
      const handlers = new Map<Protocol, RequestHandler>()
      transport.handle = (name, handler) => void handlers.set(name, handler)
      const { database } = network.disks[0]!
      let onRead = (): void => {}
      const entries: typeof database.entries = (range) => {
        onRead()
        return database.entries(range)
      }
      await network.start(0, { transport, database: { ...database, entries } })

      const cancelling = new AbortController()
      let reads = 0
      onRead = () => {
        if (++reads === 3) cancelling.abort()
      }
      const request = encodeIds(Array.from({ length: 100 }, (_, index) => sha256(`unknown ${index}`)))
      for await (const _ of handlers.get(protocol)!('stranger', request, cancelling.signal))
        assert.fail('the node has none of them')
      assert.equal(reads, 3)
      await network.stopAll()
    })
})
