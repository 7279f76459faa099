/** Asks the voter an election's questions at the terminal, and repeats the chosen answers in words. */

import { toApiQuestion } from '../../../client/queries/api-question.ts'
import { chosenIn } from '../../../client/queries/chosen-answers.ts'
import { hasUnknownMethod, methodOf, type QuestionMethod } from '../../../client/queries/counting-method.ts'
import { categoriesOf } from '../../../client/rules/budget.ts'
import { amountText } from '../../../client/rules/money.ts'
import { ENGLISH_RULES } from '../../../client/rules/texts.ts'
import { findBudgetFault } from '../../../client/voting/budget-answers.ts'
import { nameMarks } from '../../../client/voting/challenge.ts'
import { indexesWhere } from '../../../core/base/lists.ts'
import type { BudgetQuestion } from '../../../core/election/budgets/project-votes.ts'
import {
  type AnyQuestion,
  isLists,
  isNumbers,
  type NumbersQuestion,
} from '../../../core/election/question-types.ts'
import { hasPublicBallots, shownAnswers } from '../../../core/election/rules/budget-question.ts'
import { costOf } from '../../../core/election/rules/money.ts'
import type { ElectionRules, QuestionRule } from '../../../core/election/rules/types.ts'
import type { Question } from '../../../core/election/types.ts'
import { rulePreview, ruleText, tieLines, withCosts } from '../../office/acts/draft/preview.ts'
import { OfficeError } from '../../office/base/error.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { profileLines } from '../../office/importing/drafts/appearance/text.ts'
import type { AnswerRow, QuestionLayout } from '../../office/voting/paper.ts'
import type { CommandContext, PromptTerminal } from '../context.ts'
import {
  answerLabels,
  isBlank,
  labelNoun,
  readCandidates,
  readChoice,
  readGrade,
  readPoints,
  readRanking,
  type TypedChoice,
  typedGradeLabels,
} from './typed-answers.ts'

type Display = Pick<CommandContext, 'show'>

interface Dialogue extends Display {
  /** The question's answers in the voter's order. */
  readonly rows: readonly AnswerRow[]
  /** Asks until `read` returns a choice. A text from `read` says what is wrong with the voter's input. */
  askUntil(prompt: string, read: (text: string) => TypedChoice | string): Promise<TypedChoice>
}

/**
 * Asks all questions. Returns the answers in the format that `psephos/client` expects in
 * `TypedChoice.answers`.
 */
export async function promptAnswers(
  questions: readonly AnyQuestion[],
  terminal: PromptTerminal,
  context: Display,
  rules?: ElectionRules,
  layouts: readonly QuestionLayout[] = [],
): Promise<readonly TypedChoice[]> {
  const unknown = questions.findIndex(
    (question, i) => hasUnknownMethod(question) && !hasPublicBallots(rules?.questions[i]),
  )
  if (unknown >= 0)
    throw new OfficeError(
      'answers-invalid',
      `question ${unknown + 1} states a method that this release does not know; upgrade psephos`,
    )

  const dialogue: Omit<Dialogue, 'rows'> = {
    show: context.show,
    askUntil: async (prompt, read) => {
      for (;;) {
        const choice = read(await terminal.ask(prompt, 'shown'))
        if (typeof choice !== 'string') return choice
        context.show(oneLine(choice))
      }
    },
  }
  const answers: TypedChoice[] = []
  for (const [i, question] of questions.entries()) {
    const position = questions.length > 1 ? `Question ${i + 1} of ${questions.length}: ` : ''
    context.show(`\n${position}${oneLine(question.question)}`)
    const rule = rules?.questions[i]
    const {
      notes = [],
      rows = shownAnswers(question, rule)
        .flat()
        .map((_, answer) => ({ answer })),
    } = layouts[i] ?? {}
    for (const line of [...rulePreview(question, rules, i), ...notes]) context.show(line)
    answers.push(await askQuestion(question, rule, { ...dialogue, rows }))
  }

  context.show(questions.length > 1 ? '\nYour vote:' : '')
  for (const [i, question] of questions.entries()) {
    const rule = rules?.questions[i]
    const label = questions.length > 1 ? `  ${oneLine(question.question)} ` : 'Your vote:'
    context.show(`${label} ${oneLine(choiceText(question, rule, answers[i]!))}`)
    if (rule?.kind === 'budget' && rule.ballot?.kind !== 'points') {
      const projects = indexesWhere(answers[i]!.slice(-rule.costs.length), (mark) => mark !== 0)
      const sum = costOf(rule, projects)
      const [chosen, budget] = [sum, rule.amount].map((amount) => amountText(amount, rule, ENGLISH_RULES))
      context.show(`    Your projects cost ${chosen}. The budget is ${budget}.`)
    }
  }
  if (rules?.questions.some(hasPublicBallots)) context.show(`\n${ENGLISH_RULES.rules.budgets.publicBallots}`)
  if (questions.some((question, i) => isNumbers(question) && !hasPublicBallots(rules?.questions[i])))
    context.show('\nAfter the election, everybody can see each ranking and each grade, without the voter.')
  return answers
}

