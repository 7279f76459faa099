/**
 * Stores the tickets that registrars have named for striking off (tickets.ts). They are kept in an immutable
 * list, in the order in which they were first named. An index maps each ticket to its position in the list.
 */
import * as ssz from '../../base/ssz/index.ts'
import { sha256 } from '../../crypto/hash.ts'
import { includesKey } from '../checks.ts'
import { MAX_REGISTRARS, ROLL_DEPTH } from '../limits.ts'
import { recordCodec, recordsUpTo } from '../schemas.ts'
import { EMPTY_TRIE, findStoredPosition, type IdTrie, withIdInTrie } from '../trees/id-trie.ts'
import {
  createZeroMerkleList,
  type ListTree,
  withListValue,
  withListValueAppended,
} from '../trees/list-tree.ts'
import { elementAt, emptyVector, type PersistentVector, withVectorElement } from '../trees/vector.ts'
import type { WaitingStrike } from '../types.ts'

/**
 * The status of a ticket that is to be struck off:
 * - `named`: too few registrars have named the ticket so far.
 * - `waiting`: the ticket is waiting to be put into a batch.
 * - `absent`: the ticket has no ballot on the board of its exchange.
 * - `opened`: the ticket has been put into a batch, which might not be finished yet.
 */
export type TicketStatus = 'named' | 'waiting' | 'absent' | 'opened'

export interface NamedTicket {
  readonly ticket: Uint8Array
  /** The number of the ticket's exchange among the election's exchanges. */
  readonly exchange: number
  readonly standing: TicketStatus
  /**
   * The registrars that named the ticket, at most `registrarThreshold` of them. `registrar` is the
   * registrar's index in the draft, and `list` is the id of the transaction that named the ticket.
   */
  readonly by: readonly { readonly registrar: number; readonly list: Uint8Array }[]
  /** Set from protocol version 5 on, while `by` has signatures but too few. */
  readonly waiting?: WaitingStrike
}

export interface TicketBook {
  readonly entries: PersistentVector<NamedTicket>
  readonly positions: IdTrie
  /** The SHA-256 of each encoded entry. */
  readonly hashes: ListTree
  /** Positions of the tickets that wait for a batch, ascending. */
  readonly waiting: readonly number[]
}

export function emptyTicketBook(): TicketBook {
  return {
    entries: emptyVector(),
    positions: EMPTY_TRIE,
    hashes: createZeroMerkleList(ROLL_DEPTH),
    waiting: [],
  }
}

/** Maximum size of an encoded entry: its small fields, and a signature of each registrar. */
export const MAX_NAMED_TICKET_BYTES: number = 64 + 33 * MAX_REGISTRARS

const STATUSES: readonly TicketStatus[] = ['named', 'waiting', 'absent', 'opened']
let codecs: Readonly<Record<'short' | 'long', ssz.SszCodec<NamedTicket>>> | undefined

/**
 * An entry has the offset of `by` at this byte. It tells the long form, with `waiting`, from the short one.
 */
const OFFSET_AT = 37
const SHORT_OFFSET = 41

/** Returns a codec, which is created on first use so that bundlers can leave it out of the web pages. */
function selectTicketCodec(isLong: boolean): ssz.SszCodec<NamedTicket> {
  if (codecs === undefined) {
    const fields: ssz.SszFields<Omit<NamedTicket, 'waiting'>> = {
      ticket: ssz.BYTES32,
      exchange: ssz.UINT32,
      standing: ssz.oneOf('standing of a ticket', STATUSES),
      by: recordsUpTo(MAX_REGISTRARS, { registrar: ssz.UINT8, list: ssz.BYTES32 }),
    }
    const waiting = ssz.container<WaitingStrike>({
      seats: ssz.UINT32,
      lapsesAt: ssz.UINT64,
      successions: ssz.UINT8,
    })
    codecs = {
      short: recordCodec<Omit<NamedTicket, 'waiting'>>(MAX_NAMED_TICKET_BYTES, fields),
      long: ssz.codecOf(
        ssz.container<Required<NamedTicket>>({ ...fields, waiting }) as ssz.SszSchema<NamedTicket>,
        MAX_NAMED_TICKET_BYTES,
      ),
    }
  }
  return isLong ? codecs.long : codecs.short
}

export const encodeNamedTicket: ssz.SszEncode<NamedTicket> = (entry) =>
  selectTicketCodec(entry.waiting !== undefined).encode(entry)
export const decodeNamedTicket: ssz.SszDecode<NamedTicket> = (bytes) =>
  selectTicketCodec(bytes[OFFSET_AT] !== SHORT_OFFSET).decode(bytes)

export function ticketPosition({ positions }: TicketBook, ticket: Uint8Array): number | undefined {
  return findStoredPosition(positions, ticket)
}

/**
 * Replaces or appends entries. The list of waiting tickets can be long, so it is copied once for all changes.
 */
export function withTicketBookEntries(
  book: TicketBook,
  changes: Iterable<readonly [position: number, entry: NamedTicket]>,
): TicketBook {
  let { entries, positions, hashes, waiting } = book
  const added: number[] = []
  const removed = new Set<number>()
  for (const [position, entry] of changes) {
    const isNew = position === entries.length
    const wasWaiting = !isNew && elementAt(entries, position).standing === 'waiting'
    const isWaiting = entry.standing === 'waiting'

    const hash = sha256(encodeNamedTicket(entry))
    if (isNew) positions = withIdInTrie(positions, entry.ticket, position)
    hashes = isNew ? withListValueAppended(hashes, hash) : withListValue(hashes, position, hash)
    entries = withVectorElement(entries, position, entry)

    if (isWaiting && !wasWaiting) added.push(position)
    if (wasWaiting && !isWaiting) removed.add(position)
  }

  if (removed.size > 0) waiting = waiting.filter((position) => !removed.has(position))
  if (added.length > 0) waiting = [...waiting, ...added].sort((a, b) => a - b)
  return { entries, positions, hashes, waiting }
}

/** Whether a registrar has named this ticket. */
export function hasRegistrarNamedTicket({ by }: NamedTicket, registrar: number): boolean {
  return by.some((naming) => naming.registrar === registrar)
}

/** Returns the ids of the transactions that named any of these tickets, without duplicates. */
export function listTicketTransactionIds(entries: readonly NamedTicket[]): readonly Uint8Array[] {
  const lists: Uint8Array[] = []
  for (const { by } of entries) for (const { list } of by) if (!includesKey(lists, list)) lists.push(list)
  return lists
}

/** Returns the entry of a ticket; undefined if no registrar has named it. */
export function findNamedTicket(book: TicketBook, ticket: Uint8Array): NamedTicket | undefined {
  const position = ticketPosition(book, ticket)
  return position === undefined ? undefined : elementAt(book.entries, position)
}
