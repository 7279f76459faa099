/** Which gossiped transactions a node holds against their sender, who may only have forwarded them. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { acceleratorBytes } from '../../../../core/election/batch-verification/accelerator.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { decodeTransactionBatch, encodeTransactionBatch } from '../../../../network/messages/transactions.ts'
import { derivePeerName } from '../../../../network/peers/peer-id.ts'
import { subscribeToGossip } from '../../../../node/gossip/handlers.ts'
import { MAX_ACCELERATOR_RATIO } from '../../../../node/gossip/limits.ts'
import { awaitMempoolOutcomes, type HeldTransaction } from '../../../../node/mempool/held-transaction.ts'
import { aBallot, anElection, aQuestion } from '../../../support/election/builders.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  privateKeyOf,
  seededRandom,
} from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { aNodeChain, ballotOn, type NodeChain, openElectionOn } from '../../../support/node/node-chain.ts'

const VALIDATOR = derivePeerName(privateKeyOf('validator'))
const SECOND_ID = derivePeerName(privateKeyOf('second id'))

type Hear = (from: string, payload: Uint8Array) => Promise<string>

/** Returns the function with which a node judges a gossiped batch of transactions. */
function judgeOf({ mempool }: NodeChain): Hear {
  const validatorSets = {
    currentAmendedGenesis: () => ({
      validators: [{ addresses: [VALIDATOR, SECOND_ID].map((id) => `/dns/a.example/tcp/1/p2p/${id}`) }],
    }),
  }
  const topics = new Map<string, Hear>()
  subscribeToGossip(
    { validatorSets } as never,
    { mempool, transport: { subscribe: topics.set.bind(topics) } } as never,
  )
  return topics.get('transactions')!
}

describe('a batch with a good ballot and a forged draft', () => {
  it('is not held against the honest node that forwarded it, while the forged draft alone is', async () => {
    const [first, second] = [await aNodeChain(), await aNodeChain()]
    const { uuid } = await openElectionOn(first, 1)
    await openElectionOn(second, 1)
    const now = first.clock.now()
    const draft = aDraft({
      uuid: createUuid(seededRandom('forged')),
      opensAt: now + 1000,
      closesAt: now + 60_000,
    })
    const signature = new Uint8Array(64).fill(1)
    const bytes = encodeTransaction({
      ...aPreparation(first.networkId, draft, aRoll(1)).draft,
      signature,
    } as Transaction)
    assert.equal((await second.mempool.add(bytes, 'stranger', true)).code, 'bad-signature')
    for (const { clock } of [first, second]) await clock.advance(1500)
    const batch = encodeTransactionBatch([{ bytes: ballotOn(first, uuid, 0).bytes }, { bytes }])
    assert.equal(await judgeOf(first)('stranger', batch), 'accept')
    assert.equal(await judgeOf(second)('first', batch), 'ignore')
    // The stranger can also bring the ballot to the second node first, so a known one must count as a good
    // one.
    assert.equal((await second.mempool.add(ballotOn(first, uuid, 0).bytes, 'stranger', false)).code, 'known')
    assert.equal(await judgeOf(second)('first', batch), 'ignore')
    assert.equal(await judgeOf(second)('stranger', encodeTransactionBatch([{ bytes }])), 'reject')
  })
})

describe('a valid transaction with padding in the place of an accelerator', () => {
  it('is kept without the padding, and held against a peer that gossips it', async () => {
    const on = await aNodeChain()
    const now = on.clock.now()
    const draft = aDraft({ opensAt: now + 60_000, closesAt: now + 120_000 })
    const { bytes, id } = encodeWithId(aPreparation(on.networkId, draft, aRoll(1)).draft)
    const batch = encodeTransactionBatch([{ bytes, accelerator: new Uint8Array(100_000) }])
    const kept = (): unknown[] => [
      on.mempool.find(id)?.bytes.buffer.byteLength,
      on.mempool.find(id)?.accelerator,
    ]
    const adding = on.mempool.addMany(unwrap(decodeTransactionBatch(batch)), 'stranger', false)
    assert.deepEqual(kept(), [bytes.length, undefined], 'while it is verified')
    assert.equal((await adding)[0]?.code, 'accepted')
    assert.deepEqual(kept(), [bytes.length, undefined])
    const other = await aNodeChain()
    assert.equal(await judgeOf(other)('stranger', batch), 'reject')
    assert.equal(other.mempool.size, 0)
  })

  it('differs from every honest ballot by its proportion', () => {
    const answers = Array.from({ length: 12 }, (_, i) => `answer ${i}`)
    for (const blank of [false, true]) {
      const election = anElection({ questions: [aQuestion({ answers, min: 0, max: 12, blank })] })
      const { length } = encodeTransaction({ kind: 'ballot', ballot: aBallot(election) })
      assert.ok(acceleratorBytes(election.questions) <= MAX_ACCELERATOR_RATIO * length)
    }
  })
})

describe('a message that every node refuses', () => {
  it("is held against its sender, unless that is a validator's node", async () => {
    const judge = judgeOf(await aNodeChain())
    const garbage = Uint8Array.of(1, 2, 3)
    assert.deepEqual(
      [await judge('stranger', garbage), await judge(VALIDATOR, garbage), await judge(SECOND_ID, garbage)],
      ['reject', 'ignore', 'reject'],
    )
  })
})

describe('a ballot that comes with a wrong accelerator, and from an honest node at the same time', () => {
  it('is held only against the sender of the wrong accelerator', async () => {
    const outcome = { code: 'busy', detail: 'the slot is full', hasWrongAccelerator: true }
    const held = { entry: {}, outcome } as HeldTransaction
    const [first, repeated] = await awaitMempoolOutcomes([held, { duplicateOf: held }], {
      isTransactionFinal: async () => false,
    })
    assert.equal(first?.hasWrongAccelerator, true)
    assert.deepEqual(repeated, { code: 'busy', detail: 'the slot is full' })
  })
})
