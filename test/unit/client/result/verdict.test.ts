import { strict as assert } from 'node:assert'
import { addFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import { resultView, turnoutShare } from '../../../../client/verdict/view.ts'
import type {
  BudgetRule,
  ListsRule,
  Majority,
  QuestionRule,
  TurnoutQuorum,
} from '../../../../core/election/rules/types.ts'
import type { PaperTotals } from '../../../../core/ledger/types.ts'

const NAMES = ['Ada', 'Ben', 'Cy', 'Di', 'Eve']
const HALF: Majority = { comparison: 'more-than', numerator: 1, denominator: 2, base: 'valid' }
const TWO_THIRDS: Majority = { comparison: 'at-least', numerator: 2, denominator: 3, base: 'valid' }
const ONE_SEAT: QuestionRule = { kind: 'seats', seats: 1 }
const LISTS: ListsRule = {
  kind: 'lists',
  seats: 8,
  method: 'dhondt',
  candidates: 'list-order',
  unfilled: 'stay-empty',
}
const BUDGET: BudgetRule = {
  kind: 'budget',
  amount: 100,
  currency: 'EUR',
  costs: [60, 50, 30],
  tooCostly: 'skip',
}

/** An election of 4,000 voters, who choose one answer or vote blank. */
function anElection(
  rule: QuestionRule,
  votes: readonly number[],
  { blank = 0, quorum }: { blank?: number; quorum?: TurnoutQuorum } = {},
): ElectionFigures {
  const voted = votes.reduce((sum, one) => sum + one, blank)
  return {
    uuid: 'u',
    name: 'Club',
    description: '',
    questions: [{ question: 'Who?', answers: NAMES.slice(0, votes.length), blank: true, min: 1, max: 1 }],
    result: [[blank, ...votes].map(BigInt)],
    roll: { voters: 4000, totalWeight: 4000n, isWeighted: false },
    ballots: voted,
    voted,
    votedWeight: BigInt(voted),
    rules: { questions: [rule], ...(quorum && { quorum }) },
  }
}
const aMotion = (...majorities: Majority[]): QuestionRule => ({ kind: 'motion', yes: 0, no: 1, majorities })
const withPaper = (figures: ElectionFigures, struck: number, totals?: PaperTotals): ElectionFigures => ({
  ...figures,
  paper: { struck, undecided: 0, leftOut: 0, ...(totals && { totals }) },
})
const viewOf = (figures: ElectionFigures) => resultView(decide(figures), ENGLISH_VERDICTS).questions[0]!
const said = (figures: ElectionFigures): string => viewOf(figures).headline.join(' ')
const rowsOf = (figures: ElectionFigures) =>
  viewOf(figures).table!.rows.map(({ name, cells, mark }) => [name, ...cells, mark].filter(Boolean).join(' '))

describe('the verdict on seats', () => {
  it('names the winners and an open tie, with the answers in the order of their votes', () => {
    const figures = anElection({ kind: 'seats', seats: 3 }, [1, 3, 5, 1], { blank: 7 })
    assert.equal(said(figures), 'Cy and Ben are elected. Ada and Di are tied for 1 seat.')
    assert.deepEqual(rowsOf(figures), [
      'Cy 5 50.0% elected',
      'Ben 3 30.0% elected',
      'Ada 1 10.0% tied',
      'Di 1 10.0% tied',
      'Blank 7',
    ])
    assert.deepEqual(
      viewOf(figures).seats.map(({ kind }) => kind),
      ['won', 'won', 'undecided'],
    )
  })

  it('says that the rule for ties decided', () => {
    const { headline, reasons } = viewOf(anElection({ kind: 'seats', seats: 1, tieOrder: [1, 0] }, [2, 2]))
    assert.deepEqual(
      [...headline, ...reasons],
      ['Ben is elected.', 'Ada and Ben are tied for 1 seat.', 'The rule for ties decides for Ben.'],
    )
  })

  it('leaves blank and invalid ballots out of a majority of the valid ones', () => {
    const rule: QuestionRule = { kind: 'seats', seats: 2, majority: HALF }
    const questions = [{ question: 'Who?', answers: ['Ada', 'Ben'], blank: true, min: 1, max: 2 }]
    const figures = { ...anElection(rule, [4, 4], { blank: 3 }), questions }
    const totals = {
      ballots: 6,
      counts: [[1n, 2n, 1n]],
      details: { weight: 6n, invalid: [3n], numbers: [[]] },
    }
    assert.equal(said(figures), 'Nobody is elected.')
    assert.equal(said(withPaper(figures, 6, totals)), 'Ada is elected.')
    assert.match(
      viewOf(withPaper(figures, 6, totals)).reasons.join(' '),
      /^1 seat stays empty\. Votes needed: 6\b/,
    )
  })

  it('counts a blank ballot in full where the votes are divided by the seats', () => {
    const majority: Majority = { ...HALF, base: { counts: 'votes-per-seat', plus: ['blank'] } }
    const figures = anElection({ kind: 'seats', seats: 2, majority }, [7, 5], { blank: 4 })
    // The base is 12 / 2 + 4 = 10.
    assert.equal(said(figures), 'Ada is elected.')
    assert.match(viewOf(figures).reasons.join(' '), /Votes needed: 6\b/)
  })

  it('is missing without a rule, but ties are named', () => {
    const { headline, reasons } = viewOf(anElection({ kind: 'none' }, [2, 1, 1, 0, 0]))
    assert.deepEqual([headline, reasons], [[], ['Tie: Ben and Cy have the same number of votes (1).']])
  })
})

describe('the verdict on a motion', () => {
  it('is exact at two thirds, and so is the share', () => {
    assert.equal(said(anElection(aMotion(TWO_THIRDS), [1333, 667])), 'The motion has failed.')
    assert.equal(rowsOf(anElection(aMotion(TWO_THIRDS), [1333, 667]))[0], 'Ada 1333 66.65%')
    assert.equal(said(anElection(aMotion(TWO_THIRDS), [4, 2, 9])), 'The motion is carried.')
    const strict = anElection(aMotion({ ...TWO_THIRDS, comparison: 'more-than' }), [4, 2])
    assert.deepEqual([said(strict), rowsOf(strict)[0]], ['The motion has failed.', 'Ada 4 exactly 2/3'])
  })

  it('marks Yes as the winner only if the motion is carried', () => {
    const winners = (votes: readonly number[]) =>
      viewOf(anElection(aMotion(HALF), votes))
        .table!.rows.filter(({ isWinner }) => isWinner)
        .map(({ name }) => name)
    assert.deepEqual([winners([2, 1]), winners([1, 2])], [['Ada'], []])
  })

  it('speaks of a tie only if both sides have votes', () => {
    const isTie = (votes: readonly number[]) =>
      /Tie:/.test(JSON.stringify(viewOf(anElection(aMotion(HALF), votes, { blank: 3 }))))
    assert.deepEqual([isTie([1, 1]), isTie([0, 0]), isTie([2, 1])], [true, false, false])
  })

  it('draws a bar short of the line that it misses by one vote', () => {
    const { rows, lines } = viewOf(anElection(aMotion(HALF), [2000, 2000])).table!
    assert.deepEqual([rows[0]!.bar, lines[0]!.percent], [49.5, 50])
  })

  it('needs every majority, each of its own base', () => {
    const rule = aMotion(HALF, { comparison: 'at-least', numerator: 20, denominator: 100, base: 'eligible' })
    assert.match(said(anElection(rule, [799, 1])), /failed/)
    assert.match(said(anElection(rule, [800, 800])), /failed/)
    assert.match(said(anElection(rule, [800, 799], { blank: 2 })), /carried/)
    assert.match(said(anElection(aMotion({ ...HALF, base: 'ballots' }), [800, 799], { blank: 2 })), /failed/)
  })
})

describe('the verdict on lists', () => {
  const seatsOf = (rule: ListsRule, votes: readonly number[]) =>
    viewOf(anElection(rule, votes)).seats.map(({ seats }) => seats)

  it('follows the method and the threshold', () => {
    assert.deepEqual(seatsOf(LISTS, [100, 80, 30, 20]), [4, 3, 1])
    assert.deepEqual(seatsOf({ ...LISTS, method: 'sainte-lague' }, [100, 80, 30, 20]), [3, 3, 1, 1])
    assert.deepEqual(
      seatsOf({ ...LISTS, method: 'largest-remainder', seats: 10 }, [83, 9, 4, 2, 2]),
      [8, 1, 1],
    )
    const threshold = { comparison: 'at-least', numerator: 15, denominator: 100 } as const
    assert.deepEqual(seatsOf({ ...LISTS, seats: 9, threshold }, [100, 80, 30, 20]), [5, 4])
  })

  it('admits a list with exactly the votes that the threshold needs, and none with a vote less', () => {
    for (const [comparison, needed] of [
      ['at-least', 20],
      ['more-than', 21],
    ] as const) {
      const rule = { ...LISTS, seats: 5, threshold: { comparison, numerator: 1, denominator: 5 } }
      assert.deepEqual(seatsOf(rule, [100 - needed, needed]), [4, 1], comparison)
      assert.deepEqual(seatsOf(rule, [101 - needed, needed - 1]), [5], comparison)
    }
  })

  it('names candidates and substitutes, and passes on seats only if the rule says so', () => {
    const questions = [
      {
        type: 'Lists',
        question: 'Who?',
        answers: [
          ['Red', 'Ada'],
          ['Blue', 'Ben', 'Cy', 'Di'],
        ],
      },
    ] as const
    const of = (rule: Partial<ListsRule>): ElectionFigures => ({
      ...anElection({ ...LISTS, seats: 3, ...rule }, [10]),
      questions,
      result: [[6n, 6n, 4n, 1n, 2n, 3n]],
    })
    assert.deepEqual(viewOf(of({})).reasons, [
      '1 seat stays empty.',
      'Elected from Red: Ada.',
      'Elected from Blue: Ben.',
    ])
    assert.deepEqual(rowsOf(of({ unfilled: 'pass-on', candidates: 'personal-votes' })), [
      'Red 6 60.0% 1',
      'Ada 6 elected',
      'Blue 4 40.0% 2',
      'Di 3 elected',
      'Cy 2 elected',
      'Ben 1 substitute 1',
    ])
    const tied = { ...of({}), result: [[5n, 5n, 5n, 1n, 2n, 3n]] }
    assert.deepEqual(rowsOf(tied).slice(2), ['Blue 5 50.0% 1 tied', 'Di 3', 'Cy 2', 'Ben 1 elected'])
  })
})

describe('the verdict on a budget', () => {
  const funded = (figures: ElectionFigures): string => viewOf(figures).winners!.join()

  it('skips or stops at a project that costs too much, and says what is left', () => {
    assert.equal(funded(anElection(BUDGET, [9, 8, 7])), 'Funded: Ada and Cy.')
    assert.match(viewOf(anElection(BUDGET, [9, 8, 7])).reasons.join(), /Left: 10 EUR/)
    assert.equal(funded(anElection({ ...BUDGET, tooCostly: 'stop' }, [9, 8, 7])), 'Funded: Ada.')
    assert.equal(funded(anElection({ ...BUDGET, minimumVotes: 8 }, [9, 8, 7])), 'Funded: Ada.')
  })

  it('says what each project lacked', () => {
    const { rows } = viewOf(anElection(BUDGET, [9, 8, 0])).table!
    assert.deepEqual(
      rows.map(({ mark, reason }) => mark ?? reason),
      [
        'funded',
        'It lacked 10 EUR. 2 more votes would have funded it.',
        'No vote was counted for it. 1 more vote would have funded it.',
        undefined,
      ],
    )
  })

  it('stops at an open tie only if the tie matters', () => {
    assert.deepEqual(
      viewOf(anElection(BUDGET, [9, 9, 7])).table!.rows.map(({ mark }) => mark),
      ['tied', 'tied', 'undecided', undefined],
    )
    assert.equal(funded(anElection(BUDGET, [9, 7, 7])), 'Funded: Ada and Cy.')
  })
})

describe('a quorum', () => {
  const totalsOf = (ballots: number, weight = BigInt(ballots)): PaperTotals => ({
    ballots,
    counts: [[weight, 0n]],
    details: { weight, invalid: [0n], numbers: [[]] },
  })

  it('counts blank and paper ballots, and gives no verdict if the paper figures disagree about it', () => {
    const figures = anElection(ONE_SEAT, [5], { blank: 3, quorum: { counts: 'people', needs: 10 } })
    assert.match(said(withPaper(figures, 1, totalsOf(1))), /quorum was not reached/)
    assert.equal(said(withPaper(figures, 2, totalsOf(2))), 'Ada is elected.')
    assert.match(said(withPaper(figures, 2, totalsOf(1))), /^No decision: .* differ/)
  })

  it('of weights counts the weight of the paper ballots', () => {
    const figures = {
      ...anElection(ONE_SEAT, [5], { quorum: { counts: 'weights', needs: HALF } }),
      roll: { voters: 9, totalWeight: 100n, isWeighted: true },
    }
    assert.match(said(withPaper(figures, 1, totalsOf(1, 45n))), /quorum was not reached/)
    assert.equal(said(withPaper(figures, 1, totalsOf(1, 46n))), 'Ada is elected.')
  })

  it('of weights gives no verdict if the paper figures disagree about it', () => {
    const figures = anElection(ONE_SEAT, [5], { quorum: { counts: 'weights', needs: 10 } })
    const weighted = { ...figures, roll: { voters: 9, totalWeight: 100n, isWeighted: true } }
    assert.match(said(withPaper(figures, 4, totalsOf(5))), /^No decision: .* differ/)
    assert.match(said(withPaper(figures, 5, totalsOf(4))), /^No decision: .* differ/)
    assert.match(said(withPaper(weighted, 0, totalsOf(1, 50n))), /^No decision: .* differ/)
    assert.equal(said(withPaper(figures, 5, totalsOf(6))), 'Ada is elected.')
  })

  it('is not reached with more weight than all voters have', () => {
    const figures = {
      ...anElection(ONE_SEAT, [5], { quorum: { counts: 'weights', needs: HALF } }),
      roll: { voters: 6, totalWeight: 100n, isWeighted: true },
    }
    assert.equal(said(withPaper(figures, 1, totalsOf(1, 95n))), 'Ada is elected.')
    assert.match(said(withPaper(figures, 1, totalsOf(1, 96n))), /^No decision: with the paper ballots/)
    const paper = { struck: 1, offRoll: 1, undecided: 0, leftOut: 0, totals: totalsOf(1, 96n) }
    assert.equal(said({ ...figures, paper }), 'Ada is elected.')
  })

  it('of weights comes with a warning if the roll contradicts the stated weight', () => {
    const reasons = (counts: TurnoutQuorum['counts'], weight: number): string =>
      viewOf({
        ...anElection(ONE_SEAT, [60]),
        roll: { voters: 70, totalWeight: 100n, isWeighted: true },
        rules: { questions: [ONE_SEAT], quorum: { counts, needs: HALF }, eligible: { people: 80, weight } },
      }).reasons.join()
    assert.match(reasons('weights', 109), /do not fit the roll/)
    assert.deepEqual([reasons('weights', 110), reasons('people', 80)], ['', ''])
  })

  it('cannot be lowered by stating fewer eligible voters than the roll has', () => {
    const of = (voted: number, people: number): ElectionFigures => ({
      ...anElection(ONE_SEAT, [voted]),
      rules: {
        questions: [ONE_SEAT],
        quorum: { counts: 'people', needs: HALF },
        eligible: { people, weight: people },
      },
    })
    assert.match(said(of(2000, 10)), /quorum was not reached/)
    assert.match(said(of(2001, 10)), /elected/)
    assert.match(said(of(2001, 5000)), /quorum was not reached/)
  })
})

describe('the turnout', () => {
  it('of the roll leaves out paper voters who never exchanged their tickets, also in a poll', () => {
    const paper = { struck: 600, offRoll: 500, undecided: 0, leftOut: 0 }
    const part = { ...anElection(ONE_SEAT, [3700]), paper }
    assert.deepEqual(resultView(decide(addFigures([part, part])!), ENGLISH_VERDICTS).turnout, [
      'Turnout: 7600 of 8000 on the roll (95.0%).',
      'Of these, 200 voted on paper.',
      'Further voters on paper, who are not on the roll: 1000.',
    ])
  })
})

describe('a verdict is withheld', () => {
  const ada = anElection(ONE_SEAT, [2, 1])

  it('while paper totals or their details are missing', () => {
    for (const totals of [undefined, { ballots: 1, counts: [[0n, 1n, 0n]] }]) {
      assert.match(said(withPaper(ada, 1, totals)), /^No decision yet/)
      assert.ok(viewOf(withPaper(ada, 1, totals)).table!.rows.every(({ isWinner }) => !isWinner))
    }
  })

  it('from a poll until all its electorates are counted under the same rules', () => {
    const part: ElectionFigures = { ...ada, gap: 'part-of-poll' }
    const { result: _, ...uncounted } = part
    assert.match(said(part), /Only all groups together decide/)
    assert.match(said(addFigures([part, uncounted])!), /not every group/)
    assert.match(said(addFigures([part, withPaper(part, 1)])!), /paper ballots is missing/)
    assert.equal(addFigures([part, anElection(aMotion(HALF), [0, 5])]), undefined)
    assert.equal(said(addFigures([part, anElection(ONE_SEAT, [0, 5])])!), 'Ben is elected.')
  })

  it('from a ranking until the paper rankings are stated, which then count', () => {
    const extra = '{"type":"PreferentialVoting","blank":true,"method":"InstantRunoff"}'
    const { rules: _, ...plain } = anElection({ kind: 'none' }, [1])
    const ranked: ElectionFigures = {
      ...plain,
      questions: [{ type: 'NonHomomorphic', question: 'Who?', answers: ['Ada', 'Ben'], extra }],
      result: [[]],
      numbers: [[[1, 2]]],
    }
    const totals = { ballots: 3, counts: [[]] }
    const details = { weight: 3n, invalid: [1n], numbers: [[{ numbers: [0, 1], count: 2 }]] }
    assert.equal(said(ranked), 'Winner: Ada')
    assert.match(
      viewOf({
        ...ranked,
        numbers: [
          [
            [1, 2],
            [2, 1],
          ],
        ],
      }).reasons.join(),
      /^Tie between Ada and Ben/,
    )
    assert.match(said(withPaper(ranked, 3, totals)), /^No decision yet/)
    const whole = withPaper(ranked, 3, { ...totals, details })
    assert.equal(said(whole), 'Winner: Ben')
    assert.match(JSON.stringify(viewOf(whole).details), /4 ballots: 3 valid, 0 blank, 1 invalid/)
  })
})

describe('the share of the turnout', () => {
  it('is empty if the roll is unknown', () => {
    const figures = anElection(ONE_SEAT, [600, 400])
    const { roll: _, ...withoutRoll } = figures
    const shareOf = (of: ElectionFigures) => turnoutShare(decide(of), ENGLISH_VERDICTS.format).share
    assert.deepEqual([shareOf(figures), shareOf(withoutRoll)], ['25.0%', ''])
  })
})
