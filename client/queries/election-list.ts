/**
 * Reads the list of elections in pages. A list of up to `WHOLE_LIST_MAX` elections is read whole, and is
 * certified to be complete. From a longer list, the client keeps only the newest elections and the *live*
 * ones, which are neither tallied nor abandoned.
 *
 * A peer cannot prove that its response includes every live election, so the client merges the responses of
 * two peers. Peers that run an earlier release refuse the request for live elections. The client then reads
 * the whole list once, and later only the pages that can still contain live elections.
 *
 * Pages, desk and commands begin with a *selection* (`core/ledger/proofs/selection.ts`), also merged
 * from two peers. With fewer responses they read the list as above, so that one peer cannot hide an election.
 */

import { minOf } from '../../core/base/collections.ts'
import { sortBy } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { encodeListingFilter, LIVE_FROM } from '../../core/ledger/proofs/listing.ts'
import type { ElectionSummary } from '../../core/ledger/proofs/outline.ts'
import { decodeSummaryProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { NEWEST_MAX } from '../../core/ledger/proofs/selection.ts'
import { verifyListed } from '../../core/ledger/proofs/verify-queries.ts'
import { hasEnded } from '../../core/ledger/record/status.ts'
import { encodeElectionsRequest } from '../../network/messages/queries.ts'
import {
  ELECTIONS_MAX,
  ELECTIONS_PAGE_MIN,
  READ_PEERS,
  RESPONSE_BYTES_MAX,
  WHOLE_LIST_MAX,
} from '../limits.ts'
import type { PeerQuery, PeerResponses, PeerSet } from '../rpc/peer-set.ts'
import type { SignedHead } from '../types.ts'
import {
  type ChainReader,
  checkProof,
  credibleResponses,
  type ProvedValue,
  queryCertified,
  queryNewest,
} from './certified-reads.ts'

interface ProvenElection {
  readonly place: number
  readonly election: ElectionSummary
  readonly administrator: Uint8Array
}

/** A page of the election list, in the list's order, and the length of the whole list. */
export interface ElectionListPage {
  readonly entries: readonly ProvenElection[]
  readonly length: number
}

/** The data that a connection caches about a list of more than `WHOLE_LIST_MAX` elections. */
interface LongList {
  length: number
  /**
   * All elections before this position in the list have ended, except those whose positions are in `live`.
   */
  scanned: number
  live: readonly number[]
}

const longLists = new WeakMap<PeerSet, LongList>()

/**
 * Reads the election list, starting at position `from`. Returns it with the head that certifies the last
 * page.
 */
export async function fetchList(reader: ChainReader, from: number): Promise<ProvedValue<ElectionListPage>> {
  const long = longLists.get(reader.peers) ?? { length: 0, scanned: 0, live: [] }
  if (long.length - from <= WHOLE_LIST_MAX) {
    const whole = await readToEnd(reader, from)
    if (isAtEnd(whole.value)) return whole
    long.length = whole.value.length
    longLists.set(reader.peers, long)
  }

  const live = (await fetchLive(reader, long)) ?? (await scanForLive(reader, long))
  const newest = await readToEnd(reader, long.length - ELECTIONS_PAGE_MIN)
  const { entries, length } = newest.value
  const older = live.filter(({ place }) => place >= from && place < entries[0]!.place)
  return { head: newest.head, value: { entries: [...older, ...entries], length } }
}

/**
 * Reads a selection of the list (`encodeListingFilter` explains `newest`), and perhaps further
 * elections.
 */
export async function fetchSelection(
  reader: ChainReader,
  newest: number,
): Promise<ProvedValue<ElectionListPage>> {
  if (newest > NEWEST_MAX) return fetchWholeList(reader)

  const pages: ProvedValue<ElectionListPage>[] = []
  for (let from = 0; from < Number.POSITIVE_INFINITY;) {
    let isRefused = false
    const fallBack = async (): Promise<never> => {
      isRefused = true
      throw new Error('lists no selection')
    }
    const query = { ...buildPageQuery(reader, encodeListingFilter(newest) + from), fallBack }
    const answered = await queryCertified(reader, query, READ_PEERS)
    const answers = isRefused && answered.answers.length === 0 ? [] : credibleResponses(reader, answered)
    if (!rulesOutHiding(reader, answered)) return fetchList(reader, 0)
    pages.push(...(await fetchUpdates(reader, answers)))
    from = minOf(
      answers.filter(({ value }) => !isAtEnd(value)),
      ({ value }) => endOf(value),
    )
  }

  // A peer that is behind does not vouch for the elections that were drafted since.
  const lengths = pages.map(({ value }) => value.length)
  const shortest = Math.min(...lengths)
  if (shortest < Math.max(...lengths)) pages.push(await fetchList(reader, Math.max(0, shortest - 1)))
  return mergePages(pages)
}

/**
 * Adds a newer state of each election that only a lower peer has listed, because the higher peer may have left
 * it out for having ended. Returns the oldest page first.
 */
async function fetchUpdates(
  reader: ChainReader,
  answers: readonly ProvedValue<ElectionListPage>[],
): Promise<readonly ProvedValue<ElectionListPage>[]> {
  const pages = sortOldestFirst(answers)
  const height = pages.at(-1)?.head.header.height
  const outdated = new Set<number>()
  for (const { head, value } of pages)
    for (const { place } of value.entries) outdated[head.header.height === height ? 'delete' : 'add'](place)

  while (outdated.size > 0) {
    const from = Math.min(...outdated)
    const { head, value } = await queryNewest(reader, buildPageQuery(reader, from))
    pages.push({
      head,
      value: { ...value, entries: value.entries.filter(({ place }) => outdated.delete(place)) },
    })
    outdated.delete(from)
  }
  return pages
}

/** Whether no single peer can have kept an election out of these responses. */
function rulesOutHiding(
  { light, peers }: ChainReader,
  { answers, lies, silent }: PeerResponses<ProvedValue<ElectionListPage>>,
): boolean {
  if (answers.length !== 1) return answers.length >= READ_PEERS
  const { entries, length } = answers[0]!.value.value
  if (entries.length === length) return true
  // A lone validator could certify any list, and the only node of a page could change the page itself.
  const isAlone =
    light.head().validators.length === 1 || (light.canTrustServingNode && peers.addresses().length === 1)
  return isAlone && lies.length + silent.length === 0
}

/** Returns all elections of these pages, each as the newest page has it. */
function mergePages(pages: readonly ProvedValue<ElectionListPage>[]): ProvedValue<ElectionListPage> {
  const oldestFirst = sortOldestFirst(pages)
  const byPlace = new Map(
    oldestFirst.flatMap(({ value }) => value.entries.map((entry) => [entry.place, entry] as const)),
  )
  const { head, value } = oldestFirst.at(-1)!
  return { head, value: { ...value, entries: sortBy(byPlace.values(), ({ place }) => place) } }
}

/** Reads the whole list, however long it is. */
export function fetchWholeList(reader: ChainReader): Promise<ProvedValue<ElectionListPage>> {
  return readToEnd(reader, 0, Number.POSITIVE_INFINITY)
}

/** Reads consecutive pages. Stops early if the rest of the list has more than `max` elections. */
async function readToEnd(
  reader: ChainReader,
  from: number,
  max = WHOLE_LIST_MAX,
): Promise<ProvedValue<ElectionListPage>> {
  const entries: ProvenElection[] = []
  for (;;) {
    const { head, value } = await queryNewest(reader, buildPageQuery(reader, from + entries.length))
    entries.push(...value.entries)
    if (isAtEnd(value) || value.length - from > max) return { head, value: { entries, length: value.length } }
  }
}

/**
 * Asks peers for the live (unfinished) elections. Undefined if too few peers answer, for example because
 * peers of earlier releases refuse the request.
 */
async function fetchLive(
  reader: ChainReader,
  long: LongList,
): Promise<readonly ProvenElection[] | undefined> {
  const byPlace = new Map<number, ProvenElection>()
  for (let from = 0; from < Number.POSITIVE_INFINITY;) {
    const answered = await queryCertified(reader, buildPageQuery(reader, LIVE_FROM + from), READ_PEERS)
    if (!rulesOutHiding(reader, answered)) return undefined
    const answers = credibleResponses(reader, answered)
    for (const { value } of await fetchUpdates(reader, answers))
      for (const entry of value.entries) byPlace.set(entry.place, entry)

    from = Number.POSITIVE_INFINITY
    for (const { value } of answers) {
      if (!isAtEnd(value)) from = Math.min(from, endOf(value))
      long.length = Math.max(long.length, value.length)
    }
  }
  return sortBy([...byPlace.values()].filter(isLive), ({ place }) => place)
}

/**
 * Finds the live (unfinished) elections by reading the list page by page. Skips the elections that are
 * known to have ended.
 */
async function scanForLive(reader: ChainReader, long: LongList): Promise<readonly ProvenElection[]> {
  const live: ProvenElection[] = []
  for (let next = 0; ;) {
    const from = long.live.find((place) => place >= next) ?? Math.max(next, long.scanned - 1)
    const { value } = await queryNewest(reader, buildPageQuery(reader, from))
    live.push(...value.entries.filter(isLive))
    next = endOf(value)
    long.live = [...live.map(({ place }) => place), ...long.live.filter((place) => place >= next)]
    long.scanned = Math.max(long.scanned, next)
    long.length = Math.max(long.length, value.length)
    if (isAtEnd(value)) return live
  }
}

export function buildPageQuery(reader: ChainReader, from: number): PeerQuery<ProvedValue<ElectionListPage>> {
  return {
    protocol: 'elections',
    request: encodeElectionsRequest({ from }),
    chunksMax: ELECTIONS_MAX,
    bytesMax: RESPONSE_BYTES_MAX,
    // The first chunk contains the first proof and the signed block header. All proofs are verified against
    // that header.
    check: ([first, ...others], peer) =>
      checkProof(reader, first, peer, {
        decode: (proof) => ok([proof, ...others]),
        verify: (head, proofs) => verifyPage(head, from, proofs),
      }),
  }
}

/**
 * Verifies the proofs for one page of the list. Refuses a page with too few elections, because a peer could
 * use small pages to delay the client.
 */
function verifyPage(
  { header }: SignedHead,
  from: number,
  proofs: readonly Uint8Array[],
): Result<ElectionListPage, CodedError> {
  const entries: ProvenElection[] = []
  const isOfLive = Math.floor(from / LIVE_FROM) === 1
  let next = from % LIVE_FROM
  let length = 0

  for (const bytes of proofs) {
    const proof = decodeSummaryProof(bytes)
    if (!proof.ok) return proof
    const place = from >= LIVE_FROM ? Math.max(next, proof.value.outline?.index ?? 0) : next
    const listed = verifyListed(header.stateRoot, place, proof.value)
    if (!listed.ok) return listed
    const { election, administrator } = listed.value
    length = listed.value.length
    if (election === undefined || administrator === undefined) continue
    const entry = { place, election, administrator }
    if (isOfLive && !isLive(entry) && place < length - 1)
      return refuse('bad-proof', `lists the ended election ${election.uuid} among the live ones`)
    entries.push(entry)
    next = place + 1
  }

  return next === length || entries.length >= ELECTIONS_PAGE_MIN
    ? ok({ entries, length })
    : refuse('bad-proof', `lists ${entries.length} elections and leaves out the rest of ${length}`)
}

function sortOldestFirst(pages: readonly ProvedValue<ElectionListPage>[]): ProvedValue<ElectionListPage>[] {
  return sortBy(pages, ({ head }) => head.header.height)
}

/** Returns the position after the last election of a page. */
export function endOf({ entries }: ElectionListPage): number {
  return (entries.at(-1)?.place ?? -1) + 1
}

export function isAtEnd(page: ElectionListPage): boolean {
  return endOf(page) >= page.length
}

function isLive({ election }: ProvenElection): boolean {
  return !hasEnded(election)
}
