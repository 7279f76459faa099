/**
 * Provides the observers' client and the screens that need it. The page loads this module only after it has
 * shown its first screen.
 */

import { asResult } from '../../../client/error.ts'
import { modelOf } from '../../../client/group/model.ts'
import { countGroup } from '../../../client/queries/results.ts'
import {
  fetchNewSeries,
  fetchShownId,
  type ListedVote,
  listEntries,
} from '../../../client/records/listed-votes.ts'
import { minOf } from '../../../core/base/collections.ts'
import { sortDescending } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { checkedExchangesAmong } from '../../../core/election/exchange/find-exchanges.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import { NEWEST_MAX } from '../../../core/ledger/proofs/selection.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { h2, paragraph, styled, userText } from '../parts/element.ts'
import type { DrawScreen, PageScreen } from '../parts/frame.ts'
import { setTranslations } from '../parts/original.ts'
import { drawGroup, type GroupScreen } from './group.ts'
import { drawList } from './list.ts'
import { withLoneWarning } from './lone.ts'
import { createElectionLetterhead, type ObserverNetwork, openNetwork } from './network.ts'
import { canChange } from './overview.ts'
import { linkTo, type ObserverLocale, screenAddress } from './parts.ts'
import { drawRecords } from './records.ts'

export { createElectionLetterhead, fetchShownId, openNetwork }

/** The screen for the current URL. */
export interface ObservedScreen {
  readonly draw: () => GroupScreen
  /** The election whose organiser heads the page. */
  readonly record?: ElectionRecord | undefined
  /** Present if the content can still change. The page must then keep refreshing it. */
  readonly live?: Live | undefined
}

/** The elections that a screen shows, as subjects of a watch, and the height of its oldest read. */
interface Live {
  readonly subjects: readonly string[]
  readonly height: number
}

/** Number of newest elections that the list has at first, however long ago they ended. */
const LISTED_NEWEST = 20

/** Reads an election, a poll or a series. If the id is empty, reads the list with the `place` newest. */
export async function observe(
  network: ObserverNetwork,
  id: string,
  locale: () => ObserverLocale,
  place?: string,
): Promise<ObservedScreen> {
  const { client } = network
  if (id === '') {
    const newest = Math.max(LISTED_NEWEST, Number(place) || 0)
    const [listed, genesis] = await Promise.all([client.currentElections(newest), client.genesis()])
    const exchanges = await checkedExchangesAmong(listed, async (uuid) => {
      const read = await asResult(client.election(uuid))
      return read.ok ? read.value.record.draft.questions : undefined
    })
    await fetchNewSeries(client, listed.elections, knownSeries)

    const all = { ...listed, exchanges, series: knownSeries }
    const latestId = place ? undefined : findLatest(listEntries(all), listed.time)
    // The list must not depend on one result. That vote's own page says why it cannot be read.
    const latest = latestId && (await observe(network, latestId, locale).catch(ignoreError))

    const more = screenAddress('', `${2 * Math.max(newest, listed.elections.length)}`)
    const draw: DrawScreen = () => {
      // The translations of the election that was read last must not apply to other names.
      setTranslations({})
      const screen = drawList(locale(), all, listed.omitted > 0 && newest <= NEWEST_MAX ? more : undefined)
      const headed = latest ? withLatest(screen, latestId, latest.draw(), locale()) : screen
      return withLoneWarning(headed, locale(), genesis)
    }
    return { draw, live: { subjects: [''], height: listed.height } }
  }

  const [group, genesis] = await Promise.all([
    client
      .group(id)
      .then((read) => countGroup(read, recomputed))
      .then(modelOf),
    client.genesis(),
  ])

  const { members } = group
  const draw: DrawScreen = () =>
    withLoneWarning(drawGroup(locale(), group, genesis), locale(), genesis, members)
  const live = {
    subjects: [id, ...members.map(({ uuid }) => uuid)],
    height: minOf(members, ({ height }) => height),
  }
  return { draw, record: members[0]!.record, live: canChange(group) ? live : undefined }
}

/** The uuids of the elections whose result this page has recomputed. */
const recomputed = new Set<string>()

/** The series that this page has read, by id. A series never changes, because its id is its hash. */
const knownSeries = new Map<string, ElectionSeries>()
/** Reads the history of an election: who did what, and when. */
export async function observeRecords(
  { client }: ObserverNetwork,
  id: string,
  locale: () => ObserverLocale,
): Promise<ObservedScreen> {
  const records = await client.records(id)
  const draw: DrawScreen = () =>
    withLoneWarning(drawRecords(locale(), records), locale(), records.genesis, [records.read])
  return { draw, record: records.read.record }
}

/** How long after its closing a result heads the list. Each visitor has to load and verify that result. */
const LATEST_MS: number = 7 * 86_400_000

/** Returns the id of the counted vote that closed last, if that was shortly before `now`. */
function findLatest(entries: readonly ListedVote[], now: number): string | undefined {
  const recent = entries.filter(
    ({ group, leading }) => group === 'tallied' && now - closingOf(leading) < LATEST_MS,
  )
  return sortDescending(recent, ({ leading }) => closingOf(leading))[0]?.id
}

/** Adds the table of the screen `vote`, whose address is `id`. */
function withLatest(list: PageScreen, id: string, vote: GroupScreen, { texts }: ObserverLocale): GroupScreen {
  const { title, overview } = vote
  if (overview === undefined) return list

  const more = paragraph(linkTo(id, texts.folds.figures))
  const latest = styled('section', 'latest', h2(userText(title)), overview, more)
  return { ...list, overview, body: [latest, list.body] }
}
