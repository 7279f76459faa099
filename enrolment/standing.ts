/**
 * Decides which entry stands for each person, when the desks do not hold the same ones.
 *
 * A desk gives the nonce to the identity provider, so it can get a person's log-in for tickets of its own. It also sees
 * the tickets of all voters. So an entry replaces or cancels another one only if most desks hold it: then an honest
 * desk has checked it (`book.ts`), and has told the person.
 *
 * The choice ignores whether tickets are usable. An honest desk keeps only the ballots for the person's number of
 * votes, so a corrected number would otherwise leave the choice to a desk that has kept all ballots.
 */
import type { Listed } from './people.ts'

/** An entry in the evidence whose log-in is verified. */
export interface Found {
  readonly nonce: string
  readonly person: Listed
  /** When the person logged in, in seconds since 1970. */
  readonly at: number
  /** When the provider made the token, in seconds since 1970. */
  readonly issuedAt: number
  /** The client id of the desk through which the person logged in. */
  readonly client: string
  /** The tickets that count for the person's number of votes. */
  readonly tickets: readonly { readonly election: string; readonly credential: string }[]
  /** Why the tickets of this copy cannot be used. Then `tickets` is empty. */
  readonly problem?: string
  /** The public credentials of all tickets, also of those for other numbers of votes. */
  readonly listed: readonly string[]
  /** Whether a proof binds each ticket to the log-in. */
  readonly isProven: boolean
  /** The numbers of the files that have the entry. */
  readonly files: Set<number>
}

/** An entry with all its copies, which may differ in their tokens and proofs. */
interface Held extends Found {
  /** Whether more than half of the desks hold it. */
  readonly isCommon: boolean
}

type Conflict =
  | 'log-in-used'
  | 'entries-disputed'
  | 'entries-outvoted'
  | 'entries-replaced'
  | 'entries-unusable'
  | 'ticket-shared'

/** A conflict between entries, with the names of the people concerned. */
export interface ConflictFault {
  readonly code: Conflict | 'key-shared'
  readonly detail: string
  readonly people: readonly string[]
}

const DETAILS: Readonly<Record<Conflict, string>> = {
  'log-in-used': 'two entries came from one log-in, so neither counts',
  'entries-disputed':
    'the desks have different entries in their names, and most desks have none of them, so none counts. Ask ' +
    'them how often they logged in, and send them letters',
  'entries-outvoted':
    'a later entry in their names does not count, because most desks do not have it. Ask them whether they ' +
    'enrolled again',
  'entries-replaced':
    'a desk has an earlier entry with another key in their names, which does not count. Ask them whether ' +
    'they enrolled again',
  'entries-unusable':
    'no desk has a usable ticket of the entry that counts, so they are not on the roll. Their number of ' +
    'votes may have changed. Ask them to enrol again, or send them letters',
  'ticket-shared':
    'they have handed in a ticket that another person has handed in, too, so they are not on the roll',
}

const KEY_SHARED =
  'the first person is on the roll with a key that an earlier log-in of the second lists, and may have ' +
  'copied it. Before you sign, or strike off one of them, ask both whose key it is. If it belongs to the ' +
  'second, that person must not vote with it, and needs another key or a letter'

interface Standing {
  /** At most one entry for each person, in the order of the list. */
  readonly standing: readonly Found[]
  /** Entries that most desks hold, and that would count if they had a usable ticket. */
  readonly unusable: readonly Found[]
  readonly faults: readonly ConflictFault[]
}

/** Decides which entries count, and names the people with conflicts. */
export function standingEntries(entries: readonly Found[], desks: number): Standing {
  const ofPeople = [...grouped(entries, ({ person }) => [person.place])].sort(([a], [b]) => a - b)
  const conflicts: { readonly code: Conflict; readonly name: string }[] = []
  const chosen: Held[] = []
  const unusable: Held[] = []
  for (const [, own] of ofPeople) {
    const held = [...grouped(own, ({ nonce }) => [nonce]).values()].map((copies) => joined(copies, desks))
    const { entry, conflict } = choose(held)
    const { name } = own[0]!.person
    if (conflict !== undefined) conflicts.push({ code: conflict, name })
    if (entry === undefined) continue
    // One usable copy is enough, so a desk gains nothing by spoiling its own.
    const usable = own.filter(({ nonce, problem }) => nonce === entry.nonce && problem === undefined)
    const { files, isCommon } = entry
    if (usable.length > 0) chosen.push({ ...joined(usable, desks), files, isCommon })
    else {
      conflicts.push({ code: 'entries-unusable', name })
      // It still keeps others from taking its key, if an honest desk has checked it.
      if (isCommon) unusable.push(entry)
    }
  }
  const losers = losersOfSharedTickets([...chosen, ...unusable])
  for (const one of chosen)
    if (losers.has(one)) conflicts.push({ code: 'ticket-shared', name: one.person.name })
  const faults = (Object.keys(DETAILS) as Conflict[]).flatMap((code) => {
    const people = conflicts.filter((one) => one.code === code).map(({ name }) => name)
    return people.length === 0 ? [] : [{ code, people, detail: DETAILS[code] }]
  })
  const standing = chosen.filter((one) => !losers.has(one))
  return { standing, unusable, faults: [...sharedKeys(standing, entries), ...faults] }
}

/**
 * Finds keys on the roll that any entry of another person lists with an older token. Each pair of people has its own
 * note, so helpers cannot hide a name in a long list.
 */
