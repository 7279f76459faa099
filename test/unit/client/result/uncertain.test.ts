/** Uncertain ballots with weights, a quorum, or several electorates. */
import { strict as assert } from 'node:assert'
import { addFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { turnoutOf } from '../../../../client/result/model.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { overviewRows } from '../../../../client/verdict/overview.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import type { UncertainBallots } from '../../../../core/ledger/paper/uncertain.ts'
import { MOTION } from '../../../support/client/ending-scenes.ts'

/** Five voters give `yes` to 10 votes online, and four give 10 to 10 on paper. */
function ward(yes: bigint, doubt?: Partial<UncertainBallots>, quorum?: number): ElectionFigures {
  const { surplus = 0, missing = 0, sealed = 0 } = doubt ?? {}
  const usual = { surplus, missing, sealed, sealedWeight: 0n, weightDifference: BigInt(surplus - missing) }
  const totals = { ballots: 4, counts: [[10n, 10n]], details: { weight: 20n, invalid: [0n], numbers: [[]] } }
  return {
    ...{ uuid: '', name: '', description: '', ballots: 5 + sealed, voted: 5, votedWeight: yes + 10n },
    questions: [{ question: 'Build?', answers: ['Yes', 'No'], min: 1, max: 1, blank: false }],
    rules: { questions: [MOTION], ...(quorum && { quorum: { counts: 'people', needs: quorum } }) },
    roll: { voters: 20, totalWeight: 200n, isWeighted: true },
    result: [[yes, 10n]],
    paper: { struck: 4 - surplus + missing, undecided: 0, leftOut: 0, totals },
    ...(doubt && { uncertain: { ...usual, ...doubt } }),
    isReconciled: true,
  }
}

function outcomeOf(...wards: readonly ElectionFigures[]): string {
  const { verdict } = decide(addFigures(wards)!).questions[0]!
  return verdict.kind === 'withheld' ? verdict.gap : verdict.status
}

describe('uncertain ballots', () => {
  for (const [name, doubt, swing] of [
    ['a surplus', { surplus: 1, weightDifference: 7n }, 7n],
    ['a missing ballot', { missing: 1, weightDifference: -6n }, 6n],
    ['a sealed ballot', { sealed: 1, sealedWeight: 9n }, 9n],
    ['equal numbers with unequal weights', { weightDifference: 1n }, 39n],
    ['a surplus that weighs nothing', { surplus: 1, weightDifference: 0n }, 40n],
    ['a surplus of unknown weight', { surplus: 1, weightDifference: undefined }, 20n],
    ['a missing ballot of unknown weight', { missing: 1, weightDifference: undefined }, 90n],
  ] as const)
    it(`can undo a lead of ${swing} votes and no more: ${name}`, () => {
      assert.equal(outcomeOf(ward(10n + swing, doubt)), 'uncertain')
      assert.equal(outcomeOf(ward(11n + swing, doubt)), 'carried')
    })

  it('can decide a quorum of people in both directions', () => {
    for (const [doubt, fewest] of [
      [{ surplus: 2 }, 7],
      [{ missing: 2 }, 9],
      [{ weightDifference: 1n }, 8],
    ] as const)
      assert.deepEqual(
        [0, 1, 2, 3].map((more) => outcomeOf(ward(90n, doubt, fewest + more))),
        ['carried', 'uncertain', 'uncertain', 'no-quorum'],
      )
  })

  it('leave a quorum of people to the counted ballots if they are accepted', () => {
    const accepted = (needs: number, ...doubts: readonly Partial<UncertainBallots>[]): string =>
      outcomeOf(...doubts.map((doubt) => ({ ...ward(90n, doubt, needs), isAccepted: true }) as const))
    for (const doubt of [{ surplus: 2 }, { missing: 2 }])
      assert.deepEqual([accepted(9, doubt), accepted(10, doubt)], ['carried', 'no-quorum'])
    assert.deepEqual(
      [18, 19].map((needs) => accepted(needs, { surplus: 3 }, { missing: 1 })),
      ['carried', 'no-quorum'],
    )
  })

  it('are in the turnout that a quorum of people counts, and otherwise stand beside it', () => {
    const turnoutText = (quorum?: number): string | undefined =>
      overviewRows({ decision: decide(ward(90n, { surplus: 2 }, quorum)) }, ENGLISH_VERDICTS)[0]!.turnout
    assert.match(turnoutText(5)!, /9 of 20[^,]*$/)
    assert.match(turnoutText()!, /7 of 20.*, plus unmatched paper ballots: 2$/)
  })

  it('are not on the roll if that is too small for them, and the rules state more eligible voters', () => {
    const figures = { ...ward(90n, { surplus: 3 }, 5), isPart: true } as const
    const turnoutText = (voters: number): string | undefined => {
      const rules = { ...figures.rules!, eligible: { people: 60, weight: 600 } }
      const decision = decide({ ...figures, rules, roll: { ...figures.roll!, voters } })
      return overviewRows({ decision }, ENGLISH_VERDICTS)[0]!.turnout
    }
    assert.match(turnoutText(9)!, /9 of 9/)
    assert.match(turnoutText(8)!, /6 of 8/)
  })

  it('count towards a quorum if they are sealed, because their voters took part', () => {
    const sealed = ward(90n, { sealed: 2, sealedWeight: 7n })
    for (const [counts, reached] of [
      ['people', 11],
      ['weights', 127],
    ] as const)
      for (const figures of [{ ...sealed, isAccepted: true } as const, sealed]) {
        const outcomeWith = (needs: number): string =>
          outcomeOf({ ...figures, rules: { questions: [MOTION], quorum: { counts, needs } } })
        assert.deepEqual([reached, reached + 1].map(outcomeWith), ['carried', 'no-quorum'])
      }
  })

  it('do not cancel out between electorates', () => {
    assert.equal(outcomeOf(ward(12n, { surplus: 1 }), ward(10n, { missing: 1 })), 'uncertain')
  })

  it('count in the turnout, and not as replaced, if they are sealed', () => {
    const { voters, replaced } = turnoutOf(addFigures([ward(9n), ward(9n, { sealed: 1 })])!)
    assert.deepEqual([voters.electronic, replaced], [11n, 0])
  })

  it('of a voided electorate are not added to a repeated one', () => {
    const voided: ElectionFigures = { ...ward(11n, { surplus: 1 }), gap: 'voided' }
    assert.deepEqual([outcomeOf(voided, voided), outcomeOf(voided, ward(3n))], ['voided', 'electorates'])
    assert.deepEqual(addFigures([voided, ward(3n)])?.result, [[3n, 10n]])
  })

  it('can still withhold a clear verdict of protocol version 5, if a deadline cut off their strikes', () => {
    const late = ward(90n, { surplus: 1 })
    const cutOff: ElectionFigures = { ...late, paper: { ...late.paper!, isCutOff: true } }
    const { isReconciled: _, ...older } = cutOff
    assert.deepEqual([outcomeOf(cutOff), outcomeOf(older)], ['carried', 'strikes'])
  })
})
