/**
 * Checks a draft while the clerk writes it, and returns an error message for each invalid form field. A draft
 * without errors can be published.
 */

import { isPlainLine, MAX_LABEL_LENGTH, MAX_STATEMENT_LENGTH } from '../../../../core/election/rules/index.ts'
import {
  MAX_ANSWERS,
  MAX_DESCRIPTION_BYTES,
  MAX_ELECTORATES,
  MAX_NUMBERS,
  MAX_TEXT_BYTES,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { readTime } from '../../../office/reading/times.ts'
import { nameKey } from '../../../office/voters/names.ts'
import { groupNames } from '../../model/groups.ts'
import {
  answersOf,
  bareOf,
  type DraftAnswer,
  type DraftContent,
  isCounted,
  profileOf,
  profilesOf,
} from '../../store/draft.ts'
import { partsOf } from '../frame/time-fields.ts'
import type { FieldErrors } from '../page.ts'
import { mistakesInDigits } from '../return-codes/draft.ts'
import { mistakesInPapers } from '../series/draft.ts'
import { mistakesInProvisions } from './provision-fields.ts'
import { mistakesInRules } from './rule-mistakes.ts'
import { DROP_TRANSLATIONS, outdatedTexts } from './translations.ts'

/**
 * These three functions return the names of the form fields for question `i`, its grades, and its answer `k`.
 */
export const questionField = (i: number): string => `question-${i + 1}`
export const gradesField = (i: number): string => `grades-${i + 1}`
export const answerField = (i: number, k: number): string => `answer-${i + 1}-${k + 1}`

/** The numbers of a question, of its answer or party list, and of that list's candidate. They count from 1. */
export type Place = readonly [number, ...number[]]

/** Returns the number of an answer within its question, such as "2", or "2.3" for a candidate. */
export const shownNumber = (place: Place): string => place.slice(1).join('.')

export function mistakesOf(draft: DraftContent, now: number, texts: Texts): FieldErrors {
  const t = texts.draft.mistakes
  const errors: Record<string, string> = {}
  if (draft.name === '') errors.name = t.name
  if (draft.questions.length === 0) errors[''] = t.questions
  for (const [i, asked] of draft.questions.map(bareOf).entries()) {
    const { question, answers } = asked
    if (isCounted(asked) && asked.grades !== undefined && asked.grades.length < 2)
      errors[gradesField(i)] = texts.draft.counted.fewGrades({ number: i + 1 })
    if (question.trim() === '') errors[questionField(i)] = t.question({ number: i + 1 })
    Object.assign(errors, mistakesInAnswers(texts, [i + 1], answersOf(draft.questions[i]!)))
    if (answers.length < 2) errors[questionField(i)] ??= t.answers({ number: i + 1 })
    const max = isCounted(asked) ? MAX_NUMBERS : MAX_ANSWERS
    if (answers.length > max) errors[answerField(i, max)] = texts.editor.paste.many({ max })
    else if (profilesOf(draft.questions[i]!).length > max)
      errors[questionField(i)] = texts.editor.paste.many({ max })
  }
  if (outdatedTexts(draft).length > 0) errors[DROP_TRANSLATIONS] = texts.editor.outdated
  return {
    ...mistakesInDigits(draft, texts),
    ...errors,
    ...mistakesInTexts(draft, texts),
    ...mistakesInRules(draft, texts),
    ...mistakeInGroups(draft, texts),
    ...mistakesInPapers(draft, texts),
    ...mistakesInTimes(draft, now, texts),
    ...mistakesInProvisions(draft, texts),
  }
}

/** Checks the answers of a question, or the candidates of the party list named `list`. */
function mistakesInAnswers(
  texts: Texts,
  parent: Place,
  answers: readonly DraftAnswer[],
  list?: string,
): FieldErrors {
  const { draft: t, look } = texts
  const [question] = parent
  const errors: Record<string, string> = {}
  const seen = new Map<string, string>()
  if (list !== undefined) seen.set(nameKey(list), shownNumber(parent))
  for (const [k, { name, statement = '', candidates = [] }] of answers.map(profileOf).entries()) {
    const place: Place = [...parent, k + 1]
    const number = shownNumber(place)
    const field = `answer-${place.join('-')}`
    const first = seen.get(nameKey(name))
    if (name.trim() === '') errors[field] = t.mistakes.answer({ question, answer: number })
    else if (first !== undefined) errors[field] = t.mistakes.sameAnswer({ question, first, second: number })
    else seen.set(nameKey(name), number)
    const fault = textMistake(texts, name)
    if (fault) errors[field] = `${t.answer({ number })}: ${fault}`
    const excess = lengthMistake(texts, statement, MAX_STATEMENT_LENGTH)
    if (excess) errors[`statement-${place.join('-')}`] = `${look.statement({ number })}: ${excess}`
    Object.assign(errors, mistakesInAnswers(texts, place, candidates, name))
  }
  return errors
}

/** Says why the network would refuse a text. Its limit is in bytes, but the message counts characters. */
function textMistake({ editor: t }: Texts, text: string, maxBytes = MAX_TEXT_BYTES): string | undefined {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(maxBytes))
  if (read < text.length) return t.tooLong({ count: [...text.slice(read)].length })
  return /[^\P{Cc}\n\t\u0080-\u009f]/u.test(text) ? t.unprintable : undefined
}

