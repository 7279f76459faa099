/**
 * Assembles a state from the pieces of a snapshot (docs/specification/snapshots.md). Each piece is checked against
 * a hash that the certified header or an accepted piece gives, so a false piece is refused at once:
 *
 *   header -> summary -> roots -> election -> contents -> the pieces of its lists (sections.ts)
 *
 * No peer states a size: the number and the maximum size of the pieces follow from certified counts. A plan is for
 * one header. A piece from an earlier height is accepted if it has not changed since.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes, utf8 } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { blockId } from '../blocks/block.ts'
import { MAX_SNAPSHOT_PIECE_BYTES, PIECE_DEPTH } from '../limits.ts'
import { applies, OLDEST_VERSION } from '../protocol-version.ts'
import { ceremonyRoot, encodeCeremony } from '../record/ceremony-ssz.ts'
import { hashElectionRecordCached } from '../record/field-roots.ts'
import { encodeRecord } from '../record/record.ts'
import { encodeAmendments } from '../state/amendments.ts'
import { summariseElection } from '../state/brief.ts'
import type { ElectionEntry } from '../state/election-state.ts'
import { canReadElectionLists } from '../state/eviction.ts'
import { encodeConviction } from '../state/evidence-ssz.ts'
import { encodeGovernance } from '../state/governance-ssz.ts'
import * as image from '../state/image.ts'
import { findElectionEntry, type State } from '../state/state.ts'
import { hashLevels, ROOT_BYTES } from '../trees/merkle.ts'
import type { BlockHeader, Change, ElectionRecord } from '../types.ts'
import { countListPieces, digestAt, locateListPiece } from './list-pieces.ts'
import { formatSnapshotRequest, type SnapshotRequest } from './request.ts'
import { listSections, type Section } from './sections.ts'
import { computeSummaryRoot, electionPieceCodec, MAX_SUMMARY_BYTES, summaryCodec } from './state-pieces.ts'

/** A piece that a plan lacks. A longer response is false, so a caller can stop reading it. */
export interface MissingPiece extends SnapshotRequest {
  readonly maxBytes: number
}

/** Checks a piece, and returns its entries; undefined if it is false. A true one may add further missing pieces. */
type ReadPiece = (bytes: Uint8Array) => readonly Change[] | undefined

export class SnapshotPlan {
  readonly #missing = new Map<string, { readonly piece: MissingPiece; readonly read: ReadPiece }>()
  #accepted = 0