/** Shows the possible answers to one question, and prompts until the voter's input is valid. */
function askQuestion(
  question: AnyQuestion,
  rule: QuestionRule | undefined,
  context: Dialogue,
): Promise<TypedChoice> {
  if (rule?.kind === 'budget') return askProjects({ rule, question }, context)
  if (isNumbers(question)) return askNumbers(question, context)
  if (isLists(question)) {
    const names = question.answers.flatMap((list) => list.slice(1))
    const labels = [...answerLabels(names)]
    const lines = question.answers.flatMap(([list, ...candidates]) => [
      `  ${oneLine(list!)}`,
      ...candidates.map((candidate) => `    ${labels.shift()}  ${oneLine(candidate)}`),
    ])
    for (const row of context.rows) showRow(lines[row.answer]!, row, context)
    const prompt = `Candidates of one list (${labelNoun(names)}s or names; the name of a list means all of it): `
    return context.askUntil(prompt, (text) => readCandidates(question, text))
  }

  showAnswers(question.answers, context)
  const range = ruleText(question).replace('vote blank', 'type blank')
  return context.askUntil(`${whatToType(question.answers)} (${range}): `, (text) =>
    readChoice(question, text),
  )
}

/** Asks until the voter's projects keep all limits of a budget. */
function askProjects(budget: BudgetQuestion, context: Dialogue): Promise<TypedChoice> {
  const { rule, question } = budget
  const { ballot } = rule
  const projects = shownAnswers(question, rule).flat()
  showAnswers(projects, context, rule)
  context.show(`  (${ruleText(question, rule).replace('vote blank', 'type blank')})`)

  const read = (text: string): TypedChoice | string => {
    if (ballot === undefined) return readChoice(question as Question, text)
    if (ballot.blank && isBlank(projects, text)) return projects.map(() => 0)
    if (text.trim() === '') return 'Type at least one project.'
    if (ballot.kind === 'points') return readPoints(projects, text)
    if (ballot.kind === 'ranks')
      return readRanking(projects, { hasEqualPlaces: false, isBlankAllowed: false }, text)
    return readChoice({ ...ballot, question: question.question, answers: projects, blank: false }, text)
  }
  const [first, second = first] = answerLabels(projects)
  const how = {
    points: ` with their points (such as ${second}=2, ${first}=1)`,
    ranks: `, the best one first (such as ${second}, ${first})`,
    approvals: '',
  }[ballot?.kind ?? 'approvals']
  return context.askUntil(`${whatToType(projects)}${how}: `, (text) => {
    const choice = read(text)
    const fault = typeof choice !== 'string' && findBudgetFault(budget, choice)
    return fault ? `This is not allowed: ${fault}.` : choice
  })
}

