/** What pages show of a draft besides its form: the questions in full, and the warnings. */

import { type AnyQuestion, isLists, isNumbers } from '../../../core/election/index.ts'
import { statedMethod } from '../../../core/election/internal.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { rangeValues } from '../../locales/index.ts'
import { foreign, type Html, html } from '../../office/html.ts'
import type { DraftWarning } from './warnings.ts'

/** Returns the questions as voters will read them. */
export function questionsHtml(texts: Texts, questions: readonly AnyQuestion[]): Html {
  const t = texts.draft
  return html`${questions.map(
    (
      question,
      i,
    ) => html`<section class="ballot"><h3>${questions.length > 1 ? html`<span class="place">${t.questionOf({ number: i + 1 })}</span>` : undefined}${foreign(question.question)}</h3>
<p class="quiet">${ruleOf(texts, question)}</p>${gradesHtml(question)}${blankHtml(texts, question)}${answersHtml(question)}
${isNumbers(question) ? html`<p class="quiet">${t.counted.published}</p>` : undefined}</section>`,
  )}`
}

/** What voters do with the answers. */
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

/** Lists the grades, because the name of one can look like a list of several. */
function gradesHtml(question: AnyQuestion): Html | undefined {
  const grades = (isNumbers(question) && statedMethod(question)?.grades) || []
  const items = grades.map((grade) => html`<li>${foreign(grade)}</li>`)
  return grades.length === 0 ? undefined : html`<ol class="quiet">${items}</ol>`
}

/** Says if a ranking or grading forbids a blank vote. The rule of a plain question already says it. */
function blankHtml({ draft }: Texts, question: AnyQuestion): Html | undefined {
  const isForbidden = isNumbers(question) && statedMethod(question)?.isBlankAllowed === false
  return isForbidden ? html`<p class="quiet">${draft.counted.noBlank}</p>` : undefined
}

function answersHtml(question: AnyQuestion): Html {
  const items = (answers: readonly string[]): readonly Html[] =>
    answers.map((answer) => html`<li>${foreign(answer)}</li>`)
  if (!isLists(question)) return html`<ul>${items(question.answers.flat())}</ul>`
  return html`<ul>${question.answers.map(([list = '', ...candidates]) => html`<li>${foreign(list)}<ul>${items(candidates)}</ul></li>`)}</ul>`
}

/** Shows warnings; nothing if there are none. */
export function warningsHtml(texts: Texts, warnings: readonly DraftWarning[]): Html | undefined {
  if (warnings.length === 0) return undefined
  const t = texts.draft
  return html`<div class="panel"><h3>${t.warningsHeading}</h3><ul>${warnings.map((one) => html`<li>${t.warnings[one]}</li>`)}</ul></div>`
}
