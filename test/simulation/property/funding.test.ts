/** Holds the count of a budget, and its test for uncertain ballots, to plain counts that try everything. */
import { strict as assert } from 'node:assert'
import { sumOf } from '../../../core/base/collections.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { listMarksFaults, type ProjectMarks } from '../../../core/election/budgets/marks.ts'
import { findFundingConflict } from '../../../core/election/rules/parse-budget.ts'
import type { BudgetBallot, BudgetRule } from '../../../core/election/rules/types.ts'
import { decideBudget } from '../../../core/election/verdict/budget.ts'
import { isBudgetFirm } from '../../../core/election/verdict/budget-margins.ts'
import type { BudgetVerdict } from '../../../core/election/verdict/budget-types.ts'
import { byDepth, FIRST_SEED } from '../../support/basics/depth.ts'
import { drawing, shuffled } from '../../support/counting/random-ballots.ts'
import { aBudget } from '../../support/election/budgets.ts'

type Draw = (below: number) => number

const PROJECTS = [0, 1, 2, 3]
const RUNS = byDepth(1, 20)

const ordersOf = (items: readonly number[]): readonly (readonly number[])[] =>
  items.length < 2
    ? [items]
    : items.flatMap((first) => ordersOf(items.filter((one) => one !== first)).map((rest) => [first, ...rest]))
const ORDERS = ordersOf(PROJECTS)

const winnersOf = ({ projects }: BudgetVerdict): string =>
  projects
    .flatMap(
      ({ project, reason }) =>
        ({ funded: [`${project}`], 'part-funded': [`${project}p`] })[reason as string] ?? [],
    )
    .sort()
    .join()

function drawRule(draw: Draw): BudgetRule {
  const perhaps = <T>(value: T, oneIn = 4): T | undefined => (draw(oneIn) === 0 ? value : undefined)
  const some = (length: number): readonly number[] => shuffled(4, draw).slice(0, length).sort()
  const rule: BudgetRule = present({
    ...({ kind: 'budget', amount: 10, currency: 'EUR', tooCostly: draw(2) ? 'skip' : 'stop' } as const),
    costs: PROJECTS.map(() => draw(9)),
    minimumVotes: perhaps(1 + draw(5)),
    minimumPercent: perhaps(5 + draw(20)),
    minimumAfterSkip: perhaps(10 + draw(20)),
    exclusive: perhaps(tabulate(1 + draw(2), () => some(2 + draw(2)))),
    categories: perhaps(
      tabulate(1 + draw(2), (i) => ({ name: `${i}`, projects: some(2), amount: 1 + draw(9) })),
      2,
    ),
    poolLeftover: perhaps(true as const, 3),
    partFunding: perhaps(40 * draw(3), 2),
    tieOrder: perhaps(shuffled(4, draw), 3),
  })
  return findFundingConflict(rule) ? drawRule(draw) : rule
}

function drawSharesRule(draw: Draw): BudgetRule {
  const completion = draw(3) ? 'add1' : 'none'
  const equalShares = { completion, ...(draw(3) === 0 && { comparison: true as const }) } as const
  const costs = PROJECTS.map(() => (draw(2) ? 20 * draw(5) : draw(100)))
  return {
    kind: 'budget',
    amount: 100,
    currency: 'EUR',
    costs,
    tooCostly: 'skip',
    minimumVotes: 1 + draw(2),
    equalShares,
  }
}

/** Funds one project after the other, by votes and then by `order`. */
function fundPlainly(rule: BudgetRule, votes: readonly number[], order: readonly number[]): string {
  const { costs, categories = [], exclusive = [] } = rule
  const reaches = (project: number, percent = 0): boolean => votes[project]! * 100 >= percent * sumOf(votes)
  const ranked = order
    .toSorted((a, b) => votes[b]! - votes[a]!)
    .filter((one) => votes[one]! >= (rule.minimumVotes ?? 1) && reaches(one, rule.minimumPercent))
  const funded: number[] = []
  const spent = (among: readonly number[]): number =>
    sumOf(funded, (one) => (among.includes(one) ? costs[one]! : 0))
  const isExcluded = (one: number): boolean =>
    exclusive.some((group) => group.includes(one) && group.some((other) => funded.includes(other)))

  const failed: number[] = []
  const queueOf = (one: number): number => categories.findIndex(({ projects }) => projects.includes(one))
  for (const one of ranked) {
    const left = rule.amount - spent(PROJECTS)
    const isStopped = rule.tooCostly === 'stop' && failed.some((other) => queueOf(other) === queueOf(one))
    const isWeak = failed.some((other) => votes[other]! > votes[one]!) && !reaches(one, rule.minimumAfterSkip)
    if (isExcluded(one) || isStopped || isWeak) continue
    const fitsCategories = categories.every(
      ({ projects, amount }) => !projects.includes(one) || spent(projects) + costs[one]! <= amount!,
    )
    if (costs[one]! <= left && fitsCategories) funded.push(one)
    else if (left > 0 && left * 100 >= (rule.partFunding ?? Number.NaN) * costs[one]!)
      return [...funded, `${one}p`].sort().join()
    else failed.push(one)
  }
  for (const one of rule.poolLeftover ? ranked : [])
    if (!funded.includes(one) && !isExcluded(one) && spent(PROJECTS) + costs[one]! <= rule.amount)
      funded.push(one)
  return funded.sort().join()
}

