/** The commitment to a set of ids against one made plainly, and proofs that an id is not in it. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { compareBytes, concat, toHex, utf8 } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import {
  type AbsenceProof,
  EMPTY_TRIE,
  findStoredPosition,
  type IdTrie,
  isIdProvedAbsent,
  proveIdAbsent,
  trieRoot,
  withIdInTrie,
  withIdsInTrie,
} from '../../../core/ledger/trees/id-trie.ts'

/** The definition, from all ids at once: their hexadecimal digits say where each goes. */
function plainRoot(ids: readonly string[], level = 0): Uint8Array {
  if (ids.length === 0) return new Uint8Array(32)
  if (ids.length < 16)
    return sha256(concat(utf8('psephos/id-bucket/1'), ...ids.toSorted().map((id) => Buffer.from(id, 'hex'))))
  const children = Array.from('0123456789abcdef', (digit) =>
    plainRoot(
      ids.filter((id) => id[level] === digit),
      level + 1,
    ),
  )
  return sha256(concat(utf8('psephos/id-branch/1'), ...children))
}

/** Ids that often begin alike, so that tries of a few hundred are deep. */
const ANY_ID = fc
  .tuple(fc.nat(3), fc.uint8Array({ minLength: 32, maxLength: 32 }))
  .map(([alike, bytes]) => bytes.map((byte, i) => (i < alike * 2 ? 0xab : byte)))
const ANY_SET = fc.uniqueArray(ANY_ID, { maxLength: 120, selector: toHex })

function trieOf(ids: readonly Uint8Array[]): IdTrie {
  return ids.reduce((trie, id, i) => withIdInTrie(trie, id, i), EMPTY_TRIE)
}

