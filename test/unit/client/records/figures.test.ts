/** What reports and pages say of a result, and of an archive beside the certified record. */
import { strict as assert } from 'node:assert'
import { addFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { differenceOf } from '../../../../client/records/compare-audit.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { resultModel } from '../../../../client/result/model.ts'
import { inChoiceOrder } from '../../../../client/result/rows.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import type { ElectionRecord, Paper } from '../../../../core/ledger/types.ts'
import { archiveOf, aTalliedStage, stageRecord } from '../../../support/ledger/ceremony-stage.ts'

/**
 * The record of a tallied election, with so many paper ballots for each choice on which all registrars agree.
 */
function withPaper(record: ElectionRecord, votes: bigint): ElectionRecord {
  const counts = (record.result ?? []).map((row) => row.map(() => votes))
  const totals = { ballots: 7, counts }
  const paper: Paper = {
    strikesRoot: new Uint8Array(32),
    lists: [],
    named: 7,
    struck: 7,
    withdrawn: 0,
    leftOut: 0,
    totals: record.draft.registrars.map((_, registrar) => ({ registrar, number: 1, totals })),
  }
  const agreement = { totals, numbers: paper.totals.map(({ number }) => number) }
  const safeguards = { ...record.safeguards!, agreement }
  return { ...record, roll: { ...record.roll!, voters: 100, totalWeight: 100n }, paper, safeguards }
}

describe('the figures of elections', () => {
  const stage = aTalliedStage()
  const record = stageRecord(stage)
  const { voted = 0, result = [] } = record

  it('say that registrars have stated the paper count again, also in the sum of a poll', () => {
    const once = withPaper(record, 1n)
    const totals = once.paper!.totals.map((stated) => ({ ...stated, number: 2 }))
    const again = recordFigures({ ...once, paper: { ...once.paper!, totals } })
    const said = (figures: ElectionFigures): string =>
      decisionJson(decide(figures)).turnout.sentences.join(' ')
    assert.doesNotMatch(said(recordFigures(once)), /more than once/)
    assert.match(said(again), /more than once/)
    assert.match(said(addFigures([recordFigures(once), again])!), /more than once/)
  })

  const sumsOf = (figures: ElectionFigures): unknown =>
    resultModel(figures).questions.map(
      (one) => one.kind === 'votes' && inChoiceOrder(one.rows).map(({ sum }) => sum),
    )

  it('add votes on paper to electronic ones, and take shares of all who voted', () => {
    const figures = recordFigures(withPaper(record, 3n))
    assert.deepEqual(
      sumsOf(figures),
      result.map((row) => row.map((count) => count + 3n)),
    )
    assert.equal(resultModel(figures).base?.votes, BigInt(voted + 7))
    assert.equal(resultModel(recordFigures(record)).base?.votes, record.votedWeight)
  })

  it('add up over elections with and without paper ballots', () => {
    const sum = addFigures([recordFigures(record), recordFigures(withPaper(record, 3n))])!
    assert.deepEqual(
      sumsOf(sum),
      result.map((row) => row.map((count) => 2n * count + 3n)),
    )
    assert.deepEqual([sum.voted, sum.paper?.totals?.ballots], [2 * voted, 7])
  })

  it('are those of the archive, or the difference is named', async () => {
    const report = auditArchive(await archiveOf(stage))
    assert.equal(differenceOf(record, report), undefined)
    assert.match(differenceOf({ ...record, voted: voted + 1 }, report) ?? '', /ballots count in the archive/)
    const other = result.map((row) => row.map((count) => count + 1n))
    assert.match(differenceOf({ ...record, result: other }, report) ?? '', /result differs/)
    assert.match(differenceOf({ ...record, ballots: 99 }, report) ?? '', /state has 99/)
  })
})
