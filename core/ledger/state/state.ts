/**
 * Defines the replicated state and the state root, which commits to it.
 *
 * A state is an immutable value. Executing a block makes a new state that shares structure with the old one,
 * so validators can execute several proposals side by side and discard them.
 *
 * `stateRoot` is the SSZ root of
 *   State { validators, administrators, registrars: List[Bytes32];
 *           elections: List[ElectionRecord root, 2^20];
 *           convictions: List[Conviction, 256]; uuidsRoot: Bytes32; governance: Governance;
 *           amendments: List[Amendment, 512] }
 *
 * - The first three lists have the public keys of those who hold these roles at the next height.
 * - A single Merkle branch proves an election's record.
 * - `uuidsRoot` commits to the set of uuids, each hashed with SHA-256 (id-trie.ts). So a single path can
 *   prove that no election has a given uuid.
 * - In protocol version 1, the root of `governance` is all zeros as long as there are no decisions and no
 *   open motions.
 * - The root of `amendments` is all zeros as long as there are no amendments. With more than 512, the
 *   list's limit is 8,192.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { copyWith } from '../../base/copy-with.ts'
import { memoize } from '../../base/memoize.ts'
import { isSameValue } from '../../base/same-value.ts'
import { codecOf, type SszCodec } from '../../base/ssz/codec.ts'
import { BYTES32, listOf } from '../../base/ssz/schema.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { AnyBallot, AnyElection } from '../../election/question-types.ts'
import { isIntegerIn } from '../checks.ts'
import {
  ELECTIONS_DEPTH,
  MAX_ELECTIONS,
  MAX_LIVE_ELECTIONS,
  MAX_PARTIES,
  MAX_VALIDATORS,
  MAX_VOTERS,
} from '../limits.ts'
import { type Release, rulesOf, type VersionedBlock, type VersionRules } from '../protocol-version.ts'
import { electionOf } from '../record/belenios-election.ts'
import { hashElectionRecordCached } from '../record/field-roots.ts'
import { addQuotaUsage, type QuotaUsage } from '../record/quota-usage.ts'
import { hasEnded } from '../record/status.ts'
import { EMPTY_TRIE, findStoredPosition, type IdTrie, trieRoot, withIdInTrie } from '../trees/id-trie.ts'
import {
  buildListBranch,
  computeMerkleListRoot,
  createZeroMerkleList,
  type ListTree,
  withListValues,
  withListValuesFrom,
} from '../trees/list-tree.ts'
import { hashPair, isValidBranch } from '../trees/merkle.ts'
import {
  elementAt,
  emptyVector,
  iterateElements,
  type PersistentVector,
  withVectorElement,
} from '../trees/vector.ts'
import type { Ceremony, ElectionRecord, Genesis } from '../types.ts'
import { type Agenda, computeElectionAgenda, computeEndedAgenda, sumAgendas } from './agenda.ts'
import { type Amendment, amendmentsRoot, genesisAt, validatorsAt } from './amendments.ts'
import { type ElectionBrief, summariseElection } from './brief.ts'
import {
  type ElectionEntry,
  type ElectionState,
  type FindElection,
  findBoardPosition,
  findCountingIds,
  hasElectionListsLoaded,
  requireElectionListsLoaded,
} from './election-state.ts'
import { type Conviction, convictionsRoot } from './evidence-ssz.ts'
import { decidedProtocolVersionAt, type Governance, governanceRoot, newGovernance } from './governance-ssz.ts'
import { findBallotRollIndex } from './roll.ts'

/**
 * One version of the state. Immutable; versions share their structure, so a block copies only the parts that
 * it changes.
 */
export interface State {
  readonly networkId: Uint8Array
  readonly genesis: Genesis
  readonly release: Release
  /** The last executed block. At height 0 it is the genesis, whose id is the network id. */
  readonly head: { readonly height: number; readonly id: Uint8Array; readonly time: number }
  /** Opaque outside this folder. */
  readonly inside: StateInternals
}

export interface StateInternals {
  readonly elections: PersistentVector<ElectionEntry>
  /** The index of each election in `elections`, by the SHA-256 of its uuid. */
  readonly places: IdTrie
  readonly records: ListTree
  /**
   * Indexes of the elections that are neither tallied nor abandoned, ascending. The passing of time changes
   * only these elections.
   */
  readonly live: readonly number[]
  /** The agenda of each election (agenda.ts). */
  readonly agendas: PersistentVector<Agenda>
  /**
   * The total size of each administrator's elections (quota-usage.ts). Derived from the records, so it is
   * neither stored nor part of the state root.
   */
  readonly usedPlaces: QuotaUsage
  readonly keyRoots: KeyRoots
  readonly convictions: readonly Conviction[]
  readonly governance: Governance
  readonly amendments: readonly Amendment[]
}

