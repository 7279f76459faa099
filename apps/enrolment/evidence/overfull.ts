/**
 * Keeps each group of an exchange within the ledger's limit, because the ledger refuses a longer roll as a
 * whole. The device chooses the group, so an enrolment server can fill one: with log-ins that it steals, or
 * by refusing the other entries of older pages.
 */
import { MAX_MIXED } from '../../../core/ledger/index.ts'
import { exchangesOf, type Terms } from '../entries/terms.ts'
import type { Found } from './standing.ts'

/** The entries for which there is room, and the others. Both lists keep the original order. */
export interface Capped {
  readonly kept: readonly Found[]
  readonly dropped: readonly Found[]
}

/**
 * Drops entries until each group fits. An entry is dropped from an exchange and its reserve together, so that
 * the person can get a letter. Letters get only the room that is left, because their maker holds their codes.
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
 * Orders entries so that the enrolment servers take turns, each with its earliest tokens first. So the list
 * ends with entries of the server that brought the most.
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
