/** Holds the vote of a Pabulib file with its ballots, and compares the winners with those that the file names. */
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deriveVote, marksOf, readBudgetFile } from '../../../apps/office/counting/index.ts'
import type { QuestionDecision } from '../../../client/api/decision.ts'
import { PsephosError } from '../../../client/index.ts'
import { Voter } from '../../../client/programs.ts'
import { sumOf } from '../../../core/base/index.ts'
import type { ProjectMarks } from '../../../core/election/budgets/index.ts'
import { hasPublicBallots } from '../../../core/election/rules/index.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { psephosJson } from '../../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  aTown,
  DRAFT,
  type PreparedTownElection,
  type RunningTown,
  skipToResult,
} from '../../support/processes/town.ts'
import { NewspaperChecks } from './newspaper.ts'
import { say } from './steps.ts'
import { together } from './voters.ts'

/** Voters who wait for their receipts at the same time. */
const AT_ONCE = 64
/** Ballots that the official tool verifies alone, besides the whole archive. */
const OFFICIAL_BALLOTS = 2

export interface BudgetOptions {
  readonly file: string
  readonly validators: number
  readonly out?: string | undefined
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

  const hasBlank = choices.blank && rule.ballot === undefined
  const answers = ballots.map((marks) => (hasBlank ? [Number(!marks.includes(1)), ...marks] : marks))
  const areTaken = await castAll(town, election, answers)
  const cast = ballots.filter((_, i) => areTaken[i])
  say(`${cast.length} ballots are final, and ${ballots.length - cast.length} were refused`)
  const isFaulty = (i: number): boolean => source.faulty.some(({ index }) => index === i)
  checks.equal(
    'only faulty ballots are refused',
    [...ballots.keys()].filter((i) => !areTaken[i] && !isFaulty(i)),
    [],
  )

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

/** Casts a ballot for each voter through the library. Says for each whether its answers were allowed. */
async function castAll(
  { genesis }: RunningTown,
  { uuid, credentials }: PreparedTownElection,
  answers: readonly ProjectMarks[],
): Promise<readonly boolean[]> {
  await using voter = await Voter.open({ genesis: readFileSync(genesis) })
  return await together(answers.length, AT_ONCE, (i) =>
    voter.cast({ election: uuid, credential: credentials[i]!, answers: [answers[i]!] }).then(
      () => true,
      (error: unknown) =>
        error instanceof PsephosError && error.code === 'answers-invalid' ? false : Promise.reject(error),
    ),
  )
}
