/** What the mempool refuses beyond the ledger's cheap checks, and what it keeps if a batch fails. */
import { strict as assert } from 'node:assert'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { aCeremonyRun, anAttempt, complaintBy, keyBy } from '../../../support/ledger/ceremony-builders.ts'
import {
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  GENESIS_TIME,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { offer } from '../../../support/node/mempools.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../../support/node/node-chain.ts'
import { aNodeNetwork, type NodeNetwork } from '../../../support/node/node-network.ts'
import { throughOlderNode } from '../../../support/node/older-node.ts'

/**
 * Returns a network of version 3 in which a registrar has replaced a roll, and a chunk of the replaced one.
 */
async function aReplacedRoll(
  validators: number,
): Promise<{ readonly network: NodeNetwork; readonly chunk: Transaction }> {
  const network = aNodeNetwork(validators, undefined, undefined, { protocolVersion: 3 })
  for (let index = 0; index < validators; index++) await network.start(index)
  const draft = aDraft({ opensAt: GENESIS_TIME + 600_000, closesAt: GENESIS_TIME + 700_000 })
  const [wrong, right] = [3, 4].map((voters) => aPreparation(network.networkId, draft, aRoll(voters)))
  for (const one of [right!.draft, wrong!.chunks[0]!, right!.chunks[0]!])
    await throughOlderNode(network, 0, one)
  return { network, chunk: wrong!.chunks[0]! }
}

describe('the mempool of a network before protocol version 4', () => {
  it('refuses the chunk of a replaced roll, also after a restart', async () => {
    const { network, chunk } = await aReplacedRoll(1)
    assert.equal(await network.submit(0, chunk), 'wrong-step')
    await network.stop(0)
    await network.start(0)
    assert.equal(await network.submit(0, chunk), 'wrong-step')
    await network.stopAll()
  })

  it('refuses the signature of a replaced roll, even if an older node has brought the roll back', async () => {
    const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: 3 }) })
    const [wrong, right] = [3, 4].map((voters) => aPreparation(on.networkId, aDraft(), aRoll(voters)))
    const [chunk, signature] = [wrong!.chunks[0]!, wrong!.signatures[1]!]
    for (const one of [right!.draft, chunk, signature, right!.chunks[0]!, chunk]) await on.extend([one])
    assert.equal(await offer(on, signature), 'wrong-step')
  })

  it("does not keep its node from agreeing on an older node's block with what it refuses", async () => {
    const { network, chunk } = await aReplacedRoll(4)
    const far = aDraft({ uuid: 'FarAwayTimes1234', closesAt: 9e15 })
    const { draft } = aPreparation(network.networkId, { ...far, opensAt: 8e15 }, aRoll(1))
    for (const transaction of [chunk, draft]) {
      assert.notEqual(await network.submit(1, transaction), 'accepted')
      await throughOlderNode(network, 0, transaction)
    }
    for (const { failures } of network.running.values()) assert.deepEqual(failures, [])
    await network.stopAll()
  })
})

describe('a batch that is offered to the mempool', () => {
  it('is refused, and breaks no assertion, if its trustee is left out during its verification', async () => {
    const on = await aNodeChain()
    const times = { opensAt: GENESIS_TIME + 3_600_000, closesAt: GENESIS_TIME + 7_200_000 }
    const draft = aDraft({ ...thresholdTrustees(4, 3), ...times })
    await on.extend([aPreparation(on.networkId, draft, aRoll(2)).draft])
    const run = aCeremonyRun(on.networkId, draft)
    const attempt = anAttempt(on.networkId, draft)
    for (const step of [run.certificates, run.commitments, run.dealings]) await on.extend(step)
    await on.clock.advance(1000)
    const keys = Array.from({ length: 100 }, (_, i) => keyBy(attempt, 'trustee 4', BigInt(i + 1)))
    const offered = on.mempool.addMany(
      keys.map((key) => ({ bytes: encodeTransaction(key) })),
      'peer',
      false,
    )
    await on.extend([complaintBy(attempt, 'trustee 4', run.dealings[0]!, 'trustee 1')])
    assert.match((await offered).at(-1)!.code, /trustee-excluded|wrong-attempt/)
  })

  it('leaves no ballot held if the mempool fails on a later transaction', async () => {
    const on = await aNodeChain()
    const { bytes, id } = ballotOn(on, (await openElectionOn(on, 2)).uuid, 0)
    const failing = {
      get bytes(): Uint8Array {
        throw new Error('a fault')
      },
    }
    await assert.rejects(async () => on.mempool.addMany([{ bytes }, failing], 'stranger', false), /a fault/)
    assert.deepEqual([on.mempool.verifyingCount, on.mempool.find(id)], [0, undefined])
    assert.equal((await on.mempool.add(bytes, 'voter', true)).code, 'accepted')
  })
})
