/** Provides the questions of a demo: either the defaults, or those in the `--election` file. */

import * as z from 'zod'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { type AnyQuestion, isNumbers } from '../../../core/election/question-types.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import { describeIssue } from '../../office/base/diagnostics/issue.ts'
import { readRuled } from '../../office/importing/drafts/rules.ts'

export interface DemoElection {
  readonly name: string
  readonly description: string
  readonly questions: readonly AnyQuestion[]
  readonly rules?: ElectionRules
  /**
   * The weights of the voters. The list repeats if there are more voters than weights. Undefined for a roll
   * without weights.
   */
  readonly weights?: readonly bigint[] | undefined
}

export const DEFAULT_DEMO_ELECTION: DemoElection = {
  name: 'The tree on the market square',
  description: 'Which tree shall be planted on the market square?',
  questions: [
    {
      question: 'Which tree shall we plant?',
      answers: ['Lime', 'Plane', 'Walnut'],
      blank: true,
      min: 1,
      max: 1,
    },
  ],
  rules: {
    questions: [{ kind: 'seats', seats: 1 }],
    quorum: { counts: 'people', needs: { comparison: 'at-least', numerator: 1, denominator: 2 } },
  },
}

/** The election in which people vote with a browser in `psephos demo --open`. */
export const DEFAULT_OPEN_ELECTION: DemoElection = {
  name: 'The market square',
  description: 'The lime tree is planted. What comes next?',
  questions: [
    {
      question: 'Where shall the benches stand?',
      answers: ['Under the tree', 'Around the fountain', 'In front of the town hall'],
      blank: true,
      min: 1,
      max: 1,
    },
    {
      question: 'What else does the square need?',
      answers: ['Bicycle stands', 'A playground', 'Lights', 'A drinking fountain'],
      blank: false,
      min: 0,
      max: 2,
    },
  ],
  rules: {
    questions: [
      { kind: 'seats', seats: 1 },
      { kind: 'seats', seats: 2 },
    ],
  },
}

const WEIGHTS_IN_TURN: readonly bigint[] = [1n, 2n, 3n]

const FILE = z.strictObject({
  name: z.string().min(1).default(DEFAULT_DEMO_ELECTION.name),
  description: z.string().default(''),
  questions: z.array(z.unknown()),
  quorum: z.unknown().optional(),
  weights: z.union([z.boolean(), z.array(z.int().min(1)).min(1)]).default(false),
})

/** Parses the content of the `--election` file: a list of questions, or an object with such a list. */
export function readDemoElection(json: unknown): Result<DemoElection, CodedError<'election-invalid'>> {
  const parsed = FILE.safeParse(Array.isArray(json) ? { questions: json } : json)
  if (!parsed.success) return refuse('election-invalid', describeIssue(parsed.error))

  const { name, description, weights } = parsed.data
  const ruled = readRuled(parsed.data)
  if (!ruled.ok) return refuse('election-invalid', ruled.error.detail)
  const { questions, rules } = ruled.value
  if (weights && questions.some(isNumbers))
    return refuse(
      'election-invalid',
      'with rankings or grades, every voter has one vote: leave out the weights',
    )

  if (rules?.questions.some((rule) => 'ballot' in rule || 'spending' in rule || 'categories' in rule))
    return refuse(
      'election-invalid',
      "the demo's voters only tick projects: leave out ballot, spending and categories",
    )

  const list = weights === true ? WEIGHTS_IN_TURN : weights === false ? undefined : weights.map(BigInt)
  return ok({ name, description, ...ruled.value, weights: list })
}
