/** Mistakes in rules that are easy to leave untested. `npm run mutate -- --planted` makes each of them. */
import type { Edit } from '../simulate/planted/types.ts'

export interface PlantedMutant extends Edit {
  readonly id: string
  /** The test file that must fail. */
  readonly test: string
}

export const PLANTED: readonly PlantedMutant[] = [
  {
    id: 'strikes-while-sorting',
    file: 'core/ledger/paper/paper.ts',
    find: "phases: ['frozen', 'open']",
    replace: "phases: ['frozen', 'open', 'sorting']",
    test: 'test/unit/ledger/kinds-by-phases.test.ts',
  },
  {
    id: 'changes-while-sorting',
    file: 'core/ledger/changes/allowed.ts',
    find: "if (phase === 'sorting')",
    replace: 'if (false)',
    test: 'test/unit/ledger/kinds-by-phases.test.ts',
  },
  {
    id: 'tickets-opened-after-cancellation',
    file: 'core/ledger/tickets/ticket-batches.ts',
    find: "KindRules<'ticketDecryption'> = {\n  ...TICKET_WORK,",
    replace:
      "KindRules<'ticketDecryption'> = {\n  ...TICKET_WORK, phases: ['abandoned', ...TICKET_WORK.phases],",
    test: 'test/unit/ledger/kinds-by-phases.test.ts',
  },
  {
    id: 'act-made-with-one-threshold',
    file: 'core/ledger/requests/request.ts',
    find: 'noted.every(',
    replace: 'noted.some(',
    test: 'test/unit/ledger/ending/groups.test.ts',
  },
  {
    id: 'stall-counts-towards-release',
    file: 'core/ledger/count/closed.ts',
    find: 'before + stalledMs',
    replace: 'before',
    test: 'test/unit/ledger/ending/waits.test.ts',
  },
  {
    id: 'release-outlasts-strike',
    file: 'core/ledger/state/update.ts',
    find: '    release: undefined,\n',
    replace: '',
    test: 'test/unit/ledger/ending/waits.test.ts',
  },
  {
    id: 'removed-key-completes-strike',
    file: 'core/ledger/paper/waiting-strikes.ts',
    find: '[...passedOn, ...by.vacant]',
    replace: 'passedOn',
    test: 'test/unit/ledger/ending/strikes.test.ts',
  },
  {
    id: 'not-opened-reworded',
    file: 'core/ledger/reasons.ts',
    find: 'not opened before its closing',
    replace: 'not opened in time',
    test: 'test/unit/vectors/chains.test.ts',
  },
  {
    id: 'no-result-reworded',
    file: 'core/ledger/reasons.ts',
    find: "noCount: 'no result:",
    replace: "noCount: 'without a result:",
    test: 'test/unit/vectors/chains.test.ts',
  },
  {
    id: 'ticket-shuffle-is-free',
    file: 'core/ledger/tickets/ticket-batches.ts',
    find: '8 + Math.floor(shuffle.length / POINT_BYTES)',
    replace: '0',
    test: 'test/unit/vectors/chains.test.ts',
  },
  {
    id: 'ticket-shuffle-in-version-1',
    file: 'core/ledger/tickets/ticket-batches.ts',
    find: "KindRules<'ticketShuffle'> = {\n  ...TICKET_WORK,",
    replace: "KindRules<'ticketShuffle'> = {\n  ...TICKET_WORK, since: 1,",
    test: 'test/unit/ledger/kinds-by-phases.test.ts',
  },
  {
    id: 'exact-votes-miss-the-threshold',
    file: 'core/election/verdict/lists.ts',
    find: 'votes >= (hurdles[0]?.needed ?? 1n)',
    replace: 'votes > (hurdles[0]?.needed ?? 0n)',
    test: 'test/unit/client/result/verdict.test.ts',
  },
  {
    id: 'stored-headers-ignored',
    file: 'client/light/fork-detector.ts',
    find: 'const stored = store.at(height)',
    replace: 'const stored = undefined',
    test: 'test/unit/client/light/fork-detector.test.ts',
  },
]
