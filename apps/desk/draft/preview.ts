/** Draws the questions and rules of a draft, and the warnings about it. */

import { amountText, quorumLines, type RuleWords, ruleLines } from '../../../client/rules/index.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../core/election/index.ts'
import { statedMethod } from '../../../core/election/internal.ts'
import type { QuestionRule, Rules } from '../../../core/election/rules/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { loadTexts } from '../../locales/compiled/rules.ts'
import { rangeValues } from '../../locales/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { lineHtml } from '../../office/report/custody.ts'
import { isolated } from '../../office/report/words.ts'
import { formatOf } from '../format.ts'
import { largePanel, list, paragraph, remark, section, stack, subheading } from '../frame/components.ts'
import type { DraftWarning } from './warnings.ts'

/** The desk's texts together with the texts of rules. */
export interface DraftWords extends RuleWords {
  readonly texts: Texts
}

/** Loads the texts of rules in the desk's language. */
export async function draftWords(texts: Texts): Promise<DraftWords> {
  return { texts, rules: await loadTexts(texts.tag), format: formatOf(texts), name: isolated }
}

/** Returns the questions and rules as voters will read them. */
export function questionsHtml(
  words: DraftWords,
  questions: readonly AnyQuestion[],
  rules: Rules | undefined,
): Html {
  const { texts } = words
  const t = texts.draft
  const numberOf = (i: number): Html | undefined =>
    questions.length > 1 ? html`<span class="place">${t.questionOf({ number: i + 1 })}</span>` : undefined
  return stack([
    questions.map((question, i) =>
      section({ class: 'ballot' }, [
        subheading([numberOf(i), foreign(question.question)]),
        remark(ruleOf(texts, question)),
        gradesHtml(question),
        blankHtml(texts, question),
        answersHtml(words, question, rules?.questions[i]),
        sentences([...statedSeats(words, question), ...ruleLines(question, rules?.questions[i], words)]),
        rules?.questions[i]?.kind === 'budget' && remark(texts.decision.unlimited),
        isNumbers(question) && remark(t.counted.published),
      ]),
    ),
    sentences(quorumLines(rules, words)),
  ])
}

/** Says how many seats a question with rankings or grades fills, if they are several. */
function statedSeats({ rules }: RuleWords, question: AnyQuestion): readonly string[] {
  const count = (isNumbers(question) && statedMethod(question)?.settings.seats) || 1
  return count > 1 ? [rules.seats({ count })] : []
}

function sentences(lines: readonly string[]): Html | undefined {
  return lines.length === 0 ? undefined : paragraph(lineHtml(lines.join(' ')))
}

/** Says how voters answer a question: by choosing, ranking or grading. */
function ruleOf(texts: Texts, question: AnyQuestion): string {
  const t = texts.draft
  if (isLists(question)) return t.counted.listsRule
  if (!isNumbers(question))
    return t.rule({ ...rangeValues(question.min, question.max), isBlankAllowed: question.blank })
  const { method, settings, grades = [] } = statedMethod(question) ?? {}
  if (grades.length > 0)
    return `${t.counted.gradeRule({ grades: grades.join(', ') })} ${t.counted.bestGrade} (${grades[0]})`
  if (method === 'approval' || method === 'score')
    return t.counted.gradeRule({ grades: `0–${settings?.most ?? 1}` })
  return t.counted.rankRule
}

/** Lists the grades one per line. On a shared line, the name of one grade could look like several grades. */
function gradesHtml(question: AnyQuestion): Html | undefined {
  const grades = (isNumbers(question) && statedMethod(question)?.grades) || []
  const items = grades.map(foreign)
  return grades.length === 0 ? undefined : list(items, 'numbers', { class: 'quiet' })
}

/**
 * Draws a note if a ranking or grading question forbids a blank vote. For a multiple-choice question,
 * `ruleOf` already says whether a blank vote is allowed.
 */
function blankHtml({ draft }: Texts, question: AnyQuestion): Html | undefined {
  const isForbidden = isNumbers(question) && statedMethod(question)?.isBlankAllowed === false
  return isForbidden ? remark(draft.counted.noBlank) : undefined
}

function answersHtml(words: RuleWords, question: AnyQuestion, rule: QuestionRule | undefined): Html {
  if (rule?.kind === 'budget') {
    const costs = rule.costs.map((cost) => foreign(amountText(cost, rule, words)))
    return list(question.answers.flat().map((name, k) => html`${foreign(name)} <strong>${costs[k]}</strong>`))
  }
  if (!isLists(question)) return list(question.answers.flat().map(foreign))
  return list(
    question.answers.map(([name = '', ...candidates]) => [foreign(name), list(candidates.map(foreign))]),
  )
}

/** Shows warnings; nothing if there are none. */
export function warningsHtml(texts: Texts, warnings: readonly DraftWarning[]): Html | undefined {
  if (warnings.length === 0) return undefined
  const t = texts.draft
  return largePanel([subheading(t.warningsHeading), list(warnings.map((one) => t.warnings[one]))])
}
