/**
 * Bugs in what makes a quorum, a proposal or a prepared block: how two blocks of one height become final, or
 * none.
 */
import type { PlantedBug } from './types.ts'

const FIRST = { from: 1, count: 30 }

export const AGREEMENT: readonly PlantedBug[] = [
  {
    name: 'quorum-minus-one',
    rule: 'R1: two quorums share more than f validators',
    edits: [
      {
        file: 'core/base/quorum.ts',
        find: 'return Math.floor((n + maxFaulty(n)) / 2) + 1',
        replace: 'return Math.floor((n + maxFaulty(n)) / 2)',
      },
    ],
    convictedBy: ['validity', 'justification'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    name: 'nobody-is-faulty',
    rule: 'R1: f is a third, rounded down',
    edits: [
      {
        file: 'core/base/quorum.ts',
        find: 'return Math.floor((n - 1) / 3)',
        replace: 'return Math.min(0, n)',
      },
    ],
    convictedBy: ['validity', 'justification'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    name: 'final-with-one-honest',
    rule: 'R11: a block is final with a quorum of commits, not with f + 1',
    edits: [
      {
        file: 'consensus/message-handlers.ts',
        find: 'const decided = findQuorumBlock(votesOf(state, round).commits, quorum(state.n))',
        replace: 'const decided = findQuorumBlock(votesOf(state, round).commits, quorum(state.n) - 1)',
      },
    ],
    convictedBy: ['validity'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    name: 'claim-forgotten',
    rule: 'R12: a round change carries the prepared certificate',
    edits: [
      {
        file: 'consensus/step-context.ts',
        find: 'const { self, height, round, prepared } = context.state',
        replace: 'const { self, height, round, prepared } = { ...context.state, prepared: undefined }',
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'votes',
    seeds: FIRST,
  },
  {
    name: 'prepared-cleared',
    rule: 'R9: a prepared block is kept until a higher round replaces it',
    edits: [
      {
        file: 'consensus/step-context.ts',
        find: `    isBegun: true,
    round,
    signedKinds: new Set(),`,
        replace: `    isBegun: true,
    round,
    prepared: undefined,
    signedKinds: new Set(),`,
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'votes',
    seeds: FIRST,
  },
  {
    name: 'lowest-prepared',
    rule: 'R5, R6: the block of the highest prepared round is proposed again',
    edits: [
      {
        file: 'consensus/justification.ts',
        find: 'claim.round > highest.round)) highest = claim',
        replace: 'claim.round < highest.round)) highest = claim',
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'votes',
    seeds: { from: 15, count: 30 },
  },
  {
    name: 'new-block-over-prepared',
    rule: 'R5: the proposer of a later round is bound by what was prepared',
    edits: [
      {
        file: 'consensus/rules.ts',
        find: 'if (justification.blockId !== undefined) {',
        replace: 'if (justification.blockId !== undefined && state.round < 0) {',
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'votes',
    seeds: { from: 2, count: 30 },
  },
  // The node and the core both check a justification. So this bug and the next are in the function that
  // both call.
  {
    name: 'proposal-unjustified',
    rule: 'R6: after round 0 a proposal needs its justification',
    edits: [
      {
        file: 'consensus/justification.ts',
        find: '  for (const { statement } of roundChanges) {\n    if (statement.height !== height',
        replace:
          '  if (round > 0) return undefined\n  for (const { statement } of roundChanges) {\n    if (statement.height !== height',
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'liars',
    seeds: { from: 3, count: 30 },
  },
  {
    name: 'claim-unchecked',
    rule: 'R14: a prepared claim needs a quorum of prepares',
    edits: [
      {
        file: 'consensus/justification.ts',
        find: 'return findCertificateError(height, prepared, message.prepares, n)',
        replace: 'return undefined',
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'liars',
    seeds: { from: 5, count: 30 },
  },
  {
    name: 'authors-counted-twice',
    rule: 'R1: authors are counted once each',
    edits: [
      {
        file: 'consensus/vote-counting.ts',
        find: 'return new Set(votes.map((vote) => vote.validator).filter((validator) => validator < n)).size',
        replace: 'return votes.map((vote) => vote.validator).filter((validator) => validator < n).length',
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'liars',
    seeds: { from: 3, count: 30 },
  },
  {
    name: 'commit-without-quorum',
    rule: 'R9, R10: a commit needs a quorum of prepares',
    edits: [
      {
        file: 'consensus/rules.ts',
        find: 'const decided = findQuorumBlock(votesOf(context.state, round).prepares, quorum(n))',
        replace: 'const decided = findQuorumBlock(votesOf(context.state, round).prepares, 1)',
      },
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    name: 'votes-counted-together',
    rule: 'R9, R11: votes count for the block that they name',
    edits: [
      {
        file: 'consensus/vote-counting.ts',
        find: 'const same = byBlock.get(blockId)',
        replace: 'const same = [...byBlock.values()][0]',
      },
    ],
    convictedBy: ['justification', 'validity', 'agreement'],
    profile: 'equivocator',
    seeds: FIRST,
  },
  {
    name: 'another-block-committed',
    rule: 'R11: what becomes final is the block that the certificate names',
    edits: [
      {
        file: 'node/chain/chain.ts',
        find: 'const block = this.#executed.get(id)',
        replace: 'const block = [...this.#executed.entries()].at(-1)?.[1]',
      },
      {
        file: 'node/chain/chain.ts',
        find: "assert(certificate.blockId === block.id, 'a block is committed under its own certificate')",
        replace: '',
      },
    ],
    // No other bug shows that this checker works. With some seeds, `validity` sees the block first.
    convictedBy: ['agreement'],
    profile: 'equivocator',
    seeds: { from: 4, count: 30 },
  },
  {
    name: 'second-proposal-counts',
    rule: 'R6, R8, R17: of one round the first proposal counts, and one block is prepared',
    edits: [
      {
        file: 'consensus/message-handlers.ts',
        find: `  if (!checkStatementIsFirstInSlot(context, signed)) return
  recordFiredRules(context, 'R2', 'R6')
`,
        replace: `  const first = votesOf(context.state, round).proposal?.statement
  if (!checkStatementIsFirstInSlot(context, signed)) {
    if (first === undefined || first.blockId === blockId) return
    context.state = { ...context.state, signedKinds: new Set() }
  }
  recordFiredRules(context, 'R2', 'R6')
`,
      },
      {
        file: 'storage/last-signed.ts',
        find: '!equalBytes(wanted.hash, allowed))',
        replace: '!equalBytes(allowed, allowed))',
      },
    ],
    convictedBy: ['single-signing'],
    profile: 'equivocator',
    seeds: FIRST,
  },
  {
    name: 'evidence-of-repetition',
    rule: 'R18: the same statement again is no contradiction',
    edits: [
      {
        file: 'consensus/step-context.ts',
        find: 'if (!isSameStatement(earlier.statement, signed.statement)) reportEvidence(',
        replace: 'reportEvidence(',
      },
    ],
    convictedBy: ['evidence'],
    profile: 'votes',
    seeds: FIRST,
  },
  {
    name: 'one-validator-followed',
    rule: 'R15: only f + 1 validators take us to their round',
    edits: [
      {
        file: 'consensus/justification.ts',
        find: 'descending[maxFaulty(state.n)]',
        replace: 'descending[0]',
      },
    ],
    convictedBy: ['justification'],
    profile: 'liars',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'earlier-proposal-followed',
    rule: 'R16: only a proposal of a later round takes us to its round',
    edits: [
      {
        file: 'consensus/message-handlers.ts',
        find: 'if (round > context.state.round) {',
        replace: 'if (round !== context.state.round) {',
      },
      {
        file: 'storage/last-signed.ts',
        find: 'compareSlots(slot, last.slot) < 0) {',
        replace: 'compareSlots(slot, last.slot) < -Number.MAX_VALUE) {',
      },
    ],
    convictedBy: ['single-signing'],
    profile: 'votes',
    seeds: FIRST,
  },
]
