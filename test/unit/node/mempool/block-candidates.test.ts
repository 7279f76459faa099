/** Which waiting transactions a proposer gets: no party can take the bytes or the turns of the others. */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { createUuid } from '../../../../core/election/setup/election.ts'
import { CHUNK_ENTRIES, MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '../../../../core/ledger/limits.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import type { Decoded } from '../../../../core/ledger/transactions/decoded.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import {
  aBallot,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  cast,
  GENESIS_TIME,
  keyOf,
  seededRandom,
  signed,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId, splitRoll } from '../../../support/ledger/plain-transactions.ts'
import { unverifiableChunks } from '../../../support/ledger/roll-builders.ts'
import { choiceElectionOf } from '../../../support/ledger/whole-state.ts'
import { accept, offer, proposeOn } from '../../../support/node/mempools.ts'
import { aNodeChain, ballotOn, type NodeChain, openElectionOn } from '../../../support/node/node-chain.ts'

const VOTERS = 12
const LATER = { opensAt: GENESIS_TIME + 3_600_000, closesAt: GENESIS_TIME + 7_200_000 }

const uuidOf = (seed: string): string => createUuid(seededRandom(seed))

function questionsOf(count: number, length: number): ElectionDraft['questions'] {
  const answers = Array.from({ length: count }, (_, i) => `${i}`.padEnd(length, 'x'))
  return [{ question: 'Which?', answers, min: 0, max: 1, blank: false }]
}

/** A draft of about so many kilobytes. */
function aLargeDraft(on: NodeChain, kilobytes: number, changes: Partial<ElectionDraft>, by = 1): Transaction {
  const draft = aDraft({ ...LATER, questions: questionsOf(kilobytes, 1020), ...changes })
  const name = `administrator ${by}`
  return signed(on.networkId, { kind: 'draft', draft, administrator: keyOf(name) }, name)
}

/** Offers the ballots of all voters. Returns the size of one. */
async function vote(on: NodeChain, uuid: string): Promise<number> {
  const ballots = Array.from({ length: VOTERS }, (_, voter) => ballotOn(on, uuid, voter))
  for (const { transaction } of ballots) await accept(on, transaction)
  return ballots[0]!.bytes.length
}

async function nextBlock(on: NodeChain, maxBytes: number): Promise<readonly Decoded[]> {
  return (await proposeOn(on, MAX_BLOCK_TRANSACTIONS, maxBytes)).taken
}

function ballotsIn(block: readonly Decoded[], uuid: string): number {
  return block.filter(({ transaction }) => transaction.kind === 'ballot' && transaction.ballot.uuid === uuid)
    .length
}

describe("a block's bytes", () => {
  for (const [what, seedOf] of [
    ['one uuid', () => 'same'],
    ['different uuids', (i: number) => `draft ${i}`],
  ] as const)
    it(`are not taken from ballots by large drafts with ${what}`, async () => {
      const on = await aNodeChain()
      const { uuid } = await openElectionOn(on, VOTERS)
      await vote(on, uuid)
      for (let i = 0; i < 18; i++)
        await accept(on, aLargeDraft(on, 127, { uuid: uuidOf(seedOf(i)), name: `Draft ${i}` }))
      const block = await nextBlock(on, MAX_BLOCK_BYTES)
      assert.equal(ballotsIn(block, uuid), VOTERS)
      assert.ok(block.length > VOTERS)
    })

  it('are not taken from the ballots of one election by the large ballots of another', async () => {
    const on = await aNodeChain()
    const [small, large] = [aDraft(), aDraft({ uuid: uuidOf('large'), questions: questionsOf(24, 2) })]
    for (const draft of [small, large]) {
      const prepared = aPreparation(on.networkId, draft, aRoll(VOTERS))
      await on.extend([prepared.draft])
      await on.extend([...prepared.keys, ...prepared.chunks, ...prepared.signatures])
    }
    await on.extend([], small.opensAt)
    const election = choiceElectionOf(electionRecord(on.chain.state(), large.uuid)!)!
    for (let voter = 0; voter < 5; voter++) await accept(on, cast(aBallot(election, voter)))
    const block = await nextBlock(on, 2 * VOTERS * (await vote(on, small.uuid)))
    assert.equal(ballotsIn(block, small.uuid), VOTERS)
    assert.ok(ballotsIn(block, large.uuid) > 0)
  })

  it('go to ballots and to one large draft at a time, if several administrators send them', async () => {
    const on = await aNodeChain({ genesis: aGenesis({ administrators: 3 }) })
    const { uuid } = await openElectionOn(on, VOTERS)
    for (const by of [1, 2, 3]) await accept(on, aLargeDraft(on, 20, { uuid: uuidOf(`of ${by}`) }, by))
    await vote(on, uuid)
    const block = await nextBlock(on, 44_000)
    assert.deepEqual([ballotsIn(block, uuid), block.length], [VOTERS, VOTERS + 1])
  })

  it('go to a transaction that is larger than its part in the next block, although ballots still wait', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, VOTERS)
    const maxBytes = 5 * (await vote(on, uuid))
    const draft = aLargeDraft(on, Math.floor(maxBytes / 1024) - 1, { uuid: uuidOf('large') })
    await accept(on, draft)
    assert.ok(encodeTransaction(draft).length > 0.6 * maxBytes)
    const kinds = async () => (await nextBlock(on, maxBytes)).map(({ transaction }) => transaction.kind)
    const [first, second] = [await kinds(), await kinds()]
    assert.ok([...first, ...second].includes('draft'))
    assert.ok(on.mempool.waitingBallotCount > 0)
  })

  it('go to smaller transactions after one that does not fit', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, VOTERS)
    for (const seed of ['first', 'second']) await accept(on, aLargeDraft(on, 20, { uuid: uuidOf(seed) }))
    await vote(on, uuid)
    assert.equal(ballotsIn(await nextBlock(on, 40_000), uuid), VOTERS)
  })

  it('are not taken from ballots by transactions for which the block has no points left', async () => {
    const on = await aNodeChain()
    const { uuid } = await openElectionOn(on, 8)
    const draft = aDraft({ ...LATER, uuid: uuidOf('later') })
    await on.extend([aPreparation(on.networkId, draft, aRoll(1)).draft])
    const chunks = unverifiableChunks(on.networkId, draft.uuid, 10 * CHUNK_ENTRIES)
    for (const chunk of chunks) {
      on.chain.markTransactionVerified(encodeWithId(chunk).id)
      await accept(on, chunk)
    }
    for (let voter = 0; voter < 8; voter++) await accept(on, ballotOn(on, uuid, voter).transaction)
    // Eight chunks use all points of a block. The bytes are enough for nine.
    const candidates = on.mempool.selectBlockTransactions(100, 9 * encodeTransaction(chunks[0]!).length)
    assert.equal(candidates.filter(({ transaction }) => transaction.kind === 'ballot').length, 8)
  })
})

