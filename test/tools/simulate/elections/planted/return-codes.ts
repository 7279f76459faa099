/** Faults in the arithmetic of return codes, in the rules for their key, and in the trustees' answers. */
import type { PlantedBug } from '../../planted/types.ts'

const ENVELOPES = 'core/election/return-codes/envelopes.ts'
const ANSWERS = 'node/keys/trustee/envelopes.ts'
const JUDGED = { convictedBy: ['digits'], seeds: { from: 1, count: 100 } } as const

export const RETURN_CODES: readonly PlantedBug[] = [
  {
    name: 'false-line-opens',
    rule: 'a random b hides the share in the envelope of a false line',
    edits: [{ file: ENVELOPES, find: '{ s: share, a, b }', replace: '{ s: share, a, b: 0n }' }],
    profile: 'swapped-choice',
    ...JUDGED,
  },
  {
    name: 'crosses-not-counted',
    rule: 'the number of crosses has digits of its own',
    edits: [
      {
        file: 'core/election/return-codes/lines.ts',
        find: 'if (min === max) return []',
        replace: 'return []',
      },
    ],
    profile: 'added-cross',
    ...JUDGED,
  },
  {
    name: 'envelopes-unproven',
    rule: 'a device uses only answers whose proof verifies',
    edits: [{ file: ENVELOPES, find: '=== challenge', replace: '!== undefined' }],
    profile: 'spoiled-line',
    ...JUDGED,
  },
  {
    name: 'any-registrar-prints',
    rule: 'only the printer sends the key of the return codes',
    edits: [
      {
        file: 'core/ledger/drafts/return-key.ts',
        find: '!equalBytes(registrar, printerOf(buildCurrentDraft(record)))',
        replace: 'false',
      },
    ],
    profile: 'copied-roll',
    ...JUDGED,
  },
  {
    name: 'frozen-without-return-key',
    rule: 'an election with return codes freezes only with their key',
    edits: [{ file: 'core/ledger/state/lifecycle.ts', find: ' || lacksReturnKey(record)', replace: '' }],
    profile: 'wrong-share',
    ...JUDGED,
  },
  {
    name: 'revoked-ballot-answered',
    rule: 'a trustee answers only while the ballot counts',
    edits: [
      {
        file: ANSWERS,
        find: 'return ballotThatCounts(state, uuid, credential)',
        replace: 'return (this[uuid + credential] ??= ballotThatCounts(state, uuid, credential))',
      },
    ],
    profile: 'no-envelopes',
    ...JUDGED,
  },
  {
    name: 'cancelled-election-answered',
    rule: 'a trustee answers for no ballot of a cancelled election',
    edits: [{ file: ANSWERS, find: 'hasEndedWithoutResult(record)', replace: 'false' }],
    profile: 'no-ballot',
    ...JUDGED,
  },
]
