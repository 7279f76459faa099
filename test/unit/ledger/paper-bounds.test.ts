/** Each bound on paper totals, at the bound and one past it. */
import { strict as assert } from 'node:assert'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { faultOfTotals } from '../../../core/ledger/paper/budget-totals.ts'
import { paperVotingCountersOf } from '../../../core/ledger/paper/paper.ts'
import { areSameTotals, findLegacyPaperAgreement } from '../../../core/ledger/paper/paper-totals.ts'
import { findPilesError } from '../../../core/ledger/record/piles.ts'
import type { ElectionRecord, PaperTotals } from '../../../core/ledger/types.ts'
import { aDraftWith } from '../../support/ledger/companions.ts'
import { aChain, aFrozenElection, recordOf } from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES } from '../../support/ledger/mixing-builders.ts'

const OK = /^ok$/
const MOST = 2 ** 32

/** Creates totals for one question. They have details if `weight` is given. */
function totalsOf(ballots: number, counts: readonly number[], weight?: number, invalid = 0): PaperTotals {
  return {
    ballots,
    counts: [counts.map(BigInt)],
    ...(weight !== undefined && {
      details: { weight: BigInt(weight), invalid: [BigInt(invalid)], numbers: [[]] },
    }),
  }
}

describe('paper totals for three voters', () => {
  const chain = aChain()
  const frozen = recordOf(chain, aFrozenElection(chain))
  const asking = (question: AnyQuestion): ElectionRecord => ({
    ...frozen,
    draft: { ...frozen.draft, questions: [question] },
  })
  const weighted = { ...frozen, roll: { ...frozen.roll!, isWeighted: true, totalWeight: 9n } }
  const stated = aDraftWith({ rules: { questions: [{ kind: 'none' }], eligible: { people: 5, weight: 20 } } })
  const tickets = {
    entriesRoot: new Uint8Array(32),
    lists: [],
    named: 9,
    waiting: 1,
    absent: 2,
    opened: 4,
    batches: 1,
    open: [],
  }
  const CASES: Readonly<Record<string, readonly [ElectionRecord, ...(readonly [PaperTotals, RegExp])[]]>> = {
    'one of two answers': [
      frozen,
      [totalsOf(3, [3, 0]), OK],
      [totalsOf(4, [3, 0]), /^4 paper ballots, but .* at most 3 voters/],
      [totalsOf(3, [2, 2]), /^question 1: more than 3 ballots/],
      [totalsOf(3, [3]), /^question 1: 1 counts, there are 2 choices/],
      [{ ballots: 0, counts: [] }, /^counts for 0 questions, the election has 1/],
      [totalsOf(3, [0, 0], 3, 3), OK],
      [totalsOf(3, [0, 0], 3, 4), /^question 1: the votes do not fit 3 ballots with 4 invalid/],
      [totalsOf(2, [1, 0], 1), /^2 paper ballots cannot have a weight of 1/],
      [totalsOf(2, [1, 1], 3, 1), /cannot have a weight of 3/],
    ],
    'two or three of four answers, or none': [
      asking({ question: 'Who?', answers: [...'ABCD'], blank: true, min: 2, max: 3 }),
      [totalsOf(3, [0, 3, 3, 3, 0]), OK],
      [totalsOf(3, [0, 3, 3, 3, 1]), /more than 3 ballots/],
      [totalsOf(3, [0, 4, 0, 0, 0]), /more than 3 ballots/],
      [totalsOf(3, [1, 2, 2, 0, 0], 3), OK],
      [totalsOf(3, [1, 2, 1, 0, 0], 3), /do not fit/],
      [totalsOf(3, [1, 2, 2, 2, 0], 3), OK],
      [totalsOf(3, [1, 2, 2, 2, 1], 3), /do not fit/],
      [totalsOf(3, [1, 3, 1, 0, 0], 3), /do not fit/],
    ],
    lists: [
      asking(ALL_TYPES[1]!),
      [totalsOf(3, [2, 2, 2, 1, 0], 3), OK],
      [totalsOf(3, [2, 0, 3, 1, 0], 3), /do not fit/],
      [totalsOf(3, [2, 0, 0, 1, 2], 3), /do not fit/],
      [totalsOf(3, [2, 0, 0, 0, 0], 3), /do not fit/],
      [totalsOf(3, [2, 0, 0, 2, 0], 3), /do not fit/],
      [totalsOf(3, [2, 0, 0, 2, 0], 3, -1), /do not fit/],
    ],
    weights: [
      weighted,
      [totalsOf(1, [9, 0], 9), OK],
      [totalsOf(1, [9, 1]), /^question 1: more than the 9 votes of the roll/],
      [totalsOf(1, [9, 0], 10, 1), /weight of 10, but the whole roll has 9/],
      [totalsOf(1, [8, 0], 9), /do not fit a weight of 9 with 0 invalid/],
      [totalsOf(0, [1, 0], 1), /cannot have a weight of 1/],
    ],
    'seven struck-off tickets': [
      { ...frozen, tickets },
      [totalsOf(10, [10, 0]), OK],
      [totalsOf(11, [10, 0]), /at most 10 voters/],
    ],
    'more eligible people than have enrolled': [
      { ...weighted, draft: stated, companion: stated.companion! },
      [totalsOf(5, [20, 0], 20), OK],
      [totalsOf(6, [20, 0], 20), /at most 5 voters/],
      [totalsOf(5, [21, 0], 21), /weight of 21/],
    ],
    'a ticket of unknown weight': [
      { ...weighted, tickets: { ...tickets, absent: 0, opened: 0 } },
      [totalsOf(1, [MOST, 0], MOST), OK],
      [totalsOf(1, [MOST + 1, 0]), /^question 1: a count beyond/],
      [totalsOf(1, [MOST, 1], MOST + 1), /cannot have a weight/],
    ],
  }
  for (const [what, [record, ...cases]] of Object.entries(CASES))
    it(`are bounded with ${what}`, () => {
      for (const [i, [totals, expected]] of cases.entries()) {
        const fault = faultOfTotals(record, totals) ?? 'ok'
        assert.match(fault, expected, `case ${i + 1}: ${fault}`)
      }
    })

  it('agree only if every figure is the same', () => {
    const all = [
      totalsOf(2, [1, 1]),
      totalsOf(3, [1, 1]),
      totalsOf(2, [1, 0]),
      totalsOf(2, [1, 1], 2),
      totalsOf(2, [1, 1], 3),
      totalsOf(2, [1, 1], 3, 1),
    ]
    for (const one of all)
      assert.deepEqual(
        all.filter((other) => areSameTotals(one, structuredClone(other))),
        [one],
      )
  })

  it('are agreed before version 4 if exactly one possible statement has enough registrars', () => {
    const agreed = (registrarThreshold: number, ...ballots: number[]) => {
      const totals = ballots.map((count, registrar) => ({
        registrar,
        number: registrar + 5,
        totals: totalsOf(count, [0, 0]),
      }))
      return findLegacyPaperAgreement({
        ...frozen,
        draft: { ...frozen.draft, registrarThreshold },
        paper: { ...paperVotingCountersOf(frozen), totals },
      })
    }
    assert.deepEqual(agreed(2, 3, 3), { totals: totalsOf(3, [0, 0]), numbers: [5, 6, 0] })
    assert.deepEqual(agreed(2, 1, 2, 2), { totals: totalsOf(2, [0, 0]), numbers: [5, 6, 7] })
    for (const none of [agreed(2, 3), agreed(2, 2, 3), agreed(1, 2, 3), agreed(2, 4, 4)])
      assert.equal(none, undefined)
  })

  it('have piles that are complete, not empty, distinct and ascending', () => {
    const pile = (count: number, ...numbers: number[]) => ({ count, numbers })
    for (const [expected, ...piles] of [
      [OK, pile(1, 0, 9, 0), pile(1, 1, 0, 0), pile(1, 1, 0, 1)],
      [/needs 3 whole numbers/, pile(1, 1, 2)],
      [/at least one ballot/, pile(0, 1, 2, 3)],
      [/at least one ballot/, pile(1.5, 1, 2, 3)],
      [/distinct and ascending/, pile(1, 1, 2, 3), pile(2, 1, 2, 3)],
      [/distinct and ascending/, pile(1, 1, 2, 3), pile(1, 1, 2, 2)],
    ] as const)
      assert.match(findPilesError(ALL_TYPES[2]!, piles) ?? 'ok', expected)
  })
})
