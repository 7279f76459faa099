/**
 * The draft of an election while the clerk writes it. It has the format that `psephos election draft` reads,
 * but parts may still be missing.
 */

import { parse } from 'node:path'
import * as z from 'zod'
import { indexesWhere } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { APPORTIONMENTS } from '../../../core/election/rules/keywords.ts'
import type { Question } from '../../../core/election/types.ts'
import { machineTimeZone } from '../../office/base/format/local-time.ts'
import { isYes } from '../../office/importing/drafts/provisions.ts'
import { type RuledQuestions, readRuled } from '../../office/importing/drafts/rules.ts'
import {
  DOCUMENT as DOCUMENT_IN_FILE,
  ELECTION,
  ORGANISER as ORGANISER_IN_FILE,
  PROFILE as PROFILE_IN_FILE,
  type PROVISIONS,
  RANKED,
  type RULE,
} from '../../office/importing/drafts/schema.ts'
import { wholeIn } from '../../office/importing/drafts/shares.ts'
import { DESCRIBED } from '../../office/importing/drafts/translations.ts'
import { BOOLEAN_OR_FALSE, STRINGS, STRINGS_BY_NAME } from './json-file.ts'

/** A question in which voters rank or grade the answers. */
export interface CountedQuestion extends Typed<'mistakes' | 'tieOrder' | 'lot'> {
  readonly question: string
  readonly answers: readonly string[]
  /** A counting method that `psephos election draft` knows. The form offers only some of these methods. */
  readonly method: string
  readonly seats?: TypedNumber
  readonly grades?: readonly string[]
}

/** Fields that hold what the clerk has typed, even if it is wrong. */
type Typed<Name extends string> = { readonly [Key in Name]?: unknown }

/** A whole number, or the text that the clerk has typed in its place. */
type TypedNumber = number | string

export type RuleFields = Typed<keyof typeof RULE>

/** A question in which voters choose answers. */
export type PlainQuestion = Omit<Question, 'min' | 'max'> &
  Readonly<Record<'min' | 'max', TypedNumber>> &
  RuleFields

/** A question without its statements, pictures and document. */
export type BareQuestion = PlainQuestion | CountedQuestion

export function isCounted(question: BareQuestion): question is CountedQuestion {
  return !('max' in question)
}

/** Whether a lot is to decide the ties of a question. A correction keeps the rule of its original. */
export function drawsLot({ lot, tieOrder }: CountedQuestion, { corrects }: DraftContent): boolean {
  return lot === undefined ? tieOrder === undefined && corrects === undefined : isYes(lot)
}

/** An answer with what voters see beside it. Paths of files count from the draft's folder. */
export interface DraftProfile extends Readonly<z.infer<typeof PROFILE_IN_FILE>> {
  /** Only a party list has candidates. */
  readonly candidates?: readonly DraftAnswer[]
}

export type DraftAnswer = string | DraftProfile

/** How a question presents its answers. */
export interface DraftPresentation {
  readonly answers: readonly DraftAnswer[]
  readonly document?: { readonly file: string; readonly name: string }
  readonly randomOrder?: boolean
}

/** A question in which voters choose a party list, and then candidates from it. */
interface ListsQuestion extends RuleFields, Omit<DraftPresentation, 'answers'> {
  readonly question: string
  readonly lists: readonly DraftProfile[]
  readonly answers?: never
}

/** A question as `draft.json` stores it. */
export type DraftQuestion =
  ((Omit<PlainQuestion, 'answers'> | Omit<CountedQuestion, 'answers'>) & DraftPresentation) | ListsQuestion

/** Returns a question's answers, or its party lists. */
export function answersOf(question: DraftQuestion): readonly DraftAnswer[] {
  return 'lists' in question ? question.lists : question.answers
}

export function withAnswers(question: DraftQuestion, answers: readonly DraftAnswer[]): DraftQuestion {
  return 'lists' in question ? { ...question, lists: answers.map(profileOf) } : { ...question, answers }
}

/** Returns all answers, lists and candidates of a question. */
export function profilesOf(question: DraftQuestion): readonly DraftProfile[] {
  return answersOf(question).flatMap((answer) =>
    [answer, ...(profileOf(answer).candidates ?? [])].map(profileOf),
  )
}

export function profileOf(answer: DraftAnswer): DraftProfile {
  return typeof answer === 'string' ? { name: answer } : answer
}

export function namesOf(answers: readonly DraftAnswer[] = []): readonly string[] {
  return answers.map((answer) => profileOf(answer).name)
}

/** Returns a question without its statements, pictures and document. */
export function withoutLook({
  document: _document,
  randomOrder: _order,
  ...question
}: DraftQuestion): BareQuestion | ListsQuestion {
  if (!('lists' in question)) return { ...question, answers: namesOf(question.answers) }
  const lists = question.lists.map(({ name, candidates }) => ({ name, candidates: namesOf(candidates) }))
  return { ...question, lists }
}