/**
 * The roots of the lists of validators', administrators' and registrars' keys that apply to the next block.
 * `left` is the hash over the first two of these roots.
 */
export interface KeyRoots {
  readonly left: Uint8Array
  readonly registrars: Uint8Array
}

/** Depth of the tree above the state's fields, and the indexes of the fields that proofs need. */
export const STATE_DEPTH = 3
export const ELECTIONS_FIELD = 3
export const CONVICTIONS_FIELD = 4
export const UUIDS_FIELD = 5
/**
 * The index of the tree node that is the parent of `governance` and `amendments`, among the four nodes on its
 * level. A single Merkle branch from this node proves both fields.
 */
export const GOVERNANCE_NODE = 3
/**
 * Number of siblings on the path from a record's root to the state root: one for each level in the list of
 * elections, one for the list's length, and one for each level above the state's fields.
 */
export const RECORD_BRANCH_LENGTH: number = ELECTIONS_DEPTH + 1 + STATE_DEPTH

const createKeyListCodec = (limit: number): SszCodec<readonly Uint8Array[]> =>
  codecOf(listOf(BYTES32, limit), 32 * limit)
const validatorKeys = createKeyListCodec(MAX_VALIDATORS)
const partyKeys = createKeyListCodec(MAX_PARTIES)

export function validatorsRoot(keys: readonly Uint8Array[]): Uint8Array {
  return validatorKeys.root(keys)
}

/** Returns the state before the first block, for a node that runs this release. */
export function createGenesisState(genesis: Genesis, networkId: Uint8Array, release: Release): State {
  assert(networkId.length === 32, 'a network id has 32 bytes')
  return {
    networkId,
    genesis,
    release,
    head: { height: 0, id: networkId, time: genesis.time },
    inside: {
      elections: emptyVector(),
      places: EMPTY_TRIE,
      records: createZeroMerkleList(ELECTIONS_DEPTH),
      live: [],
      agendas: emptyVector(),
      usedPlaces: new Map(),
      keyRoots: keyRootsOf(genesis),
      convictions: [],
      governance: newGovernance(genesis.protocolVersion),
      amendments: [],
    },
  }
}

const keyRootsOf = memoize(({ validators, administrators, registrars }: Genesis): KeyRoots => {
  const keysOf = (parties: Genesis['registrars']): Uint8Array[] => parties.map((party) => party.publicKey)
  return {
    left: hashPair(validatorsRoot(keysOf(validators)), partyKeys.root(keysOf(administrators))),
    registrars: partyKeys.root(keysOf(registrars)),
  }
})

export function withOfficerRoots(state: State, height: number): State {
  const keyRoots = keyRootsOf(genesisAt(state, height))
  return keyRoots === state.inside.keyRoots ? state : withStateInternals(state, { keyRoots })
}

/** Computes the SSZ root of the state: the 32 bytes that a block's header certifies. */
export function stateRoot(state: State): Uint8Array {
  return hashPair(hashLeftFields(state), hashRightFields(state))
}

/**
 * Returns the branch from a record's root to the state root. In order, it has the siblings in the list of
 * elections, the list's length, the registrars' root, the node above validators and administrators, and the
 * node above the state's last four fields.
 */
export function buildRecordBranch(state: State, index: number): readonly Uint8Array[] {
  const { keyRoots, records } = state.inside
  return [...buildListBranch(records, index), keyRoots.registrars, keyRoots.left, hashRightFields(state)]
}

/**
 * Whether a state root commits to a record with this root. Safe to call with a hostile `index` or `branch`.
 */
export function isRecordProved(
  stateRoot: Uint8Array,
  root: Uint8Array,
  { index, branch }: { readonly index: number; readonly branch: readonly Uint8Array[] },
): boolean {
  if (!isIntegerIn(index, 0, MAX_ELECTIONS - 1)) return false
  // The factor 2 accounts for the list's length, which SSZ mixes in as the right sibling of the list's tree.
  return isValidBranch(
    stateRoot,
    RECORD_BRANCH_LENGTH,
    2 * ELECTIONS_FIELD * MAX_ELECTIONS + index,
    root,
    branch,
  )
}

export function buildConvictionsBranch(state: State): readonly Uint8Array[] {
  return [computeElectionUuidsRoot(state), hashGovernanceAndAmendments(state), hashLeftFields(state)]
}

export function buildUuidsBranch(state: State): readonly Uint8Array[] {
  return [
    convictionsRoot(state.inside.convictions),
    hashGovernanceAndAmendments(state),
    hashLeftFields(state),
  ]
}

