/**
 * The ballot of a participatory budget, with ticks, points or ranks. The page loads this folder, its texts and its
 * style only if an election has a budget. The other screens see a question whose answers are the projects.
 */
import type { Question } from '../../../../client/pages.ts'
import { hasPublicBallots } from '../../../../core/election/rules/budget-question.ts'
import type { BudgetRule, QuestionRule } from '../../../../core/election/rules/types.ts'
import { loadTexts, TEXTS, type Texts } from '../../../locales/compiled/vote-budget.ts'
import { bold, button, element, li, PLAIN, panel, paragraph, styled, ul } from '../../parts/element.ts'
import { encodeChoice } from '../choices.ts'
import type { QuestionRenderer } from '../kinds/kind.ts'
import { actions, folded } from '../screens/parts.ts'
import { electionOf, type ShownBudgets, type VoterSession } from '../session.ts'
import { drawBasket, drawChosen } from './basket.ts'
import { drawCard } from './card.ts'
import { listFaults, marksOf, toShownBudget, toShownQuestion } from './choice.ts'
import { drawFinder } from './finder.ts'
import { STYLE } from './style.ts'
import type { BudgetView, LivePart } from './view.ts'
import { createBudgetWords } from './words.ts'

/** The parts of the budget that is on the screen. */
let parts: readonly LivePart[] = []
let sheet: CSSStyleSheet | undefined

/** Loads the texts of budgets in the page's language, and adds their style. */
export async function openBudgets(session: VoterSession): Promise<ShownBudgets> {
  const texts = await session.addTexts(TEXTS, loadTexts)
  if (sheet === undefined) {
    sheet = new CSSStyleSheet()
    sheet.replaceSync(STYLE)
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
  }

  const ruleAt = (index: number): QuestionRule | undefined => electionOf(session).rules?.questions[index]
  return {
    shown: ({ questions, rules }) =>
      questions.map((question, index) => {
        const rule = rules?.questions[index]
        return rule?.kind === 'budget' ? toShownQuestion(rule, question) : question
      }),
    of: (index) => {
      const rule = ruleAt(index)
      const question = electionOf(session).questions[index]!
      return rule?.kind === 'budget' ? createRenderer(session, texts(), rule, question) : undefined
    },
    wording: (index) => (ruleAt(index)?.kind === 'budget' ? texts().wording : undefined),
    secrecy: () => electionOf(session).rules?.questions.some(hasPublicBallots) && drawPublished(texts()),
  }
}

/** The notice has no rank, because the frame must never move it below the main button. */
function drawPublished(texts: Texts): HTMLElement {
  return panel(bold(texts.published), ' ', texts.recognised)
}

function createRenderer(
  session: VoterSession,
  texts: Texts,
  rule: BudgetRule,
  question: Question,
): QuestionRenderer {
  const budget = toShownBudget(rule, question)
  const words = createBudgetWords(budget, texts, session.language())

  return {
    hint: words.task,
    controls: (context) => {
      const view: BudgetView = {
        session,
        context,
        budget,
        words,
        choose: (choice, news) =>
          context.choose(
            { ...choice, isShort: listFaults(budget, choice).length > 0 },
            [news, words.balance(choice).text].join('\n').trim(),
          ),
      }
      const cards = question.answers.map((_, project) => drawCard(view, project))
      parts = [drawBasket(view), ...cards]

      const limits = words.categoryLimits()
      return [
        hasPublicBallots(rule) && drawPublished(texts),
        limits.length > 0 && folded(texts.categoryLimits, ul(limits.map((line) => li(line)))),
        drawFinder(
          view,
          cards.map(({ content }) => content),
        ),
      ]
    },
    actions: () => [parts[0]!.content, actions(button(session.texts().back, () => history.back(), PLAIN))],
    show: (context) => {
      for (const part of parts) part.show(context.choice())
    },
    words: (_, choice) => {
      const items = choice.answers.map((project) => li(drawChosen(budget, words, choice, project)))
      const sum = words.sum(choice) ?? words.balance(choice).text
      return styled(
        'div',
        'picked',
        element(budget.kind === 'ranks' ? 'ol' : 'ul', {}, items),
        paragraph(sum),
      )
    },
    numbers: (_, choice) => (rule.ballot ? marksOf(budget, choice) : encodeChoice(question, choice)),
  }
}