/** Returns a question as its rule sees it. A question with party lists is a choice of one list. */
export function bareOf(question: DraftQuestion): BareQuestion {
  const bare = withoutLook(question)
  if (!('lists' in bare)) return bare
  const { lists, ...others } = bare
  return { ...others, answers: namesOf(lists), blank: false, min: 1, max: 1 }
}

export type DraftOrganiser = Readonly<z.infer<typeof ORGANISER_IN_FILE>>

export type TypedFields = Typed<keyof typeof PROVISIONS | 'quorum' | 'eligible' | 'weightScale' | 'printer'>

/**
 * The ways in which voters get onto the roll: with a voting code (`letters`), by logging in (`log-in`), or by
 * logging in and taking part in an exchange that hides who votes (`hidden`).
 */
export const ACCESSES = ['letters', 'log-in', 'hidden'] as const
export type VoterAccess = (typeof ACCESSES)[number]

export function accessOf({ exchange }: Pick<DraftContent, 'exchange'>): VoterAccess {
  if (exchange === undefined) return 'letters'
  return exchange === false ? 'log-in' : 'hidden'
}

/** Says whether people can also vote on paper; undefined until the clerk has answered. */
export function paperSetting({ paper, votingOnPaper }: TypedFields): boolean | undefined {
  // Earlier desks wrote `votingOnPaper`, and only for "yes".
  return paper === undefined ? isYes(votingOnPaper) || undefined : isYes(paper)
}

export const ORGANISER: z.ZodType<DraftOrganiser> = z.union([
  ORGANISER_IN_FILE.loose(),
  z.string().transform((name) => ({ name })),
])

const PROFILE = PROFILE_IN_FILE.loose()

const DOCUMENT = z
  .preprocess(
    (written) => (typeof written === 'string' ? { file: written } : written),
    DOCUMENT_IN_FILE.strip(),
  )
  .transform(({ file, name = parse(file).name }) => ({ file, name }))

const WORDING = {
  question: z.string(),
  answers: z.array(z.union([z.string(), PROFILE])),
  document: DOCUMENT.optional(),
}

const TYPED_NUMBER = z.union([z.int(), z.string()])

const QUESTION = z.looseObject({
  ...WORDING,
  blank: BOOLEAN_OR_FALSE,
  min: TYPED_NUMBER,
  max: TYPED_NUMBER,
})

const COUNTED = z.looseObject({
  ...WORDING,
  method: z.string(),
  seats: TYPED_NUMBER.optional(),
  grades: RANKED.shape.grades,
})

const LISTS = z.looseObject({
  question: WORDING.question,
  lists: z.array(PROFILE.extend({ candidates: WORDING.answers })),
  document: WORDING.document,
})

/** The ballot paper that a question begins. With {@link NO_HEAD}, the question stays on the paper before. */
const PAPER_HEAD = z.object({
  name: z.string(),
  /** Set if the question begins a paper that the clerk has not named yet. */
  isUnnamed: z.literal(true).optional(),
  /** The column of the list of voters that must have one of the `values`; empty if all voters get it. */
  column: z.string(),
  values: STRINGS.readonly(),
  /** If voters log in: the people who can get the paper. Set from the list when the draft is published. */
  eligible: z.unknown().optional(),
})
export type PaperHead = z.infer<typeof PAPER_HEAD>

const FILE = ELECTION.shape

/** The fields that the desk reads. A draft's version and the ids of its papers depend on their order. */
const DRAFT = z.object({
  uuid: z.string(),
  corrects: FILE.corrects,
  name: FILE.name.default(''),
  ...DESCRIBED.shape,
  paperPlace: FILE.paperPlace,
  questions: z
    .array(z.union([QUESTION, COUNTED, LISTS]) as z.ZodType<DraftQuestion>)
    .readonly()
    .default([]),
  organiser: ORGANISER.optional(),
  registrars: FILE.registrars,
  /** A local time in `timeZone`, such as `2027-05-02 08:00`. The day or the time may still be missing. */
  opensAt: FILE.opensAt.default(''),
  closesAt: FILE.closesAt.default(''),
  timeZone: FILE.timeZone.default(machineTimeZone),
  /** One for each question, if there are several ballot papers. */
  paperHeads: z.array(PAPER_HEAD).optional(),
  /** For a meeting whose list is being imported: the fields of its form. Such a draft has no questions. */
  meeting: STRINGS_BY_NAME.optional(),
  /** The groups of voters that vote separately. Absent if there is only one list of voters. */
  electorates: z.array(z.union([z.string(), z.looseObject({ name: z.string() })])).optional(),
  /** Absent if voters get voting codes, `false` if they log in. Otherwise an exchange also hides who votes. */
  exchange: z.union([z.boolean(), z.looseObject({})]).optional(),
})

