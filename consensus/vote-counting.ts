/**
 * Counts votes. Only a validator's first statement of each kind in a round counts. A different second
 * statement becomes evidence [R18].
 */

import { preparedCertificateKey, type RoundVotes, type State } from './state.ts'
import type { BlockId, Signed } from './types.ts'

const NO_VOTES: RoundVotes = { prepares: new Map(), commits: new Map(), roundChanges: new Map() }

export function votesOf(state: State, round: number): RoundVotes {
  return state.rounds.get(round) ?? NO_VOTES
}

/** Finds a stored statement with the same author, kind and round as `signed`. */
export function findEarlierStatement(state: State, signed: Signed): Signed | undefined {
  const { validator, statement } = signed
  const votes = votesOf(state, statement.round)
  if (statement.kind === 'proposal')
    return votes.proposal?.validator === validator ? votes.proposal : undefined
  if (statement.kind === 'prepare') return votes.prepares.get(validator)
  if (statement.kind === 'commit') return votes.commits.get(validator)
  const far = state.farRoundChanges.get(validator)
  return votes.roundChanges.get(validator) ?? (far?.statement.round === statement.round ? far : undefined)
}

export function copyMapWithEntry<K, V>(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
  return new Map(map).set(key, value)
}

/**
 * Whether a quorum is known to have prepared this block. If so, an honest validator has already accepted the
 * block's timestamp, and we need not check it again [R23].
 */
export function wasPrepared(state: State, blockId: BlockId): boolean {
  if (state.prepared?.blockId === blockId) return true
  return [...state.rounds.values()].some(
    ({ proposal, standing }) => standing === 'prepared' && proposal?.statement.blockId === blockId,
  )
}

/** Finds a quorum of prepares for the prepared block that a round change names [R14]. */
export function preparesFor(state: State, { statement }: Signed): readonly Signed<'prepare'>[] | undefined {
  if (statement.kind !== 'roundChange' || statement.height !== state.height || !statement.prepared)
    return undefined
  const key = preparedCertificateKey(statement.prepared)
  return state.prepared && preparedCertificateKey(state.prepared) === key
    ? state.prepared.prepares
    : state.certificates.get(key)
}

export function withRoundVotes(state: State, round: number, votes: RoundVotes): State {
  return { ...state, rounds: copyMapWithEntry(state.rounds, round, votes) }
}

/**
 * Finds a block that has at least `needed` of these votes. Returns the block's id and its votes, sorted by
 * validator index.
 */
export function findQuorumBlock<K extends 'prepare' | 'commit'>(
  votes: ReadonlyMap<number, Signed<K>>,
  needed: number,
): { readonly blockId: BlockId; readonly votes: readonly Signed<K>[] } | undefined {
  if (votes.size < needed) return undefined

  const byBlock = new Map<BlockId, Signed<K>[]>()
  for (const vote of votes.values()) {
    const { blockId } = vote.statement as Signed<'prepare' | 'commit'>['statement']
    const same = byBlock.get(blockId)
    if (same === undefined) byBlock.set(blockId, [vote])
    else same.push(vote)
  }

  for (const [blockId, same] of byBlock) {
    if (same.length >= needed) return { blockId, votes: sortByValidator(same) }
  }
  return undefined
}

export function sortByValidator<S extends Signed>(votes: Iterable<S>): readonly S[] {
  return [...votes].sort((a, b) => a.validator - b.validator)
}

/** Counts the distinct validators that signed these votes. Ignores indexes outside the validator set. */
export function countDistinctSigners(votes: readonly Signed[], n: number): number {
  return new Set(votes.map((vote) => vote.validator).filter((validator) => validator < n)).size
}
