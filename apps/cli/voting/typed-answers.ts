/**
 * Parses the answers that a voter types at a terminal. Each parser returns either numbers, in the format that
 * `psephos/client` expects in `TypedChoice.answers`, or an error message.
 */
import { arePositions, gradeLabels, labelled, letterAt } from '../../../client/counting/grade-labels.ts'
import type { QuestionMethod } from '../../../client/queries/counting-method.ts'
import { indexesWhere } from '../../../core/base/lists.ts'
import type { ListsQuestion } from '../../../core/election/question-types.ts'
import type { Question } from '../../../core/election/types.ts'
import { ruleText } from '../../office/acts/draft/preview.ts'
import { namesOn } from '../../office/importing/drafts/labels.ts'
import { nameKey } from '../../office/importing/voters/names.ts'

export type TypedChoice = readonly number[]

/**
 * Returns the label that a voter can type for each answer: its number, or letters if a name could be taken for
 * the numbers of other answers. So a text never has two meanings.
 */
export function answerLabels(answers: readonly string[]): readonly string[] {
  const numbers = answers.map((_, i) => String(i + 1))
  const isNumber = (part: string): boolean => numbers[Number(part) - 1] !== undefined
  const isClear = answers.every((name, i) =>
    readingsOf(name).every((parts) => !parts.every(isNumber) || Number(parts.join()) === i + 1),
  )
  return isClear ? numbers : freeLetters(answers)
}

/** Returns the label that a voter can type for each grade. No label is the name of another grade. */
export function typedGradeLabels(grades: readonly string[]): readonly string[] {
  const labels = gradeLabels(grades)
  return labels.every((label, i) => (indexOfName(grades, label) ?? i) === i) ? labels : freeLetters(grades)
}

/** Returns a letter for each name, and skips the letters that are words of the names. */
function freeLetters(names: readonly string[]): readonly string[] {
  const taken = new Set(names.flatMap(readingsOf).flat())
  const letters: string[] = []
  for (let i = 0; letters.length < names.length; i++)
    if (!taken.has(nameKey(letterAt(i)))) letters.push(letterAt(i))
  return letters
}

/** Returns the words of a name, with and without its blanks, because a typed name matches either way. */
function readingsOf(name: string): readonly (readonly string[])[] {
  return [wordsOf(name), wordsOf(nameKey(name))]
}

/** Returns the keys of the texts between the signs that separate typed answers. */
function wordsOf(text: string): readonly string[] {
  return text
    .normalize('NFKC')
    .split(/[\s,;、>=]/)
    .map(nameKey)
    .filter((word) => word !== '')
}

/** Returns what the voter calls the labels of these answers. */
export function labelNoun(answers: readonly string[]): 'number' | 'letter' {
  return arePositions(answerLabels(answers)) ? 'number' : 'letter'
}

/** Parses a comma-separated list of answers, each given by its label or its name. */
export function readChoice(question: Question, text: string): TypedChoice | string {
  const { answers, min, max, blank } = question
  if (blank && isBlank(answers, text)) return [1, ...answers.map(() => 0)]

  const chosen = new Set<number>()
  for (const part of splitAnswers(answers, text)) {
    const number = findAnswer(answers, part)
    if (number === undefined) return unknownAnswerText(answers, part)
    chosen.add(number)
  }
  if (chosen.size < min || chosen.size > max) return `You chose ${chosen.size}. ${ruleText(question)}.`
  return [...(blank ? [0] : []), ...answers.map((_, i) => Number(chosen.has(i)))]
}

/**
 * Parses the voter's choice for a question whose candidates are grouped in lists. Candidates are numbered
 * consecutively across all lists. Typing only a list's name chooses all its candidates.
 */
export function readCandidates(
  { answers }: Pick<ListsQuestion, 'answers'>,
  text: string,
): TypedChoice | string {
  const places = answers.flatMap((list, i) => list.slice(1).map((name) => ({ list: i, name })))
  const names = places.map(({ name }) => name)
  const lists = answers.map(([name = '']) => name)
  const noun = labelNoun(names)

  const chosen = new Set<number>()
  const named = new Set<number>()
  for (const part of splitAnswers(names, text, lists)) {
    const typed = `"${part.trim()}"`
    const [list, twin] = indexesOfName(lists, part)
    if (list !== undefined) {
      if (hasOnlyLabels(names, part))
        return `${typed} is both a list and the ${noun} of a candidate. Type the names of the candidates.`
      if (twin !== undefined)
        return `Several lists have the name ${typed}. Type the ${noun}s of the candidates.`
      if (indexesOfName(answers.flatMap(namesOn), part).length > 1)
        return `${typed} is both a list and a candidate. Type the ${noun}s of the candidates.`
      named.add(list)
      continue
    }

    const namesakes = indexesOfName(names, part).length
    if (namesakes > 1) return `There are ${namesakes} candidates with the name ${typed}. Type a ${noun}.`
    const number = findAnswer(names, part)
    if (number === undefined)
      return `There is no list or candidate ${typed}. Type a ${noun}, or a whole name.`
    chosen.add(number)
    named.add(places[number]!.list)
  }

  const [list, otherList] = named
  if (list === undefined) return 'Choose at least one candidate.'
  if (otherList !== undefined)
    return `You chose from the lists "${lists[list]}" and "${lists[otherList]}". Choose candidates of one list.`

  let next = 0
  return answers.flatMap(([, ...candidates], i) => {
    const marks = candidates.map(() => Number(chosen.size === 0 || chosen.has(next++)))
    return i === list ? [1, ...marks] : [0, ...marks.map(() => 0)]
  })
}

