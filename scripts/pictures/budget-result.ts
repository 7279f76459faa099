/** The picture of a budget's result: by votes, and by Equal Shares. */
import type { Page } from 'playwright-core'
import { sortBy, tabulate } from '../../core/base/lists.ts'
import { buildBudgetQuestion } from '../../core/election/rules/budget-question.ts'
import type { BudgetBallot, BudgetRule } from '../../core/election/rules/types.ts'
import { servePages } from '../../test/browser/results/chain-site.ts'
import { COSTS, PROJECTS, QUESTION } from '../../test/browser/vote/city.ts'
import { viewOf } from '../../test/support/client/certified-peers.ts'
import { aWebPeer } from '../../test/support/client/web-peers.ts'
import { aCountedBudget } from '../../test/support/ledger/counted-budgets.ts'
import { aChain } from '../../test/support/ledger/ledger-builders.ts'
import { runScene, type Studio, TELEPHONE, takeScreenshot } from './studio.ts'

const BALLOT: BudgetBallot = { kind: 'approvals', projects: PROJECTS, min: 1, max: 10 }

/** Returns a number from 0 to 1 that looks random. */
function noise(seed: number): number {
  return Math.abs(Math.sin(seed) * 43_758.5453) % 1
}

const MARKS = tabulate(200, (voter) => {
  const liking = (project: number): number => noise(100 * voter + project) * (2 + noise(project + 0.5) ** 3)
  const chosen = sortBy(PROJECTS.keys(), (project) => -liking(project)).slice(0, 10)
  return PROJECTS.map((_, project) => Number(chosen.includes(project)))
})

async function openResult(studio: Studio, more: Partial<BudgetRule>): Promise<Page> {
  const money = { amount: 600_000, currency: 'EUR', costs: COSTS }
  const rule: BudgetRule = {
    kind: 'budget',
    ...money,
    tooCostly: 'skip',
    tieOrder: [...PROJECTS.keys()],
    ballot: BALLOT,
    ...more,
  }
  const chain = aChain()
  const uuid = aCountedBudget(
    chain,
    [{ rule, question: buildBudgetQuestion(QUESTION, BALLOT) }],
    MARKS.map((marks) => [marks]),
    {
      name: 'Millbrook’s budget',
      description: 'The town and its projects are invented.',
    },
  )
  const peers = await Promise.all([1, 2].map(() => aWebPeer(chain.networkId, () => viewOf(chain))))
  const site = await servePages(chain, peers)
  for (const peer of peers) studio.defer(() => peer.stop())
  studio.defer(() => site.close())

  const page = await studio.openPage(`${site.origin}/results.html#${uuid}`, TELEPHONE)
  await page.locator('.projects').first().waitFor()
  return page
}

await runScene(async (studio) => {
  const byVotes = await openResult(studio, { amount: 120_000 })
  const byShares = await openResult(studio, { equalShares: { completion: 'add1' } })
  await byShares.locator('.reason summary').first().click()
  await byShares
    .locator('.is-winner:has(+ tr .reason)')
    .first()
    .evaluate((row) => row.scrollIntoView())
  await studio.save(
    'budget-result',
    [await takeScreenshot(byVotes), await takeScreenshot(byShares)],
    TELEPHONE,
  )
})
