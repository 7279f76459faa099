/** That boards only grow: proved for every pair of sizes, and shown to be false wherever it is (T25). */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { BOARD_DEPTH } from '../../../core/ledger/limits.ts'
import type { BoardSize, GrowthProof } from '../../../core/ledger/proofs/consistency.ts'
import { verifyExtends } from '../../../core/ledger/proofs/verify-proofs.ts'
import {
  buildListBranch,
  buildListFromValues,
  computeMerkleListRoot,
  copyListValueAt,
  type ListTree,
} from '../../../core/ledger/trees/list-tree.ts'

const id = (name: string | number): Uint8Array => sha256(`ballot ${name}`)
const ids = (count: number): readonly Uint8Array[] => Array.from({ length: count }, (_, i) => id(i))
const board = (all: readonly Uint8Array[]): ListTree => buildListFromValues(BOARD_DEPTH, all)
const sizeOf = (list: ListTree): BoardSize => ({
  ballotsRoot: computeMerkleListRoot(list),
  ballots: list.length,
})

/** What `proveExtends` says, of a list. */
function proofOf(later: ListTree, ballots: number): GrowthProof | undefined {
  return ballots < later.length
    ? { ballotId: copyListValueAt(later, ballots), branch: buildListBranch(later, ballots) }
    : undefined
}

const SIZES = 40
const BOARDS = Array.from({ length: SIZES }, (_, length) => board(ids(length)))

describe('that a board extends an earlier one', () => {
  it('T25 is proved for all pairs of small sizes, and false of a longer one and a shorter one', () => {
    for (const earlier of BOARDS)
      for (const later of BOARDS) {
        const said = verifyExtends(sizeOf(earlier), sizeOf(later), proofOf(later, earlier.length))
        assert.equal(unwrap(said), later.length >= earlier.length)
      }
  })

  it('T25 is shown to be false where any ballot of the earlier board is another one', async () => {
    await fc.assert(
      fc.property(fc.nat(120), fc.nat(120), fc.nat(119), (a, b, at) => {
        const [short, long] = a < b ? [a, b] : [b, a]
        fc.pre(at < short)
        const earlier = board(ids(short))
        const later = board(ids(long).with(at, id('another')))
        assert.equal(unwrap(verifyExtends(sizeOf(earlier), sizeOf(later), proofOf(later, short))), false)
      }),
      { numRuns: 150 },
    )
  })

  it('T25 is neither proved nor denied by a proof of which a bit was flipped', async () => {
    await fc.assert(
      fc.property(fc.nat(38), fc.nat(30), fc.nat(255), (short, part, at) => {
        const [earlier, later] = [BOARDS[short]!, BOARDS[39]!]
        const { ballotId, branch } = proofOf(later, short)!
        const flip = (bytes: Uint8Array): Uint8Array => bytes.with(at >> 3, bytes[at >> 3]! ^ (1 << (at & 7)))
        const changed = { ballotId, branch: branch.with(part, flip(branch[part]!)) }
        assert.equal(verifyExtends(sizeOf(earlier), sizeOf(later), changed).ok, false)
        const other = { ballotId: flip(ballotId), branch }
        assert.equal(verifyExtends(sizeOf(earlier), sizeOf(later), other).ok, false)
      }),
      { numRuns: 150 },
    )
  })

  it('is refused in wrong shapes, and with sizes that no board has', () => {
    const [earlier, later] = [BOARDS[5]!, BOARDS[9]!]
    const proof = proofOf(later, 5)!
    const said = (changes: Partial<GrowthProof>, sizes: Partial<BoardSize> = {}): boolean =>
      verifyExtends({ ...sizeOf(earlier), ...sizes }, sizeOf(later), { ...proof, ...changes }).ok
    assert.equal(said({}), true)
    assert.equal(said({ branch: [] }), false)
    assert.equal(said({ branch: proof.branch.slice(1) }), false)
    assert.equal(said({ branch: [...proof.branch, new Uint8Array(32)] }), false)
    assert.equal(said({ ballotId: new Uint8Array(31) }), false)
    for (const ballots of [-1, 0.5, Number.NaN, 2 ** 31, 2 ** 53, 6])
      assert.equal(said({}, { ballots }), false)
    assert.equal(verifyExtends(sizeOf(earlier), sizeOf(later), undefined).ok, false)
  })

  it('leads to the roots that both boards have, at a length that no test builds one by one', () => {
    const far = board(ids(3000))
    for (const short of [0, 1, 1023, 1024, 1025, 2047, 2999, 3000]) {
      const earlier = board(ids(short))
      assert.equal(unwrap(verifyExtends(sizeOf(earlier), sizeOf(far), proofOf(far, short))), true)
    }
    assert.equal(toHex(computeMerkleListRoot(board(ids(3)))), toHex(computeMerkleListRoot(BOARDS[3]!)))
  })
})
