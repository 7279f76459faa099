/** No party can use up the space in the mempool that belongs to another. */
import { strict as assert } from 'node:assert'
import { createUuid } from '../../../../core/election/setup/election.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { MAX_MEMPOOL_PER_SLOT } from '../../../../node/mempool/limits.ts'
import { aCeremonyRun } from '../../../support/ledger/ceremony-builders.ts'
import { evidenceAgainst } from '../../../support/ledger/evidence-builders.ts'
import { aChange, aMotionFor } from '../../../support/ledger/governance-builders.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  seededRandom,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { offer } from '../../../support/node/mempools.ts'
import {
  aNodeChain,
  ballotOn,
  type NodeChain,
  openElectionOn,
  openElectionsOn,
} from '../../../support/node/node-chain.ts'

/** Returns a transaction with the same names and a signature that a stranger made up. */
function forged(transaction: Transaction, number: number): Transaction {
  const signature = new Uint8Array(64).fill(number + 1)
  if (transaction.kind === 'evidence') return { ...transaction, second: { ...transaction.second, signature } }
  if (transaction.kind === 'mixingPiece') return transaction
  if (transaction.kind !== 'ballot') return { ...transaction, signature }
  const { ballot } = transaction
  return { kind: 'ballot', ballot: { ...ballot, signature: { challenge: 1n, response: BigInt(number) } } }
}

/** Returns the answer to an honest transaction that arrives while a stranger's are being verified. */
async function offerBehind(
  on: NodeChain,
  false_: readonly Transaction[],
  honest: Transaction,
): Promise<string> {
  const flood = false_.map((one) => offer(on, one, 'stranger'))
  const code = await offer(on, honest)
  assert.ok(!(await Promise.all(flood)).includes('accepted'))
  return code
}

function aNumberedDraft(on: NodeChain, number: number): Transaction {
  const uuid = createUuid(seededRandom(`draft ${number}`))
  return aPreparation(on.networkId, aDraft({ uuid }), aRoll(1)).draft
}

const aMotionOn = (on: NodeChain): Transaction =>
  aMotionFor({ networkId: on.networkId, state: on.chain.state() }, 'validator 1', {
    kind: 'offices',
    changes: [aChange('registrar', { joining: 'registrar 9' })],
    from: 5000,
  })

describe('unverified transactions in the mempool', () => {
  const HONEST: Readonly<Record<string, (on: NodeChain) => Promise<Transaction>>> = {
    'the voter whose public credential they name': async (on) =>
      ballotOn(on, (await openElectionOn(on, 2)).uuid, 0).transaction,
    'the trustee that they name': async (on) => {
      const draft = aDraft(thresholdTrustees(2, 2))
      await on.extend([aPreparation(on.networkId, draft, aRoll(2)).draft])
      return aCeremonyRun(on.networkId, draft).certificates[0]!
    },
    "a validator's motion": async (on) => aMotionOn(on),
    'evidence against a validator': async (on) => evidenceAgainst(on.networkId, 'validator 1'),
  }
  for (const [what, create] of Object.entries(HONEST))
    it(`do not keep out ${what}`, async () => {
      const on = await aNodeChain()
      const honest = await create(on)
      const forgeries = Array.from({ length: MAX_MEMPOOL_PER_SLOT }, (_, number) => forged(honest, number))
      assert.equal(await offerBehind(on, forgeries, honest), 'accepted')
    })

  it('do not use up the share of the election that they name', async () => {
    const on = await aNodeChain({ mempool: { maxTransactions: 18 } })
    const { uuid } = await openElectionOn(on, 7)
    const [honest, ...others] = Array.from({ length: 7 }, (_, voter) => ballotOn(on, uuid, voter).transaction)
    const forgeries = others.flatMap((one) => [0, 1, 2].map((number) => forged(one, number)))
    assert.equal(await offerBehind(on, forgeries, honest!), 'accepted')
  })
})

describe("one party's valid transactions", () => {
  it("leave a validator's motion space in the mempool and in the next block, if they are drafts", async () => {
    const on = await aNodeChain({ mempool: { maxTransactions: 18 } })
    for (let number = 0; number < 18; number++) await offer(on, aNumberedDraft(on, number))
    assert.equal(await offer(on, aMotionOn(on)), 'accepted')
    const kinds = on.mempool.selectBlockTransactions(2, 1e9).map(({ transaction }) => transaction.kind)
    assert.deepEqual(kinds, ['draft', 'motion'])
  })

  it("leave an election's trustees space in the mempool and in the next block, if they are rolls", async () => {
    const on = await aNodeChain({ mempool: { maxTransactions: 18 } })
    const rolls = Array.from({ length: 18 }, (_, i) => aPreparation(on.networkId, aDraft(), aRoll(i + 1)))
    await on.extend([rolls[0]!.draft])
    for (const { chunks } of rolls) await offer(on, chunks[0]!)
    assert.equal(await offer(on, rolls[0]!.keys[0]!), 'accepted')
    const kinds = on.mempool.selectBlockTransactions(2, 1e9).map(({ transaction }) => transaction.kind)
    assert.deepEqual(kinds, ['rollChunk', rolls[0]!.keys[0]!.kind])
  })

  it("leave a validator's motion space in the mempool, if they are the ballots of several elections", async () => {
    const on = await aNodeChain({ mempool: { maxTransactions: 64 } })
    const voters = [57, 7, 1]
    for (const [i, { uuid }] of (await openElectionsOn(on, voters)).entries())
      for (let voter = 0; voter < voters[i]!; voter++) await offer(on, ballotOn(on, uuid, voter).transaction)
    assert.equal(await offer(on, aMotionOn(on)), 'accepted')
  })
})
