/**
 * The rules for the ticks in `paper.json`. Ticking a voter off is local and can be undone. Striking a voter
 * off is a transaction on the network, and moves the voter from `waiting` to `sent`.
 */

import { indexBy, setOf } from '../../../../core/base/collections.ts'
import { unique, without } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { type KnownVoter, type PaperFile, ticksIn, type UnenrolledVoter } from '../../store/paper.ts'

/**
 * Returns the id of a tick, which is the mark that a voter has voted on paper. The id gets a prefix if the
 * tick comes from a scanned code, because the code's credential can have the same public key as another
 * voter's ticket.
 */
export function tickOf({ credential, code }: KnownVoter): string {
  return code === undefined ? credential : `code-${credential}`
}

/**
 * Returns a function that says whether a voter is ticked off. A scanned code does not count as a tick for the
 * owner of a ticket, even if the code and the ticket have the same public key. Nor does a tick count that leaves
 * out one of the ballot papers `uuids`.
 */
export function tickedIn(file: PaperFile, uuids: readonly string[] = []): (voter: KnownVoter) => boolean {
  const isFull = ({ copies }: KnownVoter): boolean => uuids.every((id) => (copies?.[id] ?? 'yes') === 'yes')
  const ticks = setOf(ticksIn(file).filter(isFull), tickOf)
  return ({ credential, isTicket }) => ticks.has(credential) || (!isTicket && ticks.has(`code-${credential}`))
}

/** Ranks a line by how likely its ballot is for the copy `uuid`. */
function rank({ copies }: KnownVoter, uuid: string): number {
  return ['no', 'unsure', undefined, 'yes'].indexOf(copies?.[uuid])
}

/** Whether `added` can add no ballot paper to `line`. */
function covers(line: KnownVoter | undefined, added: KnownVoter): boolean {
  const uuids = Object.keys({ ...line?.copies, ...added.copies })
  return line !== undefined && uuids.every((uuid) => rank(line, uuid) >= rank(added, uuid))
}

/** Joins the ballot papers of lines with the same key. Keeps this desk's own line, or else the first. */
function joinLines(lines: readonly KnownVoter[], keyOf: (line: KnownVoter) => string): readonly KnownVoter[] {
  const byKey = new Map<string, KnownVoter>()
  for (const line of lines) {
    const first = byKey.get(keyOf(line)) ?? line
    const higher = Object.entries(line.copies ?? {}).filter(([uuid]) => rank(line, uuid) > rank(first, uuid))
    const copies = { ...line.copies, ...first.copies, ...Object.fromEntries(higher) }
    const chosen = line.source === undefined ? line : first
    byKey.set(keyOf(line), line.copies || first.copies ? { ...chosen, copies } : chosen)
  }
  return [...byKey.values()]
}

/**
 * Returns a function that maps each line to an id for its voter. Lines with the same `credential` normally
 * get the same id. But a ticket and a scanned code count as two different voters, even if their `credential`
 * is the same.
 */
function voterKeyAmong(lines: readonly KnownVoter[]): (line: KnownVoter) => string {
  const tickets = setOf(lines, ({ isTicket, credential }) => isTicket && credential)
  return (line) => (tickets.has(line.credential) ? tickOf(line) : line.credential)
}

/** Returns one line for each voter. */
export function distinctVoters(lines: readonly KnownVoter[]): readonly KnownVoter[] {
  return joinLines(lines, voterKeyAmong(lines))
}

/** Returns one line for each voter who has yet to be struck off. */
export function waitingIn({ waiting }: Pick<PaperFile, 'waiting'>): readonly KnownVoter[] {
  return distinctVoters(waiting)
}

/**
 * Returns the imported files that add at least one voter to `waiting`. Voters whom this desk has also ticked
 * off itself do not count.
 */
export function sourcesIn({ waiting }: PaperFile): readonly string[] {
  const keyOf = voterKeyAmong(waiting)
  const ownKeys = new Set(waiting.filter(({ source }) => source === undefined).map(keyOf))
  return unique(waiting.flatMap((line) => (ownKeys.has(keyOf(line)) ? [] : (line.source ?? []))))
}

/**
 * Ticks voters off by adding them to `waiting`, unless they are already struck off. A voter gets at most one
 * line from this desk and one from each imported file. Also removes the names in `settled` from `unclear`.
 */
export function ticked(
  file: PaperFile,
  voters: readonly KnownVoter[],
  settled: readonly string[] = [],
): PaperFile {
  const keyOf = voterKeyAmong([...file.sent, ...voters])
  const struck = indexBy(file.sent, keyOf)
  const added = voters.filter((voter) => !covers(struck.get(keyOf(voter)), voter)).map(stored)
  const waiting = joinLines([...file.waiting, ...added], (line) => `${tickOf(line)} ${line.source}`)
  return { ...file, waiting, unclear: without(file.unclear, settled) }
}

/** Notes paper voters who have not enrolled. A voter's new line replaces an earlier one. */
export function withUnenrolled(file: PaperFile, voters: readonly UnenrolledVoter[]): PaperFile {
  if (voters.length === 0) return file
  const added = voters.map(({ name, about, copies }) => ({ name, about, ...present({ copies }) }))
  const lines = indexBy([...(file.unenrolled ?? []), ...added], ({ name, about }) => `${name}\n${about}`)
  return { ...file, unenrolled: [...lines.values()] }
}

/** Returns a copy of the voter with only the fields that `paper.json` stores. */
function stored({ name, about, credential, code, source, isTicket, copies }: KnownVoter): KnownVoter {
  return { name, about, credential, ...present({ code, source, copies }), ...(isTicket && { isTicket }) }
}

/**
 * Removes from `waiting` the voters with the given tick ids ({@link tickOf}). Removes both this desk's own
 * lines and imported lines for these voters.
 */
export function unticked(file: PaperFile, ticks: readonly string[]): PaperFile {
  const keyOf = voterKeyAmong(file.waiting)
  const chosen = new Set(ticks)
  const gone = new Set(file.waiting.filter((line) => chosen.has(tickOf(line))).map(keyOf))
  return { ...file, waiting: file.waiting.filter((line) => !gone.has(keyOf(line))) }
}

/** Removes the lines of one imported file. The same voters' other lines stay. */
export function withoutSource(file: PaperFile, source: string): PaperFile {
  return { ...file, waiting: file.waiting.filter((voter) => voter.source !== source) }
}

/** Moves these voters from `waiting` to `sent`. A line that is already there gets the new `lapsesAt`. */
export function withStrikesSent(file: PaperFile, voters: readonly KnownVoter[]): PaperFile {
  const lapses = new Map(voters.map((voter) => [tickOf(voter), voter.lapsesAt]))
  const sent = joinLines([...file.sent, ...voters], tickOf).map((line) => ({
    ...line,
    ...present({ lapsesAt: lapses.get(tickOf(line)) }),
  }))
  return { ...unticked(file, voters.map(tickOf)), sent }
}

/** Whether the signature of a line in `sent` may have lapsed by `time`, unless its strike was made in time. */
export function isOverdue({ lapsesAt = 0 }: KnownVoter, time: number): boolean {
  return lapsesAt <= time
}

/** Forgets the retracted signatures for these voters. A line leaves `sent` in no other way. */
export function unsigned(file: PaperFile, voters: readonly KnownVoter[] = []): PaperFile {
  const keyOf = voterKeyAmong(file.sent)
  const gone = setOf(voters, keyOf)
  return { ...file, sent: file.sent.filter((line) => !gone.has(keyOf(line))) }
}