export function buildGovernanceBranch(state: State): readonly Uint8Array[] {
  return [
    hashPair(convictionsRoot(state.inside.convictions), computeElectionUuidsRoot(state)),
    hashLeftFields(state),
  ]
}

function computeElectionUuidsRoot(state: State): Uint8Array {
  return trieRoot(state.inside.places)
}

/** Computes the node above the first four of the state's eight fields. */
function hashLeftFields({ inside: { keyRoots, records } }: State): Uint8Array {
  return hashPair(keyRoots.left, hashPair(keyRoots.registrars, computeMerkleListRoot(records)))
}

/** Computes the node above the last four fields. */
function hashRightFields(state: State): Uint8Array {
  return hashPair(
    hashPair(convictionsRoot(state.inside.convictions), computeElectionUuidsRoot(state)),
    hashGovernanceAndAmendments(state),
  )
}

function hashGovernanceAndAmendments({ inside }: State): Uint8Array {
  return hashPair(governanceRoot(inside.governance), amendmentsRoot(inside.amendments))
}

/**
 * Caches the SHA-256 of each uuid, because processing a ballot needs that hash several times. The cache is
 * cleared when it is full.
 */
const uuidHashes = new Map<string, Uint8Array>()

export function hashUuid(uuid: string): Uint8Array {
  const known = uuidHashes.get(uuid)
  if (known !== undefined) return known

  const hash = sha256(uuid)
  if (uuidHashes.size >= MAX_LIVE_ELECTIONS) uuidHashes.clear()
  uuidHashes.set(uuid, hash)
  return hash
}

/**
 * Index of the election that the most recent lookup found, in whichever state. The next lookup is nearly
 * always for the same election.
 */
let lastFoundIndex = 0

export function findElectionEntry(state: State, uuid: string): ElectionEntry | undefined {
  const { elections, places } = state.inside
  const lastFound = lastFoundIndex < elections.length ? elementAt(elections, lastFoundIndex) : undefined
  if (lastFound?.record.draft.uuid === uuid) return lastFound

  const index = findStoredPosition(places, hashUuid(uuid))
  if (index === undefined) return undefined
  lastFoundIndex = index
  return elementAt(elections, index)
}

/** Finds an election with its lists. If it is evicted, the caller must have put them back (eviction.ts). */
export function requireElectionLists(state: State, uuid: string): ElectionState | undefined {
  const entry = findElectionEntry(state, uuid)
  return entry && requireElectionListsLoaded(entry)
}

/** Returns a function that finds the elections of this state. */
export const createElectionFinder: (state: State) => FindElection = /* @__PURE__ */ memoize(
  (state) => (uuid) => findElectionEntry(state, uuid),
)

/** Stores the new version of an election, or appends a new election. Its roots must be up to date. */
export function withElection(
  state: State,
  election: ElectionEntry | ElectionState,
  root: Uint8Array = hashElectionRecordCached(election.record),
): State {
  const records = withListValuesFrom(state.inside.records, election.index, [root])
  return copyWith(state, {
    inside: copyWith(indexElection(state.inside, election), { records }),
  })
}

/** Like {@link withElection}, for existing elections in ascending order. It copies their roots' tree once. */
export function withChangedElections(state: State, changed: readonly ElectionEntry[]): State {
  const roots = changed.map(({ record }) => hashElectionRecordCached(record))
  const records = withListValues(state.inside.records, {
    indexes: changed.map(({ index }) => index),
    values: roots,
  })
  return copyWith(state, {
    inside: copyWith(changed.reduce(indexElection, state.inside), { records }),
  })
}

/** Stores an election, and updates all that is derived from it but its root. */
function indexElection(inside: StateInternals, election: ElectionEntry): StateInternals {
  const { elections, places, live, agendas, usedPlaces } = inside
  const { index } = election
  const newBrief = index === elections.length ? summariseElection(election) : undefined
  const isLive = !hasEnded(newBrief ?? election.record)
  const wasLive = newBrief === undefined && !hasEnded(elementAt(elections, index).record)
  // The record of an ended election may not be decoded yet (brief.ts).
  const agenda = isLive
    ? computeElectionAgenda(index, election.record)
    : computeEndedAgenda(index, newBrief ?? summariseElection(election))
  const isSameAgenda = newBrief === undefined && isSameValue(agenda, elementAt(agendas, index))

  let nextLive = live
  if (isLive && !wasLive) nextLive = [...live, index].sort((a, b) => a - b)
  if (wasLive && !isLive) nextLive = live.filter((other) => other !== index)

  return copyWith(inside, {
    agendas: isSameAgenda ? agendas : withVectorElement(agendas, index, agenda),
    elections: withVectorElement(elections, index, election),
    places: newBrief ? withIdInTrie(places, hashUuid(newBrief.uuid), index) : places,
    usedPlaces: newBrief ? addQuotaUsage(usedPlaces, newBrief) : usedPlaces,
    live: nextLive,
  })
}

