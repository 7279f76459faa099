/** Everything that screens and programs get for each outcome of each kind of rule. */
import { strict as assert } from 'node:assert'
import type { QuestionDecision } from '../../../../client/api/decision.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import type { VotesRow } from '../../../../client/verdict/view-types.ts'
import type {
  BudgetRule,
  ElectionRules,
  ListsRule,
  Majority,
  QuestionRule,
} from '../../../../core/election/rules/types.ts'
import { ruledFigures } from '../../../support/client/ruled-figures.ts'

const [A, B, C] = [
  { number: 0, name: 'A' },
  { number: 1, name: 'B' },
  { number: 2, name: 'C' },
] as const
const QUESTION = { question: 'Which?', answers: ['A', 'B', 'C'], blank: false, min: 1, max: 1 }
const HALF: Majority = { comparison: 'more-than', numerator: 1, denominator: 2, base: 'valid' }
const SEAT: QuestionRule = { kind: 'seats', seats: 1 }
const LISTS: ListsRule = {
  kind: 'lists',
  seats: 3,
  method: 'dhondt',
  candidates: 'personal-votes',
  unfilled: 'stay-empty',
}
const BUDGET: BudgetRule = { kind: 'budget', amount: 9, currency: 'EUR', costs: [6, 5, 3], tooCostly: 'skip' }
const WEIGHTED = { voters: 20, totalWeight: 40n, isWeighted: true }
const OPEN = 'The count does not decide this tie.'
const NOT_BOTH = 'A and B are tied, and the money does not cover them together.'

/** Ten of twenty voters have voted. */
function voted(
  rule: QuestionRule,
  votes: readonly number[],
  more: Partial<ElectionFigures> = {},
): ElectionFigures {
  return {
    uuid: 'u',
    name: 'Club',
    description: '',
    questions: [QUESTION],
    result: [votes.map(BigInt)],
    roll: { voters: 20, totalWeight: 20n, isWeighted: false },
    ballots: 10,
    voted: 10,
    votedWeight: 10n,
    rules: { questions: [rule] },
    ...more,
  }
}

/** Of the paper ballots, one is invalid and the others are for A. */
function paperOf(struck: number, ballots: number): NonNullable<ElectionFigures['paper']> {
  const details = { weight: BigInt(ballots), invalid: [1n], numbers: [[]] }
  return {
    struck,
    undecided: 0,
    leftOut: 0,
    totals: { ballots, counts: [[BigInt(ballots - 1), 0n, 0n]], details },
  }
}

const motionOf = (...bases: Majority['base'][]): QuestionRule => ({
  kind: 'motion',
  yes: 0,
  no: 1,
  majorities: bases.map((base) => ({ ...HALF, base })),
})
const viewOf = (figures: ElectionFigures) => resultView(decide(figures), ENGLISH_VERDICTS).questions[0]!
const money = (spent: number): string => `Budget: 9 EUR. Allocated: ${spent} EUR. Left: ${9 - spent} EUR.`

/** Writes a row with a star for a winner, and with the length of its bar in brackets. */
function written({ isWinner, name, cells, bar, mark, reason }: VotesRow): string {
  return [isWinner && '*', name, ...cells, bar !== undefined && `[${bar}]`, mark, reason]
    .filter(Boolean)
    .join(' ')
}

interface Outcome extends Partial<QuestionDecision> {
  readonly of: ElectionFigures
  readonly rows?: readonly string[]
  readonly columns?: readonly string[]
  readonly lines?: readonly string[]
  readonly picture?: readonly string[]
}

