import { strict as assert } from 'node:assert'
import {
  ByteListType,
  ByteVectorType,
  ContainerType,
  ListCompositeType,
  UintBigintType,
} from '@chainsafe/ssz'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { transactionsRoot } from '../../../core/ledger/blocks/transactions-root.ts'
import { CHUNK_ENTRIES, MAX_BLOCK_TRANSACTIONS, MAX_TRANSACTION_BYTES } from '../../../core/ledger/limits.ts'
import {
  buildChunkTree,
  buildRollBranch,
  buildRollFromChunks,
  findIndexOnRoll,
  findRollLowerBound,
  isProvedOnRoll,
  packRollEntries,
} from '../../../core/ledger/state/roll.ts'
import { EMPTY_TRIE, findStoredPosition, withIdInTrie } from '../../../core/ledger/trees/id-trie.ts'
import {
  buildListBranch,
  buildListFromGetter,
  buildListFromValues,
  computeMerkleListRoot,
  computeMerkleListRoots,
  copyListValueAt,
  createZeroMerkleList,
  withListValue,
  withListValueAppended,
  withListValues,
} from '../../../core/ledger/trees/list-tree.ts'
import { isProvedInList } from '../../../core/ledger/trees/merkle.ts'
import {
  elementAt,
  emptyVector,
  findChangedIndexes,
  iterateElements,
  withVectorElement,
} from '../../../core/ledger/trees/vector.ts'
import { aRoll } from '../../support/ledger/ledger-builders.ts'
import { iterateValues } from '../../support/ledger/whole-state.ts'

const BYTES32 = new ByteVectorType(32)
const value = (i: number): Uint8Array => sha256(`value ${i}`)
const values = (count: number): readonly Uint8Array[] => Array.from({ length: count }, (_, i) => value(i))

