/**
 * Persistent lists against plain arrays: whatever is changed together, the values and the SSZ root are right,
 * and older versions stay as they were.
 */
import { strict as assert } from 'node:assert'
import { ByteVectorType, ListCompositeType } from '@chainsafe/ssz'
import * as fc from 'fast-check'
import { concatAll, equalBytes, toHex } from '../../../core/base/bytes.ts'
import {
  buildVoterIndexes,
  NO_VOTERS,
  voterIndexAt,
  withVoterIndexesAppended,
} from '../../../core/ledger/state/voter-indexes.ts'
import {
  buildListBranch,
  computeMerkleListRoot,
  computeMerkleListRoots,
  createZeroMerkleList,
  type ListTree,
  withListValues,
  withListValuesFrom,
} from '../../../core/ledger/trees/list-tree.ts'
import { isProvedInList } from '../../../core/ledger/trees/merkle.ts'
import { iterateValues } from '../../support/ledger/whole-state.ts'

/** Four pages. */
const DEPTH = 12
const LIST = new ListCompositeType(new ByteVectorType(32), 2 ** DEPTH)
const VALUES = Array.from({ length: 256 }, (_, byte) => new Uint8Array(32).fill(byte))

/** A byte stands for a value. It is put at indexes of a list, modulo its length, and others are appended. */
const EDIT = fc.record({
  at: fc.array(fc.oneof(fc.nat(9), fc.nat(2 ** DEPTH - 1)), { maxLength: 200, size: 'max' }),
  more: fc.oneof(fc.nat(9), fc.nat(1100)),
  byte: fc.nat(255),
  /** How many versions before the last one is changed, as when a round fails. */
  back: fc.nat(2),
  /** The versions whose roots are asked for together afterwards. */
  asked: fc.array(fc.nat(), { maxLength: 3 }),
})

describe('a list that is changed at many places at once', () => {
  it('has the values, root and proofs of a plain one, and so has every older or competing version', async () => {
    const lengths = fc.oneof(fc.nat(9), fc.nat(2 ** DEPTH))
    await fc.assert(
      fc.property(lengths, fc.array(EDIT, { maxLength: 10, size: 'max' }), (length, edits) => {
        const versions: [ListTree, readonly Uint8Array[]][] = [
          [createZeroMerkleList(DEPTH, length), new Array(length).fill(VALUES[0])],
        ]
        for (const { at, more, byte, back, asked } of edits) {
          const [list, plain] = versions.at(-1 - (back % versions.length))!
          const places = new Set(plain.length === 0 ? [] : at.map((index) => index % plain.length))
          const indexes = [...places].sort((a, b) => a - b)
          const valueAt = (index: number): Uint8Array => VALUES[(byte + index) % 256]!
          const changed = withListValues(list, { indexes, values: indexes.map(valueAt) })
          const longer = Array.from({ length: Math.min(more, 2 ** DEPTH - plain.length) }, (_, i) =>
            valueAt(i),
          )
          versions.push([
            withListValuesFrom(changed, plain.length, longer),
            [...plain.map((old, index) => (places.has(index) ? valueAt(index) : old)), ...longer],
          ])
          computeMerkleListRoots(asked.map((number) => versions[number % versions.length]![0]))
        }

        for (const [list, plain] of versions.toReversed()) {
          const root = LIST.hashTreeRoot([...plain])
          assert.ok(equalBytes(concatAll([...iterateValues(list)]), concatAll(plain)))
          assert.equal(toHex(computeMerkleListRoot(list)), toHex(root))
          for (let index = plain.length - 1; index >= 0; index -= 333)
            assert.ok(isProvedInList(root, DEPTH, index, plain[index]!, buildListBranch(list, index)))
        }
      }),
      { numRuns: 100, endOnFailure: true },
    )
  })
})

describe("the list of a board's voters", () => {
  it('has each in its place, however many come together, and older versions stay as they were', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(fc.nat(2 ** 20 - 1), { maxLength: 20 }), { maxLength: 8 }), (blocks) => {
        const versions = [NO_VOTERS]
        for (const [i, places] of blocks.entries())
          versions.push(withVoterIndexesAppended(versions[i]!, blocks.slice(0, i).flat().length, places))
        for (const [i, voters] of versions.entries()) {
          const plain = blocks.slice(0, i).flat()
          assert.deepEqual(
            plain.map((_, position) => voterIndexAt(voters, position)),
            plain,
          )
          const whole = buildVoterIndexes(plain.length, (position) => plain[position]!)
          assert.equal(toHex(computeMerkleListRoot(voters)), toHex(computeMerkleListRoot(whole)))
        }
      }),
    )
  })
})
