import { strict as assert } from 'node:assert'
import { concatAll } from '../../../../core/base/bytes.ts'
import { canShareBytes } from '../../../../node/mempool/entry.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { aNodeChain, ballotOn, type NodeChain, openElectionOn } from '../../../support/node/node-chain.ts'

/** Offers ballots as views of one message. Returns for each whether the mempool keeps that message for it. */
async function keepsMessage(
  on: NodeChain,
  ballots: readonly ReturnType<typeof ballotOn>[],
): Promise<readonly boolean[]> {
  const message = concatAll(ballots.map(({ bytes }) => bytes))
  let end = 0
  const views = ballots.map(({ bytes }) => {
    end += bytes.length
    return { bytes: message.subarray(end - bytes.length, end) }
  })
  await on.mempool.addMany(views, 'a', false)
  return ballots.map(({ id }) => on.mempool.findWaiting(id)!.bytes.buffer === message.buffer)
}

describe('the mempool keeps the message of its ballots', () => {
  it('if they are first ballots of one election', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, 2)
    assert.deepEqual(await keepsMessage(on, [ballotOn(on, uuid, 0), ballotOn(on, uuid, 1)]), [true, true])
  })

  it('not if padding in the place of an accelerator fills it', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, 1)
    const ballot = ballotOn(on, uuid, 0)
    const message = concatAll([ballot.bytes, new Uint8Array(100_000)])
    const [bytes, accelerator] = [message.subarray(0, ballot.bytes.length), message.subarray(-100_000)]
    const entry = { ...encodeWithId(ballot.transaction), bytes, accelerator, isOurs: false, slot: 0 }
    assert.equal(canShareBytes([entry]), false)
  })

  it('not if one is a repeat, which may wait much longer than the others', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, 2)
    const twice = [ballotOn(on, uuid, 0, 'first'), ballotOn(on, uuid, 0, 'second')]
    assert.deepEqual(await keepsMessage(on, twice), [false, false])
    const again = [ballotOn(on, uuid, 1), ballotOn(on, uuid, 0)]
    assert.deepEqual(await keepsMessage(on, again), [false, false])
  })
})
