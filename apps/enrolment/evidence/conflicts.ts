/**
 * Decides which entry counts for each person when the enrolment servers hold different entries.
 *
 * A cheating enrolment server can attach a person's log-in to its own tickets, because it is the server that
 * passes the nonce to the identity provider. A server also sees every voter's tickets. An entry therefore
 * replaces or cancels another entry only if most servers hold it. In that case at least one honest server has
 * checked the entry (`entry-store.ts`) and notified the person.
 *
 * The decision ignores whether an entry's tickets are usable. An honest server keeps only the ballots that
 * match the person's weight. If the weight is corrected later, only a server that kept all the ballots has
 * usable tickets, and such a server must not be able to decide the outcome alone.
 *
 * These rules together protect voters who log in only at honest servers:
 * - A device makes a new key for each log-in, and shows the nonce to one server only. Once the device has the
 *   provider's token, it waits a second before it sends its entry to all servers. So any other token for that
 *   nonce is later than the voter's.
 * - A server replaces an entry only for a log-in made after that entry arrived. This needs correct clocks.
 * - If several people claim a ticket, the claim with a proof for its nonce wins, then the older token, then
 *   the entry that most servers hold. In a tie, the first person on the list wins if the nonce is the same,
 *   and otherwise neither does. Both people may be victims of a server.
 * - A person's only entry counts even if one server alone has it. Of several entries, the latest entry that
 *   most servers hold counts.
 * - Each server signs whose log-in it has stored, and the device shows that name once. If two registrars
 *   confirm the voter's own name, the key gets on the roll in that name, or the report names the voter. This
 *   needs the current files of all honest servers, made with the same settings, and a list that still has the
 *   voter. A later log-in that a cheating server obtains can still replace the entry.
 */

import { appendTo, groupBy, setOf } from '../../../core/base/collections.ts'
import { collect, sortBy, sortDescending, without } from '../../../core/base/lists.ts'
import type { IdentifiedEntry } from '../entries/entry.ts'
import type { IndexedVoter } from '../entries/people.ts'

/** An entry in the evidence whose log-in is verified. */
export interface VerifiedEntry extends Omit<IdentifiedEntry, 'entry'> {
  /** The tickets that match the person's weight, and so go on a roll. */
  readonly tickets: readonly { readonly election: string; readonly credential: string }[]
  /** Why the tickets of this copy cannot be used. If set, `tickets` is empty. */
  readonly problem?: string
  /** The public credentials of all the entry's tickets, including those for other weights. */
  readonly listed: readonly string[]
  /** Whether a proof binds each ticket to the log-in. */
  readonly isProven: boolean
  /** The indexes of the evidence files that contain the entry. */
  readonly files: Set<number>
}

/** An entry with all its copies, which may differ in their tokens and proofs. */
interface Held extends VerifiedEntry {
  /** Whether more than half of the enrolment servers hold the entry. */
  readonly isCommon: boolean
}

type Conflict =
  | 'log-in-used'
  | 'entries-disputed'
  | 'choice-disputed'
  | 'entries-outvoted'
  | 'entries-replaced'
  | 'entries-unusable'
  | 'ticket-shared'

/** A conflict between entries, with the names of the people concerned. */
export interface EntryConflict {
  readonly code: Conflict | 'key-shared'
  readonly detail: string
  readonly people: readonly string[]
}

const DETAILS: Readonly<Record<Conflict, string>> = {
  'log-in-used': 'two entries came from one log-in, so neither counts',
  'entries-disputed':
    'the servers have different entries in their names, and most servers have none of them, so none ' +
    'counts. Ask them how often they logged in, and send them letters',
  'choice-disputed':
    'most servers do not have their choice of a ballot paper, or a server has a later one, so they are on no ' +
    'roll. Ask them how often they logged in',
  'entries-outvoted':
    'a later entry in their names does not count, because most servers do not have it. Ask them whether ' +
    'they enrolled again',
  'entries-replaced':
    'a server has an earlier entry with another key in their names, which does not count. Ask them whether ' +
    'they enrolled again',
  'entries-unusable':
    'no server has a usable ticket of the entry that counts, so they are not on the roll. Their number of ' +
    'votes may have changed. Ask them to enrol again, or send them letters',
  'ticket-shared':
    'they have handed in a ticket that another person has handed in, too, so they are not on the roll',
}

