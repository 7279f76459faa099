/**
 * Reads a network's events. Peers send no events, only certified state, from which the feed derives them
 * (`events.ts`). It keeps the root of each election's record, so a peer cannot hide a change
 * (`core/ledger/proofs/record-range.ts`).
 *
 * Remaining risks (docs/security/risks.md):
 * - The votes of a large count come in pieces, and the record does not say which came last. Nor does it mark the
 *   last part of a decryption before protocol version 4. The feed takes the later one of two peers. If all that
 *   answer name an earlier piece, a listener that resumes between the two pieces misses `counted`.
 */

import { toHex } from '../../core/base/bytes.ts'
import { batchesOf } from '../../core/base/collections.ts'
import { compact, mapAsync } from '../../core/base/lists.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { isTransactionProved } from '../../core/ledger/blocks/transactions-root.ts'
import { decodeRecordRangeProof, decodeTransactionProof } from '../../core/ledger/proofs/queries-ssz.ts'
import { type KnownRecord, verifyRecordRange } from '../../core/ledger/proofs/verify-record-range.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { eligibleOf, openingOf } from '../../core/ledger/record/course.ts'
import { isInIncompletePoll } from '../../core/ledger/record/electorate.ts'
import { pollIdIn } from '../../core/ledger/record/poll-id.ts'
import { seriesIdIn } from '../../core/ledger/record/series.ts'
import { hasEnded, isOpenOrAwaitingCount, statusOf } from '../../core/ledger/record/status.ts'
import { decodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { BlockHeader, ElectionRecord } from '../../core/ledger/types.ts'
import { decodeCertifiedResponse, encodeRecordsRequest, encodeUuid } from '../../network/messages/queries.ts'
import type { NetworkEvent } from '../api.ts'
import { COUNT_ENDS_AT_ONCE, READ_PEERS, RESPONSE_BYTES_MAX } from '../limits.ts'
import {
  type ChainReader,
  credibleResponses,
  oneChunk,
  provedQuery,
  queryNewest,
} from '../queries/certified-reads.ts'
import type { PeerQuery } from '../rpc/peer-set.ts'
import {
  advanceCursor,
  comparePlaces,
  type EventCursor,
  type EventPlace,
  type EventSelection,
  FIRST_CURSOR,
  formatCursor,
  isBeforeCursor,
  type NamedEvent,
  organiserName,
  type PlacedEvent,
} from './event-cursor.ts'
import { canEndCount, hasEndedByCountWork, listElectionEvents, placeOfLateFailure } from './events.ts'
import type { UnsentEvent } from './motion-events.ts'
import { NetworkEvents } from './network-events.ts'

/** What has happened since the last read. */
export interface EventBatch {
  /** The time of the block up to which the feed has read. */
  readonly time: number
  /** Whether that block is older than the feed's cursor. The batch then has no turnouts. */
  readonly isBehind: boolean
  /** The places of the failures that can still come late. */
  readonly overdue: readonly EventPlace[]
  readonly events: readonly (PlacedEvent<NetworkEvent> & {
    readonly cursor: EventCursor
    readonly overdue: readonly EventPlace[]
  })[]
  /** The present turnouts. One that has not changed is the same object as in the last batch. */
  readonly turnouts: readonly NamedEvent<NetworkEvent>[]
}

/** An election that can still have events. */
interface Followed {
  readonly record: ElectionRecord
  readonly names: readonly string[]
  /** The id of the poll that its uuid claims. Any administrator can draft such a uuid. */
  readonly claimed: readonly string[]
  /** The time of the block from which the record was read. */
  readonly readAt: number
  /** A block time at which the feed saw that the election had not ended, or 0. */
  liveAt: number
  countEnd?: number
  turnout?: NamedEvent<Extract<NetworkEvent, { readonly type: 'turnout' }>>
}

/** The subject of `now`, which is after all events of its time. */
const LAST_SUBJECT = 9_999_999

export class EventFeed {
  /** The height up to which all events have been read. */
  height = 0
  readonly #reader: ChainReader
  readonly #wants: EventSelection['wants']
  readonly #network: NetworkEvents
  readonly #known: KnownRecord[] = []
  /** By index in the list of elections. */
  readonly #followed = new Map<number, Followed>()
  /** By uuid: the ids that each election hands on to its copies, and the time of its first copy's draft. */
  readonly #ids = new Map<string, readonly string[]>()
  readonly #copiedAt = new Map<string, number>()
  /** By uuid: the names of each election with files. */
  readonly #names = new Map<string, readonly string[]>()
  /** By a poll's id: the organiser that first used the id. Undefined if an election first had it as its uuid. */
  readonly #pollOrganisers = new Map<string, string | undefined>()
  #cursor: EventSelection['after']
  /** The greatest height from which a record is known. */
  #highest = 0

  constructor(reader: ChainReader, { after, wants }: EventSelection) {
    this.#reader = reader
    this.#wants = wants
    this.#cursor = after
    this.#network = new NetworkEvents(reader, wants, (uuid) => this.#names.get(uuid) ?? [])
  }

  /** Reads the events up to the peers' newest block. A call that fails can be repeated, and loses nothing. */
  async read(): Promise<EventBatch> {
    const { header, decisionsHash } = await this.#readRecords()
    const wanted = [...this.#followed].filter(
      ([, { record, names, claimed }]) =>
        !exchangeIn(record.draft.questions) && this.#wants([...names, ...claimed]),
    )
    const overdue = compact(wanted.map(([index, { record }]) => placeOfLateFailure(record, index + 1)))
    if (this.#cursor === 'now')
      this.#cursor = advanceCursor(FIRST_CURSOR, { place: [header.time, LAST_SUBJECT, 0] }, overdue)!

    let cursor = this.#cursor
    const [since] = cursor.place
    await this.#dateCounts(
      wanted.map(([, followed]) => followed),
      since,
    )
    const ofNetwork = await this.#network.read(header, decisionsHash, since)
    const placed = [
      ...ofNetwork,
      ...wanted.flatMap(([index, followed]) => this.#placeEvents(index, followed)),
    ]

    const network = toHex(header.networkId)
    const events: EventBatch['events'][number][] = []
    const ahead = new Set<number>()
    for (const one of placed.sort((a, b) => comparePlaces(a.place, b.place))) {
      const [time, subject] = one.place
      if (time > header.time) ahead.add(subject - 1)
      const next = time > header.time ? undefined : advanceCursor(cursor, one, overdue)
      if (next === undefined) continue
      cursor = next
      events.push({
        ...one,
        cursor,
        overdue,
        event: { ...one.event, time, cursor: formatCursor(network, cursor) },
      })
    }

    const stamp = { time: header.time, cursor: formatCursor(network, cursor) }
    const isBehind = isBeforeCursor(header.time, cursor)
    if (!isBehind) for (const [, followed] of wanted) updateTurnout(followed, stamp)
    const turnouts = wanted.flatMap(([, { record, names, turnout }]) =>
      turnout && isOpenOrAwaitingCount(record) && this.#wants(names) ? turnout : [],
    )

    for (const [index, followed] of this.#followed) {
      if (!hasEnded(followed.record)) followed.liveAt = header.time
      else if (!ahead.has(index) && !awaitsDeclaration(followed.record)) this.#forget(index)
    }
    this.#cursor = cursor
    this.height = header.height
    return { time: header.time, isBehind, overdue, events, turnouts }
  }

  #follow(index: number, record: ElectionRecord, readAt: number): void {
    const { draft, ending, safeguards, administrator } = record
    const { corrects } = companionOf(record)
    // A copy's uuid is free, so only its original says to which poll it belongs.
    const poll = corrects === undefined ? compact([pollIdIn(draft.uuid)]) : []
    const organiser = organiserName(toHex(administrator))
    const firstId = poll[0] ?? draft.uuid
    if (!this.#pollOrganisers.has(firstId)) this.#pollOrganisers.set(firstId, poll[0] && organiser)
    // The ledger marks electorates only at the last of their drafts, and one can end before that.
    const isElectorate = isInIncompletePoll(record)
      ? this.#pollOrganisers.get(firstId) === organiser
      : ending === undefined || ending.electorates !== undefined
    const inherited = this.#ids.get(corrects ?? '') ?? []
    const ids = compact([draft.uuid, seriesIdIn(draft.uuid), isElectorate && poll[0], ...inherited])
    this.#ids.set(draft.uuid, ids)
    if (corrects && safeguards && !this.#copiedAt.has(corrects))
      this.#copiedAt.set(corrects, safeguards.draftedAt)

    const names = [...ids, organiser]
    if (record.pieces !== undefined) this.#names.set(draft.uuid, names)
    // If sealed online ballots are opened, the count begins again and gets another end.
    const before = this.#followed.get(index)
    const isSameCount = before && firstCountEndOf(before.record) === firstCountEndOf(record)
    this.#followed.set(index, {
      liveAt: firstCountEndOf(record),
      ...(isSameCount && before),
      record,
      readAt,
      names,
      claimed: poll,
    })
  }

  #placeEvents(
    index: number,
    { record, names, claimed, countEnd }: Followed,
  ): readonly PlacedEvent<UnsentEvent>[] {
    const events = listElectionEvents(record, { countEnd, copiedAt: this.#copiedAt.get(record.draft.uuid) })
    const about = describe(record)
    return events
      .map(({ time, rank, isLate = false, event }) => ({
        place: [time, index + 1, rank] as const,
        isLate,
        // Another administrator may have used the poll's id first.
        names: event.type === 'drafted' ? [...names, ...claimed] : names,
        event: { ...event, ...about },
      }))
      .filter((placed) => this.#wants(placed.names))
  }

  #forget(index: number): void {
    this.#followed.delete(index)
    this.#known[index] = { root: this.#known[index]!.root }
  }

  /** Brings all records up to date. Returns the oldest header that certified some of them. */
  async #readRecords(): Promise<{ header: BlockHeader; decisionsHash: Uint8Array | undefined }> {
    const oldest = await this.#readRange(0)
    for (let { next } = oldest; next !== undefined;) ({ next } = await this.#readRange(next))
    return oldest
  }

  async #readRange(from: number) {
    const reader = this.#reader
    const query = provedQuery(reader, 'records', encodeRecordsRequest({ from, since: this.height }), {
      decode: decodeRecordRangeProof,
      verify: ({ header }, proof) =>
        header.height < this.#highest
          ? refuse('behind', `answers at height ${header.height}, below ${this.#highest}`)
          : verifyRecordRange(header.stateRoot, from, this.#known, proof),
    })
    // Two peers say how new the chain is, and one suffices for the further ranges.
    const { head, value } = await queryNewest(reader, query, from === 0 ? READ_PEERS : 1)

    this.#highest = head.header.height
    for (const [index, known] of value.changed) {
      this.#known[index] = known
      this.#follow(index, known.record, head.header.time)
    }
    return { ...value, header: head.header }
  }

  /** Looks up the ends of the counts that can lie after the time `since`. */
  async #dateCounts(elections: readonly Followed[], since: number): Promise<void> {
    const undated = elections.filter(({ record, countEnd }) => {
      const latest = record.ending?.declaration?.time ?? record.course?.cancelledAt ?? since
      return countEnd === undefined && hasEndedByCountWork(record) && latest >= since
    })
    for (const batch of batchesOf(undated, COUNT_ENDS_AT_ONCE))
      await mapAsync(batch, async (followed) => {
        followed.countEnd = await fetchCountEnd(this.#reader, followed)
      })
  }
}

function describe({ draft, administrator }: ElectionRecord) {
  return { subject: draft.uuid, name: draft.name, organiser: toHex(administrator) }
}

/** Returns the time of the empty result that opened ballots have replaced, or 0. */
function firstCountEndOf({ secrecy }: ElectionRecord): number {
  return (secrecy?.opened && secrecy.emptyResultAt) ?? 0
}

function awaitsDeclaration(record: ElectionRecord): boolean {
  return statusOf(record) === 'tallied' && record.ending !== undefined
}

function updateTurnout(followed: Followed, stamp: Pick<NetworkEvent, 'time' | 'cursor'>): void {
  const { record, readAt, names, turnout } = followed
  // A record from a later block must not put its turnout before its opening.
  if (!isOpenOrAwaitingCount(record) || openingOf(record) > stamp.time) return

  const [voted, voters] = [record.voted, eligibleOf(record)?.voters ?? 0]
  if (turnout?.event.voted === voted && turnout.event.voters === voters) return
  const time = Math.max(stamp.time, readAt)
  followed.turnout = { names, event: { type: 'turnout', voted, voters, ...describe(record), ...stamp, time } }
}

/** Returns a feed of all events since the genesis. */
export function createEventFeed(reader: ChainReader): EventFeed {
  return new EventFeed(reader, { after: FIRST_CURSOR, wants: () => true })
}

/** Returns the time of the block with the last transaction of a count. */
async function fetchCountEnd(reader: ChainReader, { record, liveAt }: Followed): Promise<number> {
  const { draft, mixing } = record
  const check: PeerQuery<number>['check'] = async ([chunk], peer) => {
    const response = oneChunk(chunk, decodeCertifiedResponse)
    if (!response.ok) return response
    const proof = decodeTransactionProof(response.value.proof)
    if (!proof.ok) return proof
    const work = decodeTransaction(proof.value.transaction)
    if (!work.ok) return work
    const head = await reader.light.verifyReceivedPastHead(response.value.head, peer)
    if (!head.ok) return head

    const { time, transactionsRoot } = head.value.header
    return time > liveAt &&
      canEndCount(record, work.value) &&
      isTransactionProved(transactionsRoot, proof.value)
      ? ok(time)
      : refuse('bad-proof', `the count of ${draft.uuid} did not end with this transaction`)
  }

  const peers = mixing === undefined ? 1 : READ_PEERS
  const query: PeerQuery<number> = {
    protocol: 'count-end',
    request: encodeUuid(draft.uuid),
    chunksMax: 1,
    bytesMax: RESPONSE_BYTES_MAX,
    settles: (times) => times.length >= peers,
    signal: reader.signal,
    check,
  }
  return Math.max(...credibleResponses(reader, await reader.peers.query(query, peers)))
}