describe('a list tree', () => {
  const DEPTH = 6
  const LIST = new ListCompositeType(BYTES32, 2 ** DEPTH)

  it('has the SSZ root of its list at every length', () => {
    let list = createZeroMerkleList(DEPTH)
    for (let length = 0; length <= 2 ** DEPTH; length++) {
      assert.equal(toHex(computeMerkleListRoot(list)), toHex(LIST.hashTreeRoot([...values(length)])))
      assert.equal(
        toHex(computeMerkleListRoot(buildListFromValues(DEPTH, values(length)))),
        toHex(computeMerkleListRoot(list)),
      )
      if (length < 2 ** DEPTH) list = withListValueAppended(list, value(length))
    }
    assert.throws(() => withListValueAppended(list, value(0)), /not longer than its limit/)
  })

  it('has its SSZ root when it is hashed beside many others, of any length and depth', () => {
    const lengths = [0, 1, 32, 33, 64, ...Array.from({ length: 520 }, (_, i) => 2 + (i % 3))]
    for (const depth of [DEPTH, 20]) {
      const type = new ListCompositeType(BYTES32, 2 ** depth)
      const lists = lengths.map((length) => buildListFromValues(depth, values(length)))
      computeMerkleListRoots([createZeroMerkleList(DEPTH + 1, 3), ...lists])
      assert.deepEqual(
        lists.map((list) => toHex(computeMerkleListRoot(list))),
        lengths.map((length) => toHex(type.hashTreeRoot([...values(length)]))),
      )
    }
  })

  it('keeps the values of an earlier version when a later one replaces them', () => {
    const earlier = buildListFromValues(DEPTH, values(2 ** DEPTH))
    const later = withListValue(earlier, 3, value(100))
    assert.deepEqual([copyListValueAt(earlier, 3), copyListValueAt(later, 3)], [value(3), value(100)])
  })

  it('has the SSZ root after more changes than are hashed at once', () => {
    const [depth, length] = [16, 40_000]
    const all = Array.from({ length }, () => new Uint8Array(32) as Uint8Array)
    let list = createZeroMerkleList(depth, length)
    for (const step of [29, 997]) {
      const changed = values(Math.floor(length / step))
      for (const [i, one] of changed.entries()) all[i * step] = one
      list = withListValues(list, { indexes: changed.map((_, i) => i * step), values: changed })
      assert.equal(
        toHex(computeMerkleListRoot(list)),
        toHex(new ListCompositeType(BYTES32, 2 ** depth).hashTreeRoot(all)),
      )
    }
  })

  it('proves each of its values', () => {
    const list = buildListFromValues(DEPTH, values(37))
    for (let i = 0; i < 37; i++) {
      assert.equal(toHex(copyListValueAt(list, i)), toHex(value(i)))
      assert.ok(isProvedInList(computeMerkleListRoot(list), DEPTH, i, value(i), buildListBranch(list, i)))
      assert.ok(
        !isProvedInList(computeMerkleListRoot(list), DEPTH, i, value(i + 1), buildListBranch(list, i)),
      )
    }
  })

  it('has no second index for a value: not one beyond its limit, with the same lower bits', () => {
    const list = buildListFromValues(DEPTH, values(37))
    assert.ok(
      !isProvedInList(computeMerkleListRoot(list), DEPTH, 5 + 2 ** DEPTH, value(5), buildListBranch(list, 5)),
    )
  })

  it('leaves older versions as they were', () => {
    const old = buildListFromValues(DEPTH, values(10))
    const before = toHex(computeMerkleListRoot(old))
    const changed = withListValue(old, 3, value(99))
    withListValueAppended(old, value(98))
    assert.equal(toHex(computeMerkleListRoot(old)), before)
    assert.notEqual(toHex(computeMerkleListRoot(changed)), before)
    assert.deepEqual([...iterateValues(old)].map(toHex), values(10).map(toHex))
  })

  it('is the same built at once as changed one by one, zeros left out', () => {
    for (const [length, indexes] of [
      [50, [0, 1, 7, 20, 21, 49]],
      [64, [40]],
      [64, []],
    ] as const) {
      const start = createZeroMerkleList(DEPTH, length)
      const one = indexes.reduce((list, index) => withListValue(list, index, value(index)), start)
      const built = buildListFromGetter(DEPTH, length, (i) =>
        indexes.some((at) => at === i) ? value(i) : undefined,
      )
      assert.equal(toHex(computeMerkleListRoot(built)), toHex(computeMerkleListRoot(one)))
      for (const i of [0, 31, 32, length - 1]) {
        const expected = indexes.some((at) => at === i) ? value(i) : new Uint8Array(32)
        assert.deepEqual(copyListValueAt(built, i), expected)
        assert.ok(isProvedInList(computeMerkleListRoot(one), DEPTH, i, expected, buildListBranch(built, i)))
      }
    }
    assert.throws(() => withListValue(createZeroMerkleList(DEPTH, 50), 50, value(0)), /inside/)
    assert.throws(() => buildListFromGetter(DEPTH, 65, value), /not longer than its limit/)
  })

  it('of any depth has the SSZ root and proves its values, also beyond its pages', () => {
    for (const depth of [1, 5, 20, 30]) {
      const length = Math.min(2 ** depth, 100)
      const list = buildListFromValues(depth, values(length))
      const ssz = new ListCompositeType(BYTES32, 2 ** depth)
      assert.equal(toHex(computeMerkleListRoot(list)), toHex(ssz.hashTreeRoot([...values(length)])))
      for (const i of [0, length - 1])
        assert.ok(isProvedInList(computeMerkleListRoot(list), depth, i, value(i), buildListBranch(list, i)))
    }
    const far = withListValue(createZeroMerkleList(30, 2 ** 30), 2 ** 30 - 1, value(1))
    assert.deepEqual(copyListValueAt(far, 2 ** 30 - 1), value(1))
    assert.ok(
      isProvedInList(
        computeMerkleListRoot(far),
        30,
        2 ** 30 - 1,
        value(1),
        buildListBranch(far, 2 ** 30 - 1),
      ),
    )
  })
})

