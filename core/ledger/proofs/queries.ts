/**
 * Defines the queries that a client can make about elections, and creates the proofs that answer
 * them. A proof shows either the requested value or its absence. Each proof names its election and is
 * verified against one certified state root. If a query needs only some fields of the election's record, the
 * proof contains only those fields (outline.ts), so that it stays small.
 */
import { getOrInsert } from '../../base/collections.ts'
import { LruMap } from '../../base/lru-map.ts'
import { memoize } from '../../base/memoize.ts'
import { present } from '../../base/present.ts'
import type { State } from '../state/state.ts'
import type { AbsenceProof } from '../trees/id-trie.ts'
import type { BoardProof, CountingProof, RecordProof } from '../types.ts'
import {
  type NoElectionProof,
  type NotOnRollProof,
  proveNoElection,
  proveNotOnBoard,
  proveNotOnRoll,
} from './absence.ts'
import { type BoardSize, type GrowthProof, proveExtends } from './consistency.ts'
import { type OutlineField, type OutlineProof, proveOutline, SUMMARY_FIELDS } from './outline.ts'
import { proveCeremony, proveCounting, proveOnBoard, proveRecord } from './proofs.ts'

// ---- an election, whole -----------------------------------------------------------------------------------

export interface ElectionProof {
  readonly record?: RecordProof
  readonly ceremony?: Uint8Array
  readonly absence?: NoElectionProof
}

export function proveElection(state: State, uuid: string): ElectionProof {
  const absence = proveNoElection(state, uuid)
  if (absence !== undefined) return { absence }
  return present({ record: proveRecord(state, uuid), ceremony: proveCeremony(state, uuid) })
}

// ---- an election, in outline ------------------------------------------------------------------------------

export interface SummaryProof {
  readonly outline?: OutlineProof
  readonly absence?: NoElectionProof
}

export function proveSummary(state: State, uuid: string): SummaryProof {
  return proveElectionFields(state, uuid, SUMMARY_FIELDS)
}

function proveElectionFields(state: State, uuid: string, fields: readonly OutlineField[]): SummaryProof {
  const absence = proveNoElection(state, uuid)
  if (absence !== undefined) return { absence }
  return present({ outline: proveOutline(state, uuid, fields) })
}

// ---- a ballot and a credential ----------------------------------------------------------------------------

export const BALLOT_FIELDS = [
  'uuid',
  'reconciliation',
  'phase',
  'roll',
  'electionHash',
  'ballotsRoot',
  'ballots',
  'idsRoot',
  'countingRoot',
] as const

export interface BallotQuestion {
  readonly uuid: string
  readonly ballotId?: Uint8Array
  readonly credential?: Uint8Array
}

/** Proves a credential's entry on the roll with its ballot that counts, or its absence. */
export interface CredentialProof {
  readonly counting?: CountingProof
  readonly notOnRoll?: NotOnRollProof
}

/** Proves the presence or absence of the ballot and of the credential in a {@link BallotQuestion}. */
export interface BallotProof extends SummaryProof, CredentialProof {
  readonly onBoard?: BoardProof
  readonly notOnBoard?: AbsenceProof
}

/** Maximum number of elections whose outline for ballots is kept with a state. */
const MAX_CACHED_OUTLINES = 8
/** All voters of an election get the same outline, so it is proved once a block. */
const outlineCacheOf = memoize((_: State) => new LruMap<SummaryProof>(MAX_CACHED_OUTLINES))

export function proveBallot(state: State, { uuid, ballotId, credential }: BallotQuestion): BallotProof {
  const cache = outlineCacheOf(state)
  const election = getOrInsert(cache, uuid, () => proveElectionFields(state, uuid, BALLOT_FIELDS))
  if (election.outline === undefined) return election
  return present({
    ...election,
    onBoard: ballotId && proveOnBoard(state, uuid, ballotId),
    notOnBoard: ballotId && proveNotOnBoard(state, uuid, ballotId),
    ...(credential && proveCredential(state, uuid, credential)),
  })
}

function proveCredential(state: State, uuid: string, credential: Uint8Array): CredentialProof {
  const counting = proveCounting(state, uuid, credential)
  return counting ? { counting } : present({ notOnRoll: proveNotOnRoll(state, uuid, credential) })
}

// ---- many credentials -------------------------------------------------------------------------------------

/** Has a proof for each credential of a query, in the same order. */
export interface VotersProof extends SummaryProof {
  readonly voters: readonly CredentialProof[]
}

export function proveVoters(state: State, uuid: string, credentials: readonly Uint8Array[]): VotersProof {
  const election = proveBallot(state, { uuid })
  const asked = election.outline === undefined ? [] : credentials
  return { ...election, voters: asked.map((credential) => proveCredential(state, uuid, credential)) }
}

// ---- a board that grew ------------------------------------------------------------------------------------

export const BOARD_FIELDS: readonly ('uuid' | keyof BoardSize)[] = ['uuid', 'ballotsRoot', 'ballots']

/**
 * The current size of a board, with a proof that shows whether the board extends an earlier version of
 * itself. `growth` is present only if the board has more ballots than the earlier version.
 */
export interface BoardGrowthProof extends SummaryProof {
  readonly growth?: GrowthProof
}

export function proveBoardGrowth(state: State, uuid: string, ballots: number): BoardGrowthProof {
  return present({
    ...proveElectionFields(state, uuid, BOARD_FIELDS),
    growth: proveExtends(state, uuid, ballots),
  })
}