describe("a registrar's turn in blocks", () => {
  const draft = aDraft({ ...thresholdTrustees(4, 4), ...LATER })
  const second = aDraft({ uuid: uuidOf('second'), ...LATER })

  /** The last chunk of a registrar's roll that has two. */
  function aChunk(networkId: Uint8Array, name: string, uuid = draft.uuid): Transaction {
    const [chunk] = splitRoll(uuid, keyOf(name), aRoll(2), false)
    return signed(networkId, { ...chunk!, index: 1, count: 2, rollHash: sha256(name) }, name)
  }

  const aNode = async () => {
    const on = await aNodeChain()
    await on.extend([draft, second].map((one) => aPreparation(on.networkId, one, aRoll(2)).draft))
    return on
  }

  for (const isHeld of [false, true])
    it(`is used up by a final chunk, in a pool that ${isHeld ? 'has an older one' : 'lacks the final one'}`, async () => {
      const on = await aNode()
      const final = aChunk(on.networkId, 'registrar 1')
      const honest = aChunk(on.networkId, 'registrar 2')
      const older = aChunk(on.networkId, 'registrar 1', second.uuid)
      for (const one of [older, honest, ...(isHeld ? [final] : [])]) await accept(on, one)
      await on.extend([final])
      const ids = on.mempool.selectBlockTransactions(10, MAX_BLOCK_BYTES).map(({ id }) => id)
      assert.deepEqual(ids, [encodeWithId(honest).id, encodeWithId(older).id])
    })

  it('is not given to a whole roll with a false hash', async () => {
    const on = await aNode()
    const [chunk] = splitRoll(draft.uuid, keyOf('registrar 1'), aRoll(2), false)
    const spoiled = signed(on.networkId, { ...chunk!, rollHash: sha256('false') }, 'registrar 1')
    assert.equal(await offer(on, spoiled), 'roll-invalid')
  })
})
