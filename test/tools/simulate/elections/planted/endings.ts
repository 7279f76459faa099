/**
 * Faults in the rules of versions 5 and 6: requests, the release of a count, polls, and the declaration.
 */
import type { PlantedBug } from '../../planted/types.ts'

const REQUEST = 'core/ledger/requests/request.ts'
const ACTS = 'core/ledger/requests/acts.ts'
const ALLOWED = 'core/ledger/changes/allowed.ts'
const CLOSED = 'core/ledger/count/closed.ts'

const seedsFrom = (from: number): PlantedBug['seeds'] => ({ from, count: 250 })

export const ENDINGS: readonly PlantedBug[] = [
  {
    name: 'one-registrar-acts',
    rule: 'a request needs as many registrars as the roll',
    edits: [
      {
        file: 'core/ledger/requests/waiting.ts',
        find: 'Math.max(0, registrarThreshold - supporters.length)',
        replace: 'Math.max(0, 1 - supporters.length)',
      },
    ],
    convictedBy: ['consent', 'declaration', 'release'],
    profile: 'lone-registrar@5',
    seeds: seedsFrom(1),
  },
  {
    name: 'request-made-in-one-member',
    rule: 'a request is made in all of its elections, or in none',
    edits: [
      {
        file: REQUEST,
        find: 'if (!isMade) return editRequests',
        replace: 'if (!isMade || election !== noted[0]!.election) return editRequests',
      },
    ],
    convictedBy: ['consent', 'declaration', 'together'],
    profile: 'thief@5',
    seeds: seedsFrom(1),
  },
  {
    name: 'made-request-replayed',
    rule: 'a record remembers a request that is made',
    edits: [{ file: REQUEST, find: 'isRequestSpent(election.record, id)', replace: 'false' }],
    convictedBy: ['once', 'consent'],
    profile: 'lone-registrar@5',
    seeds: seedsFrom(3),
  },
  {
    name: 'retracted-strike-counts',
    rule: 'a retraction takes the signature from under a strike',
    edits: [
      {
        file: 'core/ledger/paper/waiting-strikes.ts',
        find: 'const seats = (valid ^ (1 << by.seat)) >>> 0',
        replace: 'const seats = (valid | (1 << by.seat)) >>> 0',
      },
    ],
    convictedBy: ['one-vote', 'eligible'],
    profile: 'thief@5',
    seeds: seedsFrom(22),
  },
  {
    name: 'count-without-release',
    rule: 'a count waits for the release that its draft asks for',
    edits: [{ file: CLOSED, find: "if (provisionsOf(record).release) return 'release'", replace: '' }],
    convictedBy: ['release'],
    profile: 'other-totals@5',
    seeds: seedsFrom(2),
  },
  {
    name: 'count-before-late-strike',
    rule: 'a count waits while a strike is half signed',
    edits: [
      {
        file: CLOSED,
        find: "if (countUnfinishedVoterStrikes(record, find) > 0) return 'strikes'",
        replace: '',
      },
    ],
    convictedBy: ['release'],
    profile: 'thief@5',
    seeds: seedsFrom(3),
  },
  {
    name: 'outage-forces-count',
    rule: 'a count waits after a standstill over its closing',
    edits: [
      { file: CLOSED, find: 'time < Math.max(calmAt, record.course?.reopenUntil ?? 0)', replace: 'false' },
    ],
    convictedBy: ['release'],
    profile: 'replay@5',
    seeds: seedsFrom(5),
  },
  {
    name: 'deadline-runs-in-standstill',
    rule: 'a deadline counts only while the network runs',
    edits: [{ file: CLOSED, find: 'before + stalledMs', replace: 'before' }],
    convictedBy: ['release'],
    profile: 'thief@5',
    seeds: seedsFrom(15),
  },
  {
    name: 'deadline-never-comes',
    rule: 'one registrar can delay a count, but not block it',
    edits: [{ file: CLOSED, find: 'time >= deadline || ', replace: '' }],
    convictedBy: ['ending'],
    profile: 'lone-registrar@5',
    seeds: seedsFrom(14),
  },
  {
    name: 'outdated-release-counts',
    rule: 'a signature under a release is void once the figures change',
    edits: [{ file: ACTS, find: 'equalBytes(figures, releaseFigures(record))', replace: 'true' }],
    convictedBy: ['release'],
    profile: 'lone-registrar@5',
    seeds: seedsFrom(22),
  },
  {
    name: 'too-few-ballots-counted',
    rule: "no count has fewer ballots than the draft's minimum",
    edits: [
      {
        file: 'core/ledger/mixing/mixing.ts',
        find: 'if (shortage !== undefined) return failOrAbandonElection(closed, shortage)',
        replace: '',
      },
      { file: 'core/ledger/mixing/mixing.ts', find: 'sealIfDisclosure(closed)', replace: 'closed' },
    ],
    convictedBy: ['release'],
    profile: 'thief@5',
    seeds: seedsFrom(14),
  },
  {
    name: 'count-never-ends',
    rule: 'a count that cannot finish fails',
    edits: [
      {
        file: 'core/ledger/state/lifecycle.ts',
        find: 'time, failsAt: time + maxCountDurationMs(record)',
        replace: 'time, failsAt: time + 1000 * maxCountDurationMs(record)',
      },
    ],
    convictedBy: ['ending'],
    profile: 'silent@5',
    seeds: seedsFrom(2066),
  },
  {
    name: 'count-given-up-at-once',
    rule: 'registrars cannot give up a count that has just begun',
    edits: [{ file: ALLOWED, find: 'time < (earliestGiveUpTime(record) ?? 0)', replace: 'false' }],
    convictedBy: ['cancelled'],
    profile: 'thief@5',
    seeds: seedsFrom(32),
  },
  {
    name: 'counts-begin-apart',
    rule: 'the counts of a poll or series begin in one block',
    edits: [{ file: CLOSED, find: 'wait.awaits === undefined && !areAllDue', replace: 'false' }],
    convictedBy: ['together'],
    profile: 'thief@5',
    seeds: seedsFrom(9),
  },
  {
    name: 'withdrawal-in-one-electorate',
    rule: 'a candidate withdraws from all electorates of a poll',
    edits: [
      {
        file: ACTS,
        find: "act.kind !== 'withdraw' && ",
        replace: '',
      },
    ],
    convictedBy: ['together'],
    profile: 'thief@5',
    seeds: seedsFrom(14),
  },
  {
    name: 'copy-ignores-strikes',
    rule: 'a copy waits for as many strikes as its original had',
    edits: [
      {
        file: CLOSED,
        find: 'undecidedStrikes(original) + countFullySignedStrikes(original) - countFullySignedStrikes(record)',
        replace: '0',
      },
    ],
    convictedBy: ['release'],
    profile: 'thief@5',
    seeds: seedsFrom(162),
  },
  {
    name: 'totals-after-declaration',
    rule: 'a declared result never changes',
    edits: [
      {
        file: ALLOWED,
        find: "totals: ['closed', ...COUNTING, 'tallied']",
        replace: "totals: ['closed', ...COUNTING, 'tallied', 'declared']",
      },
    ],
    convictedBy: ['declaration'],
    profile: 'other-totals@5',
    seeds: seedsFrom(2),
  },
  {
    name: 'declared-without-paper',
    rule: 'a declaration needs the paper totals',
    edits: [
      { file: ACTS, find: 'if (lacksRequiredPaperTotals(record)) return', replace: 'if (false) return' },
    ],
    convictedBy: ['declaration'],
    profile: 'other-totals@5',
    seeds: seedsFrom(4),
  },
  {
    name: 'restored-ballot-not-counted',
    rule: 'a ballot counts again if its strike is taken back',
    edits: [
      {
        file: 'core/ledger/paper/paper.ts',
        find: 'tallyOf(election).restore(ballot, weight)',
        replace: 'tallyOf(election)',
      },
    ],
    convictedBy: ['result'],
    profile: 'thief@6',
    seeds: seedsFrom(1),
  },
  {
    name: 'certain-result-voided',
    rule: 'only a result with uncertain ballots can be voided',
    edits: [
      { file: 'core/ledger/paper/uncertain.ts', find: 'surplus + missing + sealed > 0', replace: 'true' },
    ],
    convictedBy: ['cancelled'],
    profile: 'thief@6',
    seeds: seedsFrom(1),
  },
  {
    name: 'released-without-totals',
    rule: 'with reconcile, the totals come before the release',
    edits: [
      {
        file: ACTS,
        find: 'provisionsOf(record).reconcile && lacksRequiredPaperTotals(record)',
        replace: 'false',
      },
    ],
    convictedBy: ['release'],
    profile: 'other-totals@6',
    seeds: seedsFrom(1),
  },
]
