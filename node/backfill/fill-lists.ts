/** Fetches the lists of ended elections, such as roll and board, in the pieces of a snapshot. */
import { compareBytes, equalBytes } from '../../core/base/bytes.ts'
import { isElectionDisposed } from '../../core/ledger/disposal/subjects.ts'
import { loadElectionLists } from '../../core/ledger/loading/load.ts'
import { planElectionLists, type SnapshotPlan } from '../../core/ledger/snapshot/plan.ts'
import { iterateUnprovedVoters } from '../../core/ledger/snapshot/unproved-voters.ts'
import type { ElectionState } from '../../core/ledger/state/election-state.ts'
import type { KeyRange } from '../../core/ledger/state/image.ts'
import { electionRecord, listElectionBriefs } from '../../core/ledger/state/state.ts'
import type { Change } from '../../core/ledger/types.ts'
import { MAX_PIECES_PER_REQUEST } from '../../network/limits.ts'
import type { PeerName } from '../../network/types.ts'
import { fetchSnapshotPieces } from '../block-sync/fetch-piece.ts'
import { catchDamagedBlock } from '../chain/damaged-block.ts'
import { markHistory } from '../chain/history.ts'
import { hasWrongCut } from './mend-cuts.ts'
import type { FillContext } from './types.ts'

/**
 * Asks for the lists of each lacking election once, the newest first. Returns whether some are stored. If a cut
 * block lacks one of an election's transactions, it calls `onWrongCut`, and the election stays lacking.
 */
export async function fillLists(context: FillContext, onWrongCut: () => void): Promise<boolean> {
  const { chain, store, onProgress, signal } = context
  const briefs = listElectionBriefs(chain.state())
  const missing = [...store.missingHistory().lists].sort((a, b) => b - a)
  let hasFetched = false
  for (const index of missing) {
    // The store has a new state a moment before the chain has it.
    const uuid = briefs[index]?.uuid
    if (uuid === undefined || store.missingHistory().gaps.length > 0) break

    const isDisposed = (): boolean => isElectionDisposed(chain.state(), uuid)
    const fetched = isDisposed() ? undefined : await fetchLists(uuid, context)
    const isCut = fetched !== undefined && (await hasWrongCut(fetched.lists, context))
    if (signal.aborted) break

    if (isDisposed()) await store.fillLists(index, [])
    else if (isCut) onWrongCut()
    else if (fetched !== undefined) await store.fillLists(index, fetched.entries.map(markHistory))
    hasFetched ||= !store.missingHistory().lists.has(index)
    onProgress()
  }
  return hasFetched
}

async function fetchLists(
  uuid: string,
  context: FillContext,
): Promise<{ readonly lists: ElectionState; readonly entries: readonly Change[] } | undefined> {
  const { chain, clock, peers, signal } = context
  const state = chain.state()
  // If the pieces do not prove the voters, all come from one peer, which is then known if they are false.
  const areVotersProved = electionRecord(state, uuid)?.votersRoot !== undefined
  const start = () => ({ plan: planElectionLists(state, uuid), entries: [] as Change[] })

  let fetched = start()
  for (const peer of peers.list()) {
    const { plan, entries } = fetched
    if (await fetchPieces(peer, plan, entries, context)) {
      const lists = await loadElectionLists(state, uuid, createReader(entries), () => clock.pause())
      const areTrue = lists.ok && (await checkUnprovedVoters(lists.value, context))
      if (areTrue === undefined) return undefined
      if (lists.ok && areTrue) return { lists: lists.value, entries }
    }
    if (signal.aborted) return undefined
    peers.noteFailure(peer)
    if (plan.isComplete() || !areVotersProved) fetched = start()
  }
  return undefined
}

/** Adds a peer's pieces to `entries` until it sends none or a false one. Returns whether the plan is complete. */
async function fetchPieces(
  peer: PeerName,
  plan: SnapshotPlan,
  entries: Change[],
  context: FillContext,
): Promise<boolean> {
  while (!plan.isComplete()) {
    const pieces = plan.missing().take(MAX_PIECES_PER_REQUEST).toArray()
    const sent = await fetchSnapshotPieces(peer, { height: 0, pieces }, context, context.signal)
    if (sent.length === 0) return false

    for (const [i, bytes] of sent.entries()) {
      const accepted = plan.accept(pieces[i]!, bytes)
      if (!accepted.ok) return false
      for (const entry of accepted.value) entries.push(entry)
      await context.clock.pause()
    }
  }
  return true
}

function createReader(entries: readonly Change[]) {
  const sorted = entries.toSorted((a, b) => compareBytes(a.key, b.key))
  return async function* ({ from, to }: KeyRange): AsyncIterable<readonly [Uint8Array, Uint8Array]> {
    for (const { key, value } of sorted)
      if (value && compareBytes(key, from) >= 0 && (!to || compareBytes(key, to) < 0)) yield [key, value]
  }
}

/** Compares voters that no root covers with their ballots. Returns undefined if the node lacks such a ballot. */
async function checkUnprovedVoters(
  lists: ElectionState,
  { ballots, clock, signal }: FillContext,
): Promise<boolean | undefined> {
  for (const { id, credential } of iterateUnprovedVoters(lists)) {
    const ballot = await catchDamagedBlock(ballots.loadBallot(id))
    if (ballot === undefined || signal.aborted) return undefined
    if (!equalBytes(ballot.credential, credential)) return false
    await clock.pause()
  }
  return true
}
