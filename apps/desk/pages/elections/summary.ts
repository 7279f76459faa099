/** Shows a published election to a registrar who is about to sign its list of voters. */
import { foundersOf, nameOf } from '../../../office/names.ts'
import type { DeskElection } from '../../model/situation.ts'
import { publishedLook } from '../appearance/shown.ts'
import { draftWords } from '../draft/preview.ts'
import { type Content, details } from '../frame/components.ts'
import type { PageRequest } from '../page.ts'
import { custodySection } from './custody.ts'
import { termsSection } from './terms.ts'

export async function electionSummary(
  request: PageRequest,
  { papers, reading, timeZone }: DeskElection,
  { hasSeenBallot }: { readonly hasSeenBallot: boolean },
): Promise<{ readonly summary: Content; readonly more: Content; readonly isShownWhole: boolean }> {
  const { network, texts } = request
  const records = (papers?.papers ?? [reading.value!]).map(({ record }) => record)
  const looks = await Promise.all(records.map((record) => publishedLook(network!, record)))
  const offices = (await network!.offices()).value ?? foundersOf(network!.trust)
  const words = await draftWords(texts)
  const terms = records.map((record, i) =>
    termsSection(words, record, nameOf(offices, 'administrator', record.administrator), timeZone, looks[i]),
  )
  return {
    summary: !hasSeenBallot && terms,
    more: details(texts.draft.title, [hasSeenBallot && terms, await custodySection(request, reading.value!)]),
    isShownWhole: !looks.some((look) => look.isIncomplete),
  }
}
