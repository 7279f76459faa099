/**
 * Reads an election's rules from untrusted JSON, and checks that they fit its questions. The result has its
 * keys in a fixed order, so equal rules have the same JSON.
 *
 * Validators run these checks on each draft. Any change of what they accept needs a new protocol version.
 */

import { checkedJson, list, object, oneOf, throwJsonError, wholeNumber } from '../../base/json/strict.ts'
import type { CodedError, Result } from '../../base/result.ts'
import { isObject } from '../../base/unknown.ts'
import { MISTAKES } from '../counting/preferences.ts'
import { statedMethod } from '../numbers/stated-method.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import type { Question } from '../types.ts'
import { BASE_ERRORS, baseError, statedBase } from './base.ts'
import { APPORTIONMENTS, BASE_PARTS, BASES, COMPARISONS } from './keywords.ts'
import { MAX_DENOMINATOR, MAX_SEATS, MAX_WEIGHT_SCALE } from './limits.ts'
import { requireOptional, within } from './optional-fields.ts'
import { requireBudget } from './parse-budget.ts'
import { CONTEST_KEYS, requireContest } from './parse-contest.ts'
import type {
  ElectionRules,
  ListsRule,
  Majority,
  MotionRule,
  QuestionRule,
  RankedRule,
  RequiredShare,
  SeatsRule,
  StatedBase,
  TurnoutQuorum,
} from './types.ts'

type Fields = Readonly<Record<string, unknown>>

const POSITIVE = [1, Number.MAX_SAFE_INTEGER] as const
const SHARE_KEYS = ['comparison', 'numerator', 'denominator']
const KINDS = ['none', 'motion', 'seats', 'lists', 'budget', 'ranked'] as const

/** Reads the rules for these questions. A refusal names the first field that is wrong. */
export function parseRules(
  json: unknown,
  questions: readonly AnyQuestion[],
): Result<ElectionRules, CodedError<'draft-invalid'>> {
  return checkedJson('draft-invalid', () => requireRules(json, questions))
}

/** Reads rules like {@link parseRules}. Call it only inside `checkedJson`. */
export function requireRules(json: unknown, questions: readonly AnyQuestion[]): ElectionRules {
  const fields = object(json, 'rules', ['questions'], ['quorum', 'eligible', 'weightScale'])
  const rules = list(fields.questions, 'rules', [questions.length, questions.length], (rule) => rule)
  return {
    questions: questions.map((question, i) => requireRule(rules[i], `question ${i + 1}`, question)),
    ...requireOptional(fields, {
      quorum: requireQuorum,
      eligible: requireEligible,
      weightScale: within([2, MAX_WEIGHT_SCALE]),
    }),
  }
}

function requireRule(json: unknown, where: string, question: AnyQuestion): QuestionRule {
  const kind = isObject(json) && 'kind' in json ? json.kind : undefined
  switch (oneOf(kind, `${where}, kind`, KINDS)) {
    case 'none':
      object(json, where, ['kind'])
      return { kind: 'none' }
    case 'motion':
      return requireMotion(json, where, requirePlain(question, where))
    case 'seats':
      return requireSeats(json, where, requirePlain(question, where))
    case 'lists':
      return requireLists(json, where, isLists(question) ? question : requirePlain(question, where))
    case 'budget':
      return requireBudget(json, where, question)
    case 'ranked':
      return requireRanked(json, where, question)
  }
}

function requirePlain(question: AnyQuestion, where: string): Question {
  if (isLists(question) || isNumbers(question))
    throwJsonError(where, 'the rule does not fit this kind of question')
  return question
}

function requireMotion(json: unknown, where: string, question: Question): MotionRule {
  const { answers, max } = question
  const fields = object(json, where, ['kind', 'yes', 'no', 'majorities'])
  if (max !== 1) throwJsonError(where, 'voters can choose only one answer to a motion, so max must be 1')

  const yes = wholeNumber(fields.yes, `${where}, yes`, [0, answers.length - 1])
  const no = wholeNumber(fields.no, `${where}, no`, [0, answers.length - 1])
  if (yes === no) throwJsonError(where, 'a motion needs one answer for it and another one against it')

  const majorities = list(fields.majorities, `${where}, majorities`, [1, BASES.length], requireMajority)
  if (new Set(majorities.map(({ base }) => JSON.stringify(base))).size < majorities.length)
    throwJsonError(where, 'two majorities have the same base')
  for (const { base } of majorities) checkBase(where, base, { kind: 'motion' }, question)
  return { kind: 'motion', yes, no, majorities }
}

