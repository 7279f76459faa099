/**
 * Implements QBFT's justification predicates [R5] [R6] [R14], which check whether the votes attached to a
 * round change or proposal justify it. The check of a received message depends only on the message, not on
 * local state, so all validators reach the same result.
 */
import { maxFaulty, proposerOf, quorum } from './quorum.ts'
import { preparedCertificateKey, type State } from './state.ts'
import type { BlockId, Message, Signed } from './types.ts'
import { countDistinctSigners, sortByValidator, votesOf } from './vote-counting.ts'

type Claim = { readonly round: number; readonly blockId: BlockId }

/**
 * Whether this message is invalid in itself, so that every validator refuses it regardless of local state.
 * `n` is the number of validators.
 */
export function isFlawed(message: Message, n: number): boolean {
  if (message.kind === 'roundChange') return findRoundChangeJustificationError(message, n) !== undefined
  if (message.kind !== 'proposal') return false
  const { validator, statement } = message.signed
  return (
    validator !== proposerOf(statement.height, statement.round, n) ||
    findProposalJustificationError(message, n) !== undefined
  )
}

/** Returns the error in a round change's justification, or undefined if the justification is valid [R14]. */
export function findRoundChangeJustificationError(
  message: Message & { kind: 'roundChange' },
  n: number,
): string | undefined {
  const { height, round, prepared } = message.signed.statement
  if (prepared === undefined) {
    return message.prepares.length === 0 ? undefined : 'prepares without a prepared block'
  }
  if (prepared.round >= round) return 'prepared in a round that is not below the new one'
  return findCertificateError(height, prepared, message.prepares, n)
}

/** Returns the error in a proposal's justification, or undefined if the justification is valid [R6]. */
export function findProposalJustificationError(
  message: Message & { kind: 'proposal' },
  n: number,
): string | undefined {
  const { height, round, blockId } = message.signed.statement
  const { roundChanges, prepares } = message
  if (round === 0) {
    const isBare = roundChanges.length === 0 && prepares.length === 0
    return isBare ? undefined : 'a proposal of round 0 needs no justification'
  }

  for (const { statement } of roundChanges) {
    if (statement.height !== height || statement.round !== round) return 'a round change to another round'
    if (statement.prepared !== undefined && statement.prepared.round >= round) {
      return 'a round change prepared in a round that is not below the new one'
    }
  }
  const count = countDistinctSigners(roundChanges, n)
  if (count < quorum(n)) return `${count} round changes, ${quorum(n)} needed`

  const highest = findHighestPreparedBlock(roundChanges)
  if (highest === undefined) {
    return prepares.length === 0 ? undefined : 'prepares although no round change was prepared'
  }
  if (highest.blockId !== blockId) return 'not the block of the highest prepared round'
  for (const { statement } of roundChanges) {
    if (statement.prepared?.round === highest.round && statement.prepared.blockId !== highest.blockId) {
      return 'round changes that name two blocks for the highest prepared round'
    }
  }
  return findCertificateError(height, highest, prepares, n)
}

/** A quorum of round changes for one round, and the block that the proposer must then propose. */
export interface Justification {
  readonly roundChanges: readonly Signed<'roundChange'>[]
  readonly prepares: readonly Signed<'prepare'>[]
  /** The block that the proposer must propose. If absent, the proposer may build a new one. */
  readonly blockId?: BlockId
}

/**
 * Builds the justification for a proposal in this round [R5], or returns undefined if too few round changes
 * are stored. It contains exactly a quorum of round changes, and always includes the one with the highest
 * prepared round.
 */
export function buildJustification(state: State, round: number): Justification | undefined {
  const needed = quorum(state.n)
  const known = sortByValidator(votesOf(state, round).roundChanges.values())
  if (known.length < needed) return undefined

  const highest = findHighestPreparedBlock(known)
  if (highest === undefined) return { roundChanges: known.slice(0, needed), prepares: [] }

  const witness = known.find(({ statement }) => statement.prepared?.round === highest.round)
  const others = known.filter((vote) => vote !== witness).slice(0, needed - 1)
  const roundChanges = sortByValidator(witness === undefined ? others : [witness, ...others])
  return {
    roundChanges,
    prepares: state.certificates.get(preparedCertificateKey(highest)) ?? [],
    blockId: highest.blockId,
  }
}

/**
 * Returns the block that was prepared in the highest round, according to these round changes. In a tie, the
 * first one wins.
 */
function findHighestPreparedBlock(roundChanges: readonly Signed<'roundChange'>[]): Claim | undefined {
  let highest: Claim | undefined
  for (const { statement } of roundChanges) {
    const claim = statement.prepared
    if (claim !== undefined && (highest === undefined || claim.round > highest.round)) highest = claim
  }
  return highest
}

/**
 * Returns the highest round that at least f + 1 validators have asked to enter or go beyond, if it is above
 * our round. At most f validators are faulty, so at least one of them is honest [R15].
 */
export function findRoundToFollow(state: State): number | undefined {
  const descending = [...state.askedRounds].sort((a, b) => b - a)
  const round = descending[maxFaulty(state.n)]
  return round !== undefined && round > state.round ? round : undefined
}

/**
 * Whether a quorum of validators is known to have asked for this round or a higher one [R13]. Always true for
 * round 0.
 */
export function hasQuorumReachedRound(state: State, round: number): boolean {
  return round === 0 || state.askedRounds.filter((asked) => asked >= round).length >= quorum(state.n)
}

function findCertificateError(
  height: number,
  claim: Claim,
  prepares: readonly Signed<'prepare'>[],
  n: number,
): string | undefined {
  for (const { statement: vote } of prepares)
    if (vote.height !== height || vote.round !== claim.round || vote.blockId !== claim.blockId)
      return 'a prepare for something else than the prepared block'
  const count = countDistinctSigners(prepares, n)
  return count < quorum(n) ? `${count} prepares, ${quorum(n)} needed` : undefined
}
