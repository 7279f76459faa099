/** The figures of a result of each kind, for the tests of screens. 300 of 500 voters vote electronically. */
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { encodeMarks, type ProjectMarks } from '../../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import { type AnyQuestion, isNumbers } from '../../../core/election/question-types.ts'
import type { QuestionRule } from '../../../core/election/rules/types.ts'
import type { PaperPile } from '../../../core/ledger/types.ts'
import { aBudget } from '../election/budgets.ts'

export function figuresWith(question: AnyQuestion, more: Partial<ElectionFigures>): ElectionFigures {
  const roll = { voters: 500, totalWeight: 500n, isWeighted: false }
  const turnout = { roll, ballots: 300, voted: 300, votedWeight: 300n }
  return {
    uuid: 'GnV4KBVfcnFcae',
    name: 'Town vote',
    description: '',
    questions: [question],
    ...turnout,
    ...more,
  }
}

function plain(
  question: string,
  votes: Readonly<Record<string, number>>,
  rule: QuestionRule,
  max = 1,
): ElectionFigures {
  return figuresWith(
    { question, answers: Object.keys(votes), blank: false, min: 1, max },
    { result: [Object.values(votes).map(BigInt)], rules: { questions: [rule] } },
  )
}

/** Creates an instant runoff. */
export function aRunoff(answers: readonly string[], piles: readonly PaperPile[]): ElectionFigures {
  const extra = '{"type":"PreferentialVoting","blank":true,"method":"InstantRunoff"}'
  const ballots = piles.flatMap(({ numbers, count }) => Array.from({ length: count }, () => numbers))
  return figuresWith(
    { type: 'NonHomomorphic', question: 'Mayor', answers, extra },
    { result: [[]], numbers: [ballots] },
  )
}

/** Creates the figures of a budget from the marks of its ballots. `raw` are further packed ballots. */
export function aBudgetResult(
  budget: BudgetQuestion,
  ballots: readonly ProjectMarks[],
  raw: readonly (readonly number[])[] = [],
): ElectionFigures {
  const { question, rule } = budget
  const encoded = [...ballots.map((marks) => encodeMarks(budget, marks)), ...raw]
  const sums = encoded[0]!.map((_, i) => BigInt(sumOf(encoded, (numbers) => numbers[i]!)))
  const { length } = encoded
  return figuresWith(question, {
    ...(isNumbers(question) ? { result: [[]], numbers: [encoded] } : { result: [sums] }),
    roll: { voters: 2 * length, totalWeight: BigInt(2 * length), isWeighted: false },
    ballots: length,
    voted: length,
    votedWeight: BigInt(length),
    rules: { questions: [rule] },
  })
}

/** Adds 40 paper ballots. */
function withPaper(
  figures: ElectionFigures,
  votes: readonly bigint[],
  piles: readonly PaperPile[] = [],
): ElectionFigures {
  const totals = { ballots: 40, counts: [votes], details: { weight: 40n, invalid: [0n], numbers: [piles] } }
  return { ...figures, paper: { struck: 40, undecided: 0, leftOut: 0, totals } }
}

const MOTION: QuestionRule = {
  kind: 'motion',
  yes: 0,
  no: 1,
  majorities: [{ comparison: 'at-least', numerator: 2, denominator: 3, base: 'valid' }],
}
const motion = plain('Change the statutes?', { Yes: 200, No: 100 }, MOTION)
const LONG_NAME = 'Hochwasserrückhaltebeckensanierungsprogramm for the <old> town'

export const SAMPLES: Readonly<
  Record<'tie' | 'motion' | 'quorum' | 'lists' | 'budget' | 'ranking', ElectionFigures>
> = {
  tie: plain('Board', { Cy: 120, Ada: 250, Eve: 30, Ben: 190, ليلى: 120 }, { kind: 'seats', seats: 3 }, 3),
  motion,
  quorum: {
    ...motion,
    rules: {
      questions: [MOTION],
      quorum: { counts: 'people', needs: 301 },
      eligible: { people: 600, weight: 600 },
    },
  },
  lists: plain(
    'Council',
    { Green: 61, Red: 131, Blue: 97, Grey: 11 },
    {
      kind: 'lists',
      seats: 183,
      method: 'dhondt',
      threshold: { comparison: 'at-least', numerator: 5, denominator: 100 },
      candidates: 'list-order',
      unfilled: 'stay-empty',
    },
  ),
  budget: withPaper(
    plain(
      'Projects',
      { Park: 200, [LONG_NAME]: 150, Library: 90 },
      {
        kind: 'budget',
        amount: 2_000_000,
        currency: 'EUR',
        costs: [1_200_000, 900_000, 50_000],
        tooCostly: 'skip',
      },
      2,
    ),
    [10n, 20n, 30n],
  ),
  // Ada would win without the paper ballots.
  ranking: withPaper(
    aRunoff(
      ['Ada', 'Ben', 'Cy', 'Dee'],
      [
        { numbers: [1, 0, 0, 0], count: 145 },
        { numbers: [0, 1, 0, 0], count: 85 },
        { numbers: [0, 2, 1, 0], count: 50 },
        { numbers: [0, 0, 0, 1], count: 20 },
      ],
    ),
    [],
    [{ numbers: [0, 1, 2, 0], count: 40 }],
  ),
}

/** Each kind of budget, with projects for 600, 400.01, 300, 200 and 100 of 1,000 EUR. */
export const BUDGETS: Readonly<Record<'limits' | 'points' | 'ranks' | 'shares', ElectionFigures>> = {
  limits: aBudgetResult(aBudget({ spending: { max: 1000 }, exclusive: [[0, 2]] }), [
    [1, 0, 1, 0, 1],
    [1, 0, 1, 0, 0],
    [1, 0, 0, 0, 0],
    [0, 1, 0, 0, 0],
  ]),
  points: aBudgetResult(aBudget({}, { kind: 'points', min: 1, max: 5, most: 3, blank: true }), [
    [3, 2, 0, 0, 0],
    [3, 0, 1, 0, 0],
    [0, 3, 0, 0, 2],
    [0, 0, 0, 0, 0],
  ]),
  // The last ballot names a project twice.
  ranks: aBudgetResult(
    aBudget({}, { kind: 'ranks', min: 1, max: 2, values: [3, 1] }),
    [
      [1, 2, 0, 0, 0],
      [1, 0, 0, 0, 2],
      [0, 1, 0, 0, 0],
    ],
    [[3, 3]],
  ),
  shares: aBudgetResult(
    aBudget({ equalShares: { completion: 'none' } }, { kind: 'approvals', min: 1, max: 5 }),
    [
      [1, 1, 0, 0, 0],
      [1, 1, 0, 0, 0],
      [1, 0, 0, 0, 0],
      [0, 0, 0, 1, 0],
    ],
  ),
}
