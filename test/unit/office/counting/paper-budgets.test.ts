/** The paper totals of budgets in the ledger and under the rule of secrecy, and files of packed ballots. */
import { strict as assert } from 'node:assert'
import { findPaperDisclosure } from '../../../../apps/office/acts/consequences/secrecy.ts'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import { readPaperRankings } from '../../../../apps/office/counting/paper/paper-files.ts'
import { projectsInPile } from '../../../../apps/office/counting/paper/paper-projects.ts'
import { standsFor } from '../../../../apps/office/network/queries/sealed-totals.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { listMarksFaults } from '../../../../core/election/budgets/marks.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import {
  faultOfTotals,
  toProjectPoints,
  toStoredPoints,
} from '../../../../core/ledger/paper/budget-totals.ts'
import type { WithCompanion } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord, PaperTotals } from '../../../../core/ledger/types.ts'
import { aPaperBudget, BUDGETS } from '../../../support/desk/paper-budgets.ts'
import { aBudget } from '../../../support/election/budgets.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'

function draftOf({ question, rule }: BudgetQuestion): WithCompanion {
  const { companion, ...draft } = aDraftWith({ rules: { questions: [rule] } }, { questions: [question] })
  return { draft, companion }
}

/** Returns the record of a budget with 20 voters. If they have weights, these add up to 1,000. */
function recordWith(budget: BudgetQuestion, isWeighted = false): ElectionRecord {
  const chain = b.aChain()
  const draft = aDraftWith(
    { rules: { questions: [budget.rule] }, provisions: { leastBallots: 3 } },
    { questions: [budget.question] },
  )
  const weights = isWeighted ? tabulate(20, () => 50n) : undefined
  return b.recordOf(chain, b.anOpenElection(chain, { draft, voters: 20, ...(weights && { weights }) }))
}

/** Returns the stored totals of the blank votes and each project's votes. */
function totalsOf(
  budget: BudgetQuestion,
  ballots: number,
  row: readonly number[],
  invalid = 0,
  weight = ballots,
): PaperTotals {
  const details = { weight: BigInt(weight), invalid: [BigInt(invalid)], numbers: [[]] }
  return toStoredPoints([budget], { ballots, counts: [row.map(BigInt)], details })
}

describe('the paper totals of a budget', () => {
  it('pass the ledger and keep their points for any valid ballots, with weights, blank and invalid ones', () => {
    const wide = aBudget({ costs: [1, 2, 3] }, { kind: 'points', min: 2, max: 12, most: 10, blank: true })
    for (const budget of [BUDGETS.ticks, BUDGETS.points, wide]) {
      const { costs, ballot } = budget.rule
      const base = (ballot?.most ?? 1) + 1
      const all = tabulate(base ** costs.length, (code) =>
        costs.map((_, i) => Math.floor(code / base ** i) % base),
      )
      const valid = all.filter((marks) => listMarksFaults(budget, marks).length === 0)

      for (const weights of [
        [1, 1, 1],
        [1, 7, 90],
      ]) {
        const record = recordWith(budget, weights[1] !== 1)
        for (const i of valid.keys())
          for (const step of [0, 1, 17]) {
            const box = weights.map((_, k) => valid[(i + k * step) % valid.length]!)
            const rows = box.map((marks) => [Number(!marks.some(Boolean)), ...marks])
            const row = rows[0]!.map((_, at) => sumOf([0, 1, 2], (k) => rows[k]![at]! * weights[k]!))
            const totals = totalsOf(budget, 5, row, 2, sumOf(weights) + 2)
            assert.equal(faultOfTotals(record, totals), undefined, `${row}`)
            assert.deepEqual(toProjectPoints([budget], totals).counts, [row.map(BigInt)])
          }
      }
    }
  })

  it('are refused by the ledger one cent or one point past a limit, and in a second encoding', () => {
    const chain = b.aChain()
    const uuid = aPaperBudget(chain, BUDGETS.points)
    const signature = b.aPaperCount(
      chain,
      uuid,
      'registrar 1',
      totalsOf(BUDGETS.points, 10, [0, 30, 10, 0, 0, 0]),
    )
    const checked = checkTransaction(chain.state, signature, chain.state.head.time + 1)
    assert.match(checked.ok ? 'ok' : checked.error.detail, /within their limits/)

    const faultOf = (budget: BudgetQuestion, ballots: number, row: readonly number[]): string =>
      faultOfTotals(recordWith(budget), totalsOf(budget, ballots, row)) ?? 'ok'
    assert.equal(faultOf(BUDGETS.ticks, 1, [0, 1, 0, 1, 0, 1]), 'ok')
    assert.match(faultOf(BUDGETS.ticks, 1, [0, 1, 1, 0, 0, 0]), /within their limits/)
    for (const points of [14, 16])
      assert.match(faultOf(BUDGETS.points, 10, [0, 15, points, 0, 0, 0]), /within their limits/)

    const stored = totalsOf(BUDGETS.points, 10, [0, 15, 15, 0, 0, 0])
    assert.deepEqual(stored.counts[0]!.slice(1, 3), [1n, 7n])
    const other = { ...stored, counts: [stored.counts[0]!.with(1, 3n).with(2, 6n)] }
    assert.match(faultOfTotals(b.recordOf(chain, uuid), other) ?? '', /not spread/)
  })

  it('seal only a late letter, although its points lower a stored count', () => {
    const record = recordWith(BUDGETS.points)
    const earlier = totalsOf(BUDGETS.points, 10, [0, 15, 15, 0, 0, 0])
    const later = totalsOf(BUDGETS.points, 11, [0, 16, 17, 0, 0, 0])
    assert.ok(later.counts[0]![1]! < earlier.counts[0]![1]!)

    const disclosure = (totals: PaperTotals, before: PaperTotals) =>
      findPaperDisclosure(record, { totals, strikes: totals.ballots, weights: undefined }, [
        { totals: before, strikes: before.ballots, weights: undefined, isAgreed: true, isOwn: true },
      ])
    const sealing = { ...earlier, sealed: { ballots: 1, weight: 1n } }
    assert.deepEqual(disclosure(later, earlier), { code: 'difference-revealing', sealing })
    assert.ok(standsFor(record, sealing, later))
    assert.equal(disclosure(earlier, later)?.code, 'difference-revealing')
    assert.equal(disclosure(totalsOf(BUDGETS.points, 10, [0, 14, 16, 0, 0, 0]), earlier), undefined)
  })
})