const OUTCOMES: Readonly<Record<string, Outcome>> = {
  'a motion that is carried without its abstentions': {
    of: voted(motionOf('valid'), [3, 2, 5]),
    status: 'carried',
    winners: [A],
    rows: ['C 5', '* A 3 60.0% [60]', 'B 2 40.0% [40]'],
    columns: ['Votes', 'Share'],
    lines: ['Votes needed: 3 [60]'],
    answers: [
      { ...C, votes: 5 },
      { ...A, votes: 3 },
      { ...B, votes: 2 },
    ],
  },
  'a motion that fails by abstentions and invalid ballots': {
    of: voted(motionOf('ballots'), [1, 4, 5], { paper: paperOf(10, 10) }),
    status: 'failed',
    rows: ['A 1 9 10 50.0% [50]', 'C 5 0 5 25.0% [25]', 'B 4 0 4 20.0% [20]', 'Invalid 0 1 1 5.0% [5]'],
    columns: ['Electronic', 'On paper', 'Sum', 'Share'],
    lines: ['Votes needed: 11 [55]'],
    needed: [{ votes: 11, base: 'ballots', of: 20 }],
  },
  'a motion that needs most eligible voters': {
    of: voted(motionOf('eligible'), [7, 2, 1]),
    status: 'failed',
    base: { name: 'eligible', votes: 20 },
    rows: ['A 7 35.0% [35]', 'B 2 10.0% [10]', 'C 1 5.0% [5]'],
    lines: ['Votes needed: 11 [55]'],
  },
  'a motion that needs more votes than were cast': {
    of: voted(motionOf('valid', 'eligible'), [1, 0, 9]),
    status: 'failed',
    rows: ['C 9', 'A 1 100.0% [9]', 'B 0 0.0% [0]'],
    lines: ['Votes needed: 1 [9]', 'Votes needed: 11 [100]'],
  },
  'a motion with abstentions alone': {
    of: voted(motionOf('valid'), [0, 0, 10]),
    status: 'failed',
    rows: ['C 10', 'A 0', 'B 0'],
    columns: ['Votes'],
  },
  'a seat whose strongest candidate has withdrawn': {
    of: voted(SEAT, [5, 3, 2], { withdrawn: [{ kind: 'withdraw', question: 0, answer: 0 }] }),
    status: 'elected',
    winners: [B],
    withdrawn: ['A'],
    sentences: ['B is elected.', 'Withdrawn, and so unable to win: A.'],
    rows: ['A 5 50.0% [50] withdrawn', '* B 3 30.0% [30] elected', 'C 2 20.0% [20]'],
  },
  'seats with an open tie': {
    of: voted({ kind: 'seats', seats: 2 }, [3, 3, 4]),
    status: 'tied',
    winners: [C],
    ties: [{ answers: [A, B], seats: 1 }],
    sentences: ['C is elected.', 'A and B are tied for 1 seat.', OPEN],
    rows: ['* C 4 40.0% [40] elected', 'A 3 30.0% [30] tied', 'B 3 30.0% [30] tied'],
    seats: { all: 2, undecided: 1, empty: 0 },
    picture: ['1 won: C', '1 undecided: undecided'],
  },
  'a tie for the only seat': {
    of: voted(SEAT, [5, 5, 0]),
    ties: [{ answers: [A, B], seats: 1 }],
    sentences: ['A and B are tied for 1 seat.', OPEN],
  },
  'seats with a decided tie': {
    of: voted({ kind: 'seats', seats: 2, tieOrder: [2, 1, 0] }, [3, 3, 4]),
    status: 'elected',
    winners: [C, B],
    ties: [{ answers: [A, B], seats: 1, chosen: [B] }],
    rows: ['* C 4 40.0% [40] elected', 'A 3 30.0% [30]', '* B 3 30.0% [30] elected'],
    seats: { all: 2, undecided: 0, empty: 0 },
    picture: ['1 won: C', '1 won: B'],
  },
  'seats without a majority': {
    of: voted({ kind: 'seats', seats: 2, majority: HALF }, [5, 3, 2]),
    status: 'nobody',
    lines: ['Votes needed: 6 [60]'],
    seats: { all: 2, undecided: 0, empty: 2 },
    picture: ['2 empty: empty'],
  },
  'lists without candidates': {
    of: voted(LISTS, [3, 7, 0]),
    winners: [A, B],
    sentences: ['B wins 2 seats.', 'A wins 1 seat.'],
    rows: ['* B 7 70.0% 2 [70]', '* A 3 30.0% 1 [30]', 'C 0 0.0% 0 [0]'],
    columns: ['Votes', 'Share', 'Seats'],
    picture: ['2 won: B', '1 won: A'],
  },
  'lists with too few, tied and withdrawn candidates': {
    of: voted(LISTS, [7, 7, 3, 2, 2, 3], {
      questions: [
        {
          type: 'Lists',
          question: 'Which?',
          answers: [
            ['X', 'A'],
            ['Y', 'A', 'B', 'C'],
          ],
        },
      ],
      withdrawn: [{ kind: 'withdraw', question: 0, answer: 1, candidate: 2 }],
    }),
    winners: [
      { number: 0, name: 'X' },
      { number: 1, name: 'Y' },
    ],
    sentences: [
      'X wins 2 seats.',
      'Y wins 1 seat.',
      'Withdrawn, and so unable to win: C.',
      '1 seat stays empty.',
      'Elected from X: A.',
      'Elected from Y: A.',
      'A and B are tied for 1 seat.',
      'The rule for ties decides for A.',
    ],
    rows: [
      '* X 7 70.0% 2 [70]',
      '* A 7 elected',
      '* Y 3 30.0% 1 [30]',
      'C 3 withdrawn',
      '* A 2 elected',
      'B 2 substitute 1',
    ],
    lists: [
      { number: 0, name: 'X', seats: 2, elected: [A], substitutes: [], ties: [] },
      {
        number: 1,
        name: 'Y',
        seats: 1,
        elected: [A],
        substitutes: [B],
        ties: [{ answers: [A, B], seats: 1, chosen: [A] }],
      },
    ],
    picture: ['1 won: X', '1 won: Y', '1 empty: empty'],
  },
  'a budget that stops before a project that would just fit': {
    of: voted({ ...BUDGET, tooCostly: 'stop' }, [5, 3, 2]),
    status: 'funded',
    winners: [A],
    sentences: ['1 of 3 projects is funded, for 6 EUR.', 'Funded: A.', money(6)],
    rows: [
      '* A 5 6 EUR 9 EUR [100] funded',
      'B 3 5 EUR 3 EUR [60] It lacked 2 EUR. 3 more votes would have funded it.',
      'C 2 3 EUR 3 EUR [40] The count had stopped at “B”. 2 more votes would have funded it.',
    ],
    columns: ['Votes', 'Cost', 'Left at its turn'],
    money: { currency: 'EUR', budget: 9, spent: 6, left: 3 },
  },
  'a budget with a minimum of votes': {
    of: voted({ ...BUDGET, amount: 2, minimumVotes: 5 }, [5, 4, 1]),
    status: 'nobody',
    sentences: ['No project is funded.', 'Budget: 2 EUR. Allocated: 0 EUR. Left: 2 EUR.'],
    rows: [
      'A 5 6 EUR 2 EUR [100] It lacked 4 EUR.',
      'B 4 5 EUR [80] It missed the minimum of 5.',
      'C 1 3 EUR [20] It missed the minimum of 5.',
    ],
  },
  'a budget with an open tie': {
    of: voted(BUDGET, [4, 4, 2]),
    status: 'tied',
    ties: [{ answers: [A, B] }],
    undecided: [C],
    sentences: [NOT_BOTH, OPEN, money(0)],
    rows: ['A 4 6 EUR [100] tied', 'B 4 5 EUR [100] tied', 'C 2 3 EUR [50] undecided'],
  },
  'a budget with a decided tie': {
    of: voted({ ...BUDGET, tieOrder: [1, 0, 2] }, [4, 4, 2]),
    winners: [B, C],
    ties: [{ answers: [A, B], chosen: [B] }],
    sentences: [
      '2 of 3 projects are funded, for 8 EUR.',
      'Funded: B and C.',
      NOT_BOTH,
      'The rule for ties decides for B.',
      money(8),
    ],
  },
  'a budget whose rule for ties prefers a project that stops the count': {
    of: voted({ ...BUDGET, costs: [10, 5, 3], tooCostly: 'stop', tieOrder: [0, 1, 2] }, [4, 4, 2]),
    ties: [{ answers: [A, B], chosen: [] }],
    sentences: ['No project is funded.', NOT_BOTH, ENGLISH_VERDICTS.rules.tooCostly.stop, money(0)],
  },
  'a question without a rule': {
    of: voted({ kind: 'none' }, [1, 1, 8]),
    status: 'none',
    ties: [{ answers: [A, B] }],
    rows: ['C 8 80.0% [80]', 'A 1 10.0% [10]', 'B 1 10.0% [10]'],
  },
  'a missed quorum': {
    of: ruledFigures(8),
    status: 'no-quorum',
    sentences: [
      'Nothing is decided: the quorum was not reached.',
      'Voters needed for the quorum: 8. Voters who took part: 7.',
    ],
  },
  'a withheld verdict': {
    of: voted({ ...BUDGET, minimumVotes: 2 }, [5, 3, 2], { gap: 'electorates' }),
    status: 'withheld',
    reason: 'electorates',
    sentences: ['No decision: not every group of voters has a result.'],
  },
}

