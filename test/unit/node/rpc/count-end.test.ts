import { strict as assert } from 'node:assert'
import { encodeUuid } from '../../../../network/messages/queries.ts'
import type { Protocol, RequestHandler } from '../../../../network/types.ts'
import { serveEventProofs } from '../../../../node/rpc/event-proofs.ts'
import { viewOf } from '../../../support/client/certified-peers.ts'
import { decryptBy } from '../../../support/ledger/endings.ts'
import { aChain, anOpenElection, closeElection } from '../../../support/ledger/ledger-builders.ts'

describe('the proof of the end of a count', () => {
  it('is made in a turn of the peer, also if the block needs no check', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain)
    closeElection(chain, uuid)
    decryptBy(chain, uuid)
    const { certified } = viewOf(chain)
    const handlers = new Map<Protocol, RequestHandler>()
    const steps: string[] = []
    const loadBlock = async (height: number) => {
      steps.push('disk')
      return certified[height - 1]
    }
    serveEventProofs(
      {
        handle: (name, handler) => handlers.set(name, handler),
        takeTurn: async (peer) => void steps.push(peer),
      },
      {
        chain: { state: () => chain.state, head: () => undefined, onCommit: () => {} },
        blocks: { loadBlock, requireIndexed: async () => {} },
        store: {
          findHeightsBySubject: async () => [certified.length],
          findTransactionLocations: async () => [],
        },
      },
    )

    const { signal } = new AbortController()
    for await (const _ of handlers.get('count-end')!('visitor', encodeUuid(uuid), signal)) steps.push('proof')
    assert.deepEqual(steps, ['disk', 'visitor', 'proof'])
  })
})
