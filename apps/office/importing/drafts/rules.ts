/**
 * Reads the rules in a draft file: the fields of each question that say what its votes decide, and the
 * election's `quorum` and `eligible`. A field that could change a winner has no default, and a field that
 * does not belong to the question's rule is refused.
 */

import { hasFields, setOf } from '../../../../core/base/collections.ts'
import { object, oneOf, throwJsonError } from '../../../../core/base/json/strict.ts'
import { without } from '../../../../core/base/lists.ts'
import type { Result } from '../../../../core/base/result.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { findLimitsError, listProvedLimits } from '../../../../core/election/budgets/limit-statement.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/question-types.ts'
import { BASE_ERRORS, baseError, baseOf } from '../../../../core/election/rules/base.ts'
import { buildBudgetQuestion } from '../../../../core/election/rules/budget-question.ts'
import { APPORTIONMENTS } from '../../../../core/election/rules/keywords.ts'
import { MAX_SEATS, MAX_WEIGHT_SCALE } from '../../../../core/election/rules/limits.ts'
import { sortByCost } from '../../../../core/election/rules/money.ts'
import { parseRules } from '../../../../core/election/rules/parse.ts'
import type {
  BudgetBallot,
  ElectionRules,
  Majority,
  MajorityBase,
  QuestionRule,
} from '../../../../core/election/rules/types.ts'
import type { Question } from '../../../../core/election/types.ts'
import { COSTS_EXAMPLE, parseBudget } from './budgets/read.ts'
import { collectProblems, type DraftField, type DraftRejection } from './draft-field.ts'
import { checkQuestions, checkTieOrder, requireAnswer } from './questions.ts'
import { CITY_BUDGET, RULE } from './schema.ts'
import {
  QUORUM_WORDS,
  requireMajority,
  requireQuorum,
  requireThreshold,
  splitPhrase,
  votes,
  whole,
} from './shares.ts'

type Fields = Readonly<Record<string, unknown>>

const CONTEST = ['ties', 'tieOrder', 'cannotWin'] as const
/** The fields of each kind of rule. */
const FIELDS = {
  motion: { needed: ['motion', 'majority'], optional: [] },
  seats: { needed: ['seats'], optional: ['majority', ...CONTEST] },
  lists: { needed: ['seats', 'method'], optional: ['threshold', 'candidates', 'unfilled', ...CONTEST] },
  budget: {
    needed: ['budget', 'currency', 'costs', 'tooCostly'],
    optional: ['minimumVotes', ...CONTEST, ...CITY_BUDGET.keyof().options],
  },
  ranked: { needed: ['mistakes'], optional: [] },
} as const satisfies Record<string, Record<string, readonly (keyof typeof RULE)[]>>

/** An example of each field that a rule can need. */
const EXAMPLES = {
  motion: '{for: "Yes", against: "No"}',
  majority: 'more than 1/2 of valid votes',
  seats: '3',
  method: APPORTIONMENTS.join(' or '),
  budget: '100000',
  currency: 'EUR',
  costs: COSTS_EXAMPLE,
  tooCostly: 'skip or stop',
  mistakes: 'count-until',
}

/** What a file can say instead of a base that its question cannot have. */
const REMEDIES = {
  'base-no-seats': '; leave out "per seat"',
  'base-mixed': '; write "of valid votes" or "of all ballots"',
  'base-empty': '',
  'base-abstentions': '; add "per seat" or "plus abstentions", or let voters abstain by blank: true',
}

/** The parts of a draft file that hold questions and rules. */
export interface WrittenRules {
  readonly questions: readonly unknown[]
  readonly quorum?: unknown
  readonly eligible?: unknown
  readonly weightScale?: unknown
}

export interface RuledQuestions {
  readonly questions: readonly AnyQuestion[]
  /** Missing if the file states no rule. */
  readonly rules?: ElectionRules
}

