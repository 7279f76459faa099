/** A voter whose only node is away. */
import { strict as assert } from 'node:assert'
import { createReader } from '../../../client/connection/connect.ts'
import { unlessUnknown } from '../../../client/error.ts'
import { READ_AWAY_MS } from '../../../client/limits.ts'
import {
  type ChainReader,
  electionWithoutVotes,
  retryWhileAway,
} from '../../../client/queries/certified-reads.ts'
import { lookUpElection } from '../../../client/queries/look-up-election.ts'
import type { Fetch } from '../../../network/http/requests.ts'
import { createHttpTransport } from '../../../network/http/transport.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aChain, anOpenElection } from '../../support/ledger/ledger-builders.ts'

const OUTAGES: Readonly<Record<string, Fetch>> = {
  'a lost connection': () => Promise.reject(new TypeError('fetch failed')),
  'status 502': async () => new Response('', { status: 502 }),
  'status 521': async () => new Response('', { status: 521 }),
}

/** Reads an election during an outage of `awayMs`. Returns the outcome, and how long the client has waited. */
async function readDuring(
  outage: Fetch,
  awayMs: number,
  hasAnswered: boolean,
  read: (reader: ChainReader, uuid: string) => Promise<unknown> = lookUpElection,
): Promise<[string, number]> {
  const chain = aChain()
  const uuid = anOpenElection(chain)
  const node = await aWebPeer(chain.networkId, () => viewOf(chain))
  let [time, backAt, pauses, notices] = [0, 0, 0, 0]
  const transport = createHttpTransport(chain.networkId, (...sent) =>
    (time < backAt ? outage : fetch)(...sent),
  )
  const reader = {
    ...createReader({ trust: chain, peers: [node.address] }, { transport }),
    now: () => time,
    sleep: async (ms: number) => {
      time += ms
      pauses++
    },
    onAway: () => notices++,
    onBusy: () => assert.fail('the voter is told of a queue'),
  }

  try {
    if (hasAnswered) await lookUpElection(reader, uuid)
    backAt = awayMs
    const outcome = await read(reader, uuid).then(
      () => 'read',
      ({ code }) => code,
    )
    assert.equal(notices, pauses)
    return [outcome, Math.round(time)]
  } finally {
    await node.stop()
  }
}

describe('a read from a node that is away', () => {
  for (const [name, outage] of Object.entries(OUTAGES)) {
    it(`waits for a restart that shows as ${name}, but no longer than its limit`, async () => {
      assert.equal((await readDuring(outage, 5000, true))[0], 'read')
      assert.deepEqual(await readDuring(outage, Infinity, true), ['no-peer', READ_AWAY_MS])
    })
  }

  it('also waits if the election may be missing, as a member of a poll or series may', async () => {
    const read = (reader: ChainReader, uuid: string) =>
      retryWhileAway(reader, () => unlessUnknown(electionWithoutVotes(reader, uuid)))
    assert.equal((await readDuring(OUTAGES['status 502']!, 5000, true, read))[0], 'read')
  })

  it('fails at once if the address has never answered, unless its gateway reports a node that is down', async () => {
    const waited = []
    for (const outage of Object.values(OUTAGES)) waited.push((await readDuring(outage, Infinity, false))[1])
    assert.deepEqual(waited, [0, READ_AWAY_MS, 0])
  })
})
