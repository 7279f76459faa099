/** Bugs that keep a height from ending, or a queue from being bounded. */
import type { PlantedBug } from './types.ts'

const FIRST = { from: 1, count: 30 }

export const PROGRESS: readonly PlantedBug[] = [
  {
    name: 'timer-not-restarted',
    rule: 'R12, R13: a round that is entered has a timer, and one more when a quorum is there',
    edits: [
      {
        file: 'consensus/step-context.ts',
        find: `    isSupported: hasQuorumReachedRound(context.state, round),
  })
  startTimer(context)`,
        replace: `    isSupported: hasQuorumReachedRound(context.state, round),
  })`,
      },
      {
        file: 'consensus/rules.ts',
        find: `  context.state = { ...state, isSupported: true }
  startTimer(context)`,
        replace: '  context.state = { ...state, isSupported: true }',
      },
    ],
    convictedBy: ['liveness'],
    profile: 'silent',
    seeds: { from: 25, count: 120 },
  },
  {
    name: 'proposer-for-life',
    rule: 'R2: the proposer changes with the round',
    edits: [
      {
        file: 'consensus/quorum.ts',
        find: 'return ((height % n) + (round % n)) % n',
        replace: 'return ((height % n) + 0 * (round % n)) % n',
      },
    ],
    convictedBy: ['liveness', 'justification'],
    profile: 'silent',
    seeds: FIRST,
  },
  {
    name: 'nothing-repeated',
    rule: 'R13: what was said is said again while the height lasts',
    edits: [
      {
        file: 'node/consensus/vote-signer.ts',
        find: 'this.#publish(message, this.#dependencies.clock.now())',
        replace: 'void message',
      },
    ],
    convictedBy: ['liveness'],
    profile: 'partitions',
    seeds: FIRST,
  },
  {
    name: 'inbox-without-limit',
    rule: 'T32: of each validator so many messages of later heights are kept, and no more',
    edits: [
      {
        file: 'node/consensus/future-messages.ts',
        find: 'if (kept.length >= MAX_INBOX_PER_VALIDATOR || bytes > MAX_INBOX_BYTES_PER_VALIDATOR) return',
        replace: 'if (bytes > MAX_INBOX_BYTES_PER_VALIDATOR) return',
      },
    ],
    convictedBy: ['bounds'],
    profile: 'flooder',
    seeds: FIRST,
  },
  {
    name: 'invalid-block-prepared',
    rule: 'R7, R8: a block is prepared when it was executed and found valid',
    edits: [
      {
        file: 'consensus/step.ts',
        find: "recordBlockCheckStatus(context, blockId, isValid ? 'valid' : 'invalid')",
        replace: "recordBlockCheckStatus(context, blockId, isValid ? 'valid' : 'valid')",
      },
    ],
    convictedBy: ['liveness', 'validity'],
    profile: 'invalid-blocks',
    seeds: FIRST,
  },
  {
    name: 'begun-without-timer',
    rule: 'R3: the timer of round 0 starts when the height begins',
    edits: [
      {
        file: 'consensus/step-context.ts',
        find: 'isBegun: true }\n  startTimer(context)',
        replace: 'isBegun: true }',
      },
    ],
    convictedBy: ['liveness'],
    profile: 'silent',
    seeds: FIRST,
  },
  {
    name: 'far-votes-kept',
    rule: 'R19: votes are kept for a window of rounds only',
    edits: [
      {
        file: 'consensus/message-handlers.ts',
        find: 'if (round > state.round + MAX_ROUNDS_AHEAD) {',
        replace: 'if (round < 0) {',
      },
    ],
    convictedBy: ['bounds'],
    profile: 'flooder',
    seeds: { from: 4, count: 30 },
  },
  {
    name: 'observer-prepares',
    rule: 'R20: an observer signs nothing',
    edits: [
      {
        file: 'consensus/rules.ts',
        find: 'if (self === undefined || proposal === undefined) return',
        replace: 'if (proposal === undefined) return',
      },
    ],
    convictedBy: ['liveness'],
    profile: 'calm',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'timeout-in-seconds',
    rule: 'R22: a timeout is in milliseconds, and has a cap',
    edits: [
      {
        file: 'consensus/state.ts',
        find: 'return Math.min(timing.roundTimeoutMs + round',
        replace: 'return 1000 * Math.min(timing.roundTimeoutMs + round',
      },
    ],
    convictedBy: ['liveness'],
    profile: 'silent',
    seeds: { from: 5, count: 30 },
  },
  {
    name: 'block-not-checked',
    rule: 'R7: a proposed block is checked before we prepare it',
    edits: [
      {
        file: 'consensus/message-handlers.ts',
        find: "recordBlockCheckStatus(context, blockId, 'checking')",
        replace: "recordBlockCheckStatus(context, blockId, 'valid')",
      },
    ],
    convictedBy: ['liveness', 'validity'],
    profile: 'invalid-blocks',
    seeds: FIRST,
  },
]