describe("the root of a block's transactions", () => {
  const LIST = new ListCompositeType(new ByteListType(MAX_TRANSACTION_BYTES), MAX_BLOCK_TRANSACTIONS)
  const bytes = (length: number): Uint8Array => Uint8Array.from({ length }, (_, i) => (7 * i + length) % 256)
  const isSszRoot = (lengths: readonly number[]): void => {
    const transactions = lengths.map((length, i) => bytes(length).fill(i, 0, 1))
    assert.equal(toHex(transactionsRoot(transactions)), toHex(LIST.hashTreeRoot(transactions)))
  }

  it('is the SSZ root of their list, whatever their number and lengths', () => {
    isSszRoot([])
    for (const length of [MAX_TRANSACTION_BYTES, 1025, 1023, 491, 65, 64, 33, 32, 31, 1, 0])
      isSszRoot([length])
    isSszRoot(Array.from({ length: 9 }, (_, i) => (i === 4 ? 65 : MAX_TRANSACTION_BYTES / 4 + 1)))
    isSszRoot([0, 491, 32, 4000, 1, 491])
    isSszRoot(Array.from({ length: 33 }, (_, i) => 16 * i))
    isSszRoot(Array.from({ length: MAX_BLOCK_TRANSACTIONS }, (_, i) => i % 3))
  })

  it('has no value for more than a block may hold', () => {
    const many = Array.from({ length: MAX_BLOCK_TRANSACTIONS + 1 }, () => bytes(1))
    assert.throws(() => transactionsRoot(many), /holds so many/)
    assert.throws(() => transactionsRoot([bytes(MAX_TRANSACTION_BYTES + 1)]), /has its limit/)
  })
})

describe('an id trie', () => {
  it('finds every id that was put in and no other, in every version', () => {
    const ids = values(300)
    const versions = [EMPTY_TRIE]
    for (const [i, id] of ids.entries()) versions.push(withIdInTrie(versions[i]!, id, i))
    for (const length of [0, 1, 17, 300])
      for (const [i, id] of ids.entries())
        assert.equal(findStoredPosition(versions[length]!, id), i < length ? i : undefined)
    assert.equal(findStoredPosition(versions[300]!, value(301)), undefined)
    assert.equal(findStoredPosition(versions[300]!, new Uint8Array()), undefined)
  })

  it('tells ids apart that share all but their last bits', () => {
    const ids = Array.from({ length: 256 }, (_, last) => new Uint8Array(32).fill(7).with(31, last))
    let trie = EMPTY_TRIE
    for (const [count, id] of ids.entries()) {
      assert.equal(findStoredPosition(trie, id), undefined)
      trie = withIdInTrie(trie, id, count)
      if ([1, 14, 15, 16, 17, 255].includes(count))
        for (const [i, known] of ids.slice(0, count + 1).entries())
          assert.equal(findStoredPosition(trie, known), i)
    }
  })

  it('tells ids apart that end alike, and takes every position that a list can have', () => {
    const ids = [1, 2, 3].map((first) => new Uint8Array(32).fill(255).with(0, first))
    const positions = [0, 5, 2 ** 32 - 1]
    let trie = EMPTY_TRIE
    for (const [i, id] of ids.entries()) {
      assert.equal(findStoredPosition(trie, id), undefined)
      trie = withIdInTrie(trie, id, positions[i]!)
    }
    for (const [i, id] of ids.entries()) assert.equal(findStoredPosition(trie, id), positions[i])
    assert.throws(() => withIdInTrie(trie, value(1), 2 ** 32), /has four bytes/)
  })
})

describe('a vector', () => {
  it('finds its new and replaced elements, also after it has gained levels', () => {
    const old = [emptyVector<number>()]
    for (let i = 0; i < 1100; i++) old.push(withVectorElement(old[i]!, i, i))
    const changed = withVectorElement(withVectorElement(old[1100]!, 5, -1), 1030, -1)
    for (const length of [0, 1, 32, 33, 1024, 1025, 1099, 1100]) {
      const expected = [...Array(1100).keys()].filter((i) => i >= length || i === 5 || i === 1030)
      assert.deepEqual(findChangedIndexes(old[length]!, changed), expected)
    }
    assert.deepEqual(findChangedIndexes(changed, changed), [])
  })

  it('keeps every element in every version while it grows and changes', () => {
    let vector = emptyVector<number>()
    const old = [vector]
    for (let i = 0; i < 1100; i++) {
      vector = withVectorElement(vector, i, i)
      old.push(vector)
    }
    const changed = withVectorElement(vector, 1000, -1)
    assert.equal(elementAt(vector, 1000), 1000)
    assert.equal(elementAt(changed, 1000), -1)
    for (const length of [0, 1, 32, 33, 1024, 1025, 1100])
      assert.deepEqual(
        [...iterateElements(old[length]!)],
        Array.from({ length }, (_, i) => i),
      )
    assert.throws(() => elementAt(old[32]!, 32), /inside/)
    assert.throws(() => withVectorElement(old[32]!, 33, 0), /inside/)
  })
})

