/**
 * Keeps each group of an exchange within the ledger's limit, because the ledger refuses a longer roll as a
 * whole. The voter's device chooses the group, so a cheating enrolment server can overfill a group. The
 * server can use stolen log-ins. It can also refuse entries for other groups, because older releases of the
 * voters' page choose a new group at each try.
 */
import { MAX_MIXED } from '../../../core/ledger/index.ts'
import { exchangesOf, type Terms } from '../entries/terms.ts'
import type { Found } from './standing.ts'

/**
 * The entries that fit into their groups, and the entries that do not. Both lists keep the original order.
 */
export interface Capped {
  readonly kept: readonly Found[]
  readonly dropped: readonly Found[]
}

/**
 * Drops entries until each group is within the limit. An entry is dropped from both an exchange and its
 * reserve, so that the person can get a letter instead. Entries take precedence over tickets sent by letter,
 * because the registrar who makes the letters knows their codes.
 */
export function capGroups(entries: readonly Found[], terms: Pick<Terms, 'exchanges'>): Capped {
  const groups = new Map<string, string[]>()
  for (const [uuid, { weight, group }] of exchangesOf(terms)) {
    const name = `${weight}/${group}`
    groups.set(name, [...(groups.get(name) ?? []), uuid])
  }
  const dropped = new Set<Found>()
  for (const uuids of groups.values()) {
    const own = entries.filter(({ tickets }) => tickets.some(({ election }) => uuids.includes(election)))
    if (own.length > MAX_MIXED) for (const entry of byTurns(own).slice(MAX_MIXED)) dropped.add(entry)
  }
  return {
    kept: entries.filter((entry) => !dropped.has(entry)),
    dropped: entries.filter((entry) => dropped.has(entry)),
  }
}

/**
 * Orders entries round-robin by the enrolment server of the log-in, earliest token first. The entries at the
 * end, which are dropped first, therefore come from the server with the most entries.
 */
function byTurns(entries: readonly Found[]): readonly Found[] {
  const seen = new Map<string, number>()
  return entries
    .toSorted((a, b) => a.issuedAt - b.issuedAt || a.person.place - b.person.place)
    .map((entry) => {
      const turn = seen.get(entry.client) ?? 0
      seen.set(entry.client, turn + 1)
      return { entry, turn }
    })
    .sort((a, b) => a.turn - b.turn)
    .map(({ entry }) => entry)
}
