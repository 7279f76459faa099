/** Slips of the hand in paper totals. */
import { strict as assert } from 'node:assert'
import { planTotals } from '../../../../apps/office/acts/paper/paper-count.ts'
import { loadTotalsDetails, type PaperCountFile } from '../../../../apps/office/acts/paper/totals-file.ts'
import type { TotalsPlan } from '../../../../apps/office/acts/paper/totals-plan.ts'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import { ONE_SEAT } from '../../../support/desk/ending.ts'
import { aDraftWith, draftBy } from '../../../support/ledger/companions.ts'
import {
  aChain,
  aPreparation,
  aRoll,
  extend,
  keyOf,
  recordOf,
} from '../../../support/ledger/ledger-builders.ts'

const POOL = { question: 'Pool?', answers: ['Yes', 'No'], min: 1, max: 1, blank: true }
const REPORTER = { progress: () => {}, warn: () => {}, signal: () => new AbortController().signal }

/** Reads a count of 42 ballots, and plans it. */
async function planCount(
  result: readonly number[],
  more: Partial<PaperCountFile> = {},
  question = POOL,
  rules: object = ONE_SEAT,
  weights?: readonly bigint[],
): Promise<TotalsPlan> {
  const chain = aChain()
  const draft = aDraftWith({ ...rules, provisions: { paper: true } }, { questions: [question] })
  const { keys, chunks, signatures } = aPreparation(
    chain.networkId,
    draft,
    aRoll(42, weights),
    weights !== undefined,
  )
  extend(chain, [draftBy(chain, draft)])
  extend(chain, [...keys, ...chunks, ...signatures])

  const record = recordOf(chain, draft.uuid)
  const count = { ballots: 42, counts: [result.map(BigInt)], ...more }
  const { totals } = await loadTotalsDetails('count.json', count, record, REPORTER)
  return planTotals(record, keyOf('registrar 1'), totals, chain.state.head.time)
}

/** Returns the lines about the blank and invalid ballots of a count. */
async function readCount(result: readonly number[], invalid = 0): Promise<readonly string[]> {
  const { problems } = await planCount(result, { invalid: [invalid] })
  return problems.filter(({ code }) => code.startsWith('many-')).map(problemLine)
}

describe('a slip in paper totals', () => {
  for (const [what, rules] of [
    ['with', ONE_SEAT],
    ['without', {}],
  ] as const)
    it(`is refused if a digit is lost, in an election ${what} rules`, () =>
      assert.rejects(planCount([3, 24, 1], {}, POOL, rules), {
        code: 'totals-invalid',
        message:
          /Pool\? The votes \(3 \+ 24 \+ 1\) and the invalid ballots \(0\) do not fit .* \(42\)\. Compare/,
      }))

  it('is pointed out if a clerk makes up for a lost digit with invalid ballots', async () => {
    assert.match((await readCount([3, 2, 13], 24)).join(), /^Pool\? An unusual share .* invalid: 24 of 42/)
  })

  it('is pointed out if the blank votes stand last', async () => {
    assert.match((await readCount([26, 13, 3])).join(), /blank: 26 of 42/)
  })

  it('is not suspected in a few blank and invalid ballots', async () => {
    assert.deepEqual(await readCount([4, 23, 13], 2), [])
  })

  it('is not suspected in honest counts with several choices, with weights, or without rules', async () => {
    const detailsOf = async (...input: Parameters<typeof planCount>) =>
      (await planCount(...input)).content.totals.details
    assert.deepEqual((await detailsOf([2, 30, 25], {}, { ...POOL, max: 2 }))?.invalid, [0n])
    assert.equal(await detailsOf([4, 23, 13], { invalid: [2] }, POOL, {}), undefined)

    const weights = Array(42).fill(2n)
    assert.deepEqual((await detailsOf([4, 50, 30], { weight: 84 }, POOL, ONE_SEAT, weights))?.invalid, [0n])
    assert.equal(await detailsOf([4, 50, 30], {}, POOL, {}, weights), undefined)
    await assert.rejects(detailsOf([4, 5, 30], { weight: 84 }, POOL, {}, weights), /do not fit/)
  })

  it('gets the choices in their order if a number is missing', () =>
    assert.rejects(readCount([25, 13]), { message: /2 counts.* in this order: "blank", "Yes", "No"$/ }))
})