describe('the result of a question', () => {
  for (const [what, { of, ...expected }] of Object.entries(OUTCOMES))
    it(`shows ${what}`, () => {
      const { table, seats } = viewOf(of)
      const shown = {
        ...decisionJson(decide(of)).questions[0],
        rows: table!.rows.map(written),
        columns: table!.columns,
        lines: table!.lines.map(({ label, percent }) => `${label} [${percent}]`),
        picture: seats.map((group) => `${group.seats} ${group.kind}: ${group.name}`),
      }
      assert.deepEqual(shown, { ...shown, winners: [], ties: [], lines: [], picture: [], ...expected })
    })

  const several = (min: number): Partial<ElectionFigures> => ({ questions: [{ ...QUESTION, min, max: 2 }] })
  const { verdict: t, rules } = ENGLISH_VERDICTS
  const base = (name: keyof typeof rules.of, total: string): string => t.base({ of: rules.of[name], total })
  const NOTES: Readonly<Record<string, readonly [ElectionFigures, ...string[]]>> = {
    'one answer or none': [
      voted(SEAT, [1, 0, 0], { questions: [{ ...QUESTION, min: 0 }] }),
      base('valid', '1'),
    ],
    'one or two answers': [voted(SEAT, [9, 3, 2], several(1)), base('valid', '10'), t.several],
    'up to two answers': [voted(SEAT, [9, 3, 2], several(0)), base('ballots', '10'), t.several],
    'two lists': [voted(LISTS, [9, 3, 2], several(1)), base('lists', '14')],
    weights: [voted(SEAT, [5, 3, 2], { roll: WEIGHTED }), base('valid', '10'), t.byWeight],
    'uncounted paper': [
      voted(SEAT, [0, 0, 0], { paper: { struck: 1, undecided: 0, leftOut: 0 } }),
      t.onlyElectronic,
    ],
  }
  for (const [what, [figures, ...notes]] of Object.entries(NOTES))
    it(`has the notes for ${what}`, () => assert.deepEqual(viewOf(figures).table!.notes, notes))

  it('names the condition of an archive once, and only for a verdict', () => {
    const sentencesOf = (figures: ElectionFigures) =>
      decisionJson(decide({ ...figures, mayLackPaper: true })).questions[0]!.sentences
    assert.deepEqual(sentencesOf(voted(LISTS, [3, 7, 0])), [
      'By the electronic ballots alone: B wins 2 seats.',
      'A wins 1 seat.',
      ENGLISH_VERDICTS.counting.paperUnknown,
    ])
    assert.deepEqual(sentencesOf(voted({ kind: 'none' }, [3, 7, 0])), [])
    assert.deepEqual(sentencesOf(voted(SEAT, [3, 7, 0], { gap: 'rules' })), [t.gaps.rules])
  })
})

