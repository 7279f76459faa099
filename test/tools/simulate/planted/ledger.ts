/** Bugs in what a block and a ballot must be, and in how ballots are counted. */
import type { PlantedBug } from './types.ts'

export const LEDGER: readonly PlantedBug[] = [
  {
    name: 'state-root-not-compared',
    rule: 'Execution: the header has the root of the state after the block',
    edits: [
      {
        file: 'core/ledger/blocks/execute.ts',
        find: 'if (!equalBytes(stateRoot(next), header.stateRoot))',
        replace: 'if (!equalBytes(stateRoot(next), stateRoot(next)))',
      },
    ],
    convictedBy: ['state-root'],
    profile: 'invalid-blocks',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'proofs-not-verified',
    rule: 'T09: every validator verifies every ballot',
    edits: [
      {
        file: 'core/election/ballots/verify-ballot.ts',
        find: 'first === undefined ? GOOD : { ok: false, error: first },',
        replace: 'first === undefined || ballots.length > 0 ? GOOD : { ok: false, error: first },',
      },
    ],
    convictedBy: ['validity'],
    profile: 'forger',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'ballot-twice',
    rule: 'T14: a ballot that was on the board is never accepted again',
    edits: [
      {
        file: 'core/ledger/ballots/ballot.ts',
        find: 'findBoardPosition(election, id) !== undefined',
        replace: 'findBoardPosition(election, id) === -1',
      },
      // Without this edit, the node does not load the ballot that a duplicate replaces, and stops.
      {
        file: 'core/ledger/ballots/ballot.ts',
        find: ' || findBoardPosition(election, ballotId(ballot)) !== undefined',
        replace: '',
      },
      {
        file: 'core/ledger/trees/id-trie.ts',
        find: "assert(level < NIBBLES, 'two ids differ somewhere')",
        replace: 'if (level >= NIBBLES) return branch',
      },
    ],
    convictedBy: ['validity'],
    profile: 'replayer',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'closing-ignored',
    rule: 'A ballot is in time when opensAt <= time < closesAt',
    edits: [
      {
        file: 'core/ledger/state/lifecycle.ts',
        find: 'at: course?.heldUntil ?? closingOf(record)',
        replace: 'at: Number.POSITIVE_INFINITY',
      },
    ],
    convictedBy: ['validity', 'ballots', 'liveness'],
    profile: 'calm',
    seeds: { from: 5, count: 30 },
  },
  {
    name: 'replaced-ballot-counts',
    rule: 'T13: one ballot counts per credential',
    edits: [
      {
        file: 'core/ledger/ballots/ballot.ts',
        find: ' else tally.withdraw(replaced, weight)',
        replace: '',
      },
    ],
    convictedBy: ['ballots', 'liveness'],
    profile: 'calm',
    seeds: { from: 5, count: 30 },
  },
  {
    name: 'count-does-not-wait',
    rule: 'Voters on paper who were named in time are struck off before the count',
    edits: [
      {
        file: 'core/ledger/state/lifecycle.ts',
        find: '> 0 || awaitsTickets(record)',
        replace: '> 0 || (awaitsTickets(record) && record.paper?.struck === -1)',
      },
    ],
    convictedBy: ['ballots'],
    profile: 'paper',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'lead-not-checked',
    rule: 'A block that is more than 2 s ahead of the own clock waits',
    edits: [
      {
        file: 'node/consensus/block-times.ts',
        find: 'if (leadMs <= 0) return',
        replace: 'if (leadMs <= 3.6e6) return',
      },
    ],
    convictedBy: ['block-times'],
    profile: 'invalid-blocks',
    seeds: { from: 3, count: 30 },
  },
  {
    name: 'late-block-prepared',
    rule: 'R23: a new block that comes after an election was due is not prepared',
    edits: [
      {
        file: 'consensus/rules.ts',
        find: "if (standing === 'late') return",
        replace: "if (standing === 'late' && round < 0) return",
      },
    ],
    convictedBy: ['block-times'],
    profile: 'backdating',
    seeds: { from: 12, count: 30 },
  },
  {
    name: 'certificate-not-verified',
    rule: 'Blocks from peers: certificates are verified, and two at one height stop the node',
    edits: [
      {
        file: 'node/chain/block-import.ts',
        find: "if (!verified.ok) return refuse('bad-certificate', verified.error.detail)",
        replace:
          "if (!verified.ok && verified.error.code === 'unknown-validator') return refuse('bad-certificate', verified.error.detail)",
      },
      {
        file: 'node/chain/block-import.ts',
        find: 'if (height === chain.height() && id !== toHex(chain.state().head.id)) throw createForkError(height)',
        replace: 'if (height === chain.height()) return',
      },
    ],
    convictedBy: ['validity', 'agreement', 'liveness'],
    profile: 'forger',
    seeds: { from: 8, count: 30 },
  },
]
