/**
 * Creates proofs of absence against a certified state root (T26). They show that an election
 * does not exist, that a ballot is not on a board, or that a credential is not on a roll. A client needs such
 * a proof from only one peer, because the proof cannot be forged.
 */
import { equalBytes } from '../../base/bytes.ts'
import { present } from '../../base/present.ts'
import type { RollEntry } from '../../election/types.ts'
import { findBoardPosition } from '../state/election-state.ts'
import { buildRollBranch, findRollLowerBound, rollEntryAt } from '../state/roll.ts'
import {
  buildUuidsBranch,
  findElectionEntry,
  hashUuid,
  requireElectionLists,
  type State,
} from '../state/state.ts'
import { type AbsenceProof, proveIdAbsent } from '../trees/id-trie.ts'

/**
 * Proof that no election has a given uuid. It has two parts: the uuid's path in the Merkle tree of all uuids,
 * and the branch from that tree's root to the state root.
 */
export interface NoElectionProof extends AbsenceProof {
  readonly branch: readonly Uint8Array[]
}

export interface RollEntryProof extends RollEntry {
  readonly branch: readonly Uint8Array[]
}

/**
 * Proof that a credential is not on a roll. The roll is sorted, so the proof shows the two adjacent entries
 * between which the credential would be. At either end of the roll the proof has only one entry. If the
 * election has no roll, the proof has none.
 */
export interface NotOnRollProof {
  readonly place: number
  readonly before?: RollEntryProof
  readonly behind?: RollEntryProof
}

export function proveNoElection(state: State, uuid: string): NoElectionProof | undefined {
  if (findElectionEntry(state, uuid) !== undefined) return undefined
  const { places } = state.inside
  return { ...proveIdAbsent(places, hashUuid(uuid)), branch: buildUuidsBranch(state) }
}

export function proveNotOnBoard(state: State, uuid: string, ballotId: Uint8Array): AbsenceProof | undefined {
  const election = requireElectionLists(state, uuid)
  if (election === undefined || findBoardPosition(election, ballotId) !== undefined) return undefined
  return proveIdAbsent(election.seen, ballotId)
}

export function proveNotOnRoll(
  state: State,
  uuid: string,
  credential: Uint8Array,
): NotOnRollProof | undefined {
  const election = requireElectionLists(state, uuid)
  if (election === undefined) return undefined
  const { roll } = election
  if (roll === undefined) return { place: 0 }

  const place = findRollLowerBound(roll, credential)
  if (place < roll.voters && equalBytes(rollEntryAt(roll, place).credential, credential)) return undefined

  const proveEntry = (index: number): RollEntryProof => ({
    ...rollEntryAt(roll, index),
    branch: buildRollBranch(roll, index),
  })
  const before = place === 0 ? undefined : proveEntry(place - 1)
  const behind = place === roll.voters ? undefined : proveEntry(place)
  return present({ place, before, behind })
}