describe('a roll', () => {
  const ENTRY = new ContainerType({ credential: BYTES32, weight: new UintBigintType(8) })
  const LIST = new ListCompositeType(ENTRY, 2 ** 20)
  const entries = (count: number): ReturnType<typeof aRoll> =>
    [...aRoll(count, [3n, 2n ** 31n])].sort((a, b) => compareCredentials(a.credential, b.credential))

  it('has the SSZ root of its list of entries, and its sum of weights', () => {
    for (const count of [1, 2, 3, 5, 8]) {
      const roll = buildRollFromChunks([buildChunkTree(packRollEntries(entries(count)))])
      assert.equal(toHex(roll.root), toHex(LIST.hashTreeRoot([...entries(count)])))
      assert.equal(roll.voters, count)
      assert.equal(
        roll.totalWeight,
        entries(count).reduce((sum, { weight }) => sum + weight, 0n),
      )
    }
  })

  it('is the same of many chunks: full ones, and a last one of any length', () => {
    const many = Array.from({ length: 2 * CHUNK_ENTRIES + 3 }, (_, i) => ({
      credential: value(i),
      weight: BigInt(i + 1),
    })).sort((a, b) => compareCredentials(a.credential, b.credential))
    const chunksOf = (count: number): readonly ReturnType<typeof buildChunkTree>[] =>
      Array.from({ length: Math.ceil(count / CHUNK_ENTRIES) }, (_, i) =>
        buildChunkTree(
          packRollEntries(many.slice(i * CHUNK_ENTRIES, Math.min(count, (i + 1) * CHUNK_ENTRIES))),
        ),
      )
    for (const count of [CHUNK_ENTRIES, CHUNK_ENTRIES + 1, 2 * CHUNK_ENTRIES, 2 * CHUNK_ENTRIES + 3]) {
      const roll = buildRollFromChunks(chunksOf(count))
      assert.equal(toHex(roll.root), toHex(LIST.hashTreeRoot(many.slice(0, count))))
      for (const place of [0, 1, 15, 16, 100, CHUNK_ENTRIES - 17, CHUNK_ENTRIES - 1, count - 1])
        assert.ok(isProvedOnRoll(roll.root, many[place]!, place, buildRollBranch(roll, place)))
    }
    assert.throws(() => buildRollFromChunks(chunksOf(CHUNK_ENTRIES + 1).toReversed()), /full/)
  })

  it('finds the place of each credential, also if they crowd at one end', () => {
    for (const top of [undefined, 0, 255]) {
      const sorted = values(400)
        .map((bytes, i) => (top === undefined || i % 10 === 0 ? bytes : bytes.fill(top, 29)))
        .sort(compareCredentials)
      const listed = sorted.filter((_, i) => i % 2 === 1).map((credential) => ({ credential, weight: 1n }))
      const roll = buildRollFromChunks([buildChunkTree(packRollEntries(listed))])
      for (const [i, credential] of sorted.entries()) {
        assert.equal(findRollLowerBound(roll, credential), i >> 1)
        assert.equal(findIndexOnRoll(roll, credential), i % 2 === 1 ? i >> 1 : undefined)
      }
    }
  })

  it('finds and proves each of its entries, and nobody else', () => {
    const all = entries(6)
    const roll = buildRollFromChunks([buildChunkTree(packRollEntries(all))])
    for (const [place, entry] of all.entries()) {
      assert.equal(findIndexOnRoll(roll, entry.credential), place)
      assert.ok(isProvedOnRoll(roll.root, entry, place, buildRollBranch(roll, place)))
      const heavier = { ...entry, weight: entry.weight + 1n }
      assert.ok(!isProvedOnRoll(roll.root, heavier, place, buildRollBranch(roll, place)))
    }
    assert.equal(findIndexOnRoll(roll, aRoll(7)[6]!.credential), undefined)
    assert.equal(findIndexOnRoll(roll, new Uint8Array()), undefined)
  })
})