describe('the turnout of a result', () => {
  const decided = (more: Partial<ElectionFigures>) => decide(voted(SEAT, [5, 3, 2], more))
  const ruled = (rules: Partial<ElectionRules>): Partial<ElectionFigures> => ({
    rules: { questions: [SEAT], ...rules },
  })
  const { verdict: t } = ENGLISH_VERDICTS
  const eleven = ['Turnout: 11 of 20 on the roll (55.0%).', 'Of these, 1 voted on paper.']
  const offRoll = { paper: { ...paperOf(2, 2), offRoll: 1 } }
  const TURNOUTS: Readonly<Record<string, readonly [Partial<ElectionFigures>, ...string[]]>> = {
    'no paper': [{}, 'Turnout: 10 of 20 on the roll (50.0%).'],
    'one voter on paper': [{ paper: paperOf(1, 1) }, ...eleven],
    'a surplus paper ballot': [
      { paper: paperOf(1, 2) },
      ...eleven,
      t.paperDiffers({ ballots: '2', voters: '1' }),
    ],
    'an unfinished paper count': [{ paper: { ...paperOf(1, 2), isUnfinished: true } }, ...eleven],
    'a restated paper count': [{ paper: { ...paperOf(1, 1), isRestated: true } }, ...eleven, t.paperRestated],
    'an undecided strike': [
      { paper: { ...paperOf(1, 1), undecided: 1 } },
      ...eleven,
      t.undecidedStrikes({ voters: '1' }),
    ],
    'a voter off the roll': [offRoll, ...eleven, t.offRoll({ voters: '1' })],
    'more eligible voters than the roll has': [
      { ...offRoll, ...ruled({ eligible: { people: 24, weight: 24 } }) },
      'Turnout: 12 of 24 eligible voters (50.0%).',
      'Of these, 2 voted on paper.',
      'Eligible voters, as the organiser states: 24. Their votes: 24. If the roll has more, the roll counts.',
    ],
    'spare codes in an archive': [{ mayHaveSpares: true }, t.turnoutUnknown],
  }
  for (const [what, [more, ...sentences]] of Object.entries(TURNOUTS))
    it(`is worded for ${what}`, () =>
      assert.deepEqual(decisionJson(decided(more)).turnout.sentences, sentences))

  it('reaches a quorum with exactly the needed number', () => {
    for (const counts of ['people', 'weights'] as const)
      for (const needed of [10, 11]) {
        const { quorum } = decisionJson(decided(ruled({ quorum: { counts, needs: needed } })))
        assert.deepEqual(quorum, { counts, needed, reached: 10, isReached: needed === 10 })
      }
  })

  it('leaves a quorum open only between the numbers of paper voters and paper ballots', () => {
    for (const counts of ['people', 'weights'] as const)
      for (const paper of [paperOf(1, 3), paperOf(3, 1)])
        assert.deepEqual(
          [11, 12, 13, 14].map(
            (needs) =>
              decided({ paper, ...ruled({ quorum: { counts, needs } }) }).questions[0]!.verdict.status,
          ),
          ['elected', 'withheld', 'withheld', 'no-quorum'],
        )
  })

  it('doubts the stated eligible voters only if they are too few and a rule needs them', () => {
    for (const [counts, people, weight, more, isDoubted] of [
      ['weights', 21, 40, { roll: WEIGHTED }, true],
      ['weights', 21, 41, { roll: WEIGHTED }, false],
      ['weights', 20, 20, { roll: WEIGHTED }, false],
      ['people', 21, 40, { roll: WEIGHTED }, false],
      ['people', 20, 20, offRoll, true],
      ['people', 21, 21, offRoll, false],
      ['people', 20, 20, { ...offRoll, gap: 'rules' }, false],
    ] as const) {
      const rules = ruled({ quorum: { counts, needs: HALF }, eligible: { people, weight } })
      assert.equal(
        decided({ ...more, ...rules }).isWeightUnderstated,
        isDoubted,
        `${counts} ${people} ${weight}`,
      )
    }
  })
})
