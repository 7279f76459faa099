/** Draws the questions of a draft, and the warnings about it. */

import { type AnyQuestion, isLists, isNumbers } from '../../../core/election/index.ts'
import { statedMethod } from '../../../core/election/internal.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { rangeValues } from '../../locales/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import { largePanel, list, remark, section, stack, subheading } from '../frame/components.ts'
import type { DraftWarning } from './warnings.ts'

/** Returns the questions as voters will read them. */
export function questionsHtml(texts: Texts, questions: readonly AnyQuestion[]): Html {
  const t = texts.draft
  const numberOf = (i: number): Html | undefined =>
    questions.length > 1 ? html`<span class="place">${t.questionOf({ number: i + 1 })}</span>` : undefined
  return stack(
    questions.map((question, i) =>
      section({ class: 'ballot' }, [
        subheading([numberOf(i), foreign(question.question)]),
        remark(ruleOf(texts, question)),
        gradesHtml(question),
        blankHtml(texts, question),
        answersHtml(question),
        isNumbers(question) && remark(t.counted.published),
      ]),
    ),
  )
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

function answersHtml(question: AnyQuestion): Html {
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
