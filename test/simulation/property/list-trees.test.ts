/**
 * Persistent lists against plain arrays: whatever is changed together, the values and the SSZ root are right,
 * and older versions stay as they were.
 */
import { strict as assert } from 'node:assert'
import { ByteVectorType, ListCompositeType } from '@chainsafe/ssz'
import * as fc from 'fast-check'
import { toHex } from '../../../core/base/index.ts'
import {
  buildVoterIndexes,
  NO_VOTERS,
  voterIndexAt,
  withVoterIndexesAppended,
} from '../../../core/ledger/state/voter-indexes.ts'
import {
  computeMerkleListRoot,
  createZeroMerkleList,
  type ListTree,
  withListValues,
  withListValuesFrom,
} from '../../../core/ledger/trees/list-tree.ts'
import { iterateValues } from '../../support/ledger/whole-state.ts'

/** Four pages. */
const DEPTH = 7
const LIST = new ListCompositeType(new ByteVectorType(32), 2 ** DEPTH)
const value = (byte: number): Uint8Array => new Uint8Array(32).fill(byte)

/** Bytes that stand for values, put at places of a list of any length, modulo it, or behind its end. */
const EDIT = fc.record({
  at: fc.uniqueArray(fc.nat(2 ** DEPTH - 1), { maxLength: 20 }),
  more: fc.array(fc.integer({ min: 1, max: 255 }), { maxLength: 40 }),
  byte: fc.integer({ min: 1, max: 255 }),
  /** How many versions before the last one is changed, as when a round fails. */
  back: fc.nat(2),
})

describe('a list that is changed at many places at once', () => {
  it('has the values and the root of a plain one, and so has every older or competing version', async () => {
    await fc.assert(
      fc.property(fc.nat(60), fc.array(EDIT, { maxLength: 8 }), fc.boolean(), (length, edits, isAsked) => {
        const versions: [ListTree, readonly number[]][] = [
          [createZeroMerkleList(DEPTH, length), new Array<number>(length).fill(0)],
        ]
        for (const { at, more, byte, back } of edits) {
          const [list, plain] = versions.at(-1 - (back % versions.length))!
          if (isAsked) computeMerkleListRoot(list)
          const places = at.filter((place) => place < plain.length).sort((a, b) => a - b)
          const changed = withListValues(list, { indexes: places, values: places.map(() => value(byte)) })
          const longer = more.slice(0, 2 ** DEPTH - plain.length)
          const next = withListValuesFrom(changed, plain.length, longer.map(value))
          versions.push([
            next,
            [...plain.map((old, place) => (places.includes(place) ? byte : old)), ...longer],
          ])
        }
        for (const [list, plain] of versions) {
          assert.deepEqual([...iterateValues(list)], plain.map(value))
          assert.equal(toHex(computeMerkleListRoot(list)), toHex(LIST.hashTreeRoot(plain.map(value))))
        }
      }),
      { numRuns: 200 },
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
