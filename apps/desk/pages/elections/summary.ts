/** Shows a published election to a registrar who is about to sign its list of voters. */

import { userText } from '../../../office/base/index.ts'
import { nameOf } from '../../../office/network/index.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { originalsIn, recordsIn } from '../../model/members.ts'
import { hasOwnKey } from '../../model/tasks/task.ts'
import { fetchAppearance } from '../appearance/shown.ts'
import { differenceRows, differencesHtml } from '../changes/differences.ts'
import { loadDraftLocale } from '../draft/preview.ts'
import { details, type LabelledValue, type PageContent, paragraph, stack } from '../frame/components.ts'
import type { DeskPageRequest } from '../page.ts'
import { ballotsHtml, rulesLink, termsHtml, termsWarningsHtml } from './terms.ts'

/**
 * Returns the parts above and below the button. The terms are folded if the clerk has seen them, also as those
 * of a copy's original. Unless all files could be loaded (`isShownWhole`), no page may offer to sign a roll.
 */
export async function electionSummary(
  { network, texts }: DeskPageRequest,
  { uuid, papers, members, snapshot, lineage, group }: DeskElection,
  { hasSeenBallot }: { readonly hasSeenBallot: boolean },
): Promise<{ readonly summary: PageContent; readonly more: PageContent; readonly isShownWhole: boolean }> {
  const records = recordsIn(members)
  const first = records[0]!
  const looks = await Promise.all(records.map((record) => fetchAppearance(network!, record)))
  const offices = await network!.knownOffices()
  const words = await loadDraftLocale(texts)
  const ballots = records.map((record, i) => ({ election: record, look: looks[i]! }))

  const origin: readonly LabelledValue[] = [
    [texts.keys.offices.administrator, userText(nameOf(offices, 'administrator', first.administrator))],
    [texts.elections.id, userText(uuid)],
  ]
  // Ballot papers with the same terms show them once.
  const terms = records.map((record) =>
    stack([termsHtml(texts, record, origin), termsWarningsHtml(texts, record, group?.kind === 'poll')]),
  )
  const whole = [
    ballotsHtml(words, ballots, papers?.series),
    terms.filter((one, i) => terms.findIndex(({ text }) => text === one.text) === i),
  ]

  const copies = await Promise.all(
    records.map(async (record) => {
      const [original] = originalsIn({ lineage }, record)
      if (!original) return undefined
      const isKnown = hasOwnKey(snapshot, original.roll?.signers)
      const rows = await differenceRows(texts, original, record)
      return { content: differencesHtml(texts, rows), isPlain: rows.every((row) => row.isPlain), isKnown }
    }),
  )

  const isFolded = hasSeenBallot || copies.every((one) => one?.isKnown && one.isPlain)
  const isShownWhole = !looks.some((look) => look.isIncomplete)
  return {
    summary: [
      !isShownWhole && paragraph(texts.look.unseen),
      copies.map((one) => one?.content),
      !isFolded && whole,
    ],
    more: [isFolded && details(texts.draft.title, whole), rulesLink(texts, uuid)],
    isShownWhole,
  }
}
