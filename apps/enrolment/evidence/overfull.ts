/**
 * Keeps each group of an exchange within the size that the ledger accepts. A large exchange has room for
 * every list of voters. Other exchanges keep their limit after an upgrade to protocol version 4, because the
 * same evidence must always give the same roll.
 *
 * The voter's device chooses the group, so a cheating enrolment server can overfill a group in two ways. It
 * can use stolen log-ins. Or it can refuse entries for all other groups, which works because older releases
 * of the voters' page choose a new group on each attempt.
 */
import { groupBy, minOf } from '../../../core/base/collections.ts'
import { intersect, sortBy, without } from '../../../core/base/lists.ts'
import type { ExchangeTerms } from '../../../core/election/exchange/exchange.ts'
import { MAX_MIXED, MAX_VOTERS } from '../../../core/ledger/limits.ts'
import { type EnrolmentTerms, indexExchanges } from '../entries/terms.ts'
import type { VerifiedEntry } from './conflicts.ts'

/**
 * The entries that fit into their groups, and the entries that do not. Both lists keep the original order.
 */
export interface CappedEntries {
  readonly kept: readonly VerifiedEntry[]
  readonly dropped: readonly VerifiedEntry[]
}

/** Returns the maximum number of tickets on the roll of an exchange. */
export function maxTickets({ isLarge }: ExchangeTerms): number {
  return isLarge ? MAX_VOTERS : MAX_MIXED
}

/**
 * Drops entries until each group is within the limit. An entry is dropped from both the exchange and its
 * reserve exchange, so that the person can be sent a letter instead. Entries are never dropped to make room
 * for tickets sent by letter, because the registrar who makes the letters knows the codes in them.
 */
export function capGroups(
  entries: readonly VerifiedEntry[],
  terms: Pick<EnrolmentTerms, 'exchanges'>,
): CappedEntries {
  const groups = groupBy(indexExchanges(terms).values(), ({ weight, group }) => `${weight}/${group}`)

  const dropped = new Set<VerifiedEntry>()
  for (const group of groups.values()) {
    const uuids = group.map(({ belenios }) => belenios.uuid)
    const members = entries.filter(({ tickets }) => tickets.some(({ election }) => uuids.includes(election)))
    const max = minOf(group, maxTickets)
    if (members.length > max) for (const entry of orderByTurns(members).slice(max)) dropped.add(entry)
  }

  return {
    kept: without(entries, dropped),
    dropped: intersect(entries, dropped),
  }
}

/**
 * Orders entries round-robin across the enrolment servers through which people logged in, earliest token
 * first. Entries are dropped from the end of this order, so the server with the most entries loses entries
 * first.
 */
function orderByTurns(entries: readonly VerifiedEntry[]): readonly VerifiedEntry[] {
  const earliestFirst = entries.toSorted((a, b) => a.issuedAt - b.issuedAt || a.person.place - b.person.place)
  const byServer = [...groupBy(earliestFirst, ({ client }) => client).values()]
  const turns = new Map(byServer.flatMap((own) => own.map((entry, turn) => [entry, turn] as const)))
  return sortBy(earliestFirst, (entry) => turns.get(entry)!)
}