export function sharedKeys(standing: readonly Found[], entries: readonly Found[]): readonly ConflictFault[] {
  const listing = grouped(entries, ({ listed }) => new Set(listed))
  return standing.flatMap((holder) => {
    const earlier = countingIn(holder)
      .flatMap((key) => listing.get(key) ?? [])
      .filter(({ person, issuedAt }) => person.place !== holder.person.place && issuedAt < holder.issuedAt)
    return [...grouped(earlier, ({ person }) => [person.place])]
      .sort(([a], [b]) => a - b)
      .map(([, own]) => ({
        code: 'key-shared',
        detail: KEY_SHARED,
        people: [holder.person.name, own[0]!.person.name],
      }))
  })
}

/** Joins the copies of an entry. Its time is the latest one that most desks reach, so one desk cannot move it. */
function joined(copies: readonly Found[], desks: number): Held {
  const latestFirst = copies.toSorted((a, b) => b.at - a.at)
  const isProven = copies.some((one) => one.isProven)
  const { issuedAt, client } = copies.toSorted(
    (a, b) => a.issuedAt - b.issuedAt || (a.client < b.client ? -1 : 1),
  )[0]!
  const files = new Set<number>()
  let reached: Found | undefined
  for (const copy of latestFirst) {
    for (const file of copy.files) files.add(file)
    if (2 * files.size > desks) reached ??= copy
  }
  return {
    ...(reached ?? latestFirst[0]!),
    files,
    issuedAt,
    client,
    isProven,
    isCommon: reached !== undefined,
  }
}

/** Chooses among the entries of one person. */
function choose(held: readonly Held[]): { readonly entry?: Held; readonly conflict?: Conflict } {
  if (held.length === 1) return { entry: held[0]! }
  const [latest, next] = held.filter(({ isCommon }) => isCommon).sort((a, b) => b.at - a.at)
  if (latest === undefined) {
    // Any choice could be the entry of a cheating desk, which would then have the person's vote.
    const isOneLogIn = held.every(({ at }) => at === held[0]!.at)
    return { conflict: isOneLogIn ? 'log-in-used' : 'entries-disputed' }
  }
  if (next?.at === latest.at) return { conflict: 'log-in-used' }
  const isContested = held.some((one) => one !== latest && one.at >= latest.at)
  return { entry: latest, conflict: isContested ? 'entries-outvoted' : 'entries-replaced' }
}

/**
 * All tickets of a device lead to one key, also those for other numbers of votes. So people compete for a nonce, for
 * a ticket that counts for both, and for a ticket that counts for only one of them.
 */
function losersOfSharedTickets(entries: readonly Held[]): ReadonlySet<Held> {
  const owners = [...grouped(entries, ({ nonce }) => [nonce]).values()].map(ownerOfNonce)
  const listing = grouped(entries, ({ listed }) => new Set(listed))
  const originals = owners.filter((one) => !isCopy(one, listing))
  const kept = new Set(originals.map(({ person }) => person))
  for (const claimants of grouped(originals, (one) => new Set(countingIn(one))).values()) {
    const winner = ownerOfTicket(claimants)
    for (const one of claimants) if (one !== winner) kept.delete(one.person)
  }
  return new Set(entries.filter(({ person }) => !kept.has(person)))
}

/**
 * Chooses among entries with one nonce. The earliest token wins, because a device shows its nonce to one desk only
 * until it has its token. Older devices without proofs did not, so there the majority of desks comes first. The entries
 * have one key, so a tie does not remove it: the first in the list wins.
 */
function ownerOfNonce(claimants: readonly Held[]): Held {
  const isProven = claimants.some((one) => one.isProven)
  const best = claimants.toSorted((a, b) =>
    isProven ? byToken(a, b) || byDesks(a, b) : byDesks(a, b) || byToken(a, b),
  )[0]!
  // A proof is for a nonce, so it counts for a person whose copy lacks it.
  const isShown = claimants.some((one) => one.isProven && one.person.weight === best.person.weight)
  return { ...best, isProven: isShown }
}

/** Whether an entry has no proofs, and an earlier log-in lists one of its tickets without using it. */
function isCopy(entry: Held, listing: ReadonlyMap<string, readonly Held[]>): boolean {
  const isOriginal = (other: Held): boolean =>
    other.nonce !== entry.nonce &&
    (other.person.weight !== entry.person.weight || other.problem !== undefined) &&
    byToken(other, entry) < 0
  return !entry.isProven && countingIn(entry).some((ticket) => listing.get(ticket)?.some(isOriginal))
}

/**
 * Chooses among entries with one ticket and different nonces. A proof wins, then the majority of desks, then the
 * earlier token, because a copy needs a log-in after the ticket has become known. In a tie all of them lose.
 */
function ownerOfTicket(claimants: readonly Held[]): Held | undefined {
  const compare = (a: Held, b: Held): number =>
    Number(b.isProven) - Number(a.isProven) || byDesks(a, b) || byToken(a, b)
  const [best, next] = claimants.toSorted(compare)
  return next !== undefined && compare(best!, next) === 0 ? undefined : best
}

function byToken(a: Held, b: Held): number {
  return a.issuedAt - b.issuedAt
}

function byDesks(a: Held, b: Held): number {
  return Number(b.isCommon) - Number(a.isCommon)
}

function countingIn({ tickets }: Found): readonly string[] {
  return tickets.map(({ credential }) => credential)
}

/** Groups items by their keys. An item can have several. */
export function grouped<T, K>(
  all: readonly T[],
  keysOf: (one: T) => Iterable<K>,
): ReadonlyMap<K, readonly T[]> {
  const groups = new Map<K, T[]>()
  for (const one of all)
    for (const key of keysOf(one)) {
      const group = groups.get(key) ?? []
      group.push(one)
      groups.set(key, group)
    }
  return groups
}