  /** Counts the accepted pieces, and all that are known so far. */
  progress(): { readonly done: number; readonly known: number } {
    return { done: this.#accepted, known: this.#accepted + this.#missing.size }
  }

  isComplete(): boolean {
    return this.#missing.size === 0
  }

  /** Yields the pieces that can be fetched now, in any order. Goes on with those that are added meanwhile. */
  *missing(): Generator<MissingPiece> {
    for (const { piece } of this.#missing.values()) yield piece
  }

  /**
   * Checks a piece, and returns its entries of the image. No key comes twice, and none is removed. A refusal changes
   * nothing. Safe to call with hostile bytes, which the entries may keep as their values.
   */
  accept(
    request: SnapshotRequest,
    bytes: Uint8Array,
  ): Result<readonly Change[], CodedError<'bad-piece' | 'not-missing'>> {
    const name = formatSnapshotRequest(request)
    const missing = this.#missing.get(name)
    if (missing === undefined) return refuse('not-missing', `the piece ${name} is not missing`)

    const changes = bytes.length <= missing.piece.maxBytes ? missing.read(bytes) : undefined
    if (changes === undefined)
      return refuse('bad-piece', `the piece ${name} does not match the certified state`)
    this.#missing.delete(name)
    this.#accepted += 1
    return ok(changes)
  }

  /** Adds a missing piece. Only this file calls it. */
  expect(piece: Pick<MissingPiece, 'kind' | 'maxBytes'> & Partial<MissingPiece>, read: ReadPiece): void {
    const whole = { election: 0, owner: 0, number: 0, ...piece }
    this.#missing.set(formatSnapshotRequest(whole), { piece: whole, read })
  }
}

/** Whether the state root of this header covers all that later blocks read. */
export function hasSnapshot(header: BlockHeader): boolean {
  return applies('snapshots', header.version ?? OLDEST_VERSION)
}

/**
 * Plans the state after a certified header, without the lists that no later block reads. The entries of all pieces
 * are an image for `loadLiveState`.
 */
export function planSnapshot(header: BlockHeader): SnapshotPlan {
  assert(hasSnapshot(header), 'a snapshot is of protocol version 7 or later')
  const plan = new SnapshotPlan()
  plan.expect({ kind: 'summary', maxBytes: MAX_SUMMARY_BYTES }, (bytes) => readSummary(plan, header, bytes))
  return plan
}

/**
 * Plans the lists of an ended election of this state. They are the same at every later height. The entries of all
 * pieces are for `loadElectionLists`. If the record has no `votersRoot`, see unproved-voters.ts.
 */
export function planElectionLists(state: State, uuid: string): SnapshotPlan {
  const entry = findElectionEntry(state, uuid)
  assert(entry !== undefined, 'only an existing election has lists')
  const plan = new SnapshotPlan()
  expectLists(plan, entry)
  return plan
}

function readSummary(plan: SnapshotPlan, header: BlockHeader, bytes: Uint8Array): ReturnType<ReadPiece> {
  const summary = summaryCodec.decode(bytes)
  const root = summary.ok ? computeSummaryRoot(summary.value) : undefined
  if (!summary.ok || root === undefined || !equalBytes(root, header.stateRoot)) return undefined

  const { elections, digests, convictions, governance, amendments } = summary.value
  expectElections(plan, { count: elections, digests }, createListsChooser(plan, elections, header.time))

  const { height, time, stateRoot } = header
  const head = image.headCodec.encode({ height, id: blockId(header), time, stateRoot, elections })
  const changes = [
    { key: image.encodeHeadDbKey(), value: head },
    { key: image.encodeGovernanceDbKey(), value: encodeGovernance(governance) },
  ]
  if (amendments.length > 0)
    changes.push({ key: image.encodeAmendmentsDbKey(), value: encodeAmendments(amendments) })
  for (const [number, conviction] of convictions.entries())
    changes.push({ key: image.encodeConvictionDbKey(number), value: encodeConviction(conviction) })
  return changes
}

function expectElections(
  plan: SnapshotPlan,
  { count, digests }: { readonly count: number; readonly digests: Uint8Array },
  onElection: (entry: ElectionEntry) => void,
): void {
  const shape = { pieceDepth: PIECE_DEPTH, length: count }
  for (let number = 0; number < countListPieces(shape); number++) {
    const range = locateListPiece(shape, number)
    const maxBytes = range.count * ROOT_BYTES
    plan.expect({ kind: 'roots', number, maxBytes }, (roots) => {
      if (
        roots.length !== maxBytes ||
        !equalBytes(hashLevels(roots, 0, PIECE_DEPTH), digestAt(digests, number))
      )
        return undefined
      for (let i = 0; i < range.count; i++)
        expectElection(plan, { index: range.first + i, root: digestAt(roots, i).slice() }, onElection)
      return []
    })
  }
}

function expectElection(
  plan: SnapshotPlan,
  { index, root }: { readonly index: number; readonly root: Uint8Array },
  onElection: (entry: ElectionEntry) => void,
): void {
  plan.expect({ kind: 'election', election: index, maxBytes: MAX_SNAPSHOT_PIECE_BYTES }, (bytes) => {
    const decoded = electionPieceCodec.decode(bytes)
    if (!decoded.ok) return undefined
    const { record, ceremony } = decoded.value
    if (!equalBytes(hashElectionRecordCached(record), root)) return undefined
    if (!equalBytes(ceremonyRoot(ceremony), record.ceremonyRoot)) return undefined

    onElection({ index, record, ceremony, rolls: [] })
    const { companion, ...stored } = record
    const changes = [
      { key: image.encodeElectionRecordDbKey(index), value: encodeRecord(stored) },
      { key: image.encodeCeremonyDbKey(index), value: encodeCeremony(ceremony) },
    ]
    if (companion !== undefined)
      changes.push({ key: image.encodeCompanionDbKey(index), value: utf8(companion) })
    return changes
  })
}

/**
 * Returns a function that takes each accepted election, and expects its lists if a later block can read them. For
 * an exchange, that depends on another election, so it waits until all have come.
 */
function createListsChooser(plan: SnapshotPlan, count: number, time: number): (entry: ElectionEntry) => void {
  const phases = new Map<string, Pick<ElectionRecord, 'phase'>>()
  const exchanges: ElectionEntry[] = []
  const choose = (entry: ElectionEntry): void => {
    if (canReadElectionLists(entry, time, (uuid) => phases.get(uuid))) expectLists(plan, entry)
  }

  return (entry) => {
    const { uuid, phase, isExchange } = summariseElection(entry)
    phases.set(uuid, { phase })
    if (isExchange) exchanges.push(entry)
    else choose(entry)
    if (phases.size === count) for (const exchange of exchanges.splice(0)) choose(exchange)
  }
}

function expectLists(plan: SnapshotPlan, entry: ElectionEntry): void {
  const sections = listSections(entry)
  if (sections.length === 0) return

  const maxBytes = sumOf(sections, ({ digestsBytes }) => digestsBytes)
  plan.expect({ kind: 'contents', election: entry.index, maxBytes }, (bytes) => {
    if (bytes.length !== maxBytes) return undefined
    let end = 0
    const contents = sections.map((section) => {
      end += section.digestsBytes
      return { section, digests: bytes.slice(end - section.digestsBytes, end) }
    })
    if (!contents.every(({ section, digests }) => section.areDigestsTrue(digests))) return undefined

    for (const { section, digests } of contents) expectSection(plan, entry.index, section, digests)
    return []
  })
}

function expectSection(plan: SnapshotPlan, election: number, section: Section, digests: Uint8Array): void {
  const { kind, owner, pieces, maxPieceBytes: maxBytes, emptyDigest } = section
  for (let number = 0; number < pieces; number++)
    if (emptyDigest === undefined || !equalBytes(digestAt(digests, number), emptyDigest))
      plan.expect({ kind, election, owner, number, maxBytes }, (bytes) =>
        section.readPiece(digests, number, bytes),
      )
}
