/** The work that a block may cause: its points, and what a validator refuses before it begins. */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { blockRoom } from '../../../core/ledger/blocks/capacity.ts'
import { executeBlock, neededBallots } from '../../../core/ledger/blocks/execute.ts'
import { transactionsRoot } from '../../../core/ledger/blocks/transactions-root.ts'
import { wholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import { CHUNK_ENTRIES } from '../../../core/ledger/limits.ts'
import type { Decoded } from '../../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { aCeremonyRun } from '../../support/ledger/ceremony-builders.ts'
import {
  aBallot,
  aChain,
  aChainOfVersion,
  aDraft,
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
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { buildBlock, encodeWithId, splitRoll } from '../../support/ledger/plain-transactions.ts'
import { executeForged } from '../../support/ledger/rejections.ts'
import { unverifiableChunks } from '../../support/ledger/roll-builders.ts'
import { aNodeChain, ballotOn, openElectionOn } from '../../support/node/node-chain.ts'

const TIMES = { opensAt: GENESIS_TIME + 3_600_000, closesAt: GENESIS_TIME + 7_200_000 }
const draft = aDraft({ ...thresholdTrustees(4, 4), ...TIMES })

/** Holds the ceremony of `draft` up to its last step. */
function beforeKeys(chain: TestChain) {
  const prepared = aPreparation(chain.networkId, draft, aRoll(2))
  const run = aCeremonyRun(chain.networkId, draft)
  extend(chain, [prepared.draft, ...run.certificates, ...run.commitments, ...run.dealings])
  return { keys: run.keys, signature: prepared.signatures[0]! }
}

describe('the points of a block', () => {
  for (const { title, create, voters, keys, taken, verdict } of [
    {
      title: 'are enough for eight full chunks of a roll, and not one entry more',
      create: aChain,
      voters: 8 * CHUNK_ENTRIES + 1,
      keys: 0,
      taken: 8,
      verdict: 'too-large',
    },
    {
      title: 'leave no room for the keys of a ceremony if they are used up',
      create: aChain,
      voters: 8 * CHUNK_ENTRIES,
      keys: 4,
      taken: 8,
      verdict: 'too-large',
    },
    {
      title: 'do not count the keys of a ceremony in protocol version 3',
      create: () => aChainOfVersion(3),
      voters: 2 * CHUNK_ENTRIES,
      keys: 4,
      taken: 6,
      verdict: true,
    },
  ])
    it(title, () => {
      const chain = create()
      const chunks = unverifiableChunks(chain.networkId, draft.uuid, voters)
      const all = [...chunks, ...beforeKeys(chain).keys.slice(0, keys)]
      const inputs = inputsOf(chain, all, () => true)
      const { block } = buildBlock(chain.state, all, chain.state.head.time + 1, inputs)
      assert.equal(block.transactions.length, taken)
      unwrap(executeBlock(chain.state, block, inputs))
      const full = executeForged(chain, all)
      assert.equal(full.ok || full.error.code, verdict)
    })

  it('are more for the first and the last key, and for a signature that can freeze the election', () => {
    const chain = aChain()
    const { keys, signature } = beforeKeys(chain)
    const onePoint = { kind: 'rollChunk', entries: [{}] } as unknown as Transaction
    const pointsOf = (all: readonly Transaction[]): number => {
      const room = blockRoom(chain.state)
      for (const one of all) room.takes(one, new Uint8Array(0))
      let points = 1024
      while (room.takes(onePoint, new Uint8Array(0))) points--
      return points
    }
    const all = [signature, ...keys, signature]
    assert.deepEqual(
      all.map((_, i) => pointsOf(all.slice(0, i + 1)) - pointsOf(all.slice(0, i))),
      [0, 11, 9, 9, 11, 2],
    )
  })

  it('are not spent on a roll with a false hash', () => {
    const chain = aChain()
    extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    const honest = unverifiableChunks(chain.networkId, draft.uuid, 8 * CHUNK_ENTRIES)
    const [chunk] = splitRoll(draft.uuid, keyOf('registrar 3'), aRoll(2), false)
    const spoiled = signed(chain.networkId, { ...chunk!, rollHash: sha256('false') }, 'registrar 3')
    const candidates = [spoiled, ...honest]
    const inputs = inputsOf(chain, candidates, (id) => id !== encodeWithId(spoiled).id)
    const built = buildBlock(chain.state, candidates, chain.state.head.time + 1, inputs)
    assert.equal(built.rejected.length, 1)
    assert.deepEqual(built.block.transactions, honest.map(encodeTransaction))
  })
})

describe('a block that is too large', () => {
  const strikeOf = (number: number): Decoded =>
    encodeWithId({
      kind: 'rollStrike',
      uuid: aDraft().uuid,
      registrar: sha256(`stranger ${number}`),
      credentials: aRoll(1).flatMap(({ credential }) => Array(128).fill(credential)),
      signature: new Uint8Array(64),
    })

  it('is refused before it is hashed, if it names one transaction thousands of times', () => {
    const chain = aChain()
    extend(chain, [])
    const { header } = chain.blocks[0]!
    const refused = wholeBlock(header, Array(4096).fill(strikeOf(0)))
    assert.equal(!refused.ok && refused.error.code, 'too-large')
  })

  it('is refused before its ballots are verified or loaded', async () => {
    const on = await aNodeChain()
    const { block } = await on.chain.buildBlock([], GENESIS_TIME + 1)
    const elsewhere = aChain()
    const ballot = cast(aBallot(beleniosOf(elsewhere, anOpenElection(elsewhere)), 0))
    const transactions = [strikeOf(0), strikeOf(1), encodeWithId(ballot)]
    const header = {
      ...block.header,
      transactionsRoot: transactionsRoot(transactions.map(({ bytes }) => bytes)),
    }
    const executed = await on.chain.executeBlock(unwrap(wholeBlock(header, transactions)))
    assert.equal(!executed.ok && executed.error.code, 'too-large')
  })
})

describe('the stored ballots that a block needs', () => {
  it('include the one that a second vote replaces, and none for a ballot that is on the board', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, 1)
    const first = ballotOn(on, uuid, 0, 'first').transaction
    const second = ballotOn(on, uuid, 0, 'second').transaction
    await on.extend([first])
    assert.equal(neededBallots(on.chain.state(), [first]).length, 0)
    assert.equal(neededBallots(on.chain.state(), [second]).length, 1)
  })
})
