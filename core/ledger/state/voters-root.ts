/**
 * Makes the state root cover whose ballots are whose. `countingRoot` shows only the ballots that count. But rules
 * also read how many ballots a voter has cast, and which ballot a struck-off voter had. So from protocol version 7
 * on, each election whose lists a block can read has a `votersRoot` in its record.
 */
import { applies } from '../protocol-version.ts'
import { computeMerkleListRoot } from '../trees/list-tree.ts'
import { iterateElements } from '../trees/vector.ts'
import {
  type ElectionEntry,
  type ElectionState,
  requireElectionListsLoaded,
  withElectionRecordFields,
} from './election-state.ts'
import { canEvictElectionLists } from './eviction.ts'
import { governance, nextVersionContextOf, type State } from './state.ts'

/** Gives an election its `votersRoot`. `updateRoots` then keeps it up to date. */
export function withVotersRoot(election: ElectionState): ElectionState {
  return withElectionRecordFields(election, { votersRoot: computeMerkleListRoot(election.voters) })
}

/**
 * In the first block of protocol version 7, gives the older elections their roots, and adds them to `touched`. It
 * skips those that a node may have evicted, even if their lists are in memory.
 */
export function addVotersRoots(state: State, touched: Map<number, ElectionEntry>): void {
  if (applies('snapshots', governance(state).version) || !applies('snapshots', nextVersionContextOf(state)))
    return

  for (const entry of iterateElements(state.inside.elections))
    if (!canEvictElectionLists(state, entry))
      touched.set(entry.index, withVotersRoot(requireElectionListsLoaded(touched.get(entry.index) ?? entry)))
}
