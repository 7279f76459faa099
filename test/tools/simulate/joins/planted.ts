/** The planted bugs of state sync, backfill and erasure. Those of the first list show only after a power cut. */
import type { Edit, PlantedBug } from '../planted/types.ts'
import type { CheckerName } from './checkers.ts'

const ERASE_BLOCKS = 'storage/erase-blocks.ts'
const ERASURE = 'storage/erasure.ts'
const BACKFILL = 'node/backfill/backfill.ts'

function aBug(
  name: string,
  rule: string,
  [profile, seed, ...convictedBy]: readonly [profile: string, seed: number, CheckerName, ...CheckerName[]],
  ...edits: readonly Edit[]
): PlantedBug {
  return { name, rule, edits, profile, convictedBy, seeds: { from: seed, count: 100 } }
}

const AFTER_POWER_CUTS: readonly PlantedBug[] = [
  aBug('gap-in-second-batch', 'a state and its gap are stored at once', ['new', 12, 'kept', 'filled'], {
    file: 'storage/chain-store.ts',
    find: 'await this.#advance([head], batch, height, ({ gaps }) => ({ gaps: [...gaps, ...skipped], lists }))',
    replace: `await this.#advance([head], batch, height)
      const missing = { gaps: [...this.#missing.gaps, ...skipped], lists }
      await this.#writes.runExclusive(() => this.#write(new HistoryBatch(), { missing }))`,
  }),
  aBug('backfill-not-resumed', 'a backfill resumes after a crash', ['new', 2, 'filled'], {
    file: BACKFILL,
    find: 'let waitMs = BACKFILL_RETRY_MS',
    replace: 'let waitMs = BACKFILL_RETRY_MS; if (store.installed().height > 0) return',
  }),
  aBug(
    'segment-removed-first',
    'a segment is deleted after its blocks have moved',
    ['new', 3, 'kept', 'crash'],
    {
      file: ERASE_BLOCKS,
      find: 'for (const step of splitIntoSteps(records)) {',
      replace:
        'await erasure.parts.database.segments.remove(segment); for (const step of splitIntoSteps(records)) {',
    },
  ),
  aBug('moved-segment-stays', 'an erasure deletes the segment that a crash has left', ['new', 17, 'gone'], {
    file: ERASE_BLOCKS,
    find: 'size !== usage.bytes',
    replace: 'usage.bytes > 0 && size !== usage.bytes',
  }),
  aBug(
    'restored-home-signs',
    'a restored validator signs only above all that it may have signed',
    ['restored', 46, 'single-signing'],
    {
      file: 'node/keys/signing-record.ts',
      find: '(await hasMark(paths.restored)) ? undefined : await openFile(chainHeight)',
      replace: 'await openFile(chainHeight)',
    },
    {
      file: 'node/safety/rules.ts',
      find: 'const finding = node && find(node)',
      replace: "const finding = node && rule === 'blocks' && find(node)",
    },
    {
      file: 'node/safety/safety.ts',
      find: 'if (guards === undefined || guards.hasSigned || this.#recovery !== undefined) return false',
      replace: 'if (guards !== undefined) return true',
    },
  ),
]

const IN_JOINS: readonly PlantedBug[] = [
  aBug('liar-mistaken', 'a false piece costs only its sender', ['new', 1, 'blame'], {
    file: 'node/state-sync/piece-download.ts',
    find: 'transport.penalise(peer,',
    replace: 'transport.penalise(this.#options.peers[0],',
  }),
  aBug('cut-block-awaited', 'a node fetches a state if its next block is cut', ['behind', 17, 'joined'], {
    file: 'node/state-sync/state-sync.ts',
    find: 'if (this.#isBlocked) return height + 1',
    replace: 'if (this.#isBlocked) return Infinity',
  }),
  aBug('one-cut-believed', 'a cut block needs the copies of f + 1 validators', ['new', 13, 'kept'], {
    file: 'node/block-sync/old-blocks.ts',
    find: 'seated.length > maxFaulty(validators.length)',
    replace: 'seated.length > 0',
  }),
  aBug('lists-not-fetched', 'a backfill fetches the lists of ended elections', ['new', 1, 'filled'], {
    file: BACKFILL,
    find: 'return gaps.length + lists.size > 0',
    replace: 'return gaps.length > 0',
  }),
  aBug('disposed-stored-again', 'a backfill stores nothing that is disposed of', ['new', 27, 'gone'], {
    file: 'node/chain/old-block.ts',
    find: 'encodeBlock(cutDisposed(state, block))',
    replace: 'encodeBlock(block)',
  }),
]

const IN_ERASURES: readonly PlantedBug[] = [
  aBug('database-not-purged', 'deleted values leave the disk', ['new', 1, 'gone'], {
    file: ERASURE,
    find: 'await database.purge?.()',
    replace: '',
  }),
  aBug('index-not-erased', 'the index forgets disposed ballots', ['new', 1, 'gone'], {
    file: ERASURE,
    find: 'places.has(location)',
    replace: 'false',
  }),
  aBug('shared-piece-erased', 'a piece stays while an election needs it', ['new', 1, 'kept'], {
    file: 'core/ledger/disposal/subjects.ts',
    find: '[REMOVED_PIECE, ...kept]',
    replace: '[REMOVED_PIECE]',
  }),
]

export const BUGS: readonly PlantedBug[] = [...AFTER_POWER_CUTS, ...IN_JOINS, ...IN_ERASURES]
