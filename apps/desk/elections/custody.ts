/**
 * Tells administrators and registrars who can decrypt and how ballots are counted, before they publish a
 * draft or sign its list of voters.
 */

import { methodText, tieRules } from '../../../client/counting/index.ts'
import { custodyOf, type Drafted } from '../../../client/index.ts'
import { type AnyQuestion, isNumbers } from '../../../core/election/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import { loadTexts as custodyTexts } from '../../locales/compiled/custody.ts'
import { foreign, type Html, html, visible } from '../../office/html.ts'
import { foundersOf } from '../../office/names.ts'
import { custodyHtml, lineHtml } from '../../office/report/custody.ts'
import { custodyWords } from '../../pages/index.ts'
import { countWords } from '../afterwards/counted.ts'
import type { Visit } from '../page.ts'

/**
 * Formats the sentences under a heading. Without an answer of the network, only its founders count as its
 * trustees.
 */
export async function custodySection(visit: Visit, election: Drafted): Promise<Html> {
  const { town } = visit
  const { tag } = visit.texts
  const offices = (await town!.offices()).value ?? foundersOf(town!.trust)
  const texts = await custodyTexts(tag)
  return html`<h2>${texts.title}</h2>${custodyHtml(custodyOf(election, offices), custodyWords(tag, texts))}
${await countingHtml(visit, election.record.draft.questions)}`
}

async function countingHtml({ texts }: Visit, questions: readonly AnyQuestion[]): Promise<readonly Html[]> {
  if (!questions.some(isNumbers)) return []
  // The marks keep each answer's direction of writing, so that it cannot move the others.
  const words = { ...(await countWords(texts)), name: (name: string) => `\u2068${visible(name)}\u2069` }
  return questions.flatMap((question) => {
    if (!isNumbers(question) || exchangeIn([question]) !== undefined) return []
    const lines = [methodText(question, words) ?? words.texts.noMethod, ...tieRules(question, words)]
    const rules = lines.map((rule) => html`<p>${lineHtml(rule)}</p>`)
    return [html`<h2>${foreign(question.question)}</h2>${rules}`]
  })
}
