/** Writes the pieces of a snapshot from a state in memory. So all nodes give the same bytes for one height. */
import { concatAll } from '../../base/bytes.ts'
import { tabulate } from '../../base/lists.ts'
import { PIECE_DEPTH } from '../limits.ts'
import { summariseElection } from '../state/brief.ts'
import { type ElectionEntry, requireElectionListsLoaded } from '../state/election-state.ts'
import type { State } from '../state/state.ts'
import { viewListValueAt } from '../trees/list-tree.ts'
import { elementAt } from '../trees/vector.ts'
import { locateListPiece } from './list-pieces.ts'
import type { SnapshotRequest } from './request.ts'
import { listSections } from './sections.ts'
import { electionPieceCodec, summariseState, summaryCodec } from './state-pieces.ts'

/** Returns the uuid of the election whose lists a piece comes from; undefined if it needs no lists. */
export function findPieceListsUuid(state: State, request: SnapshotRequest): string | undefined {
  const { kind } = request
  const entry =
    kind === 'summary' || kind === 'roots' || kind === 'election' ? undefined : findEntry(state, request)
  return entry && summariseElection(entry).uuid
}

/**
 * Returns a piece; undefined if the state has no such piece. Safe to call with a hostile request. The lists of
 * {@link findPieceListsUuid} must be in the state (eviction.ts).
 */
export function proveSnapshotPiece(state: State, request: SnapshotRequest): Uint8Array | undefined {
  const { kind, owner, number } = request
  if (kind === 'summary') return summaryCodec.encode(summariseState(state))
  if (kind === 'roots') return writeRecordRoots(state, number)

  const entry = findEntry(state, request)
  if (entry === undefined) return undefined
  if (kind === 'election') return electionPieceCodec.encode(entry)

  const lists = requireElectionListsLoaded(entry)
  const sections = listSections(lists)
  if (kind === 'contents') return concatAll(sections.map((section) => section.writeDigests(lists)))

  const section = sections.find((candidate) => candidate.kind === kind && candidate.owner === owner)
  return section && number < section.pieces ? section.writePiece(lists, number) : undefined
}

function findEntry(
  { inside: { elections } }: State,
  { election }: SnapshotRequest,
): ElectionEntry | undefined {
  return election < elections.length ? elementAt(elections, election) : undefined
}

function writeRecordRoots({ inside: { records } }: State, number: number): Uint8Array | undefined {
  const { first, count } = locateListPiece({ pieceDepth: PIECE_DEPTH, length: records.length }, number)
  return count > 0 ? concatAll(tabulate(count, (i) => viewListValueAt(records, first + i))) : undefined
}
