/**
 * One party tries to keep the turns in blocks for itself, or to fill a block with work that is not counted.
 */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../core/crypto/index.ts'
import { createUuid } from '../../../core/election/index.ts'
import { blockRoom } from '../../../core/ledger/blocks/block.ts'
import {
  buildBlock,
  encodeTransaction,
  executeBlock,
  identified,
  MAX_BLOCK_BYTES,
  NEWEST_VERSION,
  splitRoll,
  type Transaction,
  transactionsRoot,
} from '../../../core/ledger/index.ts'
import type { PoolEntry } from '../../../node/pool/entry.ts'
import { PoolShares } from '../../../node/pool/shares.ts'
import { aCeremonyRun } from '../../support/ledger/ceremony-builders.ts'
import {
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  GENESIS_TIME,
  inputsOf,
  keyOf,
  seededRandom,
  signed,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { aChainOfVersion3, aNewestChain } from '../../support/ledger/newest-chain.ts'
import { aNodeChain } from '../../support/node/node-chain.ts'

const TIMES = { opensAt: GENESIS_TIME + 3_600_000, closesAt: GENESIS_TIME + 7_200_000 }
const draft = aDraft({ ...thresholdTrustees(4, 4), ...TIMES })
const second = aDraft({ uuid: createUuid(seededRandom('second')), ...TIMES })

/** The last chunk of a registrar's roll that has two. */
function aChunk(networkId: Uint8Array, name: string, uuid = draft.uuid): Transaction {
  const [chunk] = splitRoll(uuid, keyOf(name), aRoll(2), false)
  return signed(networkId, { ...chunk!, index: 1, count: 2, rollHash: sha256(name) }, name)
}

describe('a registrar that sends each validator other chunks', () => {
  const aNode = async () => {
    const on = await aNodeChain({ genesis: aGenesis({ protocolVersion: NEWEST_VERSION }) })
    await on.extend([draft, second].map((one) => aPreparation(on.networkId, one, aRoll(2)).draft))
    return on
  }

  for (const isHeld of [false, true])
    it(`loses its turn in a pool that ${isHeld ? 'has an older one' : 'lacks the final one'}`, async () => {
      const on = await aNode()
      const final = aChunk(on.networkId, 'registrar 1')
      const honest = aChunk(on.networkId, 'registrar 2')
      const older = aChunk(on.networkId, 'registrar 1', second.uuid)
      for (const one of [older, honest, ...(isHeld ? [final] : [])])
        assert.equal((await on.pool.add(encodeTransaction(one), 'peer', false)).code, 'accepted')
      await on.extend([final])
      const ids = on.pool.candidates(10, MAX_BLOCK_BYTES).map(({ id }) => id)
      assert.deepEqual(ids, [identified(honest).id, identified(older).id])
    })

  it('gets no turn for a whole roll with a false hash', async () => {
    const on = await aNode()
    const [chunk] = splitRoll(draft.uuid, keyOf('registrar 1'), aRoll(2), false)
    const spoiled = signed(on.networkId, { ...chunk!, rollHash: sha256('false') }, 'registrar 1')
    assert.equal((await on.pool.add(encodeTransaction(spoiled), 'peer', false)).code, 'roll-invalid')
  })
})

describe('a proposer that begins each of its blocks with its own trustee', () => {
  it("pushes back the administrator's other trustees only once", () => {
    const entryOf = (uuid: string, name: string): PoolEntry => {
      const body = { uuid, trustee: keyOf(name), attempt: 1, commitment: new Uint8Array(32) }
      const transaction = signed(new Uint8Array(32), { kind: 'ceremonyCommitment', ...body }, name)
      return { ...identified(transaction), isOurs: false, slot: undefined }
    }
    const shares = new PoolShares(keyOf)
    const [honest, other] = [entryOf('own', 'honest'), entryOf('other', 'cheat')]
    for (const entry of [honest, other]) shares.add(entry)
    const cheat = entryOf('own', 'cheat')
    const firsts = [cheat, other, cheat].map(({ id, transaction }) => {
      shares.served(new Set([id]), new Map([[shares.shareOf(transaction), transaction]]))
      return [...shares.inTurn()][0]
    })
    assert.deepEqual(firsts, [other, honest, honest])
  })
})

describe("the keys of an administrator's ceremonies", () => {
  function beforeKeys(chain: TestChain) {
    const prepared = aPreparation(chain.networkId, draft, aRoll(2))
    const run = aCeremonyRun(chain.networkId, draft)
    extend(chain, [prepared.draft, ...run.certificates, ...run.commitments, ...run.dealings])
    return { keys: run.keys, signature: prepared.signatures[0]! }
  }

  for (const [version, aChain, voters, taken] of [
    [3, aChainOfVersion3, 1024, 6],
    [4, aNewestChain, 4096, 8],
  ] as const)
    it(`${version === 4 ? 'do not fit' : 'fit'} into a block of version ${version} whose points are used up`, () => {
      const chain = aChain()
      const { keys } = beforeKeys(chain)
      const entries = Array.from({ length: voters }, (_, i) => ({ credential: sha256(`${i}`), weight: 1n }))
      const chunks = splitRoll(draft.uuid, keyOf('registrar 1'), entries, false)
      const all = [...chunks.map((chunk) => signed(chain.networkId, chunk, 'registrar 1')), ...keys]
      const inputs = inputsOf(chain, all, () => true)
      const { header, transactions } = buildBlock(chain.state, all, chain.state.head.time + 1, inputs).block
      assert.equal(transactions.length, taken)
      const encoded = all.map(encodeTransaction)
      const full = {
        header: { ...header, transactionsRoot: transactionsRoot(encoded) },
        transactions: encoded,
      }
      const executed = executeBlock(chain.state, full, inputs)
      assert.equal(executed.ok || executed.error.code, version === 3 || 'too-large')
    })

  it('cost more if they are the first or the last, and so does a signature that can freeze the election', () => {
    const chain = aNewestChain()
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
})
