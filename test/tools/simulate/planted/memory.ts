/** Bugs in what a validator remembers: before it speaks, across crashes, while it catches up. */
import type { Edit, PlantedBug } from './types.ts'

const FIRST = { from: 1, count: 30 }

/** A validator that has forgotten its commit would otherwise take itself for a twin, and stop. */
const UNSUSPECTING: Edit = {
  file: 'node/consensus/runner.ts',
  find: '(state.prepared?.round ?? -1) < round',
  replace: 'round < 0',
}

export const MEMORY: readonly PlantedBug[] = [
  {
    name: 'journal-not-synced',
    rule: 'Persist, then speak: the journal is durable before anything is signed',
    edits: [
      {
        file: 'node/consensus/height-run.ts',
        find: "!(hasJustProposed && request.draft.kind === 'prepare')",
        replace: "(hasJustProposed || request.draft.kind !== 'prepare')",
      },
    ],
    convictedBy: ['persist-before-speak'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    name: 'sync-that-does-not',
    rule: 'Persist, then speak: a sync forces the bytes to the disk',
    edits: [
      {
        file: 'storage/wal.ts',
        find: '    await this.#file.sync()\n',
        replace: '',
      },
    ],
    convictedBy: ['persist-before-speak'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    name: 'record-one-behind',
    rule: 'Persist, then speak: the last-signed record is durable before the signature leaves',
    edits: [
      {
        file: 'storage/last-signed.ts',
        find: 'encodeLastSigned(next)',
        replace: 'encodeLastSigned(this.#recorded ?? next)',
      },
    ],
    convictedBy: ['persist-before-speak'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    name: 'record-not-synced',
    rule: 'Persist, then speak: the overwritten copies of the last-signed record are synced',
    edits: [{ file: 'storage/last-signed.ts', find: '    await file.sync()\n', replace: '' }],
    convictedBy: ['persist-before-speak'],
    profile: 'calm',
    seeds: FIRST,
  },
  {
    // Alone it shows nowhere: the journal is the other guard. Where that one forgets a block, the record is
    // what is left.
    name: 'record-ignored',
    rule: 'The last-signed record refuses a second statement, whatever the journal says',
    edits: [
      {
        file: 'node/consensus/height-run.ts',
        find: '    await this.#dependencies.wal.append(',
        replace: `    if (input.type === 'blockBuilt') return effects
    await this.#dependencies.wal.append(`,
      },
      {
        file: 'storage/last-signed.ts',
        find: 'compareSlots(slot, last.slot) < 0) {',
        replace: 'compareSlots(slot, last.slot) < -Number.MAX_VALUE) {',
      },
      {
        file: 'storage/last-signed.ts',
        find: '!equalBytes(wanted.hash, allowed))',
        replace: '!equalBytes(allowed, allowed))',
      },
      UNSUSPECTING,
    ],
    convictedBy: ['single-signing'],
    profile: 'crashes',
    seeds: { from: 54, count: 100 },
  },
  {
    name: 'journal-not-replayed',
    rule: 'R21: after a crash the journal gives the state back',
    edits: [
      {
        file: 'node/consensus/runner.ts',
        find: 'run.replayWal(wal.records())',
        replace: 'run.replayWal(wal.records().slice(0, 0))',
      },
      UNSUSPECTING,
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'crashes',
    seeds: { from: 5, count: 30 },
  },
  {
    name: 'intact-frame-dropped',
    rule: 'Journal: only a torn end is cut off',
    edits: [
      {
        file: 'storage/wal-format.ts',
        find: `    if (frame.type === 'torn') break
`,
        replace: `    if (frame.type === 'torn' || (frame.type === 'intact' && frame.end === bytes.length)) break
`,
      },
      UNSUSPECTING,
    ],
    convictedBy: ['justification', 'agreement'],
    profile: 'crashes',
    seeds: { from: 66, count: 60 },
  },
  {
    name: 'torn-end-is-damage',
    rule: 'Journal: a power cut in the middle of a write is no damage',
    edits: [
      {
        file: 'storage/wal-format.ts',
        find: "if (end > bytes.length) return { type: 'torn' }",
        replace: "if (end > bytes.length) return { type: 'damaged', what: 'a frame is cut off' }",
      },
    ],
    convictedBy: ['liveness'],
    profile: 'crashes',
    seeds: { from: 18, count: 80 },
  },
  {
    name: 'speaks-while-catching-up',
    rule: 'A node that is catching up signs nothing',
    edits: [
      {
        file: 'node/consensus/runner.ts',
        find: '  #isAllowed = false',
        replace: '  #isAllowed = true',
      },
    ],
    convictedBy: ['single-signing'],
    profile: 'crashes',
    seeds: FIRST,
  },
  {
    name: 'commit-not-awaited',
    rule: 'A finalised block is final: it is durable before anything follows from it',
    edits: [
      {
        file: 'storage/chain-store.ts',
        find: 'await this.#database.write(operations)',
        replace: 'void this.#database.write(operations).catch(() => undefined)',
      },
    ],
    convictedBy: ['ballots', 'agreement', 'liveness'],
    profile: 'disks',
    seeds: { from: 5, count: 90 },
  },
  {
    name: 'segment-not-awaited',
    rule: 'A segment is synced before the batch that points into it',
    edits: [
      {
        file: 'storage/segments.ts',
        find: 'await this.#database.segments.append(segment, synced, bytes)',
        replace: 'void this.#database.segments.append(segment, synced, bytes).catch(() => undefined)',
      },
    ],
    convictedBy: ['ballots', 'agreement', 'liveness'],
    profile: 'disks',
    seeds: FIRST,
  },
]