/** Reads the questions of a draft file together with its rules. */
export function readRuled(file: WrittenRules): Result<RuledQuestions, DraftRejection> {
  return collectProblems((draft) => checkRuled(file, draft))
}

/** Reads like {@link readRuled}. The rules of the questions are checked once their wording is right. */
export function checkRuled(file: WrittenRules, draft: DraftField): RuledQuestions | undefined {
  const { quorum, eligible, weightScale = 1 } = file
  const parts = file.questions.map(splitRule)
  const field = draft.at('questions')
  const questions = checkQuestions(
    // `parseBudget` reads the numbers of points, which can exceed the number of answers.
    parts.map(({ question, rule }) =>
      rule.ballot === 'points' ? { ...(question as object), min: 1, max: 1 } : question,
    ),
    field,
  )
  const scale = draft.at('weightScale').read(whole(weightScale, 1, MAX_WEIGHT_SCALE), 'number-invalid') ?? 1
  if (!statesRules(file) && scale === 1) return questions && { questions }

  const isFixed = Object.values(QUORUM_WORDS.fixed).includes(splitPhrase(quorum).ending)
  const code = isFixed ? 'number-invalid' : 'share-invalid'
  const json = {
    questions: questions?.map((question, i) => parseRule(parts[i]!, field.at(i), question, scale)),
    ...(quorum !== undefined && {
      quorum: draft.at('quorum').read((at) => requireQuorum(quorum, at, scale), code),
    }),
    ...(eligible !== undefined && { eligible: parseEligible(eligible, quorum, draft.at('eligible'), scale) }),
    ...(scale > 1 && { weightScale: scale }),
  }

  if (!questions || !draft.isValid) return undefined
  const encoded = questions.map((asked, i) => {
    const ballot = json.questions![i]!.ballot as BudgetBallot | undefined
    return ballot ? buildBudgetQuestion(asked.question, ballot) : asked
  })
  const rules = field.take(parseRules(json, encoded))
  const detail = rules && findLimitsError(listProvedLimits(encoded, rules))
  if (detail) return field.refuse('limits-many', detail)
  return rules && { questions: encoded, rules }
}

/** Whether a draft file has any field of a rule. */
export function statesRules({ questions, quorum, eligible }: WrittenRules): boolean {
  const hasRule = (question: unknown): boolean => hasFields(splitRule(question).rule)
  return quorum !== undefined || eligible !== undefined || questions.some(hasRule)
}

/** Separates the fields of its rule from a written question. A ranking keeps its method, seats and ties. */
export function splitRule(written: unknown): { readonly question: unknown; readonly rule: Fields } {
  if (!isFields(written)) return { question: written, rule: {} }
  const isForLists = 'lists' in written || APPORTIONMENTS.some((method) => method === written.method)
  const keys = 'method' in written && !isForLists ? ['mistakes'] : Object.keys(RULE)
  const { question = [], rule = [] } = Object.groupBy(Object.entries(written), ([key]) =>
    keys.includes(key) ? 'rule' : 'question',
  )
  return { question: Object.fromEntries(question), rule: Object.fromEntries(rule) }
}

export function isFields(json: unknown): json is Fields {
  return isObject(json) && !Array.isArray(json)
}

/** The question to which a rule belongs. */
interface Asked {
  readonly kind: QuestionRule['kind']
  /** The written fields of the rule, and their place in the draft. */
  readonly fields: Fields
  readonly field: DraftField
  readonly question: AnyQuestion
  /** The names of the answers or lists. */
  readonly names: readonly string[]
  readonly cannotWin: readonly number[] | undefined
}