function askNumbers(question: NumbersQuestion, context: Dialogue): Promise<TypedChoice> {
  const { answers } = question
  const method = methodOf(toApiQuestion(question))
  context.show(`  (${ruleText(question)})`)
  for (const line of tieLines(question)) context.show(line)

  const orBlank = method?.isBlankAllowed ? '; or type blank' : ''
  if (method?.numbers === 'ranking') {
    showAnswers(answers, context)
    const order = answerLabels(answers).slice(0, 2).reverse().join(', ')
    const example = `such as ${order}${method.hasEqualPlaces ? '; with = between equal ones' : ''}`
    const prompt = `${whatToType(answers)}, the best one first (${example}${orBlank}): `
    return context.askUntil(prompt, (text) => readRanking(answers, method, text))
  }
  if (method?.method === 'approval') {
    showAnswers(answers, context)
    const marks = { ...question, min: 1, max: answers.length, blank: method.isBlankAllowed }
    const read = (text: string): TypedChoice | string => {
      const choice = readChoice(marks, text)
      return typeof choice === 'string' ? choice : choice.slice(-answers.length)
    }
    return context.askUntil(`${whatToType(answers)} (as many as you like${orBlank}): `, read)
  }
  return askGrades(answers, method ?? UNKNOWN, context)
}

/** The rules for a question that states no counting method. */
const UNKNOWN: Pick<QuestionMethod, 'grades' | 'most' | 'isBlankAllowed'> = {
  grades: [],
  most: 255,
  isBlankAllowed: true,
}

/** Asks for the grade or the points of each answer. */
async function askGrades(
  answers: readonly string[],
  method: Pick<QuestionMethod, 'grades' | 'most' | 'isBlankAllowed'>,
  context: Dialogue,
): Promise<TypedChoice> {
  const { grades, most, isBlankAllowed } = method
  for (const [i, label] of typedGradeLabels(grades).entries())
    context.show(`  ${label}  ${oneLine(grades[i]!)}`)

  const what = grades.length > 0 ? 'Number or name of a grade' : `0 to ${most}`
  const chosen = answers.map(() => 0)
  for (const row of context.rows) {
    const answer = answers[row.answer]!
    if (row.statement !== undefined) showRow(`  ${oneLine(answer)}`, row, context)
    const rule = row === context.rows[0] && isBlankAllowed ? `${what}; or type blank for all` : what
    const read = (text: string): TypedChoice | string => {
      if (isBlankAllowed && isBlank(grades, text)) return []
      const grade = readGrade(method, text)
      return typeof grade === 'string' ? grade : [grade]
    }
    const [grade] = await context.askUntil(`${oneLine(answer)} (${rule}): `, read)
    if (grade === undefined) return answers.map(() => 0)
    chosen[row.answer] = grade
  }

  if (isBlankAllowed || chosen.some((grade) => grade > 0)) return chosen
  context.show('A blank vote is not allowed. Give points to at least one answer.')
  return askGrades(answers, method, context)
}

function whatToType(answers: readonly string[]): string {
  return labelNoun(answers) === 'number' ? 'Numbers or names' : 'Letters or names'
}

/** Shows the answers. Their labels follow the draft's order, so a label means the same to every voter. */
function showAnswers(answers: readonly string[], context: Dialogue, rule?: QuestionRule): void {
  const labels = answerLabels(answers)
  const texts = withCosts(answers, rule)
  for (const row of context.rows) {
    const categories = categoriesOf(row.answer, rule).map((name) => ` [${name}]`)
    showRow(`  ${labels[row.answer]}  ${oneLine(texts[row.answer]! + categories.join(''))}`, row, context)
  }
}

function showRow(heading: string, { statement = '' }: AnswerRow, context: Display): void {
  for (const line of [heading, ...profileLines({ statement })]) context.show(line)
}

function choiceText(question: AnyQuestion, rule: QuestionRule | undefined, choice: TypedChoice): string {
  const ballot = rule?.kind === 'budget' && rule.ballot
  const chosen = ballot ? nameMarks(ballot, choice) : chosenIn(toApiQuestion(question), choice)
  if (isLists(question)) return `${chosen[0]}: ${chosen.slice(1).join(', ')}`
  return chosen.length === 0 ? 'none of the answers' : chosen.join(', ').replace(/^\(blank\)$/, 'blank')
}
