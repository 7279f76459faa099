import { strict as assert } from 'node:assert'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import type { TransactionOf } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { flipped } from '../../../support/client/certified-peers.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'

/** Returns a node with a voter's first ballot, and that voter's second one. */
async function aScene() {
  const on = await aNodeChain()
  const { uuid } = await openElectionOn(on, 2)
  await on.extend([ballotOn(on, uuid, 0).transaction])
  const second = ballotOn(on, uuid, 0, 'second').transaction as Required<TransactionOf<'ballot'>>
  const offer = async (one: TransactionOf<'ballot'>): Promise<string> =>
    (await on.mempool.add(encodeTransaction(one), 'a peer', false)).code
  return { on, second, offer, bare: { kind: 'ballot', ballot: second.ballot } as const }
}

describe('a node with a ballot that replaces another one', () => {
  it('T27 takes it after a stranger has sent it without its replacement, and with a forged one', async () => {
    const { on, second, offer, bare } = await aScene()
    const replacement = { ...second.replacement, signature: flipped(second.replacement.signature) }
    const forged = { ...second, replacement }
    const codes = [await offer(bare), await offer(forged), await offer(second), await offer(forged)]
    assert.deepEqual(codes, ['other-ballot', 'ballot-invalid', 'accepted', 'ballot-invalid'])
    const { block } = await on.chain.buildBlock([encodeWithId(forged)], on.chain.state().head.time + 1)
    assert.equal(block.transactions.length, 0)
  })

  it('drops it when a rival becomes final', async () => {
    const { on, second, offer } = await aScene()
    assert.equal(await offer(second), 'accepted')
    await on.extend([ballotOn(on, second.ballot.uuid, 0, 'rival').transaction])
    assert.deepEqual([on.mempool.size, await offer(second)], [0, 'other-ballot'])
  })

  it("finds it by the transaction's id and by the ballot's id, and calls it known", async () => {
    const { on, second, offer, bare } = await aScene()
    await on.extend([second])
    const { hash, bytes } = encodeWithId(second)
    assert.deepEqual(await on.ballots.loadTransaction(hash), bytes)
    assert.deepEqual(await on.ballots.loadTransaction(ballotId(second.ballot)), encodeTransaction(bare))
    assert.deepEqual([await offer(second), await offer(bare)], ['known', 'known'])
  })
})