/** Returns the agenda of all live elections. */
export function sumLiveElectionAgendas({ inside }: State): Agenda {
  return sumAgendas(inside.agendas)
}

/** Returns the live elections that are not quiet (agenda.ts), in order. Reads no other elections. */
export function listActiveElections(state: State): readonly ElectionEntry[] {
  return sumLiveElectionAgendas(state).active.map((index) => elementAt(state.inside.elections, index))
}

export function withConviction(state: State, conviction: Conviction): State {
  const { inside } = state
  assert(inside.convictions.length < MAX_VALIDATORS, 'each validator is convicted once')
  return withStateInternals(state, { convictions: [...inside.convictions, conviction] })
}

export function elections(state: State): readonly ElectionRecord[] {
  return Array.from(iterateElements(state.inside.elections), ({ record }) => record)
}

export function listElectionBriefs({ inside }: State): readonly ElectionBrief[] {
  return Array.from(iterateElements(inside.elections), summariseElection)
}

export function electionRecord(state: State, uuid: string): ElectionRecord | undefined {
  return findElectionEntry(state, uuid)?.record
}

/** Returns the Belenios election with this uuid, or undefined before the phase `frozen`. */
export function beleniosElection(state: State, uuid: string): AnyElection | undefined {
  const entry = findElectionEntry(state, uuid)
  return entry && (hasElectionListsLoaded(entry) ? entry.election : electionOf(entry.record))
}

export function electionCeremony(state: State, uuid: string): Ceremony | undefined {
  return findElectionEntry(state, uuid)?.ceremony
}

/**
 * Returns a number that identifies a ballot's voter across all elections; undefined if the credential is not
 * on the roll, or the election is evicted.
 */
export function voterNumber(state: State, ballot: AnyBallot): number | undefined {
  const election = findElectionEntry(state, ballot.uuid)
  if (election === undefined || !hasElectionListsLoaded(election)) return undefined
  const rollIndex = election.roll && findBallotRollIndex(election.roll, ballot)
  return rollIndex === undefined ? undefined : election.index * MAX_VOTERS + rollIndex
}

/** Returns the id of a credential's ballot; undefined if it has none, or is struck off or revoked. */
export function ballotThatCounts(state: State, uuid: string, credential: Uint8Array): Uint8Array | undefined {
  const election = requireElectionLists(state, uuid)
  return election && findCountingIds(election, [credential])[0]
}

/** Whether a ballot is on an election's board, even if a later ballot replaced it. */
export function isOnBoard(state: State, uuid: string, ballotId: Uint8Array): boolean {
  const election = requireElectionLists(state, uuid)
  return election !== undefined && findBoardPosition(election, ballotId) !== undefined
}

export function isKeyAmongParties(parties: Genesis['registrars'], key: Uint8Array): boolean {
  return parties.some((party) => equalBytes(party.publicKey, key))
}

export function governance(state: State): Governance {
  return state.inside.governance
}

/**
 * Returns the protocol version of a block at or above the state's head, according to the decisions so far.
 */
export function protocolVersionAt(state: State, height: number): number {
  return decidedProtocolVersionAt(governance(state), height)
}

/**
 * Returns the rules for the next block, or undefined if this release does not know that block's protocol
 * version.
 */
export function nextBlockRulesOf(state: State): VersionRules | undefined {
  return rulesOf(state.release, protocolVersionAt(state, state.head.height + 1))
}

/** Returns the next block, for questions to `applies`. */
export function nextVersionContextOf(state: State): VersionedBlock {
  return { versionRules: nextBlockRulesOf(state) }
}

/** Returns the height of the block that follows a state. */
export function nextHeightOf({ head }: State): number {
  return head.height + 1
}

/** Returns the genesis file as it is amended for the next block. */
export function nextGenesisOf(state: State): Genesis {
  return genesisAt(state, nextHeightOf(state))
}

/** Returns the keys of the next block's validators. */
export function nextValidatorsOf(state: State): readonly Uint8Array[] {
  return validatorsAt(state, nextHeightOf(state))
}

export function withStateInternals(state: State, changes: Partial<StateInternals>): State {
  return { ...state, inside: { ...state.inside, ...changes } }
}

/** Returns the elections that are live, meaning neither tallied nor abandoned. Reads no other elections. */
export function liveElections({ inside: { elections, live } }: State): readonly ElectionRecord[] {
  return live.map((index) => elementAt(elections, index).record)
}
