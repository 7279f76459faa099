import { strict as assert } from 'node:assert'
import { fromHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { decodeIndexedBallot, encodeLeftOutRequest } from '../../../../network/messages/queries.ts'
import { streamLeftOutBallots } from '../../../../node/rpc/left-out.ts'
import {
  aBallot,
  aChain,
  anOpenElection,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
} from '../../../support/ledger/ledger-builders.ts'

/** The voters of the ballots in their order. The voters 1 and 3 are struck off. */
const VOTERS = [0, 1, 2, 3, 4, 1, 0, 2]

function anElection() {
  const chain = aChain()
  const uuid = anOpenElection(chain, { voters: 5 })
  for (const [i, voter] of VOTERS.entries())
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), voter, [[1, 0]], `${i}`))])
  extend(
    chain,
    ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [1, 3])),
  )
  const transactions = new Map(
    [...chain.ballots].map(([id, ballot]) => [id, encodeTransaction({ kind: 'ballot', ballot })]),
  )
  let pauses = 0
  const source = {
    chain: {
      state: () => chain.state,
      loadStateWithElection: async () => ({ state: () => chain.state, head: () => undefined }),
    },
    ballots: {
      loadTransaction: async (id: Uint8Array) =>
        [...transactions].find(([hex]) => Buffer.from(id).equals(fromHex(hex)!))?.[1],
    },
    clock: { pause: async () => void pauses++ },
  }
  /** Positions of the ballots in a response. The node looks at two ballots at once. */
  const positions = async (
    from: number,
    signal = new AbortController().signal,
  ): Promise<readonly number[]> => {
    const found: number[] = []
    for await (const chunk of streamLeftOutBallots(
      encodeLeftOutRequest({ uuid, from }),
      source,
      signal,
      'a host',
      2,
    ))
      found.push(unwrap(decodeIndexedBallot(chunk)).position)
    return found
  }
  return { positions, close: () => closeElection(chain, uuid), pauses: () => pauses }
}

describe('the response to a client that asks for the ballots a board has lost', () => {
  it('has all of them from a position on, and none while the election is open', async () => {
    const { positions, close } = anElection()
    assert.deepEqual(await positions(0), [])
    close()
    assert.deepEqual(await positions(0), [1, 3, 5])
    assert.deepEqual(await positions(2), [3, 5])
    assert.deepEqual(await positions(6), [])
  })

  it('pauses while the node finds none, and ends when the client has gone', async () => {
    const { positions, close, pauses } = anElection()
    close()
    await positions(6)
    assert.equal(pauses(), 1)
    await positions(0)
    assert.equal(pauses(), 1 + VOTERS.length / 2 + 3)
    assert.deepEqual(await positions(0, AbortSignal.abort()), [])
  })
})