/**
 * Parses a ranking: answers in the voter's order, best first, with `=` between equally ranked answers.
 * Answers that the voter leaves out are unranked.
 */
export function readRanking(
  answers: readonly string[],
  { hasEqualPlaces, isBlankAllowed }: Pick<QuestionMethod, 'hasEqualPlaces' | 'isBlankAllowed'>,
  text: string,
): TypedChoice | string {
  const places = answers.map(() => 0)
  if (isBlankAllowed && isBlank(answers, text)) return places
  const parts = splitAnswers(answers, text)
  for (const [i, part] of parts.entries()) {
    const equal = findAnswer(answers, part) === undefined ? part.split(/[=＝]/) : [part]
    if (equal.length > 1 && !hasEqualPlaces)
      return 'Two answers cannot share a place here. Put one after the other.'
    for (const answer of equal) {
      const number = findAnswer(answers, answer)
      if (number === undefined) return unknownAnswerText(answers, answer)
      if (places[number] !== 0) return `"${answers[number]}" has two places.`
      places[number] = i + 1
    }
  }
  return parts.length === 0 ? 'Type at least one answer, the best one first.' : places
}

/** Parses answers with their points, such as `3=2, Park=1`. Answers that the voter leaves out get none. */
export function readPoints(answers: readonly string[], text: string): TypedChoice | string {
  const points = answers.map(() => 0)
  // Each part ends with its points, so a name can have commas.
  const parts = text.normalize('NFKC').split(/(?<=[=:] ?\d{1,4})[\s,;、]+/)
  for (const part of parts.filter((one) => one.trim() !== '')) {
    const [, answer, given] = /^(.+)[=:]\s*(\d{1,4})$/.exec(part) ?? []
    if (answer === undefined) return `"${part.trim()}" has no points. Type them after =.`
    const number = findAnswer(answers, answer)
    if (number === undefined) return unknownAnswerText(answers, answer)
    if (points[number] !== 0) return `"${answers[number]}" has points twice.`
    points[number] = Number(given)
  }
  return points.some((given) => given > 0) ? points : 'Give points to at least one answer.'
}

/**
 * Parses the name or label of a grade, and returns 1 for the best grade. For a question without grades,
 * parses points from 0 to `most`.
 */
export function readGrade(
  { grades, most }: Pick<QuestionMethod, 'grades' | 'most'>,
  text: string,
): number | string {
  const typed = text.normalize('NFKC').trim()
  if (grades.length > 0) {
    const grade = (indexOfName(grades, text) ?? -1) + 1 || labelled(typedGradeLabels(grades), typed)
    return grade || `There is no grade "${text.trim()}". Type its number, or its whole name.`
  }
  return /^\d{1,3}$/.test(typed) && Number(typed) <= most
    ? Number(typed)
    : `Type a whole number from 0 to ${most}.`
}

/** Whether the voter typed "blank", and no answer has that name. */
export function isBlank(answers: readonly string[], text: string): boolean {
  return nameKey(text) === 'blank' && findAnswer(answers, text) === undefined
}

/**
 * Splits a text at commas, or at spaces if it has only numbers or labels. A text that is exactly the name of
 * one answer or list is not split.
 */
function splitAnswers(
  answers: readonly string[],
  text: string,
  lists: readonly string[] = [],
): readonly string[] {
  if ((findAnswer(answers, text) ?? indexOfName(lists, text)) !== undefined) return [text]
  const words = text.normalize('NFKC').match(/\S+/g) ?? []
  const areLabels = words.every((word) => /^\d+$/.test(word) || indexOfLabel(answers, word) !== undefined)
  return text.split(areLabels ? /\s+/ : /[,;、>，；＞]/).filter((part) => part.trim() !== '')
}

/**
 * Returns the index of the answer with this name or label. Undefined if no answer matches, or if the name is
 * ambiguous.
 */
function findAnswer(answers: readonly string[], text: string): number | undefined {
  // Names match without their blanks, but the labels "2 1" do not mean the answer "21".
  if (wordsOf(text).length > 1 && hasOnlyLabels(answers, text)) return undefined
  return indexOfName(answers, text) ?? indexOfLabel(answers, text)
}

function hasOnlyLabels(answers: readonly string[], text: string): boolean {
  return wordsOf(text).every((word) => indexOfLabel(answers, word) !== undefined)
}

function indexOfLabel(answers: readonly string[], text: string): number | undefined {
  const typed = text.normalize('NFKC').trim()
  const position = /^\w+$/.test(typed) ? labelled(answerLabels(answers), typed) : 0
  return position === 0 ? undefined : position - 1
}

function indexesOfName(answers: readonly string[], text: string): readonly number[] {
  return indexesWhere(answers, (answer) => nameKey(answer) === nameKey(text))
}

function indexOfName(answers: readonly string[], text: string): number | undefined {
  const alike = indexesOfName(answers, text)
  const named = alike.length > 1 ? alike.filter((i) => answers[i] === text.trim()) : alike
  return named.length === 1 ? named[0] : undefined
}

const unknownAnswerText = (answers: readonly string[], part: string): string =>
  indexesOfName(answers, part).length > 1
    ? `Several answers have the name "${part.trim()}". Type a ${labelNoun(answers)}.`
    : `There is no answer "${part.trim()}". Type its ${labelNoun(answers)}, or its whole name.`
