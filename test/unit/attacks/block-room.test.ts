/** Transactions that pass the pool's first checks, and turn out to be invalid later. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import {
  buildBlock,
  type Decoded,
  encodeTransaction,
  identified,
  NEWEST_VERSION,
  splitRoll,
  transactionsRoot,
  wholeBlock,
} from '../../../core/ledger/index.ts'
import { aCeremonyRun, anAttempt, complaintBy, keyBy } from '../../support/ledger/ceremony-builders.ts'
import {
  aBallot,
  aDraft,
  aGenesis,
  anOpenElection,
  aPreparation,
  aRoll,
  beleniosOf,
  cast,
  extend,
  GENESIS_TIME,
  inputsOf,
  keyOf,
  signed,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'
import { aNodeChain } from '../../support/node/node-chain.ts'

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

describe("a proposer's block that is too large", () => {
  const strikeOf = (number: number): Decoded =>
    identified({
      kind: 'rollStrike',
      uuid: aDraft().uuid,
      registrar: sha256(`stranger ${number}`),
      credentials: aRoll(1).flatMap(({ credential }) => Array(128).fill(credential)),
      signature: new Uint8Array(64),
    })

  it('is refused before it is hashed, if it names one transaction thousands of times', () => {
    const chain = aNewestChain()
    extend(chain, [])
    const { header } = chain.blocks[0]!
    const refused = wholeBlock(header, Array(4096).fill(strikeOf(0)))
    assert.equal(!refused.ok && refused.error.code, 'too-large')
  })

  it('is refused before its ballots are verified or loaded', async () => {
    const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: NEWEST_VERSION }) })
    const { block } = await on.chain.build([], GENESIS_TIME + 1)
    const elsewhere = aNewestChain()
    const ballot = cast(aBallot(beleniosOf(elsewhere, anOpenElection(elsewhere)), 0))
    const transactions = [strikeOf(0), strikeOf(1), identified(ballot)]
    const header = {
      ...block.header,
      transactionsRoot: transactionsRoot(transactions.map(({ bytes }) => bytes)),
    }
    const executed = await on.chain.execute(unwrap(wholeBlock(header, transactions)))
    assert.equal(!executed.ok && executed.error.code, 'too-large')
  })
})
