/** Fetches the lists of ended elections, such as roll and board, in the pieces of a snapshot. */
import { compareBytes, equalBytes } from '../../core/base/index.ts'
import {
  type Change,
  countDisposals,
  type ElectionState,
  electionRecord,
  isElectionDisposed,
  iterateBoardIds,
  iterateUnprovedVoters,
  type KeyRange,
  listElectionBriefs,
  loadElectionLists,
  planElectionLists,
  type SnapshotPlan,
} from '../../core/ledger/index.ts'
import { MAX_PIECES_PER_REQUEST, type PeerName } from '../../network/index.ts'
import { fetchSnapshotPieces } from '../block-sync/fetch-piece.ts'
import { catchDamagedBlock } from '../chain/damaged-block.ts'
import { markHistory } from '../chain/history.ts'
import type { FillContext } from './types.ts'

/**
 * Asks for the lists of each lacking election once, the newest first. Returns whether some have come. Calls
 * `onWrongCut` if a stored block lacks one of an election's ballots.
 */
export async function fillLists(context: FillContext, onWrongCut: () => void): Promise<boolean> {
  const { chain, store, onProgress, signal } = context
  const briefs = listElectionBriefs(chain.state())
  let hasFetched = false
  for (const index of [...store.missingHistory().lists].sort((a, b) => b - a)) {
    const { uuid } = briefs[index]!
    const isDisposed = (): boolean => isElectionDisposed(chain.state(), uuid)
    const fetched = isDisposed() ? undefined : await fetchLists(uuid, context)
    if (signal.aborted) break
    if (fetched === undefined && !isDisposed()) continue
    if (fetched !== undefined && !(await hasAllBallots(fetched.lists, context))) onWrongCut()

    await store.fillLists(index, isDisposed() ? [] : fetched!.entries.map(markHistory))
    hasFetched = true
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

/** Whether the index has each ballot of a board. That is in doubt only if the chain can have cut blocks. */
async function hasAllBallots(lists: ElectionState, { chain, store, signal }: FillContext): Promise<boolean> {
  if (countDisposals(chain.state()) === 0) return true
  for (const id of iterateBoardIds(lists)) {
    if (signal.aborted) break
    if ((await store.findTransactionLocations(id)).length === 0) return false
  }
  return true
}
