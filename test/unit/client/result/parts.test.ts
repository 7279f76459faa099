/** Figures that are only a part of a vote, and searches that psephos gives up. */
import { strict as assert } from 'node:assert'
import { printedDecision } from '../../../../apps/office/documents/report/declaration-layout.ts'
import { markArchived } from '../../../../client/archive/audit-figures.ts'
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { resultRows } from '../../../../client/records/result-rows.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import type { Companion } from '../../../../core/election/rules/companion.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import type { ElectionRules } from '../../../../core/election/rules/types.ts'
import { MOTION } from '../../../support/client/ending-scenes.ts'
import { aTiedRanking } from '../../../support/client/uncertain-scenes.ts'
import { aChain, recordOf } from '../../../support/ledger/ledger-builders.ts'

const HALF = { comparison: 'more-than', numerator: 1, denominator: 2 } as const
const PLAIN: ElectionRules = { questions: [MOTION] }
const OF_ELIGIBLE: ElectionRules = {
  questions: [{ kind: 'motion', yes: 0, no: 1, majorities: [{ ...HALF, base: 'eligible' }] }],
}
const QUORUM: ElectionRules = { ...PLAIN, quorum: { counts: 'people', needs: HALF } }

function someFigures(voted: number, voters = 10): ElectionFigures {
  return {
    ...{ uuid: '', name: '', description: '', questions: [], ballots: voted, voted },
    votedWeight: BigInt(voted),
    roll: { voters, totalWeight: BigInt(voters), isWeighted: false },
  }
}

function aMotion(yes: number, no: number, voters?: number): ElectionFigures {
  const question = { question: 'Build?', answers: ['Yes', 'No'], min: 1, max: 1, blank: true }
  return { ...someFigures(yes + no, voters), questions: [question], result: [[0n, BigInt(yes), BigInt(no)]] }
}

function aRanking(extra: object, ballots: readonly (readonly number[])[]): ElectionFigures {
  const answers = ballots[0]!.map((_, i) => `Name ${i}`)
  const stated = JSON.stringify({ type: 'PreferentialVoting', ...extra })
  return {
    ...someFigures(ballots.length, 100),
    questions: [{ type: 'NonHomomorphic', question: 'Who?', answers, extra: stated }],
    result: [[]],
    numbers: [ballots],
  }
}

const verdictOf = (figures: ElectionFigures) => decisionJson(decide(figures)).questions[0]!

function archived(figures: ElectionFigures, companion?: Companion): string {
  const { reason, status } = verdictOf(markArchived(figures, '', companion))
  return reason ?? status
}

const TIE = [
  [1, 2],
  [2, 1],
]

describe('the figures of an archive', () => {
  it('give no verdict if the draft has paper ballots, or if all ballots may be sealed', () => {
    const verdict = (provisions: Provisions, yes = 3) =>
      archived(aMotion(yes, 0), { rules: PLAIN, provisions })
    assert.deepEqual(
      [verdict({ paper: true }), verdict({ leastBallots: 3 }, 0), verdict({ leastBallots: 3 })],
      ['paper', 'paper', 'carried'],
    )
    const { sentences } = verdictOf(markArchived(aMotion(3, 0), '', { provisions: { paper: true } }))
    assert.match(sentences.join(), /^The archive alone .* lacks the paper ballots/)
  })

  it('give the verdict of the network, without a condition, if the draft rules out paper', () => {
    const figures = markArchived(aMotion(3, 1), '', { rules: PLAIN, provisions: { paper: false } })
    assert.deepEqual(decisionJson(decide(figures)), decisionJson(decide({ ...aMotion(3, 1), rules: PLAIN })))
  })

  it('give no verdict only if removals could have changed it', () => {
    for (const [figures, rules, outcome] of [
      [aMotion(5, 2), OF_ELIGIBLE, 'changes'],
      [aMotion(6, 2), OF_ELIGIBLE, 'carried'],
      [aMotion(2, 5), OF_ELIGIBLE, 'failed'],
      [aMotion(5, 2), { ...OF_ELIGIBLE, eligible: { people: 10, weight: 10 } }, 'failed'],
      [aMotion(5, 0), QUORUM, 'changes'],
      [aMotion(6, 0), QUORUM, 'carried'],
      [aMotion(4001, 0, 10_000), QUORUM, 'changes'],
      [aMotion(4000, 0, 10_000), QUORUM, 'no-quorum'],
    ] as const)
      assert.equal(archived(figures, { rules }), outcome)
  })

  it('give no verdict on a tie that a lot may have decided', () => {
    assert.equal(archived(aRanking({ method: 'InstantRunoff', lot: true }, TIE)), 'changes')
    assert.equal(archived(aMotion(2, 2), { rules: { questions: [{ kind: 'seats', seats: 1 }] } }), 'changes')
    assert.equal(archived(aRanking({ method: 'InstantRunoff' }, TIE)), 'elected')
    assert.equal(archived(aRanking({ method: 'InstantRunoff', lot: true }, [[1, 2]])), 'elected')
  })

  it('withhold only the questions that changes could decide, and all for the quorum', () => {
    const outcomes = (yes: number, no: number, rules: ElectionRules, provisions: Provisions = {}) => {
      const one = aMotion(yes, no)
      const both = {
        ...one,
        questions: [...one.questions, ...one.questions],
        result: [...one.result!, ...one.result!],
      }
      const companion = { rules: { ...rules, questions: [...rules.questions, MOTION] }, provisions }
      const { questions } = decisionJson(decide(markArchived(both, '', companion)))
      return questions.map(({ reason, status }) => reason ?? status).join()
    }
    const seat: ElectionRules = { questions: [{ kind: 'seats', seats: 1 }] }

    assert.equal(outcomes(5, 2, OF_ELIGIBLE), 'changes,carried')
    assert.equal(outcomes(6, 2, OF_ELIGIBLE, { spares: 2 }), 'changes,carried')
    assert.equal(outcomes(5, 2, seat, { withdrawals: true }), 'changes,carried')
    assert.equal(outcomes(2, 2, seat), 'changes,failed')
    assert.equal(outcomes(5, 0, QUORUM), 'changes,changes')
    assert.equal(outcomes(6, 0, QUORUM, { spares: 2 }), 'changes,changes')
    assert.equal(
      outcomes(5, 2, { ...OF_ELIGIBLE, quorum: { counts: 'people', needs: 8 } }),
      'no-quorum,no-quorum',
    )
  })

  it('name no winner in one ward of a poll that has no rules', () => {
    const ward = { ...aRanking({ method: 'InstantRunoff' }, [[1, 2]]), uuid: 'a'.repeat(30) }
    assert.equal(archived({ ...ward, name: 'Town: North' }), 'part-of-poll')
    assert.equal(archived({ ...ward, name: 'Board' }), 'elected')
  })
})

