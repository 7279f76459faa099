/**
 * Tells administrators and registrars who can decrypt and how ballots are counted, before they publish a
 * draft or sign its list of voters.
 */

import { methodText, tieRules } from '../../../../client/counting/explain.ts'
import { type CustodySubject, custodyOf } from '../../../../client/custody/holders.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { type AnyQuestion, isNumbers } from '../../../../core/election/question-types.ts'
import { loadTexts as countTexts } from '../../../locales/compiled/counting.ts'
import { loadTexts as custodyTexts } from '../../../locales/compiled/custody.ts'
import { shownQuestionsOf } from '../../../office/acts/standing.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { printable } from '../../../office/base/format/text.ts'
import { custodyHtml } from '../../../office/documents/report/custody.ts'
import { isolated } from '../../../office/documents/report/locale.ts'
import { custodyLocale } from '../../../pages/parts/custody-locale.ts'
import { heading, stack } from '../frame/components.ts'
import { formatOf, type LocalTexts } from '../frame/format.ts'
import { isolatedParagraphs } from '../frame/patterns.ts'
import type { DeskPageRequest } from '../page.ts'

/**
 * Draws the section that says who can decrypt and how ballots are counted. If the network does not answer,
 * the trustees are taken from the genesis file.
 */
export async function custodySection(request: DeskPageRequest, election: CustodySubject): Promise<Html> {
  const { tag } = request.texts
  const offices = await request.network!.knownOffices()
  const texts = await custodyTexts(tag)
  return stack([
    heading(texts.title),
    custodyHtml(custodyOf(election, offices), custodyLocale(tag, texts)),
    await countingHtml(request, shownQuestionsOf(election)),
  ])
}

/** Returns the warning for a public text, if one institution alone has kept one of the elections' records. */
export async function loneWarnings(
  { network }: DeskPageRequest,
  { tag }: LocalTexts,
  elections: readonly CustodySubject[],
): Promise<readonly string[]> {
  const offices = await network!.knownOffices()
  const lone = elections.map((one) => custodyOf(one, offices).loneValidator).find(Boolean)
  if (lone === undefined) return []
  const { texts, name } = custodyLocale(tag, await custodyTexts(tag))
  return [texts.loneValidator({ name: name(printable(lone)) })]
}

async function countingHtml(
  { texts }: DeskPageRequest,
  questions: readonly AnyQuestion[],
): Promise<readonly Html[]> {
  if (!questions.some(isNumbers)) return []

  const { number, names } = formatOf(texts)
  const words = { texts: await countTexts(texts.tag), number, name: isolated, all: names }
  return questions.flatMap((question) => {
    if (!isNumbers(question) || exchangeIn([question]) !== undefined) return []
    const lines = [methodText(question, words) ?? words.texts.noMethod, ...tieRules(question, words)]
    return stack([heading(userText(question.question)), isolatedParagraphs(lines)])
  })
}