const KEY_SHARED =
  'the first person has handed in a key that a log-in of the second lists with a better claim. Either can ' +
  'have copied it, so ask both before you sign, or strike off one of them. Its owner needs another key or ' +
  'a letter, unless it is on the roll in that name'

interface PersonStatus {
  /** The entries that count: at most one for each person, in the order of the list of voters. */
  readonly standing: readonly VerifiedEntry[]
  /** The entries that most enrolment servers hold, including entries that do not count. */
  readonly common: readonly VerifiedEntry[]
  readonly faults: readonly EntryConflict[]
}

/** Decides which entries count, and names the people with conflicts. */
export function resolveConflicts(entries: readonly VerifiedEntry[], servers: number): PersonStatus {
  const entriesByPerson = sortBy(
    groupBy(entries, ({ person }) => person.place),
    ([key]) => key,
  )
  const conflicts = new Map<Conflict, string[]>()
  const chosen: VerifiedEntry[] = []
  const common: VerifiedEntry[] = []

  for (const [, personEntries] of entriesByPerson) {
    const held = mergeByKey(personEntries, ({ nonce }) => nonce, servers)
    common.push(...held.filter(({ isCommon }) => isCommon))

    const { entry, conflict } = settleChoice(chooseEntry(held), personEntries)
    const { name } = personEntries[0]!.person
    if (conflict !== undefined) appendTo(conflicts, conflict, name)
    if (entry === undefined) continue

    // One usable copy is enough, so an enrolment server gains nothing by corrupting its own copy.
    const usable = personEntries.filter(
      ({ nonce, problem }) => nonce === entry.nonce && problem === undefined,
    )
    if (usable.length > 0) chosen.push({ ...mergeCopies(usable, servers), files: entry.files })
    else appendTo(conflicts, 'entries-unusable', name)
  }

  const losers = findSharedKeys(chosen, entries, servers)
  for (const { person } of losers.keys()) appendTo(conflicts, 'ticket-shared', person.name)

  const faults = (Object.keys(DETAILS) as Conflict[]).flatMap((code) => {
    const people = conflicts.get(code)
    return people === undefined ? [] : [{ code, people, detail: DETAILS[code] }]
  })

  const standing = without(chosen, losers)
  return { standing, common, faults: [...losers.values(), ...faults] }
}

/**
 * Finds the entries in `holders` that list a ticket belonging to another person. Returns each such entry with
 * a note that names both people.
 *
 * Every entry claims all the tickets that it lists, even if the entry does not count. This includes tickets
 * for other weights, because all tickets from one device are exchanged for the same key. If the entry with
 * the best claim does not count, the key does not go on any roll. An entry in `holders` must have the best
 * claim to every one of its tickets. Otherwise the same key could come out of two exchanges, which would
 * reveal the key's owner.
 */
export function findSharedKeys(
  holders: readonly VerifiedEntry[],
  entries: readonly VerifiedEntry[],
  servers: number,
): ReadonlyMap<VerifiedEntry, EntryConflict> {
  const claims = new Map<string, VerifiedEntry[]>()
  for (const entry of entries) for (const ticket of new Set(entry.listed)) appendTo(claims, ticket, entry)
  const owners = new Map<string, readonly IndexedVoter[]>()
  for (const [ticket, copies] of claims)
    if (copies.some(({ person }) => person !== copies[0]!.person))
      owners.set(ticket, findOwners(ticket, copies, servers))

  const shared = new Map<VerifiedEntry, EntryConflict>()
  for (const holder of holders) {
    const owner = collect(holder.listed, (ticket) => owners.get(ticket)).find(
      (person) => person !== holder.person,
    )
    if (owner === undefined) continue
    shared.set(holder, { code: 'key-shared', detail: KEY_SHARED, people: [holder.person.name, owner.name] })
  }
  return shared
}

/**
 * Returns the person with the best claim to a ticket, or two people if their claims tie. These rules are
 * applied in order:
 *
 * 1. A claim wins if any copy contains a proof that binds the ticket to the claim's nonce.
 * 2. The claim with the earliest token wins. A device reveals its tickets only after it has its token. Before
 *    that, it reveals only its nonce, and to only one enrolment server.
 * 3. A claim wins if most servers hold it.
 *
 * Claims with the same nonce never tie: the person who comes first in the list of voters wins.
 */
