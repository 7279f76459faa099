/**
 * Provides the observers' client and the screens that need it. The page loads this module only after it has
 * shown its first screen.
 */

import type { Client } from '../../../client/connection/client.ts'
import { asResult, unlessUnknown } from '../../../client/error.ts'
import { followCopies, readOriginals } from '../../../client/queries/group.ts'
import { countGroup } from '../../../client/queries/results.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { minOf } from '../../../core/base/collections.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { checkedExchangesAmong } from '../../../core/election/exchange/find-exchanges.ts'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import type { ElectionSummary } from '../../../core/ledger/proofs/outline.ts'
import { NEWEST_MAX } from '../../../core/ledger/proofs/selection.ts'
import { membershipOf, memberUuid, seriesIdIn } from '../../../core/ledger/record/series.ts'
import { isDraft } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import type { DrawScreen } from '../parts/frame.ts'
import { setTranslations } from '../parts/original.ts'
import { drawGroup, type GroupScreen } from './group.ts'
import { findLatest, withLatest } from './latest.ts'
import { drawList, listEntries } from './list.ts'
import { withLoneWarning } from './lone.ts'
import { createElectionLetterhead, type ObserverNetwork, openNetwork } from './network.ts'
import { canChange } from './overview.ts'
import { type ObserverLocale, screenAddress } from './parts.ts'
import { drawRecords } from './records.ts'

export { createElectionLetterhead, openNetwork }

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

function describeLive(id: string, reads: readonly CertifiedElection[]): Live {
  return {
    subjects: [id, ...reads.map(({ record }) => record.draft.uuid)],
    height: minOf(reads, ({ height }) => height),
  }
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
    await fetchNewSeries(client, listed.elections)

    const latestId = place
      ? undefined
      : findLatest(listEntries({ ...listed, exchanges, series: knownSeries }), listed.time)
    // The list must not depend on one result. That vote's own page says why it cannot be read.
    const latest = latestId && (await observe(network, latestId, locale).catch(ignoreError))

    const more = screenAddress('', `${2 * Math.max(newest, listed.elections.length)}`)
    const draw: DrawScreen = () => {
      // The translations of the election that was read last must not apply to other names.
      setTranslations({})
      const screen = drawList(
        locale(),
        { ...listed, exchanges, series: knownSeries },
        listed.omitted > 0 && newest <= NEWEST_MAX ? more : undefined,
      )
      const headed = latest ? withLatest(screen, latestId, latest.draw(), locale()) : screen
      return withLoneWarning(headed, locale(), genesis)
    }
    return { draw, live: { subjects: [''], height: listed.height } }
  }

  const [group, genesis] = await Promise.all([
    client.group(id).then((read) => countGroup(read, recomputed)),
    client.genesis(),
  ])

  const reads = group.members.map(({ read }) => read)
  const draw: DrawScreen = () =>
    withLoneWarning(drawGroup(locale(), group, genesis), locale(), genesis, reads)
  return { draw, record: reads[0]?.record, live: canChange(group) ? describeLive(id, reads) : undefined }
}

/**
 * Returns the id of the screen to which an address leads: a ballot paper's series, or an election's latest copy.
 * A draft keeps its own screen, on which registrars read it, and so does a copy without a place.
 */
export async function fetchShownId({ client }: ObserverNetwork, id: string): Promise<string> {
  const named = id === '' ? undefined : await unlessUnknown(client.election(id))
  if (named === undefined || isDraft(named.record)) return id

  const originals = await readOriginals(client, named.record)
  const { corrected, read } = await followCopies(client, originals[0] ?? named)
  if (![...corrected, read].some(({ record }) => record.draft.uuid === id)) return id

  const member = membershipOf((originals[0] ?? named).record)
  return member?.series.kind === 'papers' ? member.id : read.record.draft.uuid
}

/** The uuids of the elections whose result this page has recomputed. */
const recomputed = new Set<string>()

/** The series that this page has read, by id. A series never changes, because its id is its hash. */
const knownSeries = new Map<string, ElectionSeries>()
const READ_AT_ONCE = 8

/** Reads the first member of each new series. If that fails, the list shows the members one by one. */
async function fetchNewSeries(client: Client, elections: readonly ElectionSummary[]): Promise<void> {
  const firsts = elections.filter(({ uuid }) => {
    const id = seriesIdIn(uuid)
    return id !== undefined && !knownSeries.has(id) && uuid === memberUuid(id, 0)
  })
  while (firsts.length > 0) {
    const reads = firsts.splice(0, READ_AT_ONCE).map(({ uuid }) => asResult(client.election(uuid)))
    for (const read of await Promise.all(reads)) {
      const member = read.ok ? membershipOf(read.value.record) : undefined
      if (member !== undefined) knownSeries.set(member.id, member.series)
    }
  }
}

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
