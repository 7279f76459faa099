/**
 * The draft of an election while the clerk writes it. It has the format that `psephos election draft` reads,
 * but parts may still be missing.
 */
import * as z from 'zod'
import type { AnyQuestion, Question } from '../../../core/election/index.ts'
import { readQuestions } from '../../office/drafts/questions.ts'
import { machineTimeZone } from '../../office/local-time.ts'

/** A question in which voters rank or grade the answers. */
export interface CountedQuestion {
  readonly question: string
  readonly answers: readonly string[]
  /** A counting method that `psephos election draft` knows. The form offers only some of these methods. */
  readonly method: string
  readonly seats?: number
  readonly grades?: readonly string[]
}

/** A question as `draft.json` stores it. */
export type DraftQuestion = Question | CountedQuestion

export function isCounted(question: DraftQuestion): question is CountedQuestion {
  return 'method' in question
}

/** The content of `draft.json`. Other fields of the file, such as `trustees`, are kept. */
export interface DraftContent {
  readonly uuid: string
  readonly name: string
  readonly description: string
  readonly questions: readonly DraftQuestion[]
  /**
   * A local time in `timeZone`, such as `2027-05-02 08:00`. The date or the time of day may still be missing.
   */
  readonly opensAt: string
  readonly closesAt: string
  readonly timeZone: string
  /**
   * The groups of voters that vote separately, each given as a name or as an object. Absent if there is only
   * one list of voters.
   */
  readonly electorates?: readonly (string | { readonly name: string })[]
  /**
   * How voters get onto the roll:
   * - absent: they receive voting codes.
   * - `false`: they log in.
   * - `true`, or an object with settings: they log in, and an exchange hides who votes.
   */
  readonly exchange?: boolean | object
}

/**
 * The ways in which voters get onto the roll: with a voting code (`letters`), by logging in (`log-in`), or by
 * logging in and taking part in an exchange that hides who votes (`hidden`).
 */
export const ACCESSES = ['letters', 'log-in', 'hidden'] as const
export type Access = (typeof ACCESSES)[number]

export function accessOf({ exchange }: Pick<DraftContent, 'exchange'>): Access {
  if (exchange === undefined) return 'letters'
  return exchange === false ? 'log-in' : 'hidden'
}

const QUESTION = z.object({
  question: z.string(),
  answers: z.array(z.string()),
  blank: z.boolean().default(false),
  min: z.int(),
  max: z.int(),
})

const COUNTED = z.looseObject({
  question: z.string(),
  answers: z.array(z.string()),
  method: z.string(),
  seats: z.int().optional(),
  grades: z.array(z.string()).optional(),
})

/** The schema of `draft.json`. */
export const draftContent: z.ZodType<DraftContent> = z.looseObject({
  uuid: z.string(),
  name: z.string().default(''),
  description: z.string().default(''),
  questions: z.array(z.union([COUNTED, QUESTION])).default([]),
  opensAt: z.string().default(''),
  closesAt: z.string().default(''),
  timeZone: z.string().default(machineTimeZone),
  electorates: z.array(z.union([z.string(), z.looseObject({ name: z.string() })])).optional(),
  exchange: z.union([z.boolean(), z.looseObject({})]).optional(),
}) as z.ZodType<DraftContent>

export const NO_DRAFT: Omit<DraftContent, 'uuid' | 'timeZone'> = {
  name: '',
  description: '',
  questions: [],
  opensAt: '',
  closesAt: '',
}

/** The kinds of question that the clerk can choose for a new draft. */
export const TEMPLATES = ['yes-no', 'one', 'several', 'ranking', 'grades'] as const
export type Template = (typeof TEMPLATES)[number]

/** The default answers and grades of a new question, in the language of the desk. */
export interface UsualTexts {
  readonly yesNo: readonly string[]
  readonly counted: { readonly usualGrades: readonly string[] }
}

/** Returns a new question from a template. */
export function questionOf(template: Template, { yesNo, counted }: UsualTexts): DraftQuestion {
  const answers = template === 'yes-no' ? yesNo : ['', '', '']
  if (template === 'ranking') return { question: '', answers, ...methodFor(1) }
  if (template === 'grades')
    return { question: '', answers, method: 'majority-judgment', grades: counted.usualGrades }
  return { question: '', answers, blank: true, min: 1, max: template === 'several' ? 2 : 1 }
}

/** Returns the default counting method for a ranking question with this number of seats. */
export function methodFor(seats: number): Pick<CountedQuestion, 'method' | 'seats'> {
  return seats > 1 ? { method: 'stv', seats } : { method: 'instant-runoff' }
}

/** Returns the questions in the network's format. Returns an empty list if any question is unfinished. */
export function finishedQuestions({ questions }: Pick<DraftContent, 'questions'>): readonly AnyQuestion[] {
  const read = readQuestions(questions)
  return read.ok ? read.value : []
}