describe('a set of ids', () => {
  it('has the root that its definition gives, whatever the order and whenever roots were asked for', async () => {
    await fc.assert(
      fc.property(ANY_SET, fc.array(fc.boolean()), (ids, asked) => {
        let trie = EMPTY_TRIE
        for (const [i, id] of ids.entries()) {
          trie = withIdInTrie(trie, id, i)
          if (asked[i]) assert.deepEqual(trieRoot(trie), plainRoot(ids.slice(0, i + 1).map(toHex)))
        }
        const root = toHex(plainRoot(ids.map(toHex)))
        assert.equal(toHex(trieRoot(trie)), root)
        const sorted = ids.toSorted(compareBytes)
        assert.equal(toHex(trieRoot(trieOf(sorted))), root)
      }),
      { numRuns: 100 },
    )
  })

  it('proves an absence through several levels of branches', () => {
    const [absent, ...ids] = Array.from({ length: 40 }, (_, i) => sha256(`id ${i}`).with(0, 0xab))
    const proof = proveIdAbsent(trieOf(ids), absent!)
    assert.equal(proof.siblings.length, 3 * 15)
    assert.ok(isIdProvedAbsent(plainRoot(ids.map(toHex)), absent!, proof))
  })

  it('is the same of ids that were put in together, and every older version stays as it was', async () => {
    await fc.assert(
      fc.property(ANY_SET, fc.array(fc.nat(40), { maxLength: 8 }), fc.boolean(), (ids, counts, isAsked) => {
        const versions: [IdTrie, number][] = [[EMPTY_TRIE, 0]]
        for (const count of counts) {
          const [trie, length] = versions.at(-1)!
          if (isAsked) trieRoot(trie)
          const more = ids.slice(length, length + count)
          versions.push([withIdsInTrie(trie, more, length), length + more.length])
        }
        for (const [trie, length] of versions) {
          for (const [i, id] of ids.entries())
            assert.equal(findStoredPosition(trie, id), i < length ? i : undefined)
          assert.deepEqual(trieRoot(trie), plainRoot(ids.slice(0, length).map(toHex)))
        }
      }),
      { numRuns: 200 },
    )
  })

  it('keeps the roots of all versions if several grow out of one, whenever they are asked for', async () => {
    const step = fc.record({ from: fc.nat(), count: fc.nat(40), asked: fc.option(fc.nat()) })
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 12, size: 'max' }), (steps) => {
        const versions: [IdTrie, readonly Uint8Array[]][] = [[EMPTY_TRIE, []]]
        const check = (number: number): void => {
          const [trie, ids] = versions[number % versions.length]!
          const root = plainRoot(ids.map(toHex))
          assert.deepEqual(trieRoot(trie), root)
          assert.ok(isIdProvedAbsent(root, sha256('other'), proveIdAbsent(trie, sha256('other'))))
        }
        for (const [number, { from, count, asked }] of steps.entries()) {
          const [trie, ids] = versions.at(-1 - (from % Math.min(3, versions.length)))!
          const more = Array.from({ length: count }, (_, i) => sha256(`${number} ${i}`).with(0, i % 32))
          versions.push([withIdsInTrie(trie, more, ids.length), [...ids, ...more]])
          if (asked !== null) check(asked)
        }
        for (const number of versions.keys()) check(number)
      }),
      { numRuns: 200 },
    )
  })

  it('finds each of its ids and no other, and proves of each other id that it is not there', async () => {
    await fc.assert(
      fc.property(ANY_SET, fc.array(ANY_ID, { maxLength: 10 }), (ids, others) => {
        const trie = trieOf(ids)
        const root = trieRoot(trie)
        for (const [i, id] of ids.entries()) assert.equal(findStoredPosition(trie, id), i)
        for (const other of others.filter((id) => findStoredPosition(trie, id) === undefined)) {
          const proof = proveIdAbsent(trie, other)
          assert.ok(isIdProvedAbsent(root, other, proof))
          for (const id of ids) assert.equal(isIdProvedAbsent(root, id, proof), false)
        }
      }),
      { numRuns: 100 },
    )
  })

  it('T26 proves of no id that is there that it is not, with whatever bucket and siblings', async () => {
    await fc.assert(
      fc.property(
        ANY_SET.filter((ids) => ids.length > 0),
        fc.nat(),
        fc.nat(15),
        (ids, pick, drop) => {
          const id = ids[pick % ids.length]!
          const rest = ids.filter((other) => other !== id)
          const root = trieRoot(trieOf(ids))
          const without = proveIdAbsent(trieOf(rest), id)
          const forged: readonly AbsenceProof[] = [
            without,
            { ...without, bucket: [...without.bucket, id].toSorted(compareBytes) },
            { ...without, bucket: [] },
            { ...without, siblings: [] },
            { siblings: without.siblings.slice(0, 15 * drop), bucket: without.bucket },
          ]
          for (const proof of forged) assert.equal(isIdProvedAbsent(root, id, proof), false)
        },
      ),
      { numRuns: 150 },
    )
  })

  it('T26 takes no proof in which a bit was flipped, and none in a wrong shape', async () => {
    const ids = Array.from({ length: 180 }, (_, i) => sha256(`id ${i}`))
    const trie = trieOf(ids)
    const root = trieRoot(trie)
    const other = sha256('other')
    const proof = proveIdAbsent(trie, other)
    assert.ok(isIdProvedAbsent(root, other, proof))
    const parts = [...proof.siblings, ...proof.bucket]
    await fc.assert(
      fc.property(fc.nat(parts.length - 1), fc.nat(255), (part, at) => {
        const flipped = parts.with(part, parts[part]!.with(at >> 3, parts[part]![at >> 3]! ^ (1 << (at & 7))))
        const siblings = flipped.slice(0, proof.siblings.length)
        const bucket = flipped.slice(proof.siblings.length)
        assert.equal(isIdProvedAbsent(root, other, { siblings, bucket }), false)
      }),
      { numRuns: 150 },
    )
    const shapes: readonly Partial<AbsenceProof>[] = [
      { siblings: proof.siblings.slice(1) },
      { siblings: proof.siblings.with(0, new Uint8Array(31)) },
      { siblings: Array.from({ length: 65 * 15 }, () => new Uint8Array(32)) },
      { bucket: Array.from({ length: 16 }, () => new Uint8Array(32)) },
      { bucket: [new Uint8Array(3)] },
      { bucket: [...proof.bucket].reverse() },
    ]
    for (const shape of shapes) assert.equal(isIdProvedAbsent(root, other, { ...proof, ...shape }), false)
    assert.equal(isIdProvedAbsent(root, other.slice(1), proof), false)
  })
})