describe('a file of packed paper ballots', () => {
  const read = (budget: BudgetQuestion, text: string): string => {
    const found = readPaperRankings(utf8(text), draftOf(budget), 0)
    if (!found.ok) return found.error.detail
    const { piles, faults = [], account } = found.value
    const lines = piles.map(({ numbers, count }) => `${count} x ${projectsInPile(budget, numbers)}`)
    return [...lines, ...faults.slice(1).map(textOf), ...account].join(' | ')
  }
  const pabulib = (type: string, projects: string, vote: string): string =>
    `META\nkey;value\nvote_type;${type}\nPROJECTS\n${projects}\nVOTES\nvoter_id;vote\na;${vote}\n`

  it('is read in each layout', () => {
    for (const text of [
      'Project 2,1,3. project 3,4,5\n,2,1,,',
      '1. Wahl;2. Wahl\nProject 3;1',
      '第1希望,第2希望\n３,１',
      'الخيار 1,الخيار 2\n٣,١',
      'Projects\n3 1',
      'vote\n3,1',
      pabulib('ordinal', 'project_id;cost\n1;5\n3;5', '3,1'),
      pabulib('ordinal', 'project_id;cost;name\n1;5;Project 3\n3;5;Project 1', '1,3'),
    ])
      assert.equal(read(BUDGETS.ranks, text), '1 x 3,1', text)
    assert.equal(read(BUDGETS.ranks, 'Ballot,Choice 1\n2,5'), '1 x 5 | left out: "Ballot"')
  })

  it('names the ballots that break the rule', () => {
    assert.match(
      read(BUDGETS.ranks, '1,2,3,4,5\n1,1,,,\n2,,,,'),
      /^Line 2: .* repeated.* \| Line 3: .* skipped/,
    )
    assert.match(
      read(BUDGETS.approvals, 'Projects\n3 3\n-'),
      /^Line 2: .* repeated.* \| Line 3: .* is 0, but the minimum is 1/,
    )
  })

  it('is refused if it is unclear', () => {
    for (const [text, reason] of [
      ['3,1\n2,4', /^Use a Pabulib file/],
      ['Choice 1,Choice 3\n1,2', /^Use a Pabulib file/],
      ['Choice 1,Choice 2\n1,6', /^Line 2: "6" is not/],
      ['Choice 1,Choice 2\n1,2,3', /more cells/],
      ['1,2,3,4,5,Project 5\n1', /Two columns/],
      ['1,2,3,4,5\n?,,,,', /no whole number/],
      ['Choice 1\n', /no ballot/],
      [pabulib('approval', 'project_id;cost\n1;5', '1'), /vote_type is ordinal/],
      [pabulib('ordinal', 'project_id;cost;name\n1;5;Pool', '1'), /"Pool" is not/],
    ] as const)
      assert.match(read(BUDGETS.ranks, text), reason, text)
  })

  it('can have 7,228 different ballots of 240 projects, and no more', () => {
    const budget = aBudget(
      { costs: tabulate(240, () => 1), spending: { max: 9 } },
      { kind: 'approvals', min: 1, max: 9 },
    )
    const rows = tabulate(7229, (i) => `${1 + (i % 100)} ${101 + Math.floor(i / 100)}`)
    const file = (from: number): Uint8Array => utf8(['Projects', ...rows.slice(from)].join('\n'))
    assert.equal(unwrap(readPaperRankings(file(1), draftOf(budget), 0)).piles.length, 7228)
    assert.match(read(budget, ['Projects', ...rows].join('\n')), /7229 different ballots, .* at most 7228/)
  })
})
