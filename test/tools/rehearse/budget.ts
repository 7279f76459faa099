/** Holds the vote of a Pabulib file with its ballots, and compares the winners with those that the file names. */
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { makeBallot } from '../../../apps/office/base/random-ballot.ts'
import { readBudgetFile } from '../../../apps/office/counting/budgets/count-budget.ts'
import { deriveVote, marksOf } from '../../../apps/office/counting/budgets/vote.ts'
import type { QuestionDecision } from '../../../client/api/decision.ts'
import { createReader } from '../../../client/connection/connect.ts'
import { PsephosError } from '../../../client/error.ts'
import { Voter } from '../../../client/programs.ts'
import { isTaken, submit } from '../../../client/voting/submit.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { without } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { encodeMarks, type ProjectMarks } from '../../../core/election/budgets/marks.ts'
import { hasPublicBallots } from '../../../core/election/rules/budget-question.ts'
import type { BudgetRule } from '../../../core/election/rules/types.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { psephosJson, until } from '../../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  aTown,
  DRAFT,
  type RunningTown,
  skipToResult,
} from '../../support/processes/town.ts'
import { NewspaperChecks } from './newspaper.ts'
import { say } from './steps.ts'
import { random, together } from './voters.ts'

/** Voters who cast through the library, besides those with faulty ballots. All others cast in batches. */
const SINGLE_VOTERS = 8
const BATCH = 200
/** Ballots that the official tool verifies alone, besides the whole archive. */
const OFFICIAL_BALLOTS = 2

export interface BudgetOptions {
  readonly file: string
  readonly validators: number
  readonly out?: string | undefined
}

interface BudgetVoter {
  readonly credential: string
  readonly marks: ProjectMarks
  readonly isFaulty: boolean
}

export function budget(options: BudgetOptions): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const town = await aTown(directory, options.validators)
    await hold(town, options, skipTo).finally(town.close)
  })
}

async function hold(
  town: RunningTown,
  { file, out }: BudgetOptions,
  skipTo: (time: number) => unknown,
): Promise<void> {
  const checks = new NewspaperChecks()
  const source = await readBudgetFile(file)
  const { rule, title, choices } = deriveVote(source)
  const ballots = (source.ballots ?? []).map((ballot) => marksOf(source, ballot))

  const question = {
    question: title,
    projects: 'projects.pb',
    ...(hasPublicBallots(rule) && { publicBallots: true }),
    ...(rule.equalShares && { ties: 'cheaper-first' }),
  }
  copyFileSync(file, join(town.directory, question.projects))
  const election = await anElectionOpenAtOnce(town, ballots.length, skipTo, {
    ...DRAFT,
    name: title,
    questions: [question],
  })
  const { uuid } = election
  say(`${ballots.length} voters can choose among ${rule.costs.length} projects`)

  const faulty = new Set(source.faulty.map(({ index }) => index))
  const voters = ballots.map((marks, i) => ({
    marks,
    credential: election.credentials[i]!,
    isFaulty: faulty.has(i),
  }))
  const single = voters.filter(({ isFaulty }, i) => isFaulty || i < SINGLE_VOTERS)
  const refused = await castSingly(town, uuid, single, choices.blank && rule.ballot === undefined)
  checks.equal(
    'only faulty ballots are refused',
    refused.filter(({ isFaulty }) => !isFaulty),
    [],
  )
  await castInBatches(town, uuid, without(voters, single))
  const cast = without(voters, refused).map(({ marks }) => marks)
  say(`ballots that are final: ${cast.length}; refused: ${refused.length}`)

  await skipToResult(town, uuid, skipTo)
  say('the trustees have counted')
  const home = ['--home', town.homes[0]!]
  const { decision } = await psephosJson<{ decision: { questions: QuestionDecision[] } }>([
    'election',
    'result',
    uuid,
    ...home,
  ])
  const projects = decision.questions[0]!.projects!.toSorted((a, b) => a.number - b.number)
  const worth = (mark: number): number => rule.ballot?.values?.[mark - 1] ?? mark
  const expected = rule.costs.map((_, project) => sumOf(cast, (marks) => worth(marks[project]!)))
  checks.equal(
    'each project has the votes of the ballots',
    projects.map(({ votes }) => votes),
    expected,
  )
  const funded = [...projects.keys()].filter((project) => projects[project]!.outcome === 'funded')
  checks.equal('the winners are those that the file names', funded, source.selected)

  const archive = join(out ?? town.directory, `${uuid}.bel`)
  await psephosJson(['export', uuid, '--out', archive, ...home])
  const audit = await psephosJson<{ ok: boolean; ballots: number }>(['audit', archive])
  checks.equal('the audit accepts every ballot', [audit.ok, audit.ballots], [true, cast.length])
  say('psephos has audited the archive')
  checks.official('all ballots', readFileSync(archive), uuid, OFFICIAL_BALLOTS)
  say('the official tool has verified it')

  checks.print(title, [
    ['kind of ballot', rule.ballot?.kind ?? 'ticks'],
    ['ballots', cast.length],
    ['projects', projects.length],
    ['funded', funded.length],
  ])
}

/** Casts through the library, and returns the voters whose answers are not allowed. */
async function castSingly(
  { genesis }: RunningTown,
  election: string,
  voters: readonly BudgetVoter[],
  hasBlank: boolean,
): Promise<readonly BudgetVoter[]> {
  await using library = await Voter.open({ genesis: readFileSync(genesis) })
  const refused: BudgetVoter[] = []
  await together(voters.length, SINGLE_VOTERS, async (i) => {
    const { credential, marks } = voters[i]!
    const answers = [hasBlank ? [Number(!marks.includes(1)), ...marks] : marks]
    await library.cast({ election, credential, answers }).catch((error: unknown) => {
      if (!(error instanceof PsephosError && error.code === 'answers-invalid')) throw error
      refused.push(voters[i]!)
    })
  })
  return refused
}

/** Makes each batch while the validators finalise the last one. */
async function castInBatches(
  { client, trust, addresses, transport }: RunningTown,
  uuid: string,
  voters: readonly BudgetVoter[],
): Promise<void> {
  const reader = createReader({ trust, peers: addresses }, { transport, random, now: Date.now })
  const { record } = await client.election(uuid)
  const budget = {
    question: record.draft.questions[0]!,
    rule: companionOf(record).rules!.questions[0] as BudgetRule,
  }
  const untilFinal = (count: number) =>
    client.waitFor(uuid, ({ voted }) => voted >= record.voted + count, MAX_WAIT_MS)

  for (let from = 0; from < voters.length; from += BATCH) {
    let waiting: OfferedTransaction[] = []
    for (const { credential, marks } of voters.slice(from, from + BATCH)) {
      const made = makeBallot(
        record,
        credentialSecret(uuid, credential),
        [encodeMarks(budget, marks)],
        random,
      )
      waiting.push(present({ bytes: encodeTransaction(made), accelerator: made.accelerator }))
      // The connections to the daemons must stay alive meanwhile.
      await setImmediate()
    }

    await untilFinal(from)
    await until('the nodes take a batch', async () => {
      const responses = await submit(reader, waiting)
      waiting = waiting.filter((_, i) => !responses.some(({ outcomes }) => isTaken(outcomes[i]!)))
      return waiting.length === 0 || undefined
    })
  }
  await untilFinal(voters.length)
}
