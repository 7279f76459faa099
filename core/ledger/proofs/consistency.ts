/**
 * Creates proofs that a board extends an earlier version of itself (T25). This means that the
 * later board begins with the earlier board's ballots in the same order, so no ballot was removed or changed.
 *
 * The proof follows Certificate Transparency (RFC 9162, section 2.1.4). It is simpler here, because the tree
 * has a fixed depth. The proof is the Merkle branch of the first new ballot, which leads to the later board's
 * root. The branch's left siblings are exactly the subtrees that both boards share. So if the new ballot and
 * all right siblings are replaced by empty subtrees, the branch leads to the earlier board's root.
 */
import { isIntegerIn } from '../checks.ts'
import { requireElectionLists, type State } from '../state/state.ts'
import { buildListBranch, copyListValueAt } from '../trees/list-tree.ts'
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
