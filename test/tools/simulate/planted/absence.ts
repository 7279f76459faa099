/** Bugs that skip a present proposer, wait for an absent one, or lose the last ballots. */
import type { PlantedBug } from './types.ts'

export const ABSENCE: readonly PlantedBug[] = [
  {
    name: 'absence-by-certificates',
    rule: 'R24: a vote shows life even if no certificate holds it',
    edits: [
      {
        file: 'node/consensus/latest-votes.ts',
        find: '  noteSignOfLife(signed: Signed): void {',
        replace:
          '  noteSignOfLife(signed: Signed, isCertified = false): void {\n    if (!isCertified) return',
      },
      {
        file: 'node/consensus/latest-votes.ts',
        find: "this.note({ statement: { kind: 'commit', height, round, blockId }, ...signature })",
        replace:
          "this.noteSignOfLife({ statement: { kind: 'commit', height, round, blockId }, ...signature }, true)",
      },
    ],
    convictedBy: ['turns'],
    profile: 'absence',
    seeds: { from: 1, count: 30 },
  },
  {
    name: 'votes-show-no-life',
    rule: 'R24: a validator that votes is not absent',
    edits: [{ file: 'node/consensus/presence.ts', find: 'vote?.at ?? 0, ', replace: '' }],
    convictedBy: ['turns'],
    profile: 'absence',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'farewell-without-end',
    rule: 'R24: a vote or pulse ends the absence after a farewell',
    edits: [
      {
        file: 'node/consensus/presence.ts',
        find: ' && (vote?.height ?? 0) <= pulse.height + 1',
        replace: '',
      },
      {
        file: 'node/consensus/idle/pulses.ts',
        find: 'this.#lastPulses.set(author, next)',
        replace: 'if (this.#lastPulses.get(author)?.isFarewell !== true) this.#lastPulses.set(author, next)',
      },
    ],
    convictedBy: ['turns'],
    profile: 'absence',
    seeds: { from: 2, count: 30 },
  },
  {
    name: 'farewell-ignored',
    rule: 'R24: a clean stop costs no timeout',
    edits: [{ file: 'consensus/absence.ts', find: 'hasLeft || silentMs >', replace: 'silentMs >' }],
    convictedBy: ['turns'],
    profile: 'absence',
    seeds: { from: 9, count: 30 },
  },
  {
    name: 'closed-connection-ignored',
    rule: 'R25: no round waits for a proposer whose connections have closed',
    edits: [
      {
        file: 'node/consensus/reachability.ts',
        find: 'link.closedAt ??= clock.monotonic()',
        replace: 'this.#links.delete(peer)',
      },
    ],
    convictedBy: ['turns'],
    profile: 'absence',
    seeds: { from: 18, count: 30 },
  },
  {
    name: 'cut-off-without-end',
    rule: 'R25: a signature ends the verdict that a validator is cut off',
    edits: [
      {
        file: 'node/consensus/reachability.ts',
        find: 'return signedAt < (',
        replace: 'return 0 < (',
      },
    ],
    convictedBy: ['turns'],
    profile: 'absence',
    seeds: { from: 1, count: 30 },
  },
  {
    name: 'last-ballots-left-out',
    rule: 'T5: ballots that wait at the closing get a block that is dated before it',
    edits: [{ file: 'node/consensus/proposer.ts', find: 'closing > now', replace: 'true' }],
    convictedBy: ['punctual-ballots'],
    profile: 'absence',
    seeds: { from: 12, count: 30 },
  },
  {
    name: 'waiting-ballot-turns-late',
    rule: 'T5: a waiting ballot is checked again at the time of its arrival',
    edits: [
      {
        file: 'node/mempool/transaction-store.ts',
        find: 'checkMempoolAdmission(entry, this.#chain.state(), time)',
        replace: 'this.checkAdmission(entry)',
      },
    ],
    convictedBy: ['punctual-ballots'],
    profile: 'absence',
    seeds: { from: 13, count: 30 },
  },
]