/** Converts a question's rule to the JSON that `parseRules` checks. */
function parseRule(
  written: ReturnType<typeof splitRule>,
  field: DraftField,
  question: AnyQuestion,
  scale: number,
): Fields {
  const { where } = field
  // Equal Shares never stops at a project that costs too much.
  const fields: Fields = 'equalShares' in written.rule ? { tooCostly: 'skip', ...written.rule } : written.rule
  if (!hasFields(fields)) return { kind: 'none' }

  const kind = chooseKind(fields, where, question)
  const { needed, optional } = FIELDS[kind]
  const known: readonly string[] = [...needed, ...optional]
  const [stray] = without(Object.keys(fields), known)
  if (stray !== undefined)
    throwJsonError(where, `"${stray}" does not fit this rule, which has ${known.join(', ')}`)
  const missing = needed.find((key) => fields[key] === undefined)
  if (missing) throwJsonError(where, `"${missing}" is missing, such as ${missing}: ${EXAMPLES[missing]}`)

  const names = isLists(question) ? question.answers.map(([list = '']) => list) : question.answers.flat()
  const asked = {
    kind,
    question,
    names,
    fields,
    field,
    cannotWin: parseCannotWin(fields, field.at('cannotWin'), names),
  }
  switch (kind) {
    case 'motion':
      if ('max' in question && question.max !== 1) field.at('max').note('motion-max')
      return { kind, ...parseMotion(asked) }
    case 'seats':
      if (Array.isArray(fields.majority))
        throwJsonError(`${where}, majority`, 'only a motion can have a list of them')
      return { kind, ...parseSeats(asked, 'majority') }
    case 'lists':
      return { kind, ...parseLists(asked), ...parseSeats(asked, 'threshold') }
    case 'budget': {
      const { min, max } = written.question as Fields
      const rule = parseBudget({ ...fields, min, max }, field, {
        ...asked,
        question: question as Question,
        scale,
      })
      return { ...rule, cannotWin: asked.cannotWin, ...parseTies(asked, rule.costs) }
    }
    case 'ranked':
      return { kind, ...fields }
  }
}

function chooseKind(fields: Fields, where: string, question: AnyQuestion): keyof typeof FIELDS {
  if (isNumbers(question)) return 'ranked'
  if (isLists(question) || 'method' in fields) return 'lists'
  return (
    (['motion', 'budget', 'seats'] as const).find((key) => key in fields) ??
    throwJsonError(
      where,
      `it has "${Object.keys(fields)[0]}", but does not say what it decides; ` +
        `add seats: 1, motion: ${EXAMPLES.motion} or budget: ${EXAMPLES.budget}`,
    )
  )
}

function parseMotion(asked: Asked): Fields {
  const {
    fields: { motion, majority },
    field,
  } = asked
  const { where } = field.at('motion')
  if (!isFields(motion)) throwJsonError(where, `must name two answers, such as ${EXAMPLES.motion}`)
  const sides = object(motion, where, ['for', 'against'])
  const [yes, no] = ['for', 'against'].map((side) =>
    field.at('motion', side).read((at) => requireAnswer(sides[side], at, asked.names), 'motion-sides'),
  )
  if (yes !== undefined && yes === no) field.at('motion', 'against').note('motion-sides')

  const majorities = [majority]
    .flat()
    .map((written, k) => parseMajority(written, field.at('majority', k), asked))
  const bases = majorities.map((parsed) => parsed && JSON.stringify(parsed.base))
  const repeated = bases.findIndex((base, k) => base !== undefined && bases.indexOf(base) < k)
  if (repeated >= 0) field.at('majority', repeated).note('bases-same')
  return { yes, no, majorities }
}

function parseMajority(written: unknown, field: DraftField, asked: Asked): Majority | undefined {
  const read = asked.kind === 'lists' ? requireThreshold : requireMajority
  const majority = field.read((where) => read(written, where), 'share-invalid')
  if (!majority) return undefined
  const code = baseError(majority.base, asked, asked.question)
  if (code) return field.refuse(code, `${BASE_ERRORS[code]}${REMEDIES[code]}`)
  checkParts(baseOf(majority.base, asked.kind), field, asked)
  return majority
}

/**
 * Refuses a part that the question lacks, if the base would then miss the voters that it means. Without an
 * answer for it, people abstain by a blank ballot. Without a blank vote, an empty paper ballot is invalid.
 */
