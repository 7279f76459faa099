/** Transactions that pass the pool's first checks, and turn out to be invalid later. */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../crypto/index.ts'
import { buildBlock, encodeTransaction, NEWEST_VERSION, splitRoll } from '../../../ledger/index.ts'
import { aCeremonyRun, anAttempt, complaintBy, keyBy } from '../../support/ceremony-builders.ts'
import {
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  GENESIS_TIME,
  inputsOf,
  keyOf,
  signed,
  thresholdTrustees,
} from '../../support/ledger-builders.ts'
import { aNewestChain } from '../../support/newest-chain.ts'
import { aNodeChain } from '../../support/node-chain.ts'

describe("a registrar's rolls with a false hash", () => {
  it('take no room in a block from the transactions of others', () => {
    const chain = aNewestChain()
    const draft = aDraft()
    const honest = aPreparation(chain.networkId, draft, aRoll(513))
    extend(chain, [honest.draft])
    const [chunk] = splitRoll(draft.uuid, keyOf('registrar 3'), aRoll(512), false)
    const spoiled = signed(chain.networkId, { ...chunk!, rollHash: sha256('false') }, 'registrar 3')
    const candidates = [spoiled, ...honest.chunks]
    const built = buildBlock(chain.state, candidates, chain.state.head.time + 1, inputsOf(chain, candidates))
    assert.equal(built.rejected.length, 1)
    assert.deepEqual(built.block.transactions, honest.chunks.map(encodeTransaction))
  })
})

describe('transactions of a trustee that is left out while they are being verified', () => {
  it('are refused, and break no assertion', async () => {
    const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: NEWEST_VERSION }) })
    const times = { opensAt: GENESIS_TIME + 3_600_000, closesAt: GENESIS_TIME + 7_200_000 }
    const draft = aDraft({ ...thresholdTrustees(4, 3), ...times })
    await on.extend([aPreparation(on.networkId, draft, aRoll(2)).draft])
    const run = aCeremonyRun(on.networkId, draft)
    const attempt = anAttempt(on.networkId, draft)
    for (const step of [run.certificates, run.commitments, run.dealings]) await on.extend(step)
    await on.clock.advance(1000)
    const keys = Array.from({ length: 100 }, (_, i) => keyBy(attempt, 'trustee 4', BigInt(i + 1)))
    const offered = on.pool.addMany(
      keys.map((key) => ({ bytes: encodeTransaction(key) })),
      'peer',
      false,
    )
    await on.extend([complaintBy(attempt, 'trustee 4', run.dealings[0]!, 'trustee 1')])
    assert.match((await offered).at(-1)!.code, /trustee-excluded|wrong-attempt/)
  })
})
