/**
 * Shows who did what in an election, and when. Ballots appear only as totals per day, and days with few
 * ballots are merged.
 */

import { custodyOf } from '../../../client/custody/holders.ts'
import { holderText } from '../../../client/custody/lines.ts'
import { condenseActs } from '../../../client/records/condense.ts'
import { actSentence } from '../../../client/records/phrases.ts'
import type { ElectionRecords } from '../../../client/records/types.ts'
import {
  disclosure,
  element,
  li,
  panel,
  paragraph,
  quietSpan,
  span,
  styled,
  userText,
} from '../parts/element.ts'
import type { PageScreen } from '../parts/frame.ts'
import { table } from '../parts/table.ts'
import { blockLink } from './keepers/link.ts'
import { linkTo, type ObserverLocale, section, ways } from './parts.ts'

/** Draws the history of an election. */
export function drawRecords(
  locale: ObserverLocale,
  { read, genesis, acts, blocks, days }: ElectionRecords,
): PageScreen {
  const { texts, format } = locale
  const { records } = texts
  const { uuid, name } = read.record.draft

  const times = new Map(blocks.map(({ height, time }) => [height, time]))
  // If several actions happened in the same minute, show the time only for the first.
  let lastTime = ''
  const items = condenseActs(acts).map((act) => {
    // For some actions, only the earliest or the latest possible time is known.
    const describe = { exact: records.at, latest: records.atLatest, earliest: records.atEarliest }[
      act.bound ?? 'exact'
    ]
    const time = describe({ time: format.timeWithZone(times.get(act.height) ?? 0) })
    const isNew = time !== lastTime
    lastTime = time
    const { by } = act
    const actor = by && [element('b', {}, userText(by.name)), ` (${records.offices[by.office]}) `]
    return li(
      isNew && quietSpan(time),
      span(actor, records.sentence({ act: actSentence(act, locale.plans) })),
    )
  })

  const proofs = blocks.map(({ height, blockId, signers }) => [
    span(blockLink(height, format.number(height)), ' ', element('code', {}, blockId.slice(0, 16))),
    userText(format.all(signers)),
  ])

  // Warn about trustees from outside the network. The history shows each trustee under the name given in the
  // draft, and the network does not vouch for an outsider's name.
  const custody = custodyOf(read, genesis)
  const outside = [...custody.mandatory, ...custody.members].filter(({ standing }) => standing === 'outside')

  return {
    title: records.titleOf({ election: name }),
    body: [
      paragraph(records.story),
      outside.length > 0 &&
        panel(
          locale.custody.texts.someOutside,
          ' ',
          format.all(outside.map((holder) => holderText(holder, locale.custody))),
        ),
      styled('ol', 'rows', items),
      days.length > 0 &&
        section(
          records.days,
          paragraph(records.daysStory),
          table(
            [records.day, records.ballots],
            days.map(({ from, to, ballots }) => [format.days(from, to), format.number(ballots)]),
          ),
        ),
      disclosure(records.proofs, table([records.block, records.signers], proofs)),
      paragraph(linkTo(uuid, texts.recount.back)),
      ways(locale, uuid),
    ],
  }
}
