import { strict as assert } from 'node:assert'
import { setHasher } from '@chainsafe/persistent-merkle-tree'
import { hasher as portable } from '@chainsafe/persistent-merkle-tree/hasher/as-sha256'
import { toHex } from '../../../../core/base/bytes.ts'
import { blockId } from '../../../../core/ledger/blocks/block.ts'
import { transactionsRoot } from '../../../../core/ledger/blocks/transactions-root.ts'
import { buildListFromGetter, computeMerkleListRoot } from '../../../../core/ledger/trees/list-tree.ts'
import { tryEnableNativeHasher } from '../../../../node/system/process/native-hasher.ts'
import { aForgedBlock } from '../../../support/ledger/forged-blocks.ts'
import { aChain, seededRandom } from '../../../support/ledger/ledger-builders.ts'

describe('the native hasher', () => {
  beforeEach(() => setHasher(portable))

  it('gives all trees the roots that they have without it', async () => {
    const random = seededRandom('trees')
    const transactions = Array.from({ length: 50 }, (_, i) => random(1 + 37 * i))
    const values = Array.from({ length: 100 }, () => random(32))
    const { state } = aChain()
    const roots = (): readonly string[] =>
      [
        transactionsRoot(transactions),
        transactionsRoot([]),
        ...[0, 1, 2, 33, 100].map((count) =>
          computeMerkleListRoot(buildListFromGetter(20, count, (index) => values[index])),
        ),
        blockId(aForgedBlock(state, [], state.head.time + 1).header),
      ].map(toHex)
    const expected = roots()
    assert.equal(await tryEnableNativeHasher(), true, 'the library has a build for this machine')
    assert.deepEqual(roots(), expected)
  })
})