function findOwners(
  ticket: string,
  copies: readonly VerifiedEntry[],
  servers: number,
): readonly IndexedVoter[] {
  const proofs = copies.filter(
    ({ isProven, tickets }) => isProven && tickets.some(({ credential }) => credential === ticket),
  )
  const proven = setOf(proofs, ({ nonce }) => nonce)

  const compare = (a: Held, b: Held): number =>
    Number(proven.has(b.nonce)) - Number(proven.has(a.nonce)) ||
    a.issuedAt - b.issuedAt ||
    Number(b.isCommon) - Number(a.isCommon)

  const claims = mergeByKey(copies, ({ person, nonce }) => `${person.place} ${nonce}`, servers).sort(
    (a, b) => compare(a, b) || a.person.place - b.person.place,
  )

  const best = claims[0]!
  const tied = claims.find(
    (claim) => claim.person !== best.person && claim.nonce !== best.nonce && compare(claim, best) === 0,
  )
  return tied === undefined ? [best.person] : [best.person, tied.person]
}

/**
 * Merges the copies of an entry. The merged log-in time is the latest time t for which most enrolment servers
 * hold a copy with a log-in at t or later. A single server therefore cannot change the time.
 */
function mergeCopies(copies: readonly VerifiedEntry[], servers: number): Held {
  const latestFirst = sortDescending(copies, ({ at }) => at)
  const isProven = copies.some((copy) => copy.isProven)
  const { issuedAt, client } = copies.toSorted(
    (a, b) => a.issuedAt - b.issuedAt || (a.client < b.client ? -1 : 1),
  )[0]!

  const files = new Set<number>()
  let reached: VerifiedEntry | undefined
  for (const copy of latestFirst) {
    for (const file of copy.files) files.add(file)
    if (2 * files.size > servers) reached ??= copy
  }

  const isCommon = reached !== undefined
  const entry = reached ?? latestFirst[0]!
  // Most entries have one copy. Sharing its set of files saves memory.
  return { ...entry, files: copies.length === 1 ? entry.files : files, issuedAt, client, isProven, isCommon }
}

/** Chooses which of one person's entries counts, and reports any conflict. */
function chooseEntry(held: readonly Held[]): { readonly entry?: Held; readonly conflict?: Conflict } {
  if (held.length === 1) return { entry: held[0]! }

  const [latest, next] = sortDescending(
    held.filter(({ isCommon }) => isCommon),
    ({ at }) => at,
  )
  if (latest === undefined) {
    // Choose none of the entries. Any of them could come from a cheating enrolment server, which could then
    // vote in the person's place.
    const isOneLogIn = held.every(({ at }) => at === held[0]!.at)
    return { conflict: isOneLogIn ? 'log-in-used' : 'entries-disputed' }
  }

  if (next?.at === latest.at) return { conflict: 'log-in-used' }
  const isContested = held.some((entry) => entry !== latest && entry.at >= latest.at)
  return { entry: latest, conflict: isContested ? 'entries-outvoted' : 'entries-replaced' }
}

/**
 * Drops an entry with a chosen ballot paper, unless most servers hold it and no file has a later, different choice.
 * Two registrars who have the honest servers' files then never count different choices of one person, even if a
 * cheating server gives them different files: each sees both choices, and drops the earlier one.
 */
function settleChoice(
  chosen: ReturnType<typeof chooseEntry>,
  copies: readonly VerifiedEntry[],
): ReturnType<typeof chooseEntry> {
  const { entry } = chosen
  if (entry?.choice === undefined) return chosen
  const isChanged = copies.some(({ choice, at }) => choice !== entry.choice && at >= entry.at)
  return entry.isCommon && !isChanged ? chosen : { conflict: 'choice-disputed' }
}

/** Merges the copies that have the same key. */
function mergeByKey(
  copies: readonly VerifiedEntry[],
  keyOf: (copy: VerifiedEntry) => string,
  servers: number,
): Held[] {
  return [...groupBy(copies, keyOf).values()].map((same) => mergeCopies(same, servers))
}