/** The content of `draft.json`. Other fields of the file, such as `trustees`, are kept. */
export type DraftContent = Readonly<z.infer<typeof DRAFT>> & TypedFields
export const draftContent: z.ZodType<DraftContent> = DRAFT.loose()

export const NO_DRAFT: Omit<DraftContent, 'uuid' | 'timeZone'> = {
  name: '',
  description: '',
  questions: [],
  opensAt: '',
  closesAt: '',
}

/** The kinds of question that the clerk can choose. */
export const TEMPLATES = ['yes-no', 'one', 'several', 'ranking', 'grades', 'budget', 'parties'] as const
export type QuestionTemplate = (typeof TEMPLATES)[number]

/** The default answers and grades of a new question, in the language of the desk. */
export interface UsualTexts {
  readonly yesNo: readonly string[]
  readonly counted: { readonly usualGrades: readonly string[] }
}

/** Returns a new question from a template, with its usual rule if the network has rules. */
export function createQuestion(template: QuestionTemplate, { yesNo, counted }: UsualTexts): DraftQuestion {
  const answers = ['', '', '']
  const choice = { answers, blank: true, min: 1, max: 1 }
  const list = { name: '', candidates: [''] }
  const fields = {
    'yes-no': {
      ...choice,
      answers: yesNo,
      motion: { for: yesNo[0], against: yesNo[1] },
      majority: ['more than 1/2 of valid votes'],
    },
    one: { ...choice, seats: 1 },
    several: { ...choice, max: 2, seats: 2 },
    ranking: { answers, ...methodFor(1) },
    grades: { answers, method: 'majority-judgment', grades: counted.usualGrades },
    budget: { ...choice, max: 3, budget: '', currency: '', costs: answers, tooCostly: 'skip' },
    parties: { lists: [list, list], seats: '', method: APPORTIONMENTS[0], candidates: 'personal-votes' },
  }[template]
  return { question: '', ...fields }
}

/** Returns the default counting method for a ranking question with this number of seats. */
export function methodFor(seats: TypedNumber): Pick<CountedQuestion, 'method' | 'seats'> {
  return seats === 1 ? { method: 'instant-runoff' } : { method: 'stv', seats }
}

/** Returns the questions and rules in the network's format. Returns no questions if any is unfinished. */
export function finishedQuestions(
  draft: Pick<DraftContent, 'questions' | 'quorum' | 'eligible' | 'weightScale'>,
): RuledQuestions {
  const read = readRuled({ ...draft, questions: draft.questions.map(withoutLook) })
  return read.ok ? read.value : { questions: [] }
}

/** Returns a value of the draft as the text of a form field. */
export function textIn(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

/** Returns the fields of a value of the draft; none if it is no object. */
export function fieldsIn(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' ? { ...value } : {}
}

/** Returns the items of a value of the draft; none if it is no list. */
export function listIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** Returns a typed whole number as a number. Any other text stays, so that the clerk can correct it. */
export function storedNumber(text: string): TypedNumber {
  return wholeIn(text) ?? text
}

/** Like {@link storedNumber}, but undefined for an empty field. */
export function optionalNumber(text: string): TypedNumber | undefined {
  return text ? storedNumber(text) : undefined
}

/** Returns the lines of a form field that are not empty. */
export function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim() || [])
}

/** Returns the names of the groups of voters. The array is empty if there is only one list of voters. */
export function groupNames({ electorates = [] }: DraftContent): readonly string[] {
  return namesOf(electorates)
}

/** The head of a question that stays on the paper before. */
export const NO_HEAD: PaperHead = { name: '', column: '', values: [] }

/** The head of a new question: a paper of its own, for all voters. */
export const NEW_HEAD: PaperHead = { ...NO_HEAD, isUnnamed: true }

/** Whether the question with this head and index begins a ballot paper. */
export function beginsPaper({ name, column, values, isUnnamed }: PaperHead, index: number): boolean {
  return index === 0 || isUnnamed === true || name + column !== '' || values.length > 0
}

/** Returns the index of each ballot paper's first question. */
export function paperStarts({ paperHeads = [NO_HEAD] }: Pick<DraftContent, 'paperHeads'>): readonly number[] {
  return indexesWhere(paperHeads, beginsPaper)
}

/** Returns the draft as `psephos election draft` reads it. */
export function papersFile({ uuid, questions, paperHeads = [], ...common }: DraftContent): object {
  const starts = paperStarts({ paperHeads })
  const papers = starts.map((start, i) => {
    const { name, column, values, eligible } = paperHeads[start]!
    return {
      name,
      ...(column && { for: { [column]: values } }),
      questions: questions.slice(start, starts[i + 1]),
      ...present({ eligible }),
    }
  })
  return { ...common, nonce: uuid, papers }
}
