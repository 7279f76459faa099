/** The rows of the table of a vote. */
import assert from 'node:assert/strict'
import { TEXTS } from '../../../../apps/locales/compiled/results.ts'
import { layoutLocale } from '../../../../apps/office/documents/report/layout-1/locale.ts'
import { figuresOf } from '../../../../apps/office/documents/report/layout-2/figures.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { type OverviewRow, overviewRows } from '../../../../client/verdict/overview.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import { aRunoff, figuresWith, SAMPLES } from '../../../support/client/sample-results.ts'
import { aTiedRanking } from '../../../support/client/uncertain-scenes.ts'
import { aChain, recordOf } from '../../../support/ledger/ledger-builders.ts'

const rowOf = (figures: ElectionFigures, maxBars?: number): OverviewRow =>
  overviewRows(
    { decision: decide(figures) },
    ENGLISH_VERDICTS,
    maxBars === undefined ? undefined : { maxBars, texts: TEXTS.chart },
  )[0]!
const barsOf = ({ chart }: OverviewRow): string =>
  chart!.bars.map(({ name, value }) => `${name} ${value}`).join()

const RANKED = aRunoff(
  ['Ada', 'Ben', 'Cy'],
  [
    { numbers: [1, 2, 3], count: 4 },
    { numbers: [3, 1, 2], count: 3 },
    { numbers: [3, 2, 1], count: 2 },
  ],
)

