/** Draws the questions and rules of a draft. */

import { type CountTexts, tieRules } from '../../../../client/counting/index.ts'
import { joinSentences } from '../../../../client/format/index.ts'
import {
  costText,
  impliedLines,
  localeForRules,
  quorumLines,
  type RuleLocale,
  ruleLines,
} from '../../../../client/rules/index.ts'
import type { Profile } from '../../../../core/election/files/index.ts'
import { type AnyQuestion, isLists, isNumbers } from '../../../../core/election/index.ts'
import { statedMethod } from '../../../../core/election/internal.ts'
import type { ElectionRules, QuestionRule } from '../../../../core/election/rules/index.ts'
import { loadTexts as loadCounting } from '../../../locales/compiled/counting.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { loadTexts as loadResults, type Texts as ResultTexts } from '../../../locales/compiled/results.ts'
import { loadTexts } from '../../../locales/compiled/rules.ts'
import { rangeValues } from '../../../locales/index.ts'
import { type Html, html, userText } from '../../../office/base/index.ts'
import { isolated, lineHtml, proseHtml } from '../../../office/documents/index.ts'
import { organiserHtml, pictureHtml } from '../appearance/parts.ts'
import type { DeskAppearance } from '../appearance/shown.ts'
import {
  block,
  heading,
  link,
  list,
  type PageContent,
  paragraph,
  remark,
  section,
  stack,
  strong,
  subheading,
} from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'

/** The desk's texts together with the texts of rules. */
export interface DraftLocale extends RuleLocale {
  readonly texts: Texts
  readonly choiceRule: ResultTexts['rule']
  readonly counting: CountTexts
}

/** Loads the texts of rules in the desk's language. */
export async function loadDraftLocale(texts: Texts): Promise<DraftLocale> {
  const { rule: choiceRule } = await loadResults(texts.tag)
  return {
    texts,
    choiceRule,
    counting: await loadCounting(texts.tag),
    rules: await loadTexts(texts.tag),
    format: formatOf(texts),
    name: isolated,
  }
}

/** Draws what voters read before the questions. */
export function drawBallotTitle(
  name: string,
  description: string,
  { appearance, logo }: DeskAppearance,
): Html {
  return stack([
    organiserHtml(appearance?.organiser, logo),
    heading(userText(name)),
    description !== '' && proseHtml(description),
  ])
}

/** Returns the questions and rules as voters will read them. */
export function drawQuestionPreviews(
  words: DraftLocale,
  questions: readonly AnyQuestion[],
  rules: ElectionRules | undefined,
  look: DeskAppearance = {},
): Html {
  const parts = questions.map((question, i) => {
    const number =
      questions.length > 1
        ? html`<span class="place">${words.texts.draft.questionOf({ number: i + 1 })}</span>`
        : undefined
    const { grades = [], settings, isBlankAllowed } = (isNumbers(question) && statedMethod(question)) || {}
    const seats = settings?.seats ?? 1
    const rule = rules?.questions[i]

    return section({ class: 'ballot' }, [
      subheading([number, userText(question.question)]),
      remark(userText(describeRule(words, question))),
      // On a shared line, the name of one grade could look like several grades.
      grades.length > 0 && list(grades.map(userText), 'numbers', { class: 'quiet' }),
      // The rule of a multiple-choice question already says whether a blank vote is allowed.
      isBlankAllowed === false && remark(words.texts.draft.counted.noBlank),
      drawNotes(words.texts, look, i),
      drawAnswers(words, question, rule, look.booklet?.profiles[i]),
      drawSentences([
        ...(seats > 1 ? [words.rules.seats({ count: seats })] : []),
        ...ruleLines(question, rule, localeForRules(rules, words)),
        ...tieRules(question, { ...words.format, texts: words.counting, name: words.name }),
      ]),
      drawSentences(impliedLines(question, rule, words)),
    ])
  })
  return stack([parts, drawSentences(quorumLines(rules, words))])
}

function drawSentences(lines: readonly string[]): Html | undefined {
  return lines.length === 0 ? undefined : paragraph(html`<bdi>${lineHtml(joinSentences(lines))}</bdi>`)
}

/** Says how voters answer a question: by choosing, ranking or grading. */
export function describeRule({ texts, choiceRule }: DraftLocale, question: AnyQuestion): string {
  const t = texts.draft
  if (isLists(question)) return t.counted.listsRule
  if (!isNumbers(question))
    return choiceRule({ ...rangeValues(question.min, question.max), isBlankAllowed: question.blank })
  const { method, settings, grades = [] } = statedMethod(question) ?? {}
  if (grades.length > 0)
    return `${t.counted.gradeRule({ grades: grades.join(', ') })} ${t.counted.bestGrade} (${grades[0]})`
  if (method === 'approval' || method === 'score')
    return t.counted.gradeRule({ grades: `0–${settings?.most ?? 1}` })
  return t.counted.rankRule
}

/** Links to the document of question `i`, and says if its answers come in a random order. */
function drawNotes({ look: t }: Texts, { appearance, documentAt }: DeskAppearance, i: number): PageContent {
  const { document, randomOrder } = appearance?.questions?.[i] ?? {}
  return [
    document && documentAt && paragraph(link(documentAt(i), [userText(document.name), ' (PDF)'])),
    randomOrder && remark(t.randomOrder),
  ]
}

function drawAnswers(
  words: RuleLocale,
  question: AnyQuestion,
  rule: QuestionRule | undefined,
  profiles: readonly Profile[] = [],
): Html {
  const answers = question.answers.flat().map((name, k) => {
    const cost = costText(k, rule, words)
    const line = cost === undefined ? userText(name) : html`${userText(name)} ${strong(userText(cost))}`
    const { statement, picture } = profiles[k] ?? {}
    if (statement === undefined && picture === undefined) return line
    return block({ class: 'presented' }, [
      pictureHtml(picture),
      block({}, [line, statement && proseHtml(statement)]),
    ])
  })

  const kind = profiles.some(({ statement, picture }) => statement ?? picture) ? 'rows' : 'bullets'
  if (!isLists(question)) return list(answers, kind)
  const lists = question.answers.map(({ length }) => answers.splice(0, length))
  return list(lists.map(([name, ...candidates]) => [name, list(candidates, kind)]))
}
