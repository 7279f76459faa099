/**
 * Says what a state has disposed of or removed, so that a node deletes it. The answer for a final transaction
 * only ever changes from kept to disposed.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import { listSharablePieces, pieceNumbers } from '../drafts/pieces.ts'
import { isDisposed } from '../record/disposal.ts'
import { listKeptPieces, REMOVED_PIECE, removalsAt } from '../record/removals.ts'
import { summariseElection } from '../state/brief.ts'
import type { FileRemoval } from '../state/measure.ts'
import { electionRecord, findElectionEntry, type State, sumLiveElectionAgendas } from '../state/state.ts'
import type { Transaction, TransactionOf } from '../transactions/transaction.ts'
import { elementAt, iterateElements } from '../trees/vector.ts'
import type { ElectionRecord } from '../types.ts'

/** An election's uuid, and its index in the state. */
export interface ElectionPlace {
  readonly index: number
  readonly uuid: string
}

/** Returns the elections that are disposed of, in the order of their drafts. It decodes no record. */
export function listDisposedElections(state: State): readonly ElectionPlace[] {
  return listPlaces(state, sumLiveElectionAgendas(state).disposed)
}

/** Counts the disposed elections and the removals. It is cheap, and grows whenever a node has more to delete. */
export function countDisposals(state: State): number {
  return sumLiveElectionAgendas(state).disposed.length + listRemovedFiles(state).length
}

/** Returns the elections whose disposal is scheduled, in the order of their drafts. It decodes no record. */
export function listScheduledDisposals(state: State): readonly ElectionPlace[] {
  return listPlaces(state, sumLiveElectionAgendas(state).scheduled)
}

function listPlaces({ inside }: State, indexes: readonly number[]): readonly ElectionPlace[] {
  return indexes.map((index) => ({ index, uuid: summariseElection(elementAt(inside.elections, index)).uuid }))
}

/** Returns the removals that are in force at a state's head. */
export function listRemovedFiles({ inside, head }: State): readonly FileRemoval[] {
  return removalsAt(inside.amendments, head.height)
}

/**
 * Returns the ids, in hexadecimal, of the published pieces that no election needs any more [D11]. It decodes
 * the records of all elections with files, so it belongs in no block.
 */
export const listDisposedPieces: (state: State) => ReadonlySet<string> = /* @__PURE__ */ memoize((state) => {
  const uses = [...iteratePieceUses(state)]
  const [published, kept] = [uses.flatMap((use) => use.published), uses.flatMap((use) => use.kept)]
  const keptIds = new Set([REMOVED_PIECE, ...kept].map(toHex))
  return new Set(published.map(toHex).filter((id) => !keptIds.has(id)))
})

/** Yields the ids of the pieces that each election has, and still needs. Only the first walk decodes records. */
export function* iteratePieceUses(
  state: State,
): Generator<Record<'published' | 'kept', readonly Uint8Array[]>> {
  const removals = listRemovedFiles(state)
  for (const entry of iterateElements(state.inside.elections)) {
    if (!summariseElection(entry).hasFiles) continue
    const published = entry.record.pieces?.ids.filter((id) => id !== undefined) ?? []
    yield { published, kept: [...listSharablePieces(entry.record, removals).values()] }
  }
}

/**
 * Whether a node must not store this transaction. These go: ballots, rolls, shuffles, and the pieces of files and
 * of reviewed work. Acts, the ceremony, the decryptions that the record names, and the result stay.
 */
export function isTransactionDisposed(state: State, transaction: Transaction, id: Uint8Array): boolean {
  switch (transaction.kind) {
    case 'ballot':
      return isElectionDisposed(state, transaction.ballot.uuid)
    case 'rollChunk':
    case 'ticketShuffle':
      return isElectionDisposed(state, transaction.uuid)
    case 'mixingPiece':
      // The pieces of the result have no owner.
      return transaction.owner !== 0 && isElectionDisposed(state, transaction.uuid)
    case 'mixingPart':
      return (
        isElectionDisposed(state, transaction.uuid) &&
        !isPartKept(electionRecord(state, transaction.uuid)!, transaction)
      )
    case 'filePiece':
      return !isPieceNeeded(state, transaction) && listDisposedPieces(state).has(toHex(id))
    default:
      return false
  }
}

/** Whether an election exists and is disposed of. It decodes no record. */
export function isElectionDisposed(state: State, uuid: string): boolean {
  const entry = findElectionEntry(state, uuid)
  return entry !== undefined && summariseElection(entry).isDisposed
}

/** In a reviewed count, a part only announces the ids of pieces. */
function isPartKept({ review, decryptions }: ElectionRecord, { hash }: TransactionOf<'mixingPart'>): boolean {
  return review !== undefined || decryptions.some(({ decryption }) => equalBytes(decryption, hash))
}

/** Whether the election that has published a piece still needs it. */
function isPieceNeeded(state: State, { uuid, index }: TransactionOf<'filePiece'>): boolean {
  const record = electionRecord(state, uuid)
  if (record === undefined || isDisposed(record)) return false
  const numbers = pieceNumbers(record)
  return [...listKeptPieces(record, listRemovedFiles(state))].some((name) => numbers.get(name) === index)
}
