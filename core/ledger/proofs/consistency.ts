/**
 * Creates and verifies proofs that a board extends an earlier version of itself (T25). This means that the
 * later board begins with the earlier board's ballots in the same order, so no ballot was removed or changed.
 *
 * The proof follows Certificate Transparency (RFC 9162, section 2.1.4). It is simpler here, because the tree
 * has a fixed depth. The proof is the Merkle branch of the first new ballot, which leads to the later board's
 * root. The branch's left siblings are exactly the subtrees that both boards share. So if the new ballot and
 * all right siblings are replaced by empty subtrees, the branch leads to the earlier board's root.
 */
import { zeroHash } from '@chainsafe/persistent-merkle-tree'
import { equalBytes, ok } from '../../base/index.ts'
import { isIntegerIn } from '../checks.ts'
import { BOARD_DEPTH, MAX_BALLOTS } from '../limits.ts'
import { requireElectionLists, type State } from '../state/state.ts'
import { buildListBranch, copyListValueAt } from '../trees/list-tree.ts'
import {
  computeBranchRoot,
  encodeSszLengthChunk,
  isProvedInList,
  type ProofResult,
  refuseProof,
  ZERO_ROOT,
} from '../trees/merkle.ts'
import type { ElectionRecord } from '../types.ts'

export type BoardSize = Pick<ElectionRecord, 'ballotsRoot' | 'ballots'>

/**
 * The id of the first ballot that the earlier board lacks, with its Merkle branch to the later board's root.
 */
export interface GrowthProof {
  readonly ballotId: Uint8Array
  readonly branch: readonly Uint8Array[]
}

/**
 * Proves that the board extends the earlier version of itself that had `ballots` ballots. Returns undefined
 * if the board has not grown since then.
 */
export function proveExtends(state: State, uuid: string, ballots: number): GrowthProof | undefined {
  const board = requireElectionLists(state, uuid)?.ballots
  if (board === undefined || !isIntegerIn(ballots, 0, board.length - 1)) return undefined
  return { ballotId: copyListValueAt(board, ballots), branch: buildListBranch(board, ballots) }
}

/**
 * Whether the later board begins with all ballots of the earlier board. `earlier` and `later` must come from
 * verified records, but the proof may be hostile.
 */
export function verifyExtends(
  earlier: BoardSize,
  later: BoardSize,
  proof: GrowthProof | undefined,
): ProofResult<boolean> {
  const { ballots } = earlier
  if (!isIntegerIn(ballots, 0, MAX_BALLOTS)) return refuseProof('no board has so many ballots')
  if (later.ballots <= ballots)
    return ok(later.ballots === ballots && equalBytes(earlier.ballotsRoot, later.ballotsRoot))

  if (
    proof === undefined ||
    !isProvedInList(later.ballotsRoot, BOARD_DEPTH, ballots, proof.ballotId, proof.branch)
  )
    return refuseProof('the record does not commit to what would follow the earlier board')

  const earlierBranch = proof.branch.map((sibling, level) => {
    if (level === BOARD_DEPTH) return encodeSszLengthChunk(ballots)
    const isLeftSibling = Math.floor(ballots / 2 ** level) % 2 === 1
    return isLeftSibling ? sibling : zeroHash(level)
  })
  return ok(equalBytes(computeBranchRoot(ZERO_ROOT, ballots, earlierBranch), earlier.ballotsRoot))
}
