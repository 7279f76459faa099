/**
 * Says how many of Pabulib's votes psephos can hold, how many published results it counts right, and what remains:
 * `npm run pabulib -- DIRECTORY [PATTERN]`. DIRECTORY is `pb_files` of https://github.com/pabulib/pabulib_files.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  compareWithFile,
  compareWithoutFaulty,
  countBudget,
} from '../../apps/office/counting/budgets/count-budget.ts'
import { type PabulibBudget, readPabulib } from '../../apps/office/counting/budgets/read.ts'
import { deriveVote, type PabulibVote } from '../../apps/office/counting/budgets/vote.ts'
import { groupBy } from '../../core/base/collections.ts'
import { findLimitsError } from '../../core/election/budgets/limit-statement.ts'
import { buildBudgetQuestion } from '../../core/election/rules/budget-question.ts'
import { encodeCompanion } from '../../core/election/rules/companion.ts'
import { checkDraftForm } from '../../core/ledger/drafts/draft.ts'
import { provedLimitsOf } from '../../core/ledger/record/ballot-limits.ts'
import { aDraftWith } from '../support/ledger/companions.ts'

const [HELD, RIGHT] = ['held', 'right']
const NO_RULE = 'the file names no rule, but its ballot and limits can be held with funding by votes'

interface Finding {
  readonly file: string
  readonly isPolish: boolean
  readonly holding: string
  /** Missing if the file has no published result. */
  readonly counting?: string | undefined
  readonly faults?: string | undefined
}

/** Says why the ledger would refuse the draft of a vote; undefined if it takes it. */
function findDraftError({ rule, projects, choices }: PabulibVote): string | undefined {
  const plain = { question: 'Projects', answers: projects.map(({ name }) => name), ...choices }
  const questions = [rule.ballot ? buildBudgetQuestion(plain.question, rule.ballot) : plain]
  const companion = encodeCompanion({ rules: { questions: [rule] } }, questions)
  if (!companion.ok) return companion.error.detail
  const draft = aDraftWith(companion.value, { questions })
  const checked = checkDraftForm(draft)
  return checked.ok
    ? findLimitsError(provedLimitsOf({ draft, companion: companion.value }))
    : checked.error.detail
}

function examine(budget: PabulibBudget): Omit<Finding, 'file' | 'isPolish'> {
  const vote = deriveVote(budget)
  const stated = budget.meta.get('rule')?.text
  const unclear = vote.unclear && (stated === 'unknown' ? NO_RULE : `only prose states the rule ${stated}`)
  const holding = vote.unsupported[0] ?? findDraftError(vote) ?? unclear ?? HELD
  if (unclear) return { holding, counting: budget.selected && `refused: the rule is ${stated}` }

  const counted = countBudget(budget)
  const differing = compareWithFile(counted)
  const outcome = differing?.length === 0 ? RIGHT : 'other winners'
  const effect = compareWithoutFaulty(counted).length > 0 ? 'change the winners' : 'leave the winners'
  return {
    holding,
    counting: differing && (counted.verdict.status === 'tied' ? 'a tie needs a lot' : outcome),
    faults: counted.withoutFaulty && effect,
  }
}

function report(title: string, findings: readonly Finding[], field: 'holding' | 'counting' | 'faults'): void {
  const known = findings.filter((finding) => finding[field] !== undefined)
  process.stdout.write(`\n${title}: ${known.length}\n`)
  const causes = groupBy(known, (finding) => finding[field]!.replace(/\d+/g, 'N'))
  for (const [cause, { length }] of [...causes].sort(([, a], [, b]) => b.length - a.length)) {
    const names = causes.get(cause)!.map(({ file }) => file)
    const files = length > 30 ? '' : `: ${names.join(' ')}`
    process.stdout.write(
      `${String(length).padStart(6)} ${((100 * length) / known.length).toFixed(1).padStart(5)}%  ${cause}${files}\n`,
    )
  }
}

const [directory, pattern = ''] = process.argv.slice(2)
if (directory === undefined) throw new Error('name the directory with the .pb files')

const findings = readdirSync(directory)
  .filter((file) => file.endsWith('.pb') && new RegExp(pattern).test(file))
  .flatMap((file): Finding[] => {
    const text = readFileSync(join(directory, file), 'utf8')
    if (/^experimental;1/m.test(text)) return []
    const known = { file, isPolish: /^country;Poland/m.test(text) }
    const budget = readPabulib(text)
    if (budget.ok) return [{ ...known, ...examine(budget.value) }]
    const cause = `unreadable: ${budget.error.detail}`
    return [{ ...known, holding: cause, counting: /^project_id;.*selected/m.test(text) ? cause : undefined }]
  })

report('Votes', findings, 'holding')
report(
  'Votes outside Poland',
  findings.filter(({ isPolish }) => !isPolish),
  'holding',
)
report('Published results', findings, 'counting')
report('Counted files with faulty ballots', findings, 'faults')