describe('the table of a vote', () => {
  it('marks no winner while a verdict is withheld, and none as final while it is provisional', () => {
    for (const sample of Object.values(SAMPLES)) {
      const { call, chart } = rowOf({ ...sample, gap: 'paper' })
      assert.deepEqual(call, { tone: 'open', lines: [ENGLISH_VERDICTS.verdict.gaps.paper] })
      assert.ok(!chart?.bars.some(({ isWinner }) => isWinner))
      const provisional = rowOf({ ...sample, finality: { status: 'provisional' } }).call
      assert.notEqual(provisional.tone, 'final')
      assert.match(provisional.label!, /provisional/i)
    }
  })

  it('names no winner in one ward of a ranked poll that has no rules', () => {
    const chain = aChain()
    const record = recordOf(chain, aTiedRanking(chain, false))
    assert.deepEqual(rowOf(recordFigures(record)).call.lines, ['Voss'])
    const ward = { ...record, ending: { ...record.ending!, electorates: 2 } }
    assert.match(rowOf(recordFigures(ward)).call.lines.join(), /Only all groups together decide/)
  })

  it('keeps all winners and tied answers in a short chart, and names their tie', () => {
    const row = rowOf(SAMPLES.tie, 2)
    assert.match(barsOf(row), /Ada 250,Ben 190,Cy 120,.* 120/)
    assert.match(row.notes.join(), /are tied for 1 seat/)
  })

  it('has every ballot in a short chart or in its captions', () => {
    const choice = { question: 'Mayor', answers: ['Ada', 'Ben', 'Cy', 'Dee'], blank: true, min: 1, max: 1 }
    const rules = { questions: [{ kind: 'seats', seats: 1 }] } as const
    const details = { weight: 9n, invalid: [4n], numbers: [[]] }
    const paper = {
      struck: 9,
      undecided: 0,
      leftOut: 0,
      totals: { ballots: 9, counts: [[0n, 5n, 0n, 0n, 0n]], details },
    }
    const ranked = (extra: object): ElectionFigures => {
      const piles = [
        [1, 2, 0],
        [1, 0, 0],
        [1, 0, 0],
        [0, 1, 0],
        [0, 1, 0],
        [0, 0, 1],
        [0, 0, 0],
        [1, 1, 0],
      ]
      const { questions, ...figures } = aRunoff(
        ['Ada', 'Ben', 'Cy'],
        piles.map((numbers) => ({ numbers, count: 1 })),
      )
      const typed = JSON.stringify({ type: 'PreferentialVoting', blank: true, ...extra })
      return { ...figures, questions: questions.map((question) => ({ ...question, extra: typed })) }
    }
    const said = [
      figuresWith(choice, { result: [[20n, 150n, 100n, 21n, 9n]], rules, paper }),
      figuresWith({ ...choice, blank: false, min: 0 }, { result: [[150n, 100n, 21n, 9n]], rules }),
      SAMPLES.tie,
      ranked({ method: 'InstantRunoff' }),
      ranked({ method: 'Schulze' }),
      ranked({ method: 'Borda' }),
    ].map((figures) => [barsOf(rowOf(figures, 2)), ...(rowOf(figures, 2).chart?.captions ?? [])].join('; '))
    assert.deepEqual(said, [
      'Ada 155,Ben 100; 2 others together: 30; Blank: 20; Invalid: 4',
      'Ada 150,Ben 100; 2 others together: 30; Nothing chosen: 20',
      'Ada 250,Ben 190,Cy 120,ليلى 120,Eve 30; Up to 3 choices on each ballot',
      'Ada 3,Ben 2; Votes in round 2 of 2; No further choice: 1; Blank: 1; Invalid: 1',
      'Ada 3,Ben 2; The first two, head to head; No preference: 2; Blank: 1',
      'Ada 9,Ben 8,Cy 4; Points; Valid ballots: 7; Blank: 1',
    ])
  })

  it('notes whether a lot or the rule for ties has decided the tie of a budget', () => {
    const rule = { kind: 'budget', amount: 9, currency: 'EUR', costs: [6, 5], tooCostly: 'skip' } as const
    const tied = { ...SAMPLES.motion, result: [[150n, 150n]] }
    const drawn = rowOf({ ...tied, rules: { questions: [rule] }, lots: [{ question: 0, order: [1, 0] }] })
    const ruled = rowOf({ ...tied, rules: { questions: [{ ...rule, tieOrder: [1, 0] }] } })
    const { byLot, byRule } = ENGLISH_VERDICTS.verdict.overview
    assert.deepEqual([drawn.notes.at(-1), ruled.notes.at(-1)], [byLot, byRule])
  })

  it('speaks of a tie only if it changed who wins', () => {
    const tiesOf = (answers: number, ...rankings: readonly (readonly number[])[]): readonly number[] => {
      const names = Array.from({ length: answers }, (_, i) => `No. ${i}`)
      const piles = rankings.map((order) => ({
        numbers: names.map((_, i) => order.indexOf(i) + 1),
        count: 1,
      }))
      const runoff = aRunoff(names, piles)
      const extra = JSON.stringify({ type: 'PreferentialVoting', method: 'STV', seats: 2 })
      const figures = { ...runoff, questions: [{ ...runoff.questions[0]!, extra }] }
      const [view] = resultView(decide(figures), ENGLISH_VERDICTS).questions
      return [rowOf(figures).notes.length, view!.reasons.filter((line) => line.startsWith('Tie')).length]
    }
    assert.deepEqual(tiesOf(5, [0, 1, 2], [0, 3, 4], [1, 4, 2]), [0, 0])
    assert.deepEqual(tiesOf(3, [0], [0], [1], [2]), [1, 1])
  })

  for (const [extra, caption, bars, printed] of [
    [{ type: 'PreferentialVoting', method: 'InstantRunoff' }, /round 2 of 2/, 'Ben 5,Ada 4', 'Cy 2 –'],
    [{ type: 'PreferentialVoting', method: 'Schulze' }, /head to head/, 'Ben 7,Cy 2', 'Ada 4 4 –'],
    [{ type: 'PreferentialVoting', method: 'Borda' }, /Points/, 'Ben 12,Ada 8,Cy 7', 'Cy 7'],
    [
      { type: 'ScoreVoting', method: 'MajorityJudgment', grades: ['A', 'B', 'C'] },
      /grade/,
      'Ben B,Cy B,Ada C',
      'Ada 4 0 5 C',
    ],
  ] as const)
    it(`shows the figures that decide, and a declaration those of every answer: ${extra.method}`, () => {
      const figures = { ...RANKED, questions: [{ ...RANKED.questions[0]!, extra: JSON.stringify(extra) }] }
      assert.equal(barsOf(rowOf(figures)), bars)
      assert.match(rowOf(figures).chart!.captions.join(), caption)
      const { text } = figuresOf(decide(figures).questions[0]!, layoutLocale('en', 'UTC'))!
      assert.match(text.replace(/(<[^>]+>|\s)+/g, ' '), new RegExp(printed))
    })
})
