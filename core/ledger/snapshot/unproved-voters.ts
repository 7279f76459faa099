/**
 * Checks the voters on the board of an election that ended before protocol version 7. Its record has no `votersRoot`,
 * so a peer's pieces can give a ballot another voter. Loading the lists finds that for each ballot that counts. For
 * the others, only the ballot itself tells.
 */
import { equalBytes } from '../../base/bytes.ts'
import type { ElectionState } from '../state/election-state.ts'
import { rollEntryAt } from '../state/roll.ts'
import { voterIndexAt } from '../state/voter-indexes.ts'
import { copyListValueAt, viewListValueAt } from '../trees/list-tree.ts'

/**
 * Yields each ballot whose voter the record does not certify, with the credential that the loaded lists claim for it.
 * The lists are true if each of these ballots has that credential.
 */
export function* iterateUnprovedVoters(
  lists: ElectionState,
): Generator<{ readonly id: Uint8Array; readonly credential: Uint8Array }> {
  const { record, roll, ballots, voters, counting } = lists
  if (record.votersRoot !== undefined || roll === undefined) return

  for (let position = 0; position < ballots.length; position++) {
    const rollIndex = voterIndexAt(voters, position)
    if (!equalBytes(viewListValueAt(counting, rollIndex), viewListValueAt(ballots, position)))
      yield { id: copyListValueAt(ballots, position), credential: rollEntryAt(roll, rollIndex).credential }
  }
}

/** Yields the ids of all ballots on a board, in its order. */
export function* iterateBoardIds({ ballots }: ElectionState): Generator<Uint8Array> {
  for (let position = 0; position < ballots.length; position++) yield copyListValueAt(ballots, position)
}
