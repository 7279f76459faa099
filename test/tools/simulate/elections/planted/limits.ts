/** Values and parties without a limit. */
import type { PlantedBug } from '../../planted/types.ts'

const SEEDS = { from: 1, count: 20 }

export const LIMITS: readonly PlantedBug[] = [
  {
    name: 'paper-totals-never-final',
    rule: 'agreed paper totals stand until as many registrars agree on others',
    edits: [
      {
        file: 'core/ledger/paper/paper-totals.ts',
        find: ': agreement?.totals',
        replace: ': findLegacyPaperAgreement(record)?.totals',
      },
    ],
    convictedBy: ['result'],
    profile: 'other-totals@4',
    seeds: SEEDS,
  },
  {
    name: 'paper-totals-beyond-the-roll',
    rule: 'paper totals cannot exceed the roll',
    edits: [
      {
        file: 'core/ledger/paper/paper-totals.ts',
        find: 'if (ballots > voters) return',
        replace: 'if (false) return',
      },
    ],
    convictedBy: ['limits'],
    profile: 'other-totals',
    seeds: SEEDS,
  },
  {
    name: 'time-beyond-the-calendar',
    rule: 'a draft closes before the year 10000, and later times of older drafts are written as that year',
    edits: [
      { file: 'core/ledger/drafts/new-draft.ts', find: 'findClosingYearError(draft) ??', replace: '' },
      { file: 'core/base/text.ts', find: 'return Math.min(ms, LAST_CALENDAR_MS)', replace: 'return ms' },
    ],
    convictedBy: ['answers'],
    profile: 'far-future',
    seeds: SEEDS,
  },
  {
    name: 'ballots-without-end',
    rule: 'before version 5, a credential casts at most six ballots in a minute',
    edits: [
      {
        file: 'core/ledger/ballots/further-ballot.ts',
        find: 'if (recent < MAX_BALLOTS_PER_MINUTE)',
        replace: 'if (true)',
      },
    ],
    convictedBy: ['limits'],
    profile: 'ballot-flood@4',
    seeds: SEEDS,
  },
  {
    name: 'drafts-without-end',
    rule: 'an administrator has a share of the live elections',
    edits: [
      {
        file: 'core/ledger/drafts/draft-quota.ts',
        find: 'if (sumOf(own, measureElectionQuotaCost) + needed > share)',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['limits'],
    profile: 'draft-flood',
    seeds: { from: 1, count: 1 },
  },
  {
    name: 'long-list-stops-trustees',
    rule: 'a client lists the live elections, however many have ended',
    // The old limit was 12,288 elections. Drafting so many takes a minute, so this bug has a lower one.
    edits: [
      {
        file: 'client/queries/election-list.ts',
        find: 'import type { SignedHead }',
        replace: "import { PsephosError } from '../error.ts'\nimport type { SignedHead }",
      },
      {
        file: 'client/queries/election-list.ts',
        find: 'if (isAtEnd(whole.value)) return whole',
        replace:
          "if (whole.value.length <= 16) return whole\nthrow new PsephosError('refused', 'the list is too long')",
      },
    ],
    convictedBy: ['ending', 'blame'],
    profile: 'long-list',
    seeds: SEEDS,
  },
  {
    name: 'rolls-without-end',
    rule: 'a registrar replaces its roll at most eight times',
    edits: [
      {
        file: 'core/ledger/roll/roll-chunk.ts',
        find: 'if (step > MAX_ROLL_REPLACEMENTS)',
        replace: 'if (false)',
      },
    ],
    convictedBy: ['limits'],
    profile: 'roll-flood',
    seeds: SEEDS,
  },
  {
    name: 'forgeries-keep-a-voter-out',
    rule: "only verified ballots count towards a voter's places in the pool",
    edits: [
      {
        file: 'node/mempool/transaction-store.ts',
        find: '  entries(): ',
        replace: '  all(): HeldTransaction[] { return [...this.#held.values()] }\n  entries(): ',
      },
      {
        file: 'node/mempool/mempool.ts',
        find: 'const refusal = this.#store.checkSlotLimits(entry, admission)',
        replace:
          'const named = this.#store.all().filter((one) => slot !== undefined && one.entry.slot === slot)\n' +
          'const refusal = named.length >= 3 ? BUSY : this.#store.checkSlotLimits(entry, admission)',
      },
    ],
    convictedBy: ['inclusion'],
    profile: 'crowd-out',
    seeds: SEEDS,
  },
  {
    name: 'turn-too-short',
    rule: 'a turn to shuffle is as long as an honest trustee needs',
    edits: [
      {
        file: 'core/ledger/mixing/turns.ts',
        find: 'moment.time + computeShuffleTurnMs(election, moment)',
        replace: 'moment.time + 1',
      },
    ],
    convictedBy: ['blame'],
    profile: 'proposer',
    seeds: SEEDS,
  },
]