function checkParts(
  { plus }: MajorityBase,
  field: DraftField,
  { kind, question, names, cannotWin }: Asked,
): void {
  const hasAbstentions = kind === 'motion' ? names.length > 2 : cannotWin !== undefined
  const hasBlank = 'min' in question && (question.blank || question.min === 0)
  if (!hasAbstentions && plus.includes('abstentions') && !plus.includes('blank'))
    field.refuse(
      'base-no-abstention',
      'no answer is an abstention; name one in cannotWin, or write "plus blank ballots"',
    )
  if (!hasBlank && plus.includes('blank') && !plus.includes('invalid'))
    field.refuse(
      'base-no-blank',
      'the question has no blank vote; add blank: true, or name an answer in cannotWin and write "plus abstentions"',
    )
}

function parseCannotWin(fields: Fields, field: DraftField, names: readonly string[]): Asked['cannotWin'] {
  const answers = setOf([fields.cannotWin ?? []].flat(), (name) => requireAnswer(name, field.where, names))
  if (answers.size === names.length) return field.note('winners-none')
  return answers.size === 0 ? undefined : [...answers]
}

/** Reads the seats, the share that a winner needs, and the order of ties. */
function parseSeats(asked: Asked, share: 'majority' | 'threshold'): Fields {
  const { fields, field, cannotWin } = asked
  return {
    seats: field.at('seats').read(whole(fields.seats, 1, MAX_SEATS), 'seats-invalid', { max: MAX_SEATS }),
    ...(share in fields && { [share]: parseMajority(fields[share], field.at(share), asked) }),
    cannotWin,
    ...parseTies(asked),
  }
}

function parseLists({ fields, field: { where }, question }: Asked): Fields {
  const hasCandidates = isLists(question)
  const { method, candidates = 'list-order', unfilled = 'stay-empty' } = fields
  if (hasCandidates && fields.candidates === undefined)
    throwJsonError(
      where,
      "say who takes a list's seats: add candidates: personal-votes, or candidates: list-order",
    )
  if (!hasCandidates && ('candidates' in fields || 'unfilled' in fields))
    throwJsonError(where, '"candidates" and "unfilled" need a question with "lists" instead of "answers"')
  return { method, candidates, unfilled }
}

function parseTies({ fields, field, names, cannotWin = [] }: Asked, costs?: readonly number[]): Fields {
  const { where } = field
  const { ties = 'open', tieOrder } = fields
  if (tieOrder !== undefined) {
    if ('ties' in fields) throwJsonError(where, 'it has both "ties" and "tieOrder"; keep one of them')
    const written = [tieOrder].flat()
    const unnamed = names.filter((name, k) => cannotWin.includes(k) && !written.includes(name))
    return { tieOrder: checkTieOrder([...written, ...unnamed], field, names) }
  }

  const rule = oneOf(ties, `${where}, ties`, ['open', 'answer-order', ...(costs ? ['cheaper-first'] : [])])
  if (rule === 'open') return {}
  return { tieOrder: costs && rule === 'cheaper-first' ? sortByCost({ costs }) : [...names.keys()] }
}

function parseEligible(written: unknown, quorum: unknown, field: DraftField, scale: number): Fields {
  const stated = isFields(written) ? object(written, 'eligible', ['people', 'weight']) : { people: written }
  const people = field.read(whole(stated.people, 1), 'number-invalid')
  const weightOf = (where: string): number | undefined => {
    if ('weight' in stated) return votes(stated.weight, people ?? 1, scale)(where)
    if (scale > 1)
      throwJsonError(where, 'the voters have weights, so state their sum too: {people: 240, weight: 900}')
    if (splitPhrase(quorum).ending === QUORUM_WORDS.share.weights)
      throwJsonError(where, 'the quorum counts weights, so state their sum too: {people: 240, weight: 900}')
    return people
  }
  return { people, weight: field.at('weight').read(weightOf, 'weight-invalid') }
}
