/** The form in which a registrar accepts uncertain ballots that could change a verdict. */
import { uncertainLines } from '../../../../client/verdict/index.ts'
import { userText } from '../../../office/html.ts'
import { isolated } from '../../../office/output/report/words.ts'
import { type Contest, isVoidable } from '../../../office/plans/ending/declaration.ts'
import { actions, details, heading, link, list, paragraph } from '../frame/components.ts'
import { button, electionForm, field, hidden } from '../frame/fields.ts'
import { linkTo, type PageRequest, type Screen } from '../page.ts'
import { decisionHtml, verdictWords } from '../results/tables.ts'
import type { LotForm } from './lot.ts'

/** Shows the uncertain ballots of these contests, and the ways to an end. `typed` is the clerk's reason. */
export async function differenceScreen(
  { texts }: PageRequest,
  { uuid, overview, canWait, errors }: Omit<LotForm, 'ties' | 'drawn'>,
  contests: readonly Contest[],
  typed: string,
): Promise<Screen> {
  const t = texts.ending.difference
  const words = await verdictWords(texts, isolated)
  const parts = contests.map(async (contest) => {
    const { election, decision } = contest
    return [
      decision.questions
        .filter(({ isUncertain }) => isUncertain)
        .map(({ question }) => [heading(userText(question.question)), list(uncertainLines(decision, words))]),
      details(texts.ending.figures, await decisionHtml(texts, decision)),
      isVoidable(contest) && paragraph(link(linkTo('change', { election, act: 'void' }), t.void)),
    ]
  })
  const form = electionForm('declare', uuid, [
    hidden('drawn', ''),
    field({ name: 'acceptance', label: t.reason, hint: texts.plans.reasonHint, value: typed }, errors),
    actions(button(t.accept, 'accept'), canWait && button(texts.ending.later, 'later', 'plain')),
  ])
  const body = [overview, paragraph(t.story), await Promise.all(parts), form]
  return { title: t.title, errors, body }
}
