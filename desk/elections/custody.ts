/** Tells administrators and registrars who can decrypt, before they publish a draft or sign its list of voters. */
import { custodyOf, type Drafted } from '../../client/index.ts'
import { foundersOf } from '../../office/names.ts'
import { custodyHtml } from '../../office/report/custody.ts'
import { type Html, html } from '../../office/report/html.ts'
import { custodyTexts, custodyWords } from '../../pages/index.ts'
import type { Visit } from '../page.ts'

/** Formats the sentences under a heading. Without an answer of the network, only its founders count as its trustees. */
export async function custodySection({ texts: { tag }, town }: Visit, election: Drafted): Promise<Html> {
  const offices = (await town!.offices()).value ?? foundersOf(town!.trust)
  const texts = await custodyTexts(tag)
  return html`<h2>${texts.title}</h2>${custodyHtml(custodyOf(election, offices), custodyWords(tag, texts))}`
}
