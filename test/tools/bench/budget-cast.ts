/** Makes the ballots of `budget.cast`, in Node.js and as a page. */
import { randomBytes } from '@noble/hashes/utils.js'
import { encodeAnswers, encryptAnswers } from '../../../client/voting/encrypt.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { GENERATOR } from '../../../core/crypto/group.ts'
import { loadSecrets, multiplySecret } from '../../../core/crypto/secrets.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { aBudget } from '../../support/election/budgets.ts'

export const PROJECTS = 100

/** Builds a budget of 300,000 EUR. Its costs have cents, so its limit has 25 binary digits. */
export function aCityBudget(isLimited: boolean): BudgetQuestion {
  const costs = tabulate(PROJECTS, (project) => (100_001 + 73_103 * project) / 100)
  const { rule, question } = aBudget({
    amount: 300_000,
    costs,
    ...(isLimited && { spending: { max: 300_000 } }),
  })
  return { rule, question: { ...question, blank: false, min: 0 } as typeof question }
}

/** Does the work of a voter's device for one ballot, and returns the milliseconds. */
export async function castOnce(isLimited: boolean): Promise<number> {
  await loadSecrets()
  const { rule, question } = aCityBudget(isLimited)
  const publicKey = multiplySecret(GENERATOR, 7n)
  const election = createAnyElection({
    name: 'Budget',
    description: '',
    uuid: createUuid(randomBytes),
    publicKey,
    questions: [question],
  })

  const start = performance.now()
  const answers = [tabulate(PROJECTS, (project) => Number(project < 5))]
  const { prove } = await encodeAnswers(election, { questions: [rule] }, answers)
  const { random, drawn } = recorded(randomBytes)
  const { ballot } = encryptAnswers(election, publicCredential(5n), answers, random).sign(5n, randomBytes)
  ballotId(ballot)
  prove?.({ ballot, answers, randomness: drawn() }, randomBytes)
  return performance.now() - start
}

export interface BudgetPage {
  castOnce(isLimited: boolean): Promise<number>
}
Object.assign(globalThis, { page: { castOnce } satisfies BudgetPage })
