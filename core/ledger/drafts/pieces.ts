/**
 * Tracks the pieces of the files that a companion names. A piece travels in a transaction and stays in its
 * block. The record holds only that transaction's id, by which clients ask for the piece.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { memoize } from '../../base/memoize.ts'
import { ok, refuse } from '../../base/result.ts'
import { sha256Hex } from '../../base/sha256.ts'
import { filesOf } from '../../election/rules/appearance.ts'
import { PIECE_BYTES } from '../../election/rules/limits.ts'
import { PASSED } from '../checks.ts'
import { companionOf, memoizeByDraft, type WithCompanion } from '../record/companion.ts'
import { isDisposed } from '../record/disposal.ts'
import { administratorOf } from '../record/registrars.ts'
import { listKeptPieces, pieceNames, REMOVED_PIECE, removalsAt } from '../record/removals.ts'
import { membershipOf, memberUuid } from '../record/series.ts'
import {
  type ElectionEntry,
  type ElectionState,
  type FindElection,
  withElectionRecordFields,
} from '../state/election-state.ts'
import type { FileRemoval } from '../state/measure.ts'
import { liveElections, nextHeightOf, type State } from '../state/state.ts'
import type { KindRules } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { ElectionRecord, Pieces } from '../types.ts'

export const FILE_PIECE: KindRules<'filePiece'> = {
  since: 4,
  phases: ['draft'],
  check: checkFilePiece,
  proofs: 'none',
  apply: (election, { index }, _, { hash }) => ok(applyFilePiece(election, index, hash)),
  cost: 'none',
}

/** Maximum number of live elections in which the ledger looks for the pieces of a new draft's files. */
const MAX_SHARING_ELECTIONS = 8

/** Names a piece by its hash and size. */
export function pieceName(content: Uint8Array): string {
  return `${sha256Hex(content)}/${content.length}`
}

/** Numbers the different pieces of an election's files, by their names. */
export const pieceNumbers: (election: WithCompanion) => ReadonlyMap<string, number> = memoizeByDraft(
  (election) => {
    const names = new Set(filesOf(companionOf(election).appearance).flatMap(pieceNames))
    return new Map([...names].map((name, number) => [name, number]))
  },
)

/** Returns the id of the transaction that holds a piece; undefined if the election lacks the piece. */
export function pieceId(record: ElectionRecord, name: string): Uint8Array | undefined {
  return record.pieces?.ids[pieceNumbers(record).get(name) ?? -1]
}

/** Returns the ids of the published pieces that an election still needs, by their names. */
export function listSharablePieces(
  record: ElectionRecord,
  removals: readonly FileRemoval[],
): ReadonlyMap<string, Uint8Array> {
  const names = isDisposed(record) ? [] : [...listKeptPieces(record, removals)]
  return new Map(
    names.flatMap((name) => {
      const id = pieceId(record, name)
      return id === undefined ? [] : [[name, id] as const]
    }),
  )
}

/** Marks the removed pieces that a draft lacks, so that it opens without them. */
export function withRemovedPieces(election: ElectionEntry, removals: readonly FileRemoval[]): ElectionEntry {
  const { record } = election
  assert(record.pieces !== undefined, 'an election that lacks a piece has files')
  const kept = listKeptPieces(record, removals)
  const ids = [...pieceNumbers(record).keys()].map(
    (name) => pieceId(record, name) ?? (kept.has(name) ? undefined : REMOVED_PIECE),
  )
  return withElectionRecordFields(election, { pieces: { ...record.pieces, ids } })
}

/**
 * Returns the pieces with which a new election begins; undefined if it has no files. It shares those of the
 * election that it corrects, of its series' first member, and of its administrator's newest live elections.
 */
export function findReusableFilePieces(
  state: State,
  find: FindElection,
  drafted: TransactionOf<'draft'>,
): Pieces | undefined {
  const names = [...pieceNumbers(drafted).keys()]
  if (names.length === 0) return undefined

  const member = membershipOf(drafted)
  const newest = liveElections(state)
    .filter(({ pieces, administrator }) => pieces && equalBytes(administrator, drafted.administrator))
    .slice(-MAX_SHARING_ELECTIONS)
    .map(({ draft }) => draft.uuid)
  const sources = [companionOf(drafted).corrects, member && memberUuid(member.id, 0), ...newest]
    .filter((uuid) => uuid !== undefined)
    .flatMap((uuid) => find(uuid)?.record ?? [])

  const removals = removalsAt(state.inside.amendments, nextHeightOf(state))
  const kept = listKeptPieces(drafted, removals)
  const shared = sources.map((source) => listSharablePieces(source, removals))
  const ids = names.map((name) =>
    kept.has(name) ? shared.map((pieces) => pieces.get(name)).find(Boolean) : REMOVED_PIECE,
  )
  const own = names.filter((_, i) => ids[i] === undefined)
  if (companionOf(drafted).appearance?.booklet?.sizes === undefined) return { ids, own: own.length }
  // Small pieces cost no more places than their bytes would in full pieces.
  return { ids, own: Math.ceil(sumOf(own, (name) => Number(name.split('/')[1])) / PIECE_BYTES) }
}

function checkFilePiece({ record }: ElectionState, piece: TransactionOf<'filePiece'>): Checked {
  if (!equalBytes(piece.administrator, administratorOf(record)))
    return refuse('unknown-administrator', "only an election's administrator publishes its files")
  const id = record.pieces?.ids[piece.index]
  if (id !== undefined && equalBytes(id, REMOVED_PIECE))
    return refuse(
      'piece-exists',
      `the validators have removed piece ${piece.index}; the election opens without it`,
    )
  if (id !== undefined) return refuse('piece-exists', `the election has piece ${piece.index} already`)
  return pieceNumbers(record).get(cachedPieceName(piece.content)) === piece.index
    ? PASSED
    : refuse('piece-invalid', `the companion names no such content as piece ${piece.index}`)
}

// Cached, because the mempool checks a pending piece repeatedly.
const cachedPieceName = memoize(pieceName)

/** Records that the transaction `id` holds the piece with this index. */
function applyFilePiece(election: ElectionState, index: number, id: Uint8Array): ElectionState {
  assert(election.record.pieces !== undefined, 'an election that takes a piece has files')
  const { ids, own } = election.record.pieces
  return withElectionRecordFields(election, { pieces: { ids: ids.with(index, id), own } })
}
