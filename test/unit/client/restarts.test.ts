/** A voter whose only node is behind a proxy that answers 502. */
import { strict as assert } from 'node:assert'
import { createReader } from '../../../client/connection/connect.ts'
import { READ_AWAY_MS } from '../../../client/limits.ts'
import { readElection, retryWhileBusy } from '../../../client/queries/certified-reads.ts'
import { createHttpTransport } from '../../../network/index.ts'
import { aChain } from '../../support/ledger/ledger-builders.ts'

describe('a read from a node that its proxy does not reach', () => {
  it('is repeated for the time of a restart, and does not tell the voter of a queue', async () => {
    const chain = aChain()
    const transport = createHttpTransport(chain.networkId, async () => new Response('', { status: 502 }))
    let time = 0
    const reader = {
      ...createReader({ trust: chain, peers: ['https://vote.example/'] }, { transport }),
      now: () => time,
      sleep: async (ms: number) => {
        time += ms
      },
      onBusy: () => assert.fail('the voter is told of a queue'),
    }

    const reading = retryWhileBusy(reader, () => readElection(reader, 'NoSuchVote1234'))

    await assert.rejects(reading, { code: 'no-peer', message: /HTTP status 502/ })
    assert.equal(Math.round(time), READ_AWAY_MS)
  })
})