describe('the figures of a ward in a ranked poll that has no rules', () => {
  it('have a winner only in their sum, and in the released table and declaration', () => {
    const chain = aChain()
    const alone = recordOf(chain, aTiedRanking(chain, false))
    const record = { ...alone, ending: { ...alone.ending!, electorates: 2 } }
    const ward = recordFigures(record)

    assert.deepEqual([verdictOf(ward).reason, verdictOf(ward).winners], ['part-of-poll', []])
    assert.equal(verdictOf(addFigures([ward, ward])!).status, 'elected')
    assert.deepEqual(resultRows(record, [[]]), resultRows(alone, [[]]))
    const parts = [{ record, block: undefined as never }]
    assert.deepEqual(printedDecision({ id: '', name: '', parts }), decide(recordFigures(alone)))
  })
})

describe('the figures of a ranked election whose uuid has the length of a ward', () => {
  it('have a winner if the name or the ending shows that it is none', () => {
    const chain = aChain()
    const { ending, ...older } = recordOf(chain, aTiedRanking(chain, false))
    const named = (name: string) => ({ ...older, draft: { ...older.draft, uuid: 'a'.repeat(30), name } })
    const records = [named('Board'), { ...named('Board: 2027'), ending: ending! }, named('Town: North')]
    assert.deepEqual(
      records.map((record) => verdictOf(recordFigures(record)).status),
      ['elected', 'elected', 'withheld'],
    )
  })
})

describe('a search that cannot tell', () => {
  const times = (length: number, ballot: readonly number[]) => Array.from({ length }, () => ballot)
  const uncertain = { surplus: 0, missing: 0, sealed: 1, sealedWeight: 1n, weightDifference: 0n }
  const ballots = [...times(4, [1, 0, 0]), ...times(3, [0, 1, 0]), ...times(3, [0, 0, 1])]

  it('says so, and does not call a vote by STV close', () => {
    const figures = {
      ...aRanking({ method: 'STV', seats: 2 }, ballots),
      uncertain,
      isReconciled: true,
    } as const
    for (const one of [figures, { ...figures, isAccepted: true } as const]) {
      const { isUncertain, isInconclusive, sentences } = verdictOf(one)
      assert.deepEqual([isUncertain, isInconclusive], [true, true])
      assert.match(sentences.join(), /could not tell/)
      assert.doesNotMatch(sentences.join(), /could change/)
    }
    assert.equal(verdictOf(figures).reason, 'uncertain')
  })

  it('still calls a close runoff close', () => {
    const { isInconclusive, sentences } = verdictOf({
      ...aRanking({ method: 'InstantRunoff' }, ballots),
      uncertain,
      isReconciled: true,
    })
    assert.deepEqual([isInconclusive, /could change/.test(sentences.join())], [undefined, true])
  })

  it('says so if a count has too many ties', () => {
    const each = Array.from({ length: 7 }, (_, i) => [0, 0, 0, 0, 0, 0, 0].with(i, 1))
    const { status, isInconclusive, sentences } = verdictOf(
      aRanking({ method: 'InstantRunoff', lot: true }, each),
    )
    assert.deepEqual([status, isInconclusive], ['tied', true])
    assert.match(sentences[0]!, /could not tell/)
    assert.equal(verdictOf(aRanking({ method: 'InstantRunoff', lot: true }, TIE)).isInconclusive, undefined)
  })
})
