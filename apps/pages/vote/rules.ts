/** Shows voters the rules of an election. The page loads this file only for rules, or a ranking for several seats. */
import { createFormat, joinSentences } from '../../../client/format/format.ts'
import type { Question } from '../../../client/pages.ts'
import { meaningLines, type QuestionAnswers, quorumLines, ruleLines } from '../../../client/rules/lines.ts'
import { localeForRules, type RuleLocale } from '../../../client/rules/texts.ts'
import { loadTexts as loadRules, TEXTS as RULES } from '../../locales/compiled/rules.ts'
import { loadTexts, TEXTS } from '../../locales/compiled/vote-rules.ts'
import { type ElementChild, isolated, paragraph, styled } from '../parts/element.ts'
import { folded } from './screens/parts.ts'
import { electionOf, type ShownRules, type VoterSession } from './session.ts'

/** Loads the texts of rules in the page's language. `seatsOf` returns the seats that a ranking states. */
export async function openRules(
  session: VoterSession,
  seatsOf: (question: Question) => number,
): Promise<ShownRules> {
  const [rules, texts] = await Promise.all([
    session.addTexts(RULES, loadRules),
    session.addTexts(TEXTS, loadTexts),
  ])
  const words = (): RuleLocale => ({
    rules: rules(),
    format: createFormat(session.language()),
    name: isolated,
  })

  const questionAt = (index: number): Question => electionOf(session).questions[index]!
  const ruleAt = (index: number) => electionOf(session).rules?.questions[index]

  const drawRuleLines = (lines: readonly string[]): ElementChild =>
    lines.length > 0 &&
    styled('p', 'rules', joinSentences([...lines, electionOf(session).poll && texts().wholePoll]))
  const findSides = (rules: RuleLocale['rules'], index: number): string | undefined =>
    meaningLines(groupAnswers(questionAt(index)), ruleAt(index), { ...words(), rules })[0]

  return {
    quorum: () => drawRuleLines(quorumLines(electionOf(session).rules, words())),
    task: (index) => {
      const { min, max } = questionAt(index)
      return ruleAt(index)?.kind === 'seats' && min <= 1 && max > 1 ? texts().candidates({ max }) : undefined
    },
    seats: (index) => {
      const count = seatsOf(questionAt(index))
      return count > 1 ? rules().seats({ count }) : undefined
    },
    // Answers that are plain in English need no sentence in any language.
    sides: (index) => {
      const line = findSides(RULES, index) && findSides(rules(), index)
      return line && paragraph(line)
    },
    counting: (index) => {
      const lines = ruleLines(
        groupAnswers(questionAt(index)),
        ruleAt(index),
        localeForRules(electionOf(session).rules, words()),
      )
      return lines.length > 0 && folded(texts().counting, drawRuleLines(lines))
    },
  }
}

/** Returns a question's answers, with a row for each list if it has lists. */
function groupAnswers({ answers, lists }: Question): QuestionAnswers {
  const rest = [...answers]
  return { answers: lists?.map((size) => rest.splice(0, size)) ?? answers }
}