/** Counts by Equal Shares with each voter and each raise, in a unit so small that every division is exact. */
function sharePlainly(rule: BudgetRule, all: readonly ProjectMarks[], order: readonly number[]): string {
  const unit = 420n ** 6n
  const ballots = all.filter((marks) => marks.includes(1))
  const votes = PROJECTS.map((one) => sumOf(ballots, (marks) => marks[one]!))
  const eligible = order
    .filter((one) => votes[one]! >= rule.minimumVotes!)
    .sort((a, b) => rule.costs[a]! - rule.costs[b]! || votes[b]! - votes[a]!)
  const fits = (projects: readonly number[]): boolean =>
    sumOf(projects, (one) => rule.costs[one]!) <= rule.amount

  const spend = (share: bigint): readonly number[] => {
    let money = ballots.map(() => share)
    const funded = eligible.filter((one) => rule.costs[one] === 0)
    for (;;) {
      let best: { one: number; price: bigint; cost: bigint } | undefined
      for (const one of eligible.filter((other) => !funded.includes(other))) {
        const cost = BigInt(rule.costs[one]!)
        const own = money.filter((_, i) => ballots[i]![one]).sort((a, b) => Number(a - b))
        let unpaid = cost * unit
        while (own.length > 0 && own[0]! * BigInt(own.length) < unpaid) unpaid -= own.shift()!
        const price = own.length > 0 ? unpaid / BigInt(own.length) : undefined
        if (price !== undefined && (!best || price * best.cost < best.price * cost))
          best = { one, price, cost }
      }
      if (!best) return funded
      funded.push(best.one)
      const { one, price } = best
      money = money.map((own, i) => (ballots[i]![one] ? own - (own > price ? price : own) : own))
    }
  }

  const isAdd1 = rule.equalShares!.completion === 'add1'
  let funded: readonly number[] = eligible
  if (eligible.length > 0 && !(isAdd1 && fits(eligible))) {
    funded = spend((100n * unit) / BigInt(ballots.length))
    for (let share = 100n / BigInt(ballots.length) + 1n; isAdd1 && fits(spend(share * unit)); share++)
      funded = spend(share * unit)
  }

  const [byShares, byVotes] = [funded.toSorted().join(), fundPlainly(rule, votes, order)]
  const gain = (marks: ProjectMarks): number =>
    sumOf(
      PROJECTS,
      (one) => marks[one]! * (Number(byVotes.includes(`${one}`)) - Number(byShares.includes(`${one}`))),
    )
  return rule.equalShares!.comparison && sumOf(ballots, (marks) => Math.sign(gain(marks))) > 0
    ? byVotes
    : byShares
}

/** Checks a verdict against each order for ties, and that lots end every tie. Returns whether it was tied. */
function checkOrders(
  decide: (more: Pick<BudgetRule, 'tieOrder'>, lot?: readonly number[]) => BudgetVerdict,
  countPlainly: (order: readonly number[]) => string,
  draw: Draw,
): readonly [boolean, boolean] {
  const results = new Set(ORDERS.map(countPlainly))
  const tieOrder = shuffled(4, draw)
  assert.equal(winnersOf(decide({ tieOrder })), countPlainly(tieOrder))

  let verdict = decide({})
  const isTied = verdict.status === 'tied'
  if (!isTied) assert.deepEqual([...results], [winnersOf(verdict)])
  for (const result of results) for (const project of verdict.funded) assert.ok(result.includes(`${project}`))
  for (let lot: number[] = []; verdict.status === 'tied'; verdict = decide({}, lot)) {
    const { answers } = verdict.ties.at(-1)!
    assert.ok(answers.length > 1 && !answers.some((one) => lot.includes(one)), 'a lot names new projects')
    lot = [...lot, ...tieOrder.filter((one) => answers.includes(one))]
  }
  assert.equal(winnersOf(verdict), countPlainly(tieOrder))
  return [isTied, results.size > 1]
}

/** Runs a check for each seed, and names the seed that fails. */
function forSeeds(name: string, seeds: number, check: (draw: Draw) => void): void {
  for (let seed = FIRST_SEED - 1; seed < FIRST_SEED - 1 + seeds * RUNS; seed++)
    try {
      check(drawing(`${name} ${seed}`))
    } catch (cause) {
      throw new Error(`seed ${seed}`, { cause })
    }
}

