/**
 * Reads and writes the counting method that a question states in its `extra` field.
 *
 * Schulze, STV and majority judgment use the same JSON as the official Belenios server. Grades are listed
 * best first:
 *
 *     {"type":"PreferentialVoting","blank":true,"method":"Schulze"}
 *     {"type":"PreferentialVoting","blank":true,"seats":2,"method":"STV"}
 *     {"type":"ScoreVoting","blank":true,"method":"MajorityJudgment","grades":["Good","Poor"]}
 *
 * Belenios' documentation does not name the field that holds the grades, so the parser takes the first array
 * of strings.
 *
 * The official server supports no other methods, so psephos writes its additional methods in the same form,
 * under names of its own. Balinski and Laraki's variant of majority judgment also gets its own name, because
 * it can elect a different candidate than Belenios' variant.
 *
 * Psephos adds these fields when they are needed:
 * - `seats`: the number of seats, for methods other than STV.
 * - `points`: the most points that a voter may give to one answer.
 * - `ties`: whether earlier rounds break ties.
 * - `tieOrder`: all answers, numbered from 0, in the order in which they win ties.
 * - `lot`: true if, without `tieOrder`, a lot decides each tie that changes who wins.
 *
 * Validators use {@link statedMethod} to check an election's rules. So a change in what it accepts, such as a
 * new method, needs a new protocol version.
 */

import { isObject } from '../../base/unknown.ts'
import type { CountingMethod, CountSettings } from '../counting/count.ts'
import { isIntegerIn, parseJson } from '../formats/json.ts'
import { MAX_EXTRA_LENGTH } from '../limits.ts'
import type { NumbersQuestion } from '../question-types.ts'
import { range } from '../range.ts'

export interface StatedMethod {
  readonly method: CountingMethod
  readonly settings: CountSettings
  /** The names of the grades, best first; empty if the method has none. */
  readonly grades: readonly string[]
  /** Whether voters may cast a blank vote, without any rank, grade or point. */
  readonly isBlankAllowed: boolean
  /** Set if a lot after the count gives the order for ties. */
  readonly hasLot?: true
}

const NAMES: Readonly<Record<CountingMethod, readonly [type: string, method: string]>> = {
  'instant-runoff': ['PreferentialVoting', 'InstantRunoff'],
  stv: ['PreferentialVoting', 'STV'],
  'scottish-stv': ['PreferentialVoting', 'ScottishSTV'],
  schulze: ['PreferentialVoting', 'Schulze'],
  'majority-judgment': ['ScoreVoting', 'BalinskiLarakiMajorityJudgment'],
  'majority-judgment-belenios': ['ScoreVoting', 'MajorityJudgment'],
  borda: ['PreferentialVoting', 'Borda'],
  score: ['ScoreVoting', 'Score'],
  approval: ['ScoreVoting', 'Approval'],
}

const EARLIER_ROUNDS = 'EarlierRounds'

/** Maximum points for an answer, because a ballot has one byte per answer. */
const MAX_POINTS = 255

/**
 * Reads a question's counting method; undefined if the method is missing or unknown, or has invalid settings.
 */
export function statedMethod({ answers, extra }: NumbersQuestion): StatedMethod | undefined {
  const json = extra === undefined ? undefined : parseJson(extra, MAX_EXTRA_LENGTH)
  if (!isObject(json)) return undefined

  const stated = json as Readonly<Record<string, unknown>>
  const method = (Object.keys(NAMES) as CountingMethod[]).find(
    (name) => NAMES[name][0] === stated.type && NAMES[name][1] === stated.method,
  )
  if (method === undefined) return undefined

  const { seats = needsSeats(method) ? undefined : 1, points, ties, tieOrder, blank = true } = stated
  const grades = hasGrades(method) ? Object.values(stated).find(isTexts) : []
  const isKnown =
    isIntegerIn(seats, 1, method === 'instant-runoff' ? 1 : Number.MAX_SAFE_INTEGER) &&
    grades !== undefined &&
    (method === 'score' ? isIntegerIn(points, 1, MAX_POINTS) : points === undefined) &&
    (ties === undefined || ties === EARLIER_ROUNDS) &&
    (tieOrder === undefined || isOrder(tieOrder, answers.length)) &&
    typeof blank === 'boolean'
  if (!isKnown) return undefined

  const settings = {
    answers: answers.length,
    ...((needsSeats(method) || seats > 1) && { seats: Math.min(seats, answers.length) }),
    ...(grades.length > 0 && { grades: grades.length }),
    ...(method === 'score' && { most: Number(points) }),
    ...(ties === EARLIER_ROUNDS && { looksBack: true }),
    ...(tieOrder !== undefined && { tieOrder }),
  }
  const hasLot = stated.lot === true && tieOrder === undefined
  return { method, settings, grades, isBlankAllowed: blank, ...(hasLot && { hasLot }) }
}

/**
 * Writes the `extra` field of a question that is counted by this method. This is the inverse of {@link
 * statedMethod}.
 */
export function methodExtra({ method, settings, grades, isBlankAllowed, hasLot }: StatedMethod): string {
  const [type, name] = NAMES[method]
  const { seats = 1, most, looksBack, tieOrder } = settings
  return JSON.stringify({
    type,
    blank: isBlankAllowed,
    ...((needsSeats(method) || seats > 1) && { seats }),
    method: name,
    ...(hasGrades(method) && { grades }),
    ...(method === 'score' && { points: most ?? MAX_POINTS }),
    ...(looksBack && { ties: EARLIER_ROUNDS }),
    ...(tieOrder && { tieOrder }),
    ...(hasLot && { lot: true }),
  })
}

function needsSeats(method: CountingMethod): boolean {
  return method === 'stv' || method === 'scottish-stv'
}

function hasGrades(method: CountingMethod): boolean {
  return method === 'majority-judgment' || method === 'majority-judgment-belenios'
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && value.every((element) => typeof element === 'string')
}

function isOrder(value: unknown, answers: number): value is readonly number[] {
  return (
    Array.isArray(value) &&
    value.length === answers &&
    range(0, answers).every((answer) => value.includes(answer))
  )
}
