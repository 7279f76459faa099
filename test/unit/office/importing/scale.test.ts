import { strict as assert } from 'node:assert'
import { numberIn } from '../../../../apps/desk/model/paper/double-entry.ts'
import { readPaperCount } from '../../../../apps/office/acts/paper/totals-file.ts'
import { weightIn } from '../../../../apps/office/importing/voters/weights.ts'
import { createFormat } from '../../../../client/format/format.ts'
import { votesText } from '../../../../client/format/votes.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { MAX_WEIGHT_SCALE } from '../../../../core/election/rules/limits.ts'
import { parseRules } from '../../../../core/election/rules/parse.ts'
import { MAX_TOTAL_WEIGHT } from '../../../../core/ledger/limits.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import { aChainOfVersion, extend, QUESTIONS } from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'

const rulesWith = (weightScale: number) => ({ questions: [{ kind: 'none' as const }], weightScale })

describe('the scale of weights', () => {
  it('writes each weight so that it is read back exactly', () => {
    for (const scale of [1, 3, 10, 12, 100, 1000, MAX_WEIGHT_SCALE])
      for (const weight of [0, 1, 29, 1250, 3000, Number(MAX_TOTAL_WEIGHT) - 1])
        assert.equal(weightIn(votesText(weight, scale), scale), weight)
    assert.deepEqual([votesText(112550, 100, createFormat('de')), votesText(4, 3)], ['1.125,50', '4/3'])
  })

  it('refuses numbers that are too fine or may mean thousands', () => {
    for (const typed of ['0.125', '1.250', '1,000', '1/3', '1/0', '-1', '000', ''])
      assert.equal(weightIn(typed, 100), undefined, typed)
  })

  it('reads no paper total that can be thousands as well as decimals', () => {
    const inFile = (text: string): number | undefined => {
      const count = readPaperCount(utf8(`{"ballots": 2, "result": [[${text}, 0]]}`), undefined, 1000n)
      return count.ok ? Number(count.value.counts[0]![0]) : undefined
    }
    for (const read of [inFile, (text: string) => numberIn(text, 1000n)])
      assert.deepEqual(['1.250', '1.125', '1250', '1.1250'].map(read), [
        undefined,
        undefined,
        1_250_000,
        1125,
      ])
  })

  it('has limits, and needs protocol version 5', () => {
    const scales = [1, 2, MAX_WEIGHT_SCALE, MAX_WEIGHT_SCALE + 1]
    assert.deepEqual(
      scales.map((one) => parseRules(rulesWith(one), QUESTIONS).ok),
      [false, true, true, false],
    )
    const draft = aDraftWith({ rules: rulesWith(100) })
    const [older, newer] = [aChainOfVersion(4), aChainOfVersion(5)]
    assertRefused(older, draftBy(older, draft), 'wrong-version', 'check', /version 5/)
    extend(newer, [draftBy(newer, draft)])
  })
})
