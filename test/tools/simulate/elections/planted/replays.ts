/** Signed transactions that a stranger can send again. */
import type { PlantedBug } from '../../planted/types.ts'

export const REPLAYS: readonly PlantedBug[] = [
  {
    name: 'replaced-roll-replayed',
    rule: 'a chunk of a roll counts only in its step [S1]',
    edits: [{ file: 'core/ledger/roll/roll-chunk.ts', find: 'if (!stepped.ok) return stepped', replace: '' }],
    convictedBy: ['once'],
    profile: 'replay',
    seeds: { from: 1, count: 150 },
  },
  {
    name: 'mixing-parts-replayed',
    rule: 'a part of a shuffle or decryption counts only in its step [S1] [S2]',
    edits: [
      {
        file: 'core/ledger/mixing/mixing.ts',
        find: 'if (!step.ok) return step',
        replace: '',
      },
    ],
    convictedBy: ['once'],
    profile: 'stale-shuffle',
    seeds: { from: 1, count: 20 },
  },
  {
    name: 'motion-replayed',
    rule: 'a motion counts only in its step, and so do its approvals [S4]',
    edits: [{ file: 'core/ledger/governance/governance.ts', find: 'if (!step.ok) return step', replace: '' }],
    convictedBy: ['once'],
    profile: 'replay',
    seeds: { from: 1, count: 150 },
  },
]
