/** Slips of the hand in paper totals. */
import { strict as assert } from 'node:assert'
import { planTotals } from '../../../../apps/office/acts/paper/paper-count.ts'
import { problemLine } from '../../../../apps/office/base/diagnostics/problem.ts'
import { loadTotalsDetails } from '../../../../apps/office/counting/ballots/paper-files.ts'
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

/** Reads a count of 42 ballots, and returns the lines about its blank and invalid ones. */
async function readCount(result: readonly number[]): Promise<readonly string[]> {
  const chain = aChain()
  const draft = aDraftWith({ ...ONE_SEAT, provisions: { paper: true } }, { questions: [POOL] })
  const { keys, chunks, signatures } = aPreparation(chain.networkId, draft, aRoll(42))
  extend(chain, [draftBy(chain, draft)])
  extend(chain, [...keys, ...chunks, ...signatures])

  const record = recordOf(chain, draft.uuid)
  const { totals } = await loadTotalsDetails(
    'count.json',
    { ballots: 42, counts: [result.map(BigInt)] },
    record,
    REPORTER,
  )
  const { problems } = planTotals(record, keyOf('registrar 1'), totals, chain.state.head.time)
  return problems.filter(({ code }) => code.startsWith('many-')).map(problemLine)
}

describe('a slip in paper totals', () => {
  it('is pointed out if a lost digit becomes invalid ballots', async () => {
    assert.match((await readCount([3, 2, 13])).join(), /^Pool\? An unusual share .* invalid: 24 of 42/)
  })

  it('is pointed out if the blank votes stand last', async () => {
    assert.match((await readCount([26, 13, 3])).join(), /blank: 26 of 42/)
  })

  it('is not suspected in a few blank and invalid ballots', async () => {
    assert.deepEqual(await readCount([4, 23, 13]), [])
  })

  it('gets the choices in their order if a number is missing', () =>
    assert.rejects(readCount([25, 13]), { message: /2 counts.* in this order: "blank", "Yes", "No"$/ }))
})
