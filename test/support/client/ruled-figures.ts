/** Builds the figures of a tallied election with every kind of rule. */
import type { ElectionFigures } from '../../../client/result/figures.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import type { Question } from '../../../core/election/types.ts'
import { COMPANION, RULED_QUESTIONS } from '../ledger/companions.ts'

function plain(question: string, answers: readonly string[], blank = false): Question {
  return { question, answers, blank, min: 1, max: 1 }
}

const RULES: ElectionRules['questions'] = [
  COMPANION.rules.questions[0]!,
  { kind: 'seats', seats: 2 },
  { kind: 'lists', seats: 1, method: 'dhondt', candidates: 'personal-votes', unfilled: 'stay-empty' },
  { kind: 'budget', amount: 1000, currency: 'EUR', costs: [500, 600, 300], tooCostly: 'skip' },
  { kind: 'ranked', mistakes: 'count-until' },
]

/** Seven of ten voters vote. Red wins the runoff only because its ballots count up to their mistake. */
export function ruledFigures(quorum = 7): ElectionFigures {
  return {
    uuid: 'assembly',
    name: 'The assembly',
    description: '',
    questions: [
      plain('Build it?', ['Yes', 'No'], true),
      plain('Board', ['007', '=1+1', 'Ada']),
      {
        type: 'Lists',
        question: 'Council',
        answers: [
          ['Left', 'Ben'],
          ['Right', 'Cy', 'Di'],
        ],
      },
      plain('Projects', ['Pool', 'Park', 'Path']),
      RULED_QUESTIONS[2]!,
    ],
    result: [[1n, 4n, 2n], [2n, 2n, 3n], [2n, 2n, 5n, 1n, 4n], [2n, 4n, 1n], []],
    numbers: [[], [], [], [], Array.from({ length: 7 }, (_, i) => (i < 4 ? [1, 2, 2] : [0, 0, 1]))],
    roll: { voters: 10, totalWeight: 10n, isWeighted: false },
    ballots: 7,
    voted: 7,
    votedWeight: 7n,
    rules: { questions: RULES, quorum: { counts: 'people', needs: quorum } },
  }
}

/** Returns {@link ruledFigures} with one more voter, whose paper ballot is not counted yet. */
export function figuresWithoutPaper(): ElectionFigures {
  return { ...ruledFigures(), paper: { struck: 1, undecided: 0, leftOut: 0 } }
}
