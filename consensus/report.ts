/** Builds a report for operators that shows which validators voted in each round of one height. */
import { proposerOf } from './quorum.ts'
import type { State } from './state.ts'
import type { HeightReport } from './types.ts'
import { votesOf } from './vote-counting.ts'

export function report(state: State): HeightReport {
  const rounds = [...state.rounds].sort(([a], [b]) => a - b)
  return {
    height: state.height,
    round: state.round,
    proposer: proposerOf(state.height, state.round, state.n),
    phase: phaseOf(state),
    rounds: rounds.map(([round, votes]) => ({
      round,
      ...(votes.proposal && { proposal: votes.proposal.statement.blockId }),
      prepares: listValidatorsThatVoted(votes.prepares),
      commits: listValidatorsThatVoted(votes.commits),
      roundChanges: listValidatorsThatVoted(votes.roundChanges),
    })),
  }
}

export function phaseOf(state: State): HeightReport['phase'] {
  if (state.finalised !== undefined) return 'finalised'
  if (!state.isBegun) return 'waiting-for-work'
  if (state.prepared?.round === state.round) return 'committing'
  const proposal = votesOf(state, state.round).proposal
  if (proposal === undefined) return 'waiting-for-proposal'
  return state.blocks.get(proposal.statement.blockId) === 'checking' ? 'checking' : 'preparing'
}

function listValidatorsThatVoted(votes: ReadonlyMap<number, unknown>): readonly number[] {
  return [...votes.keys()].sort((a, b) => a - b)
}
