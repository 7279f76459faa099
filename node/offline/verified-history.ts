/**
 * Lets a backup verify only what is new. Blocks and the lists of ended elections never change, so it compares
 * them with their hash at the last backup. If the hash differs, everything is verified again: that finds the
 * damage, or shows that the chain was fetched anew.
 */
import { createHash } from 'node:crypto'
import { assert } from '../../core/base/index.ts'
import {
  buildElectionListDbKeyRanges,
  electionIndexOfDbKey,
  listElectionBriefs,
  listEvictedUuids,
  type State,
} from '../../core/ledger/index.ts'
import { type DatabaseMaintenance, digestBlocksUpToHeights, digestStateByGroup } from '../../storage/index.ts'
import type { VerifiedHistory } from '../home/notes.ts'
import { MAX_UNHASHED_ELECTIONS } from './limits.ts'

type HistoryExtent = Omit<VerifiedHistory, 'sha256'>

export interface ComparedHistory {
  /** The earlier history, if the database still has exactly that. */
  readonly unchanged: VerifiedHistory | undefined
  /** The present history. It counts as verified only if the check finds no fault. */
  readonly present: VerifiedHistory
}

/** Hashes the history of a database whose stored state is `state`, and compares it with an earlier one. */
export async function hashAndCompareChainHistory(
  database: DatabaseMaintenance,
  state: State,
  earlier: VerifiedHistory | undefined,
): Promise<ComparedHistory> {
  const present = computeImmutableHistoryExtent(state)
  const isBehind = earlier !== undefined && earlier.height <= present.height
  const [earlierBlocks, presentBlocks] = await digestBlocksUpToHeights(database, [
    isBehind ? earlier.height : 0,
    present.height,
  ])
  assert(earlierBlocks !== undefined && presentBlocks !== undefined, 'each height has a digest')
  const lists = await digestStateByGroup(
    database,
    buildElectionListDbKeyRanges(0, present.elections),
    electionIndexOfDbKey,
  )

  const hashHistory = (extent: HistoryExtent, blocksDigest: string): string => {
    // The extent is hashed too, so that a damaged note cannot cover more than was verified.
    const hash = createHash('sha256').update(
      JSON.stringify([extent.height, extent.elections, extent.except, blocksDigest]),
    )
    for (const [index, digest] of [...lists].sort(([a], [b]) => a - b))
      if (isElectionInHashedHistory(extent, index)) hash.update(digest)
    return hash.digest('hex')
  }

  return {
    unchanged: isBehind && hashHistory(earlier, earlierBlocks) === earlier.sha256 ? earlier : undefined,
    present: { ...present, sha256: hashHistory(present, presentBlocks) },
  }
}

/** Whether a history includes the roll and the board of the election with this index. */
export function isElectionInHashedHistory(history: HistoryExtent | undefined, index: number): boolean {
  return history !== undefined && index < history.elections && !history.except.includes(index)
}

function computeImmutableHistoryExtent(state: State): HistoryExtent {
  const [briefs, ended] = [listElectionBriefs(state), new Set(listEvictedUuids(state))]
  const changing = briefs.flatMap(({ uuid }, index) => (ended.has(uuid) ? [] : index))
  return {
    height: state.head.height,
    elections: changing[MAX_UNHASHED_ELECTIONS] ?? briefs.length,
    except: changing.slice(0, MAX_UNHASHED_ELECTIONS),
  }
}
