/** Builds drafts with companions, and paper totals with details. */
import { unwrap } from '../../../core/base/result.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { type Companion, encodeCompanion, withCompanionLine } from '../../../core/election/rules/companion.ts'
import { type AccompaniedDraft, draftBody } from '../../../core/ledger/record/companion.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, PaperTotals } from '../../../core/ledger/types.ts'
import {
  aChain,
  aDraft,
  anOpenElection,
  aPaperCount,
  aStrike,
  cast,
  closeElection,
  extend,
  keyOf,
  signed,
  type TestChain,
} from './ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, answersOf, aShuffle } from './mixing-builders.ts'

/** A motion, a question with lists, and an instant runoff. */
export const RULED_QUESTIONS: readonly AnyQuestion[] = [
  ...ALL_TYPES.slice(0, 2),
  {
    type: 'NonHomomorphic',
    question: 'Which colour?',
    answers: ['Red', 'Green', 'Blue'],
    extra: '{"type":"PreferentialVoting","blank":true,"method":"InstantRunoff"}',
  },
]

/** A companion for {@link RULED_QUESTIONS}. */
export const COMPANION: Required<Pick<Companion, 'rules' | 'timeZone' | 'translations'>> = {
  rules: {
    questions: [
      {
        kind: 'motion',
        yes: 0,
        no: 1,
        majorities: [{ comparison: 'at-least', numerator: 2, denominator: 3, base: 'valid' }],
      },
      { kind: 'lists', seats: 1, method: 'dhondt', candidates: 'list-order', unfilled: 'stay-empty' },
      { kind: 'ranked', mistakes: 'invalid' },
    ],
    quorum: { counts: 'people', needs: 3 },
  },
  timeZone: 'Europe/Athens',
  translations: { de: { 'The bridge': 'Die Brücke', Yes: 'Ja' } },
}

/** Four paper ballots for {@link RULED_QUESTIONS}. */
export const DETAILED_TOTALS: Required<Omit<PaperTotals, 'sealed'>> = {
  ballots: 4,
  counts: [[1n, 2n, 0n], [3n, 3n, 1n, 1n, 0n], []],
  details: {
    weight: 4n,
    invalid: [1n, 0n, 1n],
    numbers: [
      [],
      [],
      [
        { numbers: [0, 1, 2], count: 2 },
        { numbers: [1, 0, 0], count: 1 },
      ],
    ],
  },
}

/** Creates a draft that names this companion. A text is taken unchecked. */
export function aDraftWith(
  companion: Companion | string,
  changes: Partial<ElectionDraft> = {},
): Required<Pick<AccompaniedDraft, 'companion'>> & ElectionDraft {
  const draft = aDraft(changes)
  const text = typeof companion === 'string' ? companion : unwrap(encodeCompanion(companion, draft.questions))
  return { ...draft, description: withCompanionLine(draft.description, text), companion: text }
}

export function draftBy({ networkId }: TestChain, draft: AccompaniedDraft): Transaction {
  return signed(networkId, draftBody(draft, keyOf('administrator 1')), 'administrator 1')
}

/**
 * Holds an election with {@link COMPANION}. Three of seven voters vote electronically, and the others on
 * paper if `hasPaper` is set. Blue wins the electronic runoff, because both ballots for Red have a mistake.
 */
export function aRuledElection(hasPaper = false): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain()
  const uuid = anOpenElection(chain, {
    draft: aDraftWith(COMPANION, { questions: RULED_QUESTIONS }),
    voters: 7,
  })
  const ballots = [0, 1, 2].map((voter) => {
    const ranking = voter === 0 ? [0, 0, 1] : [1, 2, 2]
    return cast(anAnyBallot(chain, uuid, voter, answersOf(voter).with(2, ranking)))
  })
  extend(chain, ballots)
  const registrars = hasPaper ? ['registrar 1', 'registrar 2'] : []
  for (const name of registrars) extend(chain, [aStrike(chain, uuid, name, [3, 4, 5, 6])])
  closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['validator 1', 'validator 2']) extend(chain, publish(chain, uuid, name))
  for (const name of registrars) extend(chain, [aPaperCount(chain, uuid, name, DETAILED_TOTALS)])
  return { chain, uuid }
}