function requireSeats(json: unknown, where: string, question: Question): SeatsRule {
  const fields = object(json, where, ['kind', 'seats'], ['majority', ...CONTEST_KEYS])
  const seats = wholeNumber(fields.seats, `${where}, seats`, [1, MAX_SEATS])
  const majority =
    fields.majority === undefined ? undefined : requireMajority(fields.majority, `${where}, majority`)
  if (majority) checkBase(where, majority.base, { ...fields, kind: 'seats' }, question)
  return {
    kind: 'seats',
    seats,
    ...(majority && { majority }),
    ...requireContest(fields, where, question.answers.length),
  }
}

function requireLists(json: unknown, where: string, question: AnyQuestion): ListsRule {
  const keys = ['kind', 'seats', 'method', 'candidates', 'unfilled']
  const fields = object(json, where, keys, ['threshold', ...CONTEST_KEYS])
  return {
    kind: 'lists',
    seats: wholeNumber(fields.seats, `${where}, seats`, [1, MAX_SEATS]),
    method: oneOf(fields.method, `${where}, method`, APPORTIONMENTS),
    ...(fields.threshold !== undefined && {
      threshold: requireThreshold(fields, `${where}, threshold`, question),
    }),
    candidates: oneOf(fields.candidates, `${where}, candidates`, ['list-order', 'personal-votes']),
    unfilled: oneOf(fields.unfilled, `${where}, unfilled`, ['stay-empty', 'pass-on']),
    ...requireContest(fields, where, question.answers.length),
  }
}

function requireRanked(json: unknown, where: string, question: AnyQuestion): RankedRule {
  const fields = object(json, where, ['kind', 'mistakes'])
  const method = isNumbers(question) ? statedMethod(question)?.method : undefined
  if (method !== 'instant-runoff' && method !== 'stv' && method !== 'scottish-stv')
    throwJsonError(where, 'only instant-runoff, stv and scottish-stv have a rule for mistakes')
  return { kind: 'ranked', mistakes: oneOf(fields.mistakes, `${where}, mistakes`, MISTAKES) }
}

function requireMajority(json: unknown, where: string): Majority {
  const { base, ...share } = object(json, where, [...SHARE_KEYS, 'base'])
  return { ...requireShare(share, where), base: requireBase(base, `${where}, base`) }
}

function requireThreshold(fields: Fields, where: string, question: AnyQuestion): RequiredShare | Majority {
  const stated = object(fields.threshold, where, SHARE_KEYS, ['base'])
  const { base, ...share } = requireMajority({ base: 'valid', ...stated }, where)
  checkBase(where, base, { ...fields, kind: 'lists' }, question)
  return base === 'valid' ? share : { ...share, base }
}

function requireBase(json: unknown, where: string): StatedBase {
  if (!isObject(json)) return oneOf(json, where, BASES)
  const { counts, plus } = object(json, where, ['counts', 'plus'])
  return statedBase(
    oneOf(counts, `${where}, counts`, ['ballots', 'votes-per-seat']),
    list(plus, `${where}, plus`, [0, BASE_PARTS.length], (part, location) =>
      oneOf(part, location, BASE_PARTS),
    ),
  )
}

function checkBase(where: string, ...use: Parameters<typeof baseError>): void {
  const code = baseError(...use)
  if (code !== undefined) throwJsonError(where, BASE_ERRORS[code])
}

function requireShare(json: unknown, where: string): RequiredShare {
  const fields = object(json, where, SHARE_KEYS)
  const comparison = oneOf(fields.comparison, `${where}, comparison`, COMPARISONS)
  const denominator = wholeNumber(fields.denominator, `${where}, denominator`, [1, MAX_DENOMINATOR])
  const numerator = wholeNumber(fields.numerator, `${where}, numerator`, [1, denominator])
  if (comparison === 'more-than' && numerator === denominator)
    throwJsonError(where, 'more than all is impossible')
  return { comparison, numerator, denominator }
}

function requireQuorum(json: unknown): TurnoutQuorum {
  const { counts, needs } = object(json, 'quorum', ['counts', 'needs'])
  return {
    counts: oneOf(counts, 'quorum, counts', ['people', 'weights']),
    needs: typeof needs === 'number' ? wholeNumber(needs, 'quorum', POSITIVE) : requireShare(needs, 'quorum'),
  }
}

function requireEligible(json: unknown): NonNullable<ElectionRules['eligible']> {
  const fields = object(json, 'eligible', ['people', 'weight'])
  const people = wholeNumber(fields.people, 'eligible, people', POSITIVE)
  return { people, weight: wholeNumber(fields.weight, 'eligible, weight', [people, Number.MAX_SAFE_INTEGER]) }
}