function lengthMistake({ editor: t }: Texts, text: string, max: number): string | undefined {
  return text.length > max ? t.tooLong({ count: text.length - max }) : undefined
}

/** Says why the network would refuse the name of an organiser or a document. */
export function labelMistake(texts: Texts, name: string): string | undefined {
  return isPlainLine(name) ? lengthMistake(texts, name, MAX_LABEL_LENGTH) : texts.editor.unprintable
}

function mistakesInTexts(draft: DraftContent, texts: Texts): FieldErrors {
  const { draft: t, look } = texts
  const errors: Record<string, string> = {}
  const note = (field: string, label: string, mistake: string | undefined): void => {
    if (mistake !== undefined) errors[field] = `${label}: ${mistake}`
  }
  note('name', t.name, textMistake(texts, draft.name))
  note('description', t.description, textMistake(texts, draft.description, MAX_DESCRIPTION_BYTES))
  for (const [i, { question, document }] of draft.questions.entries()) {
    note(questionField(i), t.questionOf({ number: i + 1 }), textMistake(texts, question))
    note(`document-${i + 1}-name`, look.documentName, document && labelMistake(texts, document.name))
  }
  return errors
}

function mistakeInGroups(draft: DraftContent, texts: Texts): FieldErrors {
  if (draft.electorates === undefined) return {}
  const t = texts.draft.mistakes
  const names = groupNames(draft)
  const twice = names.find((name, i) => names.findIndex((one) => nameKey(one) === nameKey(name)) < i)
  // A group's name must not contain ": ", because the elections of a poll are named "Poll: Group".
  const divided = names.find((name) => name.includes(': '))
  if (names.length < 2) return { groups: t.groups }
  if (names.length > MAX_ELECTORATES)
    return { groups: t.manyGroups({ count: names.length, max: MAX_ELECTORATES }) }
  if (twice !== undefined) return { groups: t.sameGroup({ name: twice }) }
  return divided === undefined ? {} : { groups: t.colonInGroup({ name: divided }) }
}

function mistakesInTimes(
  { opensAt, closesAt, timeZone }: DraftContent,
  now: number,
  texts: Texts,
): FieldErrors {
  const t = texts.draft.mistakes
  const errors: Record<string, string> = {}
  const timeOf = (name: 'opens' | 'closes', text: string): number | undefined => {
    const { date, time } = partsOf(text)
    if (date === '') errors[`${name}-date`] = t.date[name]
    if (time === '') errors[`${name}-time`] = t.time[name]
    if (date === '' || time === '') return undefined
    const read = readTime(text, now, timeZone)
    if (read.ok) return read.value
    // At this point, a local time can only be invalid because a clock change (daylight saving time) skips or
    // repeats it.
    errors[`${name}-time`] = t.clockChange
    return undefined
  }
  const [opens, closes] = [timeOf('opens', opensAt), timeOf('closes', closesAt)]
  if (opens !== undefined && opens <= now) errors['opens-date'] = t.past
  if (opens !== undefined && closes !== undefined && closes <= opens) errors['closes-date'] = t.order
  return errors
}
