/** Draws the totals of the paper ballots. */
import { choiceNames } from '../../../core/election/index.ts'
import type { ElectionRecord, PaperTotals } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { foreign, type Html } from '../../office/html.ts'
import { formatOf } from '../format.ts'
import { facts, heading, stack } from '../frame/components.ts'

/** Draws the totals in the order in which clerks type them in. */
export function totalsHtml(texts: Texts, { draft }: ElectionRecord, { ballots, counts }: PaperTotals): Html {
  const t = texts.paperTotals
  const { number } = formatOf(texts)
  const questions = draft.questions.map((question, i) => [
    heading(foreign(question.question)),
    facts(choiceNames(question, t.blank).map((name, k) => [foreign(name), number(counts[i]![k]!)])),
  ])
  return stack([facts([[t.ballots, number(ballots)]]), questions])
}