describe('the count of a budget', () => {
  it('funds by votes as a plain count does in every order of ties, and names the votes that a loser lacks', () =>
    forSeeds('votes', 600, (draw) => {
      const { tieOrder: _, ...rule } = drawRule(draw)
      // A project that is too costly and excluded by an equal one counts as excluded, which the plain count does not know.
      if (rule.exclusive && rule.minimumAfterSkip) return
      const votes = PROJECTS.map(() => draw(7))
      const decide = (more: object, lot?: readonly number[]): BudgetVerdict =>
        decideBudget({ ...rule, ...more }, { votes: votes.map(BigInt), lot })
      checkOrders(decide, (order) => fundPlainly(rule, votes, order), draw)

      for (const { project, lacksVotes } of decide({ tieOrder: PROJECTS }).projects) {
        const winsWith = (more: number): boolean =>
          fundPlainly(rule, votes.with(project, votes[project]! + more), PROJECTS)
            .split(',')
            .includes(`${project}`)
        if (lacksVotes === undefined) assert.ok(winsWith(0) || rule.minimumPercent || !winsWith(100))
        else assert.ok(winsWith(Number(lacksVotes)) && !winsWith(Number(lacksVotes) - 1))
      }
    }))

  it('funds by Equal Shares as a plain count does, and leaves exactly those ties open that matter', () =>
    forSeeds('shares', 80, (draw) => {
      const rule = drawSharesRule(draw)
      const ballots = tabulate(draw(8), () => PROJECTS.map(() => draw(2)))
      const decide = (more: object, lot?: readonly number[]): BudgetVerdict =>
        decideBudget({ ...rule, ...more }, { ballots, lot })
      const [isTied, matters] = checkOrders(decide, (order) => sharePlainly(rule, ballots, order), draw)
      assert.equal(isTied, matters)
    }))
})

describe('uncertain ballots in a budget', () => {
  const kinds: readonly (readonly [string, (draw: Draw) => BudgetRule, Omit<BudgetBallot, 'projects'>?])[] = [
    ['ticks', drawRule],
    ['points', drawRule, { kind: 'points', min: 1, max: 3, most: 2 }],
    ['ranks', drawRule, { kind: 'ranks', min: 1, max: 2, values: [3, 1] }],
    ['Equal Shares', drawSharesRule, { kind: 'approvals', min: 1, max: 4 }],
  ]
  for (const [name, drawOne, kind] of kinds)
    it(`leave a verdict firm only if they cannot change it, and most such verdicts: ${name}`, () => {
      const budget = aBudget({ costs: [1, 1, 1, 1] }, kind)
      const possible = tabulate(81, (i) => PROJECTS.map((one) => Math.floor(i / 3 ** one) % 3)).filter(
        (marks) => listMarksFaults(budget, marks).length === 0,
      )
      let [firm, unchanged] = [0, 0]
      forSeeds(name, 60, (draw) => {
        const rule = present({ ...drawOne(draw), ballot: budget.rule.ballot })
        const piles = tabulate(2 + draw(4), () => possible[draw(possible.length)]!)
        const ballots = piles.flatMap((marks) => Array<ProjectMarks>(1 + draw(12)).fill(marks))
        const withdrawn = draw(5) === 0 ? [draw(4)] : []
        const [tooMany, tooFew] = [
          [0, 1],
          [1, 0],
          [1, 1],
        ][draw(3)] as [number, number]

        const fewer = [
          ballots,
          ...piles.slice(0, tooMany * 9).map((marks) => ballots.toSpliced(ballots.indexOf(marks), 1)),
        ]
        const boxes = fewer.flatMap((box) => [
          box,
          ...possible.slice(0, tooFew * 99).map((marks) => [...box, marks]),
        ])
        const winners = winnersOf(decideBudget(rule, { ballots, withdrawn }))
        const isUnchanged = boxes.every((box) => {
          const verdict = decideBudget(rule, { ballots: box, withdrawn })
          if (verdict.status !== 'tied') return winnersOf(verdict) === winners
          return ORDERS.every(
            (lot) => winnersOf(decideBudget(rule, { ballots: box, withdrawn, lot })) === winners,
          )
        })
        const doubt = { surpluses: [{ tooMany: BigInt(tooMany) }], tooFew: BigInt(tooFew) }
        const isFirm = isBudgetFirm(rule, { ballots, withdrawn }, doubt)
        assert.ok(isUnchanged || !isFirm)
        firm += Number(isFirm)
        unchanged += Number(isUnchanged)
      })
      assert.ok(firm > 0.6 * unchanged, `${firm} of ${unchanged}`)
    })
})
