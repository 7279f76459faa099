/**
 * Defines the *start cache*, which spares a starting node from decoding and hashing the records of ended
 * elections. That takes a millisecond for each. For every evicted election, the cache has the record's root
 * and brief, and the SHA-256 of the stored record, ceremony and companion from which they were computed.
 *
 * An item is used only for exactly those bytes, and the roots must still give the certified state root. So a
 * missing, old or damaged cache only costs time.
 */
import { concat, equalBytes, utf8 } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import * as ssz from '../../base/ssz/index.ts'
import { sha256 } from '../../crypto/hash.ts'
import { MAX_ELECTIONS, MAX_UUID_LENGTH } from '../limits.ts'
import { encodeCeremony } from '../record/ceremony-ssz.ts'
import { encodeRecord } from '../record/record.ts'
import { recordsUpTo } from '../schemas.ts'
import { createLazilyDecodedElection, type ElectionBrief, summariseElection } from '../state/brief.ts'
import { type ElectionEntry, hasElectionListsLoaded } from '../state/election-state.ts'
import type { State } from '../state/state.ts'
import { copyListValueAt } from '../trees/list-tree.ts'
import { ROOT_BYTES, ZERO_ROOT } from '../trees/merkle.ts'
import { iterateElements } from '../trees/vector.ts'
import { decodeStoredCeremony, decodeStoredRecord, type EntryParts } from './image-parts.ts'

export interface StartCacheItem extends ElectionBrief {
  readonly index: number
  readonly root: Uint8Array
  readonly digest: Uint8Array
}

/** Maximum size of the cache. An item has less than 256 bytes. */
export const MAX_START_CACHE_BYTES: number = 256 * MAX_ELECTIONS
/** Part of the checksum. Change it with the form or the meaning of an item. */
const FORMAT = 'psephos/start-cache/2'

const ITEMS: ssz.SszCodec<readonly StartCacheItem[]> = ssz.codecOf(
  recordsUpTo<StartCacheItem>(MAX_ELECTIONS, {
    index: ssz.UINT32,
    root: ssz.BYTES32,
    digest: ssz.BYTES32,
    uuid: ssz.textUpTo(MAX_UUID_LENGTH),
    administrator: ssz.BYTES32,
    phase: ssz.oneOf<ElectionBrief['phase']>('last phase', ['tallied', 'abandoned']),
    status: ssz.oneOf<ElectionBrief['status']>('last status', [
      'tallied',
      'declared',
      'cancelled',
      'abandoned',
      'failed',
    ]),
    ballots: ssz.UINT32,
    voted: ssz.UINT32,
    endsAt: ssz.UINT64,
    isExchange: ssz.BOOLEAN,
    places: ssz.UINT32,
    hasFiles: ssz.BOOLEAN,
    disposalAt: ssz.UINT64,
    isDisposed: ssz.BOOLEAN,
  }),
  MAX_START_CACHE_BYTES,
)

export const encodeStartCache: ssz.SszEncode<readonly StartCacheItem[]> = (items) => {
  const bytes = ITEMS.encode(items)
  return concat(computeStartCacheChecksum(bytes), bytes)
}

export const decodeStartCache: ssz.SszDecode<readonly StartCacheItem[]> = (file) => {
  const bytes = file.subarray(ROOT_BYTES)
  return equalBytes(file.subarray(0, ROOT_BYTES), computeStartCacheChecksum(bytes))
    ? ITEMS.decode(bytes)
    : refuse('malformed', 'the checksum differs')
}

function computeStartCacheChecksum(bytes: Uint8Array): Uint8Array {
  return sha256(concat(utf8(FORMAT), bytes))
}

const itemsByEntry = new WeakMap<ElectionEntry, StartCacheItem>()

/** Returns the item of each evicted election. An unchanged election always has the same object. */
export function buildStartCache({ inside: { elections, records } }: State): readonly StartCacheItem[] {
  const createItem = (entry: ElectionEntry): StartCacheItem => {
    const { index, ceremony } = entry
    const { companion, ...stored } = entry.record
    const digest = hashStoredElectionBytes({
      record: encodeRecord(stored),
      ceremony: encodeCeremony(ceremony),
      companion,
    })
    const item = { ...summariseElection(entry), index, root: copyListValueAt(records, index), digest }
    itemsByEntry.set(entry, item)
    return item
  }

  return [...iterateElements(elections)].flatMap((entry) =>
    hasElectionListsLoaded(entry) ? [] : (itemsByEntry.get(entry) ?? createItem(entry)),
  )
}

/** Returns the election, not yet decoded, if the item was made from these stored entries. */
export function restoreCachedElection(
  item: StartCacheItem,
  { record, turnout, ceremony, companion }: EntryParts,
): ElectionEntry | undefined {
  const parts = { record, ceremony, companion }
  if (turnout !== undefined || !equalBytes(hashStoredElectionBytes(parts), item.digest)) return undefined

  const entry = createLazilyDecodedElection(item.index, item, {
    record: () => decodeStoredRecord(parts),
    ceremony: () => decodeStoredCeremony(parts),
  })
  itemsByEntry.set(entry, item)
  return entry
}

function hashStoredElectionBytes({ record, ceremony, companion }: EntryParts): Uint8Array {
  const parts = [record, ceremony, companion === undefined ? undefined : utf8(companion)]
  return sha256(concat(...parts.map((part) => (part === undefined ? ZERO_ROOT : sha256(part)))))
}
